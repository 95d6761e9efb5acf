import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import {
  entriesBetween,
  firstIndex,
  lastIndex,
  logIndex,
  serverId,
  term,
  type Entry,
} from '../../../core/raft/index'
import type { Persist } from '../../../core/server/disk'
import { encodeWrite, recover, type StoredRecord, type StoredRecords } from './recover'
import { land, newMemoryDisk, recordsOf, type MemoryDisk } from './storage-memory'
import { at, compaction, hardState } from './storage.contract'
import { anyWrites, endOf, plain } from '../testing/any-writes'
import { version2 } from '../testing/old-versions'

/** A write of single-letter commands, starting at an index. Without letters it only changes the hard state. */
function write(serial: number, first: number, letters: string | null): Persist {
  return {
    type: 'persist',
    serial,
    currentTerm: term(serial),
    votedFor: serverId('S2'),
    compaction: null,
    change: letters === null ? null : { firstIndex: logIndex(first), entries: entries(letters) },
  }
}

function entries(letters: string): readonly Entry[] {
  return letters.split('').map((command) => ({ type: 'command', term: term(1), command }))
}

function diskAfter(...writes: readonly Persist[]): StoredRecords {
  const encoded = writes.map((each, i) => encodeWrite(each, writes[i - 1] ?? null))
  const recordsOf = (kind: 'snapshot' | 'segment') =>
    encoded.flatMap(({ serial, [kind]: bytes }) => (bytes === null ? [] : [{ serial, bytes }]))
  return {
    hardState: encoded.findLast((each) => each.hardState !== null)?.hardState ?? null,
    snapshots: recordsOf('snapshot'),
    segments: recordsOf('segment'),
  }
}

/** The disk with one byte of a segment changed. */
function damaged(disk: StoredRecords, serial: number): StoredRecords {
  const segments = disk.segments.map((segment) =>
    segment.serial === serial
      ? { serial, bytes: segment.bytes.map((byte, i) => (i === 4 ? byte ^ 1 : byte)) }
      : segment,
  )
  return { ...disk, segments }
}

/** The disk with only the first bytes of a segment. */
function cutShort(disk: StoredRecords, serial: number, length: number): StoredRecords {
  const segments = disk.segments.map((segment) =>
    segment.serial === serial ? { serial, bytes: segment.bytes.slice(0, length) } : segment,
  )
  return { ...disk, segments }
}

/** A short summary of the recovered disk, or the reason for the refusal. */
function outcome(disk: StoredRecords): string {
  const found = recover(disk)
  if (found.type === 'refused') return found.reason
  const { serial, log } = found.disk
  const letters = entriesBetween(log, firstIndex(log), lastIndex(log)).map((entry) =>
    entry.type === 'command' ? entry.command : '-',
  )
  const data = found.disk.snapshot?.data
  return `${serial}:${data === undefined ? '' : `(${data})`}${letters.join('')}`
}

describe('a disk is what its writes made of it', () => {
  it('when nothing was ever written', () => {
    const found = recover(diskAfter())
    expect(found).toMatchObject({
      type: 'loaded',
      disk: { serial: 0, currentTerm: 0, votedFor: null },
    })
    expect(outcome(diskAfter())).toBe('0:')
  })

  it.each([
    { what: 'one after another', writes: [write(1, 1, 'ab'), write(2, 3, 'c')], expected: '2:abc' },
    { what: 'hard state only', writes: [write(1, 1, 'ab'), write(2, 0, null)], expected: '2:ab' },
    { what: 'a truncation', writes: [write(1, 1, 'abcd'), write(2, 3, 'X')], expected: '2:abX' },
    {
      what: 'a truncation of all',
      writes: [write(1, 1, 'abcd'), write(2, 1, 'X')],
      expected: '2:X',
    },
    {
      what: 'a truncation without entries',
      writes: [write(1, 1, 'abcd'), write(2, 2, '')],
      expected: '2:a',
    },
    {
      what: 'truncations over several segments',
      writes: [
        write(1, 1, 'ab'),
        write(2, 3, 'cd'),
        write(3, 5, 'ef'),
        write(4, 2, 'X'),
        write(5, 3, 'Y'),
      ],
      expected: '5:aXY',
    },
    {
      what: 'serial numbers above ten',
      writes: Array.from({ length: 12 }, (_, i) => write(i + 1, i + 1, 'abcdefghijkl'.charAt(i))),
      expected: '12:abcdefghijkl',
    },
  ])('$what', ({ writes, expected }) => {
    expect(outcome(diskAfter(...writes))).toBe(expected)
  })

  it('with its term and vote', () => {
    const found = recover(diskAfter(write(1, 1, 'a'), write(7, 0, null)))
    expect(found).toMatchObject({
      type: 'loaded',
      disk: { serial: 7, currentTerm: 7, votedFor: 'S2' },
    })
  })
})

