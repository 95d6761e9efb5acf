import { canSend } from '../../../../core/explain/contact'
import { logIndex, termAt, type ServerId } from '../../../../core/raft/index'
import { diskOf } from '../../../../core/world/disk-of'
import { flightsOf } from '../../../../core/world/flight'
import type { LostMessage, ServerSlot, World } from '../../../../core/world/world'
import type { Subject } from '../../../../playground/story/story-step'
import { carries } from '../../layout/detail'
import { rowView } from '../../logs/log-view'
import type { Phrase } from '../../logs/logs-model'

type EntrySubject = Extract<Subject, { readonly type: 'entry' }>

/** A few words on what has become of the step's entry at a server. Null if its cells say enough. */
export function fateOf(
  subject: EntrySubject,
  id: ServerId,
  world: World,
  lost: readonly LostMessage[],
): Phrase | null {
  const index = logIndex(subject.index)
  const leader = world.servers[subject.leader]?.server?.raft
  const [slot, row] = [world.servers[id], rowView(world, id)]
  if (leader?.role.type !== 'leader' || slot === undefined || row.status === 'down') return null
  const term = termAt(leader.log, index)
  if (term === null || index <= row.snapshotIndex) return null
  const isOnDisk = (each: ServerSlot) => termAt(diskOf(each).log, index) === term
  if (id === leader.id) {
    // Replies wait for the leader's disk, which matters once a follower's has been quicker.
    const isLate = !isOnDisk(slot) && Object.values(world.servers).some(isOnDisk)
    return isLate ? { text: 'not on its own disk yet' } : null
  }
  const isCopy = ({ message }: LostMessage['flight']) =>
    message.to === id && carries(message, leader.id, index)
  const wasLost = lost.some(({ flight, event }) => event >= subject.from && isCopy(flight))
  if (termAt(row.log, index) !== term) {
    const isSent = flightsOf(world).some(isCopy)
    const isOnItsWay = isSent && canSend(world, leader.id, id)
    if (isOnItsWay && row.status === 'frozen') return { text: 'message waits', tone: 'wait' }
    if (!wasLost && (isOnItsWay || !isSent)) return null
    return isOnItsWay ? { text: 'sent again' } : { text: 'message lost', tone: 'bad' }
  }
  if (index <= row.commitIndex) return wasLost ? { text: 'was sent again' } : null
  return { text: isOnDisk(slot) ? 'stored' : 'received' }
}
