import { logIndex, termAt, type ServerId } from '../../../../core/raft/index'
import { diskOf } from '../../../../core/world/disk-of'
import type { World } from '../../../../core/world/world'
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
export function fateOf(followed: FollowedEntry, row: Row, { servers }: World): Aside | null {
  const index = logIndex(followed.index)
  const leader = servers[followed.leader]?.server?.raft
  if (leader?.role.type !== 'leader' || row.status === 'down') return null
  const term = termAt(leader.log, index)
  const wasLost = followed.lostTo.includes(row.id)
  const note = (...lines: string[]): Aside => ({ ghosts: [], lines, fate: 'arrived' })
  if (term === null || index <= row.snapshotIndex) return null
  if (row.id === leader.id) return leader.storedIndex < index ? note('not on', 'disk yet') : null
  const own = termAt(row.log, index)
  // Beside another entry at that index, the note must say whose copy it means.
  const lost = own === null ? note('sent, lost') : note(`${leader.id}’s copy`, 'is lost')
  if (own !== term) return wasLost ? { ...lost, fate: 'lost' } : null
  if (index <= row.commitIndex) return wasLost ? note('sent again') : null
  if (termAt(diskOf(row.slot).log, index) !== term) return note('not on', 'disk yet')
  const isConfirmed = (leader.role.progress[row.id]?.matchIndex ?? 0) >= index
  return isConfirmed ? note('stored,', 'confirmed') : note('stored')
}
