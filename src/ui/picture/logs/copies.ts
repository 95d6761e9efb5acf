import { emptyLog, lastIndex, logIndex, termAt, type ServerId } from '../../../core/raft/index'
import type { Target } from '../../../runtime/scenario/language/syntax'
import { leaderOf, logOf, placedOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { countOf, type Count } from '../../parts/server/Seats'
import { disksOf, holds } from './log-view'

/** How many voters have one entry of a server on their disks. */
export interface Copies extends Count {
  readonly server: ServerId
  readonly index: number
  readonly term: number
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
  const disks = disksOf(world)
  const count = countOf(
    placedOf(slot).configuration,
    (id) => holds(disks[id] ?? emptyLog, index, term),
    'copies',
  )
  return { server: slot.id, index, term, ...count }
}
