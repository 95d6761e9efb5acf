import { lastIndex, type ServerId } from '../../../../core/raft/index'
import { logOf, membersOf, placedOf, standingOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'

/** Whether the newest entry of the cluster made this server a voter, and it knows that. It stays marked until the next entry. */
export function isNewVoter(world: World | null, id: ServerId): boolean {
  const holder = world && membersOf(world).of
  const slot = holder === null ? undefined : world?.servers[holder]
  const [before, last] = slot?.server?.raft.configurations.slice(-2) ?? []
  const own = world?.servers[id]
  if (own === undefined || slot === undefined || before === undefined || last === undefined)
    return false
  // A server that has just joined doesn't know which of the others voted before.
  if (before.configuration.voters.length === 0 && id !== holder) return false
  return (
    last.index === lastIndex(logOf(slot)) &&
    standingOf(placedOf(own).configuration, id) === 'voter' &&
    standingOf(last.configuration, id) === 'voter' &&
    standingOf(before.configuration, id) !== 'voter'
  )
}
