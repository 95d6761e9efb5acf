import { logIndex, termAt, type ServerId } from '../../../../core/raft/index'
import { canSend } from '../../../../core/explain/contact'
import { entries } from '../../../../core/lib/persistent-map'
import { diskOf } from '../../../../core/world/disk-of'
import type { World } from '../../../../core/world/world'
import { carries } from '../../layout/detail'
import type { Aside } from '../logs-model'
import type { Row } from './log-rows'

/** The entry that the current step is about. */
export interface FollowedEntry {
  readonly leader: ServerId
  readonly index: number
  /** The servers for which a copy was lost. */
  readonly lostTo: readonly string[]
}

/** A few words on what has become of the entry at a server. Null if its row says enough. */
export function fateOf(followed: FollowedEntry, row: Row, world: World): Aside | null {
  const index = logIndex(followed.index)
  const leader = world.servers[followed.leader]?.server?.raft
  if (leader?.role.type !== 'leader' || row.status === 'down') return null
  const term = termAt(leader.log, index)
  const wasLost = followed.lostTo.includes(row.id)
  const note = (...lines: string[]): Aside => ({ ghosts: [], lines, fate: 'arrived' })
  if (term === null || index <= row.snapshotIndex) return null
  if (row.id === leader.id) return leader.storedIndex < index ? note('not on', 'disk yet') : null
  const own = termAt(row.log, index)
  if (own === null && wasLost && isOnItsWay(followed, row.id, world)) return note('sent again')
  // Beside another entry at that index, the note must say whose copy it means.
  const lost = own === null ? note('sent, lost') : note('copy from', `${leader.id} is lost`)
  if (own !== term) return wasLost ? { ...lost, fate: 'lost' } : null
  if (index <= row.commitIndex) return wasLost ? note('was sent', 'again') : null
  if (termAt(diskOf(row.slot).log, index) !== term) return note('not on', 'disk yet')
  const isConfirmed = (leader.role.progress[row.id]?.matchIndex ?? 0) >= index
  return isConfirmed ? note('stored,', 'confirmed') : note('stored')
}

function isOnItsWay({ leader, index }: FollowedEntry, to: ServerId, world: World): boolean {
  if (!canSend(world, leader, to)) return false
  return [...entries(world.inFlight)].some(
    ([, { message }]) => message.to === to && carries(message, leader, index),
  )
}
