import { commitRules, hasQuorum, isVoter, type ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import { halvesOf, membersOf, placedOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

/** A side of a partition that can't commit. */
export interface StuckSide {
  readonly side: Side
  /** Its share of the voters, such as "2 of 5 voters". Null if it has a majority of a configuration that it has not received. */
  readonly share: string | null
}

/** The sides that have no quorum of running servers. */
export function stuckSides(world: World, sides: readonly Side[]): readonly StuckSide[] {
  const halves = halvesOf(membersOf(world).configuration)
  return sides
    .filter((side) => !mayCommit(world, side))
    .map((side) => {
      const [share = null] = halves.flatMap(({ name, voters, needed }) => {
        const here = voters.filter((id) => side.includes(id)).length
        const noun = voters.length === 1 ? 'voter' : 'voters'
        const group = name === 'voters' ? noun : `${name} ${noun}`
        return here < needed ? `${here} of ${voters.length} ${group}` : []
      })
      return { side, share }
    })
}

/**
 * Each server counts by the last configuration in its own log (§6), so during a change a side may have a quorum that the
 * leader doesn't see. A server that lacks a committed configuration can't be elected, unless a rule is switched off.
 */
function mayCommit(world: World, side: Side): boolean {
  const members = membersOf(world)
  const isSound = Object.values(world.rules).every(Boolean)
  const oldestIndex = isSound && members.isCommitted ? members.index : 0
  return side.some((id) => {
    const slot = world.servers[id]
    if (slot === undefined) return false
    const { index, configuration } = placedOf(slot)
    // A leader that removes itself leads until that is committed.
    const mayLead = isVoter(configuration, id) || slot.server?.raft.role.type === 'leader'
    const isCounted = (voter: ServerId) =>
      side.includes(voter) && world.servers[voter]?.status === 'up'
    return (
      mayLead &&
      index >= oldestIndex &&
      hasQuorum(configuration, isCounted, commitRules(world.rules))
    )
  })
}
