/** The bytes of a disk written by the first version, which had no snapshots. They must stay readable. */
export const version1 = {
  hardState: fromHex('0101ac0207010000000002533244dbcdf4'),
  segment: fromHex(
    '01020c01020003010300000000167b22707574223a22736368c3b66e222c226e223a317dad5b2307',
  ),
}

/**
 * A disk written by the second version, which stored the hard state with every write. The last write is torn: its
 * segment is there, but the hard state isn't.
 */
export const version2 = {
  hardState: fromHex('020102030100000000025332fd77e02f'),
  snapshots: [],
  segments: [
    { serial: 1, bytes: fromHex('020201010100035a2c1a04') },
    { serial: 2, bytes: fromHex('02020202010103000000000161161d6a65') },
    { serial: 3, bytes: fromHex('02020303010103000000000162a1588f21') },
  ],
}

function fromHex(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(text.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16))
}
