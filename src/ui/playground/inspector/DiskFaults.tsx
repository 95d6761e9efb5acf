import { useState } from 'react'

import { count } from '../../../core/explain/words'
import { lastIndex } from '../../../core/raft/index'
import type { DiskFault } from '../../../core/server/disk-fault'
import type { Request } from '../../../core/world/request'
import type { ServerSlot } from '../../../core/world/world'
import { diskState } from '../../actions/active-faults'
import { useDiskChanges } from '../../picture/faults/use-faults'
import controls from '../../parts/Controls.module.css'
import { Dial } from '../../parts/Dial'
import panel from '../../parts/Panel.module.css'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

export interface DiskFaultsProps {
  readonly slot: ServerSlot
  readonly send: (...requests: readonly Request[]) => void
}

/** A single fault, because the user causes one at a time. */
type Kind = Exclude<DiskFault['type'], 'several'>

/** Each fault with its name and its effect on Raft. */
const kinds: readonly (readonly [Kind, string, string])[] = [
  ['loseEntries', 'lose the last entries', 'Committed entries may be lost.'],
  ['loseVote', 'lose the vote', 'It may vote twice in one term.'],
  [
    'tearLast',
    'tear the last record',
    'An unfinished write is ignored. A finished one counts as damage.',
  ],
  ['flipBit', 'flip a bit', 'A checksum fails, so the server should refuse to start.'],
  ['erase', 'erase everything', 'It restarts with an empty disk and has forgotten its vote.'],
]

/** Lets the user damage the server's disk in a crash, or make it full or slow while the server runs. */
export function DiskFaults({ slot, send }: DiskFaultsProps) {
  const { id: server, disk } = slot
  const [kind, setKind] = useState<Kind>('loseEntries')
  const [lost, setLost] = useState(1)
  const { clusterStore } = useStores()
  const disks = useDiskChanges()
  const { delayMs, isFull } = useFrameStore(clusterStore, ({ world }) =>
    world === null ? { delayMs: 0, isFull: false } : diskState(world, slot, disks),
  )
  const isDown = slot.server === null
  const entries = disk.log.entries.size
  const set = (how: ReturnType<typeof diskState>) => send({ type: 'disk', server, ...how })
  return (
    <Section title="Disk faults" note={faultText(slot)}>
      <div className={controls.row}>
        <select
          className={controls.select}
          aria-label="Disk fault"
          value={kind}
          onChange={(event) => setKind(kinds[event.target.selectedIndex]?.[0] ?? 'loseEntries')}
        >
          {kinds.map(([type, words]) => (
            <option key={type} value={type}>
              {words}
            </option>
          ))}
        </select>
        {kind === 'loseEntries' && (
          <input
            className={panel.input}
            style={{ width: 56 }}
            type="number"
            aria-label="Entries to lose"
            min={1}
            max={Math.max(1, entries)}
            value={lost}
            onChange={(event) => setLost(Math.max(1, Math.floor(Number(event.target.value))))}
          />
        )}
        <button
          type="button"
          className={controls.small}
          disabled={isDown}
          title={isDown ? `${server} is down.` : undefined}
          onClick={() => send({ type: 'crash', server, fault: faultOf(kind, lost, slot) })}
        >
          Crash with this fault
        </button>
      </div>
      <p className={controls.say}>{kinds.find(([type]) => type === kind)?.[2]}</p>
      <Dial
        label="Slow"
        unit="ms"
        max={1000}
        value={delayMs}
        onCommit={(ms) => set({ delayMs: Math.min(60_000, Math.max(0, ms)), isFull })}
      />
      <label className={controls.check}>
        <input
          type="checkbox"
          checked={isFull}
          disabled={isDown}
          onChange={(event) => set({ delayMs, isFull: event.target.checked })}
        />
        Full: it takes no more writes, and the server stops at the next one
      </label>
    </Section>
  )
}

/** The flipped bit is in the middle of the newest record. */
function faultOf(kind: Kind, lost: number, { disk }: ServerSlot): DiskFault {
  switch (kind) {
    case 'loseEntries':
      return { type: kind, count: Math.min(lost, lastIndex(disk.log) - disk.log.baseIndex) }
    case 'flipBit':
      return { type: kind, record: 0, bit: 100 }
    case 'loseVote':
    case 'tearLast':
    case 'erase':
      return { type: kind }
  }
}

/** The faults since the server went down. */
function faultText({ fault }: ServerSlot): string {
  if (fault === null) return 'none'
  return sufferedText(fault)
}

function sufferedText(fault: DiskFault): string {
  switch (fault.type) {
    case 'loseEntries':
      return `lost ${count(fault.count, 'entry', 'entries')}`
    case 'loseVote':
      return 'lost its vote'
    case 'tearLast':
      return 'tore its last record'
    case 'flipBit':
      return 'had a bit flipped'
    case 'erase':
      return 'was erased'
    case 'several':
      return fault.faults.map(sufferedText).join(', ')
  }
}
