import { hasQuorum, votersOf, type Configuration, type Rules, type ServerId } from '../raft/index'

/**
 * Whether every quorum of one configuration has a server in common with every quorum of the other. Otherwise
 * two separate groups of servers could each decide. A configuration without voters decides nothing.
 */
export function overlaps(a: Configuration, b: Configuration, rules: Rules): boolean {
  if (a.voters.length === 0 || b.voters.length === 0) return true
  const voters = [...new Set([...votersOf(a), ...votersOf(b)])]
  const quorums = { isMajorityNeeded: true, areBothHalvesNeeded: rules.bothHalvesDecide }
  for (let set = 0; set < 2 ** voters.length; set++) {
    const isIn = (id: ServerId) => ((set >> voters.indexOf(id)) & 1) === 1
    const isApart =
      hasQuorum(a, isIn, quorums) && hasQuorum(b, (id) => voters.includes(id) && !isIn(id), quorums)
    if (isApart) return false
  }
  return true
}
