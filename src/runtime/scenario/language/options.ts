import { optionNames } from '../../../core/explain/option-names'
import {
  allRules,
  optionList,
  type OptionName,
  type RaftOption,
  type Rules,
} from '../../../core/raft/index'
import { formatDefaults } from '../../../core/world/format-defaults'
import type { World } from '../../../core/world/world'

/** What `opt` sets. */
export type ScenarioOptions = Pick<World, 'options' | 'rules' | 'disk'>

/** One `key=value` of an `opt` line, in the language's spelling. A time is in milliseconds, and null is `none`. */
export interface OptionSetting {
  readonly key: string
  readonly value: string | number | boolean | null
}

const unlimited = 2 ** 30
const unlimitedEntries = 1_000_000

/** A scenario begins with Figure 2 alone, whatever the page's defaults are. */
export const defaultScenarioOptions: ScenarioOptions = {
  options: {
    ...formatDefaults.options,
    noop: false,
    preVote: false,
    sticky: false,
    checkQuorum: false,
    reads: 'log',
    forward: false,
    backtrack: 'naive',
    flow: false,
    maxInflight: 2,
    maxInflightBytes: unlimited,
    maxEntries: unlimitedEntries,
    maxAppendBytes: unlimited,
    maxUncommittedBytes: unlimited,
    snapshotThreshold: 0,
    snapshotTail: 0,
    maxSnapshotPiece: unlimited,
  },
  rules: allRules,
  disk: 'auto',
}

/** The options after an `opt` line. */
export function withOptions(
  options: ScenarioOptions,
  settings: readonly OptionSetting[],
): ScenarioOptions {
  return settings.reduce(
    (before, { key, value }) => optionKeys.get(key)?.set(before, value) ?? before,
    options,
  )
}

/** The settings of an `opt` line that turns one set of options into another. */
export function settingsBetween(
  before: ScenarioOptions,
  after: ScenarioOptions,
): readonly OptionSetting[] {
  return [...optionKeys].flatMap(([key, { get }]) =>
    get(before) === get(after) ? [] : [{ key, value: get(after) }],
  )
}

/** The options and rules that have another name in the language. */
const renamed: Readonly<Record<string, string>> = {
  preVote: 'prevote',
  snapshotTail: 'tail',
  executeOnce: 'sessions',
  changeAfterOwnTermCommit: 'singleFix',
} satisfies Partial<Record<OptionName | keyof Rules, string>>

/** The names that the page and `window.raft` have for options, where `opt` has another one. */
export const optionAliases: Readonly<Record<string, string>> = {
  ...renamed,
  ...Object.fromEntries(
    optionList
      // `Pre-vote` is a spelling of `prevote` already.
      .filter(([name]) => name !== 'preVote')
      .map(([name]) => [optionNames[name], renamed[name] ?? name]),
  ),
  // Labels that the page no longer shows.
  'Compact after': 'snapshotThreshold',
  'Compact after, bytes': 'snapshotThresholdBytes',
}

/** The values that a key of `opt` takes, and what they stand for. */
export interface OptionKey {
  readonly values:
    | { readonly type: 'switch' | 'time' }
    | Pick<Extract<RaftOption, { readonly type: 'number' }>, 'type' | 'min' | 'max'>
    | { readonly type: 'choice'; readonly choices: readonly string[] }
  readonly get: (options: ScenarioOptions) => OptionSetting['value']
  readonly set: (options: ScenarioOptions, value: OptionSetting['value']) => ScenarioOptions
}

/** Every key of `opt`: one for each of Raft's options and rules, and `disk`. */
export const optionKeys: ReadonlyMap<string, OptionKey> = new Map([
  ...optionList.map(([name, option]) => [renamed[name] ?? name, optionKey(name, option)] as const),
  ...(Object.keys(allRules) as (keyof Rules)[]).map((name) => {
    if (name === 'commitOnlyOwnTerm')
      return ['commitRule', ruleKey(name, 'paper', 'naive')] as const
    if (name === 'truncateOnlyOnConflict')
      return ['truncateAlways', ruleKey(name, false, true)] as const
    return [renamed[name] ?? name, ruleKey(name, true, false)] as const
  }),
  [
    'disk',
    {
      values: { type: 'choice', choices: ['auto', 'hand'] },
      get: ({ disk }) => disk,
      set: (before, value) => ({ ...before, disk: value === 'hand' ? 'hand' : 'auto' }),
    },
  ],
])

function optionKey(name: OptionName, values: RaftOption): OptionKey {
  return {
    values,
    get({ options }) {
      // An option that an older run doesn't have is off.
      const value = options[name] ?? (values.type === 'switch' ? false : 0)
      if (name === 'maxEntries' && Number(value) >= unlimitedEntries) return null
      return values.type === 'time' ? Number(value) / 1000 : value
    },
    set(before, value) {
      const stored = values.type === 'time' ? Math.round(Number(value) * 1000) : value
      return { ...before, options: { ...before.options, [name]: stored ?? unlimitedEntries } }
    },
  }
}

function ruleKey(name: keyof Rules, on: string | boolean, off: string | boolean): OptionKey {
  return {
    values:
      typeof on === 'string' ? { type: 'choice', choices: [on, String(off)] } : { type: 'switch' },
    get: ({ rules }) => (rules[name] === true ? on : off),
    set: (before, value) => ({ ...before, rules: { ...before.rules, [name]: value === on } }),
  }
}
