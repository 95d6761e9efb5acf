import { listed } from '../../core/explain/words'
import { isJoint, votersOf } from '../../core/raft/index'
import { countText } from '../../core/world/quorum-texts'
import type { Reach, ServerReach } from './facts/fact'

/** `2 of 5 servers`, `all 5 servers`; during joint consensus `2 of the old 3 and 3 of the new 5 servers`. */
export function reachText({ voters, configuration, hasNonVoters }: Reach): string {
  const { length } = configuration.voters
  const noun = hasNonVoters ? 'voter' : 'server'
  if (!isJoint(configuration) && voters.length === length)
    return [`no ${noun}`, `the only ${noun}`, `both ${noun}s`][length] ?? `all ${length} ${noun}s`
  if (!isJoint(configuration) && voters.length === 0)
    return length === 2 ? `neither ${noun}` : `no ${noun}`
  const counted = countText(
    configuration,
    (half) => half.voters.filter((id) => voters.includes(id)).length,
  )
  return `${counted} ${noun}s`
}

/** What one of these servers reaches, if that is too little: `reaches only 2 of 5 servers`, `hears from no other voter`. */
export function contactText(reach: ServerReach, servers: readonly string[]): string {
  const { contact, voters, configuration } = reach
  if (!isAlone(reach, servers)) return `${contact} only ${reachText(reach)}`
  if (voters.length > 0) return `${contact} no other voter`
  return `${contact} ${votersOf(configuration).length === 2 ? 'neither' : 'no'} voter`
}

/** Whether one of these servers, whose reach this is, reaches at most itself. */
export function isAlone({ voters }: Reach, servers: readonly string[]): boolean {
  return voters.length <= 1 && voters.every((id) => servers.includes(id))
}

/** `S1 and S2 as the voters`, `S1 as the only voter` */
export function asVoters(voters: readonly string[]): string {
  return `${listed(voters, 9)} as the ${voters.length === 1 ? 'only voter' : 'voters'}`
}

/** Why these servers are too few. During joint consensus they may be a majority of one half. */
export function noMajority({ configuration }: Reach): string {
  return isJoint(configuration) ? 'not a majority of both' : 'no majority'
}

/** Servers in order, with the form of the verb that fits: `S1 crashes`, `S1 and S2 crash`. */
export function doing(servers: readonly string[], one: string, many: string): string {
  return `${listed(servers.toSorted(), 5)} ${servers.length === 1 ? one : many}`
}
