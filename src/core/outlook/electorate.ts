import {
  isJoint,
  isVoter,
  majority,
  sameConfiguration,
  stagingOf,
  type ServerId,
} from '../raft/index'
import { flightsOf } from '../world/flight'
import type { World } from '../world/world'
import { holds, through, tipOf } from './path'
import type { Present, Version } from './present'

/** Who decides elections, while no change of the members is under way. */
export interface Electorate {
  readonly voters: readonly ServerId[]
  readonly needed: number
  /** The voters, and the former ones. After a restart, those may not know that their removal is committed. */
  readonly mayStand: readonly ServerId[]
}

/** Null if the members are changing, so that two elections may have different voters. */
export function electorateOf(world: World, present: Present): Electorate | null {
  const { versions, committed } = present
  const placeOf = ({ path, configuration }: Version) => tipOf(through(path, configuration.index))
  const settled = versions.filter((version) => holds(committed, placeOf(version)))
  const isPending = (version: Version) =>
    !settled.includes(version) && placeOf(version).term >= tipOf(committed).term
  if (versions.some(isPending) || isChangeInFlight(world, present)) return null
  const [latest] = settled
    .map(({ configuration }) => configuration)
    .filter(({ configuration }) => configuration.voters.length > 0)
    .toSorted((a, b) => b.index - a.index)
  if (latest === undefined) return null
  const { configuration } = latest
  if (isJoint(configuration) || stagingOf(configuration).length > 0) return null
  const { voters } = configuration
  if (!voters.every((id) => id in world.servers)) return null
  const mayStand = Object.values(world.servers)
    .filter((slot) => latest.index > 0 || isVoter(configuration, slot.id))
    .map(({ id }) => id)
  return { voters, needed: majority(voters), mayStand }
}

/** Whether the servers began with the same voters. If not, even committed entries can be lost (Figure 10). */
export function haveBegunAlike({ versions }: Present): boolean {
  const [first, ...others] = versions
    .map(({ configuration }) => configuration)
    .filter(({ index, configuration }) => index === 0 && configuration.voters.length > 0)
    .map(({ configuration }) => configuration)
  return first === undefined || others.every((other) => sameConfiguration(first, other))
}

/** A message may hold the only copy of a change, if its sender has crashed before it was stored. */
function isChangeInFlight(world: World, { committed }: Present): boolean {
  const { index, term } = tipOf(committed)
  return flightsOf(world).some(
    ({ message }) =>
      message.type === 'AppendEntries' &&
      message.term >= term &&
      message.entries
        .slice(Math.max(0, index - message.prevLogIndex))
        .some(({ type }) => type === 'configuration'),
  )
}