describe('a write that no hard state covers is torn, and cut', () => {
  const complete = diskAfter(write(1, 1, 'ab'), write(2, 3, 'c'))
  const torn = diskAfter(write(1, 1, 'ab'), write(2, 3, 'c'), write(3, 2, 'XY'))

  it.each([
    { what: 'cut short', disk: { ...cutShort(torn, 3, 20), hardState: complete.hardState } },
    { what: 'intact', disk: { ...torn, hardState: complete.hardState } },
  ])('$what', ({ disk }) => {
    expect(outcome(disk)).toBe('2:abc')
  })

  it('even the very first one', () => {
    const { segments } = diskAfter(write(1, 1, 'a'))
    expect(outcome({ hardState: null, snapshots: [], segments })).toBe('0:')
  })
})

describe('what was acknowledged and cannot be read refuses the disk', () => {
  const disk = diskAfter(write(1, 1, 'ab'), write(2, 3, 'c'), write(3, 4, 'd'))
  const [first, second, third] = disk.segments

  it.each([
    {
      what: 'the last segment',
      broken: damaged(disk, 3),
      expected:
        'Log record 3 on the disk is damaged, though it was acknowledged: its checksum is wrong.',
    },
    {
      what: 'a segment in the middle, although a later one would overwrite it',
      broken: damaged(diskAfter(write(1, 1, 'ab'), write(2, 3, 'c'), write(3, 1, 'X')), 2),
      expected:
        'Log record 2 on the disk is damaged, though it was acknowledged: its checksum is wrong.',
    },
    {
      what: 'a last segment that a later write of the hard state covers',
      broken: damaged(diskAfter(write(1, 1, 'ab'), write(2, 0, null)), 1),
      expected:
        'Log record 1 on the disk is damaged, though it was acknowledged: its checksum is wrong.',
    },
    {
      what: 'a missing segment',
      broken: { ...disk, segments: [first, third].filter((segment) => segment !== undefined) },
      expected: 'Log record 3 on the disk begins at entry 4, but the log before it ends at 2.',
    },
    {
      what: 'a segment in the place of another',
      broken: { ...disk, segments: [{ serial: 1, bytes: second?.bytes ?? new Uint8Array() }] },
      expected: 'Log record 1 on the disk says that it is record 2.',
    },
    {
      what: 'a hard state that fell behind by two writes',
      broken: { ...disk, hardState: encodeWrite(write(1, 0, null), null).hardState },
      expected:
        'Log record 2 on the disk is newer than the hard state, and not the last: the disk has lost a write.',
    },
    {
      what: 'no hard state under several segments',
      broken: { ...disk, hardState: null },
      expected:
        'Log record 1 on the disk is newer than the hard state, and not the last: the disk has lost a write.',
    },
    {
      what: 'the hard state',
      broken: { ...disk, hardState: new Uint8Array([1, 1, 1]) },
      expected:
        'The hard state on the disk is damaged, though it was acknowledged: it is too short.',
    },
  ])('$what', ({ broken, expected }) => {
    expect(outcome(broken)).toBe(expected)
  })
})

describe('writes that changed only the log', () => {
  const disk = diskAfter(
    ...['a', 'b', 'c', 'd'].map((text, i) => ({ ...hardState(i + 1), change: at(i + 1, text) })),
  )
  const without = (...serials: readonly number[]) => ({
    ...disk,
    segments: disk.segments.filter(({ serial }) => !serials.includes(serial)),
  })
  const lengthOf = (serial: number) => disk.segments[serial - 1]?.bytes.length ?? 0

  it('follow the hard state of an earlier write', () => {
    expect(disk.hardState).toEqual(encodeWrite(hardState(1), null).hardState)
    expect(outcome(disk)).toBe('4:abcd')
  })

  it('lose the last one if it is torn, wherever it ends', () => {
    for (let length = 0; length < lengthOf(4); length++) {
      expect(outcome(cutShort(disk, 4, length))).toBe('3:abc')
    }
  })

  it('are refused if another one is cut short, wherever it ends', () => {
    for (let length = 0; length < lengthOf(3); length++) {
      expect(outcome(cutShort(disk, 3, length))).toMatch(/^Log record 3 on the disk is damaged/)
    }
  })

  it.each([
    { records: without(3), expected: 'The disk has lost a write between write 1 and 5.' },
    { records: without(2, 3), expected: 'The disk has lost a write between write 1 and 5.' },
    {
      records: { ...disk, snapshots: [{ serial: 6, bytes: new Uint8Array() }] },
      expected: 'The disk has lost a write between write 1 and 6.',
    },
    {
      records: { ...disk, hardState: null },
      expected:
        'Log record 1 on the disk is newer than the hard state, and not the last: the disk has lost a write.',
    },
  ])('are refused if one is missing: $expected', ({ records, expected }) => {
    expect(outcome(records)).toBe(expected)
  })
})

