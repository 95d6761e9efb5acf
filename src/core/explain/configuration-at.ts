import { currentConfiguration, type Configuration, type RaftNode } from '../raft/index'
import type { ServerDecision } from '../server/server'

/**
 * The configuration in force when a decision was made: changes later in the same step do not count
 * yet.
 */
export function configurationAt(
  raft: RaftNode,
  decisions: readonly ServerDecision[],
  decision: ServerDecision,
): Configuration {
  const changed = decisions
    .slice(decisions.indexOf(decision))
    .find((each) => each.type === 'configurationTaken')
  const before = raft.configurations.findLast(({ index }) => index < (changed?.index ?? Infinity))
  return before?.configuration ?? currentConfiguration(raft)
}
