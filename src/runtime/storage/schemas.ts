import * as v from 'valibot'

import { maxServers } from '../../core/world/bounds'
import * as part from '../../core/world/option-schemas'
import { branchSummary } from '../adapters/branch-summary'

/* The forms of the values in `storageKeys`. A damaged item or field is left out, so that the others are not lost. */

/** A list without the items that can't be read. */
export function listOf<T>(
  item: v.GenericSchema<unknown, T>,
): v.GenericSchema<unknown, readonly T[]> {
  return v.pipe(
    v.array(v.fallback(v.nullable(item), null)),
    v.transform((items) => items.filter((each) => each !== null)),
  )
}

/** A record without the entries that can't be read. */
export function recordOf<T>(
  value: v.GenericSchema<unknown, T>,
): v.GenericSchema<unknown, Readonly<Record<string, T>>> {
  return v.pipe(
    v.record(v.string(), v.fallback(v.nullable(value), null)),
    v.transform((record) => {
      const entries = Object.entries(record)
      return Object.fromEntries(entries.filter((entry): entry is [string, T] => entry[1] !== null))
    }),
  )
}

/** A field that is undefined if it is missing or can't be read. */
function field<T>(schema: v.GenericSchema<unknown, T>) {
  return v.fallback(v.optional(schema), undefined)
}

/** It is loose, so that a write keeps the fields of a later release. */
export const view = v.looseObject({
  theme: field(v.picklist(['auto', 'light', 'dark'])),
  hasKeys: field(v.boolean()),
  speech: field(v.picklist(['off', 'milestones', 'all'])),
  hasStarted: field(v.boolean()),
  mode: field(v.picklist(['learn', 'sandbox', 'debug'])),
  /** Only earlier releases write this: the progress. */
  lessonsDone: field(listOf(v.string())),
  /** Only earlier releases write this: the titles of the open folds. */
  unfolded: field(listOf(v.string())),
})

export const stepLabel = v.nullable(v.union([v.string(), v.pipe(v.number(), v.integer())]))

export const examSeed = v.union([
  v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(999_999_999)),
  v.custom<`b${number}`>((seed) => typeof seed === 'string' && /^b\d{1,9}$/u.test(seed)),
])

/** In milliseconds since 1970. The first releases stored no time. */
const savedAt = v.fallback(v.number(), 0)

export const workshopDraft = v.object({
  task: v.string(),
  /** Null for the learner's own code. Every other draft of the task has an address of its own. */
  id: v.nullable(v.string()),
  /** `earlier`: the learner's own code before something replaced it. */
  origin: v.fallback(v.picklist(['own', 'earlier', 'link', 'file']), 'earlier'),
  text: v.string(),
  savedAt,
})

const scenarioName = v.fallback(v.string(), 'scenario')

export const scenarioDrafts = v.object({
  name: scenarioName,
  text: v.fallback(v.nullable(v.string()), null),
  isTyped: v.fallback(v.boolean(), true),
  drafts: v.fallback(listOf(v.object({ name: scenarioName, text: v.string() })), []),
  savedAt,
})

/** Options that older pages did not store get the defaults of a new cluster. */
export const clusterOptions = v.object({
  ...v.partial(part.options).entries,
  ...v.pick(part.options, ['electionTimeoutMin', 'electionTimeoutMax', 'heartbeatInterval'])
    .entries,
})

export const clusterRules = v.record(v.string(), v.boolean())

/** These fields only make sense together, so a damaged one discards all. */
export const clusterSettings = v.object({
  servers: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(maxServers)),
  spares: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(maxServers - 1)), 0),
  options: clusterOptions,
  rules: clusterRules,
})

const fraction = v.pipe(v.number(), v.minValue(0), v.maxValue(1))

export const spot = v.object({ x: fraction, y: fraction })

export const leftRun = v.object({
  id: v.string(),
  name: v.optional(v.string()),
  length: v.number(),
  at: v.number(),
  text: v.string(),
  shown: v.optional(v.number()),
  shownIn: v.optional(v.string()),
  shownAt: v.optional(v.number()),
  isAtPause: v.optional(v.boolean()),
  isOwn: v.optional(v.boolean()),
  isCut: v.optional(v.boolean()),
  isActedIn: v.optional(v.boolean()),
  isNamed: v.optional(v.boolean()),
  isPlaying: v.optional(v.boolean()),
  speed: v.optional(v.number()),
  isReproducible: v.optional(v.boolean()),
  summary: v.fallback(v.optional(branchSummary), undefined),
})

export const linkWords = v.object({ title: v.string(), note: v.string() })