it('what version 2 wrote is read without its torn write, wherever that ends', () => {
  for (let length = 0; length <= 17; length++) {
    expect(recover(cutShort(version2, 3, length))).toMatchObject({
      type: 'loaded',
      disk: { serial: 2, currentTerm: 3, votedFor: 'S2', log: { entries: { size: 2 } } },
    })
  }
})

describe('a disk with a snapshot', () => {
  const before = [write(1, 1, 'abcd'), compaction(2, 2, 'ab', 2, 'c', 'd')]
  const disk = diskAfter(...before, write(3, 5, 'e'))

  it.each([
    { what: 'is the snapshot and the log behind it', records: disk, expected: '3:(ab)cde' },
    {
      what: 'knows what the snapshot replaced no more',
      records: { ...disk, segments: disk.segments.slice(1) },
      expected: '3:(ab)cde',
    },
    {
      what: 'cares for no damage in what was replaced',
      records: damaged(disk, 1),
      expected: '3:(ab)cde',
    },
    {
      what: 'with a tail keeps what the snapshot stands for, too',
      records: diskAfter(write(1, 1, 'abcd'), compaction(2, 3, 'abc', 1, 'b', 'c', 'd')),
      expected: '2:(abc)bcd',
    },
    {
      what: 'is the latest of several',
      records: diskAfter(...before, write(3, 5, 'e'), compaction(4, 5, 'abcde', 5)),
      expected: '4:(abcde)',
    },
    {
      what: 'may lose all behind it to a truncation',
      records: diskAfter(...before, write(3, 3, '')),
      expected: '3:(ab)',
    },
    {
      what: 'is as it was before a compaction that is torn',
      records: { ...diskAfter(...before), hardState: diskAfter(write(1, 1, 'a')).hardState },
      expected: '1:abcd',
    },
    {
      what: 'is as it was before a later compaction that is torn',
      records: {
        ...diskAfter(...before, write(3, 5, 'e'), compaction(4, 5, 'abcde', 5)),
        hardState: disk.hardState,
      },
      expected: '3:(ab)cde',
    },
    {
      what: 'refuses a damaged snapshot',
      records: { ...disk, snapshots: disk.snapshots.map(broken) },
      expected:
        'Snapshot record 2 on the disk is damaged, though it was acknowledged: its checksum is wrong.',
    },
    {
      what: 'refuses a snapshot in the place of another',
      records: { ...disk, snapshots: disk.snapshots.map(({ bytes }) => ({ serial: 1, bytes })) },
      expected: 'Snapshot record 1 on the disk says that it is record 2.',
    },
    {
      what: 'refuses a log whose snapshot is gone',
      records: { ...disk, snapshots: [], segments: disk.segments.slice(1) },
      expected: 'Log record 2 on the disk begins at entry 3, but the log before it ends at 0.',
    },
    {
      what: 'refuses a snapshot whose log is gone',
      records: {
        ...disk,
        segments: disk.segments.filter(({ serial }) => serial !== 2).slice(0, 1),
      },
      expected: 'Log record 2 on the disk is missing, though its snapshot is there.',
    },
    {
      what: 'refuses a log that cuts into what is cut off',
      records: diskAfter(...before, write(3, 2, 'X')),
      expected: 'Log record 3 on the disk begins at entry 2, but the log begins after 2.',
    },
    {
      what: 'refuses a log that ends before the snapshot',
      records: diskAfter(
        write(1, 1, 'abcd'),
        compaction(2, 3, 'abc', 1, 'b', 'c'),
        write(3, 3, ''),
      ),
      expected: 'The log on the disk ends at entry 2, but its snapshot at 3.',
    },
  ])('$what', ({ records, expected }) => {
    expect(outcome(records)).toBe(expected)
  })
})

