import { allRules, optionList } from '../../raft/index'
import type { OptionName, RaftOptions, Rules } from '../../raft/index'

/**
 * What `opt` can set. The defaults are the language's own: the page runs with stickiness and more
 * switched on.
 */
export interface ScenarioOptions extends NamedOptions {
  /** The safety rules that are switched off, except those that an option stands for. */
  readonly rulesOff: readonly RuleName[]
  /** Those of `otherOptions` that a line has set. */
  readonly raft?: Partial<RaftOptions>
}

export interface NamedOptions {
  /** A new leader appends a no-op entry. */
  readonly noop: boolean
  readonly prevote: boolean
  /** A server does not vote while it hears from a leader. */
  readonly sticky: boolean
  /** How nextIndex moves back: one by one, or by the conflicting term. */
  readonly backtrack: 'naive' | 'fast'
  readonly commitRule: 'paper' | 'naive'
  readonly sessions: boolean
  /** A single-server change waits until the leader has committed an entry of its term (2015). */
  readonly singleFix: boolean
  readonly truncateAlways: boolean
  /** The probe, replicate and snapshot states, and a window of messages in flight. */
  readonly flow: boolean
  readonly maxInflight: number
  /** Null: no limit. */
  readonly maxEntries: number | null
  /** Followers forward reads to the leader. */
  readonly forward: boolean
  /** How many entries before its snapshot a log keeps. */
  readonly tail: number
  readonly disk: 'auto' | 'hand'
}

export const defaultScenarioOptions: ScenarioOptions = {
  noop: false,
  prevote: false,
  sticky: false,
  backtrack: 'naive',
  commitRule: 'paper',
  sessions: true,
  singleFix: true,
  truncateAlways: false,
  flow: false,
  maxInflight: 2,
  maxEntries: null,
  forward: false,
  tail: 0,
  disk: 'auto',
  rulesOff: [],
}

/** The rules that an option of the language stands for. */
const namedRules = [
  ...(['commitOnlyOwnTerm', 'executeOnce'] as const),
  ...(['changeAfterOwnTermCommit', 'truncateOnlyOnConflict'] as const),
] as const

/** A rule that `opt` sets under its own name: `opt oneVotePerTerm=false`. */
export type RuleName = Exclude<keyof Rules, (typeof namedRules)[number]>

export const ruleNames: readonly RuleName[] = Object.keys(allRules).filter(isRuleName)

function isRuleName(name: string): name is RuleName {
  return Object.hasOwn(allRules, name) && !namedRules.some((named) => named === name)
}

/** The names that the page and `window.raft` have for options, where `opt` has another one. */
export const optionAliases: Readonly<Record<string, string>> = {
  preVote: 'prevote',
  snapshotTail: 'tail',
  executeOnce: 'sessions',
  changeAfterOwnTermCommit: 'singleFix',
  'Election from': 'electionTimeoutMin',
  'Election to': 'electionTimeoutMax',
  Heartbeat: 'heartbeatInterval',
  'Check quorum': 'checkQuorum',
  'Leader stickiness': 'sticky',
  'No-op on election': 'noop',
  'Read mode': 'reads',
  'Safe leases': 'safeLeases',
  'Follower reads': 'forward',
  Backtracking: 'backtrack',
  'Flow control': 'flow',
  Window: 'maxInflight',
  'Window, bytes': 'maxInflightBytes',
  Batch: 'maxEntries',
  'Batch, bytes': 'maxAppendBytes',
  'Uncommitted entries': 'maxUncommittedBytes',
  'Compact after': 'snapshotThreshold',
  'Compact after, bytes': 'snapshotThresholdBytes',
  'Keep entries': 'tail',
  'Snapshot piece': 'maxSnapshotPiece',
}

/** Raft's options besides `NamedOptions`. `opt` sets them under their own names. */
export const otherOptions = optionList.filter(
  ([name]) => !Object.hasOwn(defaultScenarioOptions, optionAliases[name] ?? name),
)

/** One `key=value` of an `opt` line. */
export type OptionSetting = NamedSetting | RuleSetting | OtherSetting

/** One of `otherOptions`. A time is in milliseconds. */
interface OtherSetting {
  readonly key: OptionName
  readonly value: string | number | boolean
}

export type NamedSetting = {
  readonly [K in keyof NamedOptions]: { readonly key: K; readonly value: NamedOptions[K] }
}[keyof NamedOptions]

/** Whether a rule is in force. */
interface RuleSetting {
  readonly key: RuleName
  readonly value: boolean
}

/** The options after an `opt` line. */
export function withOptions(
  options: ScenarioOptions,
  settings: readonly OptionSetting[],
): ScenarioOptions {
  return settings.reduce<ScenarioOptions>((before, setting) => {
    const other = otherOptions.find(([name]) => name === setting.key)?.[1]
    if (other !== undefined) {
      const value = other.type === 'time' ? Math.round(Number(setting.value) * 1000) : setting.value
      return { ...before, raft: { ...before.raft, [setting.key]: value } }
    }
    if (!isOfRule(setting)) return { ...before, [setting.key]: setting.value }
    const others = before.rulesOff.filter((name) => name !== setting.key)
    return { ...before, rulesOff: setting.value ? others : [...others, setting.key] }
  }, options)
}

function isOfRule(setting: OptionSetting): setting is RuleSetting {
  return isRuleName(setting.key)
}
