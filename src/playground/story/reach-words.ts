import { listed } from '../../core/explain/words'
import { isJoint } from '../../core/raft/index'
import { countText } from '../../core/world/quorum-texts'
import type { Reach } from './facts/fact'

/** `2 of 5 servers`, `all 5 servers`; during joint consensus `2 of the old 3 and 3 of the new 5 servers`. */
export function reachText({ voters, configuration, hasNonVoters }: Reach): string {
  const { length } = configuration.voters
  const noun = hasNonVoters ? 'voter' : 'server'
  if (!isJoint(configuration) && voters.length === length)
    return [`no ${noun}`, `the only ${noun}`, `both ${noun}s`][length] ?? `all ${length} ${noun}s`
  const counted = countText(
    configuration,
    (half) => half.voters.filter((id) => voters.includes(id)).length,
  )
  return `${counted} ${noun}s`
}

/** Why these servers are too few. During joint consensus they may be a majority of one half. */
export function noMajority({ configuration }: Reach): string {
  return isJoint(configuration) ? 'not a majority of both' : 'no majority'
}

/** Servers in order, with the form of the verb that fits: `S1 crashes`, `S1 and S2 crash`. */
export function doing(servers: readonly string[], one: string, many: string): string {
  return `${listed(servers.toSorted(), 5)} ${servers.length === 1 ? one : many}`
}