describe('whatever was written', () => {
  it('is recovered as it was after each write', async () => {
    const property = fc.property(anyWrites, ({ writes, disks }) => {
      const stored = newMemoryDisk()
      for (const [i, each] of writes.entries()) {
        land(stored, encodeWrite(each, writes[i - 1] ?? null))
        expect(loaded(recordsOf(stored))).toEqual(plain(disks[i] ?? endOf({ writes, disks })))
      }
    })
    await fc.assert(property, { numRuns: 300 })
  })

  it('is recovered as it was before a write of which only a part is there', async () => {
    const parts = fc.record({ snapshot: fc.boolean(), segment: fc.boolean(), isHalf: fc.boolean() })
    const property = fc.property(anyWrites, parts, ({ writes, disks }, part) => {
      const [last, before] = [writes.at(-1), disks.at(-2)]
      if (last === undefined || before === undefined) return
      const stored = landAll(writes.slice(0, -1))
      const { serial, hardState, snapshot, segment } = encodeWrite(last, writes.at(-2) ?? null)
      // The whole segment would be the whole write.
      if (hardState === null && !part.isHalf) return
      const some = (bytes: Uint8Array) => (part.isHalf ? bytes.slice(0, bytes.length >> 1) : bytes)
      if (part.snapshot && snapshot !== null) stored.snapshots.set(serial, some(snapshot))
      if (part.segment && segment !== null) stored.segments.set(serial, some(segment))
      expect(loaded(recordsOf(stored))).toEqual(plain(before))
    })
    await fc.assert(property, { numRuns: 300 })
  })

  it('damaged anyhow, is as it was or refused in a sentence', async () => {
    const anyDamage = fc.record({
      record: fc.nat(20),
      place: fc.nat(),
      bytes: fc.uint8Array({ minLength: 1, maxLength: 5 }),
      isCut: fc.boolean(),
    })
    const property = fc.property(anyWrites, anyDamage, (story, damage) => {
      const records = recordsOf(landAll(story.writes))
      const found = recover(overwritten(records, damage))
      if (found.type === 'refused') {
        expect(found.reason).toMatch(/^[A-Z].*\.$/)
        return
      }
      // The last record, cut short, looks like a write that never completed.
      const isShorter = found.disk.serial < endOf(story).serial && damage.isCut
      const expected = isShorter ? story.disks.at(-2) : endOf(story)
      expect(plain(found.disk)).toEqual(expected && plain(expected))
    })
    await fc.assert(property, { numRuns: 500 })
  })

  it('made of any bytes at all, a disk is refused in a sentence', async () => {
    const anyRecord = fc.record({ serial: fc.nat(9), bytes: fc.uint8Array({ maxLength: 40 }) })
    const property = fc.property(
      fc.uint8Array({ maxLength: 40 }),
      fc.array(anyRecord),
      fc.array(anyRecord),
      (bytes, snapshots, segments) => {
        const found = recover({ hardState: bytes, snapshots, segments })
        expect(found).toMatchObject({ reason: expect.stringMatching(/^[A-Z].*\.$/) })
      },
    )
    await fc.assert(property)
  })
})

function landAll(writes: readonly Persist[]): MemoryDisk {
  const disk = newMemoryDisk()
  for (const [i, each] of writes.entries()) land(disk, encodeWrite(each, writes[i - 1] ?? null))
  return disk
}

function broken({ serial, bytes }: StoredRecord): StoredRecord {
  return { serial, bytes: bytes.map((byte, i) => (i === 4 ? byte ^ 1 : byte)) }
}

function loaded(records: StoredRecords) {
  const found = recover(records)
  if (found.type === 'refused') throw new Error(found.reason)
  return plain(found.disk)
}

/** Overwrites some bytes of a record, and may cut it off there. */
function overwritten(
  { hardState, snapshots, segments }: StoredRecords,
  damage: { record: number; place: number; bytes: Uint8Array; isCut: boolean },
): StoredRecords {
  const count = 1 + snapshots.length + segments.length
  const change = (bytes: Uint8Array) => {
    const place = damage.place % (bytes.length + 1)
    const after = Array.from(bytes)
    after.splice(place, damage.isCut ? Infinity : damage.bytes.length, ...damage.bytes)
    return Uint8Array.from(after)
  }
  const among = (list: readonly StoredRecord[], from: number) =>
    list.map(({ serial, bytes }, i) => ({
      serial,
      bytes: from + i === damage.record % count ? change(bytes) : bytes,
    }))
  const isHardState = damage.record % count === 0
  return {
    hardState: hardState !== null && isHardState ? change(hardState) : hardState,
    snapshots: among(snapshots, 1),
    segments: among(segments, 1 + snapshots.length),
  }
}
