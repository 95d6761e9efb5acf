import { lastIndex, logIndex, termAt, type ServerId } from '../../../core/raft/index'
import type { Target } from '../../../runtime/scenario/language/syntax'
import { leaderOf, logOf, placedOf } from '../../../core/world/queries'
import { countText } from '../../../core/world/quorum-texts'
import type { World } from '../../../core/world/world'
import { disksOf, storedOn } from './log-view'

/** How many voters have one entry of a server on their disks. */
export interface Copies {
  readonly server: ServerId
  readonly index: number
  readonly term: number
  /** `2 of 5 copies`. */
  readonly text: string
  readonly isMajority: boolean
}

/** Of the entry that is looked at, or else the last one of a leader: that which is looked at, or the newest. */
export function copiesOf(world: World, look: Target | null): Copies | null {
  const isLeader =
    look?.type === 'server' && world.servers[look.server]?.server?.raft.role.type === 'leader'
  const server = look?.type === 'entry' || isLeader ? look.server : leaderOf(world)
  const slot = server === null ? undefined : world.servers[server]
  if (slot === undefined) return null
  const index = look?.type === 'entry' ? look.index : lastIndex(logOf(slot))
  const term = termAt(logOf(slot), logIndex(index))
  if (index === 0 || term === null) return null
  const { configuration } = placedOf(slot)
  const { on, isQuorum } = storedOn(disksOf(world), { configuration }, index, term)
  const text = `${countText(configuration, (_, place) => on[place] ?? 0)} copies`
  return { server: slot.id, index, term, text, isMajority: isQuorum }
}
