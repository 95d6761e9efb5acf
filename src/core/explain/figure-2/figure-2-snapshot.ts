import { lastIndex, termAt, type InstallSnapshot, type Substep } from '../../raft/index'
import { olderLeader } from './figure-2-terms'
import {
  compared,
  decisionIn,
  done,
  fails,
  holds,
  printed,
  switchedOff,
  withNotReached,
  type RuleBox,
  type RuleLine,
} from './rule-box'

const lines = [
  printed('InstallSnapshot 1', '1. A snapshot sent in a term below currentTerm is refused', '§5.1'),
  printed(
    'InstallSnapshot 0',
    'A server that has committed lastIncludedIndex does not need the snapshot',
    '§7',
  ),
  printed(
    'InstallSnapshot 6',
    '6. A log that already has the snapshot’s last entry stays as it is',
    '§7',
  ),
  printed(
    'InstallSnapshot 3',
    '2–3. Each piece is added at its offset. Offset 0 starts over',
    '§7',
  ),
  printed(
    'InstallSnapshot 4',
    '4. Until the last piece has come, the server only acknowledges',
    '§7',
  ),
  printed('InstallSnapshot 5', '5. The complete snapshot replaces the older one', '§7'),
  printed('InstallSnapshot 7', '7. None of the old log is kept', '§7'),
  printed('InstallSnapshot 8', '8. Values and members are now those of the snapshot', '§7'),
] as const
const [older, committed, held, write, wait, save, discard, reset] = lines

/** InstallSnapshot RPC, receiver implementation (Figure 13), in this implementation's order. */
export function installSnapshot(substep: Substep, message: InstallSnapshot): RuleBox {
  return {
    title: 'InstallSnapshot RPC',
    source: 'Figure 13, receiver implementation',
    about: `from ${message.from}, of all through index ${message.lastIncludedIndex}`,
    lines: withNotReached(evaluated(substep, message), lines),
  }
}

function evaluated(substep: Substep, message: InstallSnapshot): readonly RuleLine[] {
  const { before } = substep
  const { commitIndex } = before
  const { lastIncludedIndex, lastIncludedTerm } = message
  const first = olderLeader(older, substep, message)
  if (first.state === 'true') return [first]
  const declined = decisionIn(substep, 'snapshotNotInstalled')?.because ?? null
  const known = compared(commitIndex, '≥', lastIncludedIndex)
  if (declined === 'committed') return [first, holds(committed, `${known}: not needed`, true)]
  const isKnown = commitIndex >= lastIncludedIndex
  const second = isKnown ? switchedOff(committed, known) : fails(committed, known)
  const mine = termAt(before.log, lastIncludedIndex)
  const there =
    mine === null
      ? `index ${lastIncludedIndex} is not in the log, which ends at ${lastIndex(before.log)}`
      : `index ${lastIncludedIndex} has term ${mine} here, ${lastIncludedTerm} in the snapshot`
  if (declined === 'matches') {
    const kept = `${there}: the log stays, commitIndex = ${lastIncludedIndex}`
    return [first, second, holds(held, kept, true)]
  }
  const third = mine === lastIncludedTerm ? switchedOff(held, there) : fails(held, there)
  return [first, second, third, ...pieces(substep, message, declined)]
}

function pieces(
  substep: Substep,
  { offset, data, done: isLast }: InstallSnapshot,
  declined: string | null,
): readonly RuleLine[] {
  const end = offset + data.length
  if (declined === 'gap') {
    const has = substep.messages.find(({ type }) => type === 'InstallSnapshotResponse')
    const from =
      has?.type === 'InstallSnapshotResponse' ? `, the leader goes on at ${has.nextOffset}` : ''
    return [fails(write, `a piece before offset ${offset} is missing${from}`, true)]
  }
  const written = done(write, `characters ${offset} to ${end}`)
  const piece = decisionIn(substep, 'snapshotPieceTaken')
  if (piece !== null) {
    return [written, holds(wait, `done is false: ${piece.nextOffset} characters so far`, true)]
  }
  const last = fails(wait, isLast ? 'done is true: it was the last piece' : null)
  if (declined === 'checksum') {
    return [
      written,
      last,
      fails(save, 'its checksum differs: it is dropped, to be sent again', true),
    ]
  }
  return [written, last, ...installed(substep)]
}

function installed(substep: Substep): readonly RuleLine[] {
  const put = decisionIn(substep, 'snapshotInstalled')
  const { before, after } = substep
  if (put === null) return []
  const size = before.log.entries.size
  return [
    done(save, `it stands for all through index ${put.lastIncludedIndex}`),
    after.log.entries.size === 0
      ? done(
          discard,
          size === 0 ? 'it held no entry' : `it ended at index ${lastIndex(before.log)}`,
        )
      : switchedOff(discard, `the log ends at index ${lastIndex(before.log)}`),
    done(reset, `it begins anew after index ${put.lastIncludedIndex}`, true),
  ]
}
