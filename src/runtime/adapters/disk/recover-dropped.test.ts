import { expect, it } from 'vitest'

import { configurationOf, logIndex, snapshotOf, term } from '../../../core/raft/index'
import { numberedWrite } from '../testing/numbered-writes'
import { encodeWrite, recover } from './recover'
import { land, newMemoryDisk, recordsOf, type MemoryDisk } from './storage-memory'

/** Write 1 has a hard state, write 2 only entries 3 to 5. */
function diskWithTwoWrites(): MemoryDisk {
  const disk = newMemoryDisk()
  land(disk, encodeWrite(numberedWrite(1), null))
  land(disk, encodeWrite(numberedWrite(2), numberedWrite(1)))
  return disk
}

it('recovery of a whole disk reports nothing', () => {
  expect(Object.keys(recover(recordsOf(diskWithTwoWrites())))).toEqual(['type', 'disk'])
})

it('recovery reports a last record that is cut short, at every length', () => {
  const disk = diskWithTwoWrites()
  const whole = disk.segments.get(2) ?? new Uint8Array(1)
  for (let length = 0; length < whole.length; length++) {
    disk.segments.set(2, whole.slice(0, length))
    expect(recover(recordsOf(disk))).toMatchObject({
      disk: { serial: 1 },
      dropped: `Recovery dropped write 2 (a log record of ${length} bytes), because it is incomplete. It may have been acknowledged. The recovered log ends at entry 3.`,
    })
  }
})

it('recovery reports a snapshot and a log record whose hard state is missing', () => {
  const disk = diskWithTwoWrites()
  const snapshot = snapshotOf(logIndex(4), term(1), configurationOf([]), 'state')
  const compaction = { snapshot, baseIndex: logIndex(4), baseTerm: term(1) }
  land(disk, { ...encodeWrite({ ...numberedWrite(3), compaction }, null), hardState: null })
  expect(recover(recordsOf(disk))).toMatchObject({
    disk: { serial: 2, snapshot: null },
    dropped: expect.stringMatching(/write 3 \(a snapshot of \d+ bytes and a log record of/),
  })
})
