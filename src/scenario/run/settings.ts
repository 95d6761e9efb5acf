import { allRules } from '../../raft/index'
import type { RaftOptions, Rules } from '../../raft/index'
import { formatDefaults } from '../../world/format-defaults'
import type { ScenarioOptions } from '../language/options'

const unlimited = 2 ** 30

/**
 * A scenario's options as Raft options. Options that the scenario does not name are set so that
 * they have no effect, whatever the page's defaults are.
 */
export function raftOptionsOf(options: ScenarioOptions): RaftOptions {
  return {
    ...formatDefaults.options,
    noop: options.noop,
    preVote: options.prevote,
    sticky: options.sticky,
    checkQuorum: false,
    reads: 'log',
    forward: options.forward,
    backtrack: options.backtrack,
    flow: options.flow,
    maxInflight: options.maxInflight,
    maxInflightBytes: unlimited,
    maxEntries: options.maxEntries ?? 1_000_000,
    maxAppendBytes: unlimited,
    maxUncommittedBytes: unlimited,
    snapshotThreshold: 0,
    snapshotTail: options.tail,
    maxSnapshotPiece: unlimited,
    ...options.raft,
  }
}

export function rulesOf(options: ScenarioOptions): Rules {
  return {
    ...allRules,
    ...Object.fromEntries(options.rulesOff.map((name) => [name, false])),
    commitOnlyOwnTerm: options.commitRule === 'paper',
    executeOnce: options.sessions,
    changeAfterOwnTermCommit: options.singleFix,
    truncateOnlyOnConflict: !options.truncateAlways,
  }
}
