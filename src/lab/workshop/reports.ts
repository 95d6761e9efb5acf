import * as v from 'valibot'

import { ruleNames } from '../judge/traces/rule-table'
import { limits } from './limits'

/** Reads what the engine posts. Returns null for any other text, which the learner's code could post from the same thread. */
export function readReport(text: string): { progress: Progress } | { outcome: Outcome } | null {
  const parsed = v.safeParse(report, text)
  return parsed.success ? parsed.output : null
}

const count = v.pipe(v.number(), v.integer(), v.minValue(0))
const name = v.pipe(v.string(), v.maxLength(limits.nameCharacters))
const sentence = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, 1000)),
)
const list = <Item extends v.GenericSchema>(item: Item, maxLength = Infinity) =>
  v.pipe(v.array(item), v.maxLength(maxLength), v.readonly())
/** Of a list that the page shows whole. */
const maxShown = 100

const moveFields = {
  /** The id stays the same when shrinking leaves other moves out. It seeds `Math.random`. */
  id: v.number(),
  /** Simulated milliseconds. */
  at: v.number(),
  server: name,
  /** The server crashes and restarts after this many of the handler's calls of `send`, `persist` and `apply`. */
  crashAfter: v.optional(count),
}

/** One call of the learner's code. A loss or a partition is no move: it is a message that no move delivers. */
export type ScheduleMove = v.InferOutput<typeof move>
const move = v.variant('type', [
  v.object({
    ...moveFields,
    type: v.literal('deliver'),
    from: name,
    message: name,
    /** The id of the move that sent the message. */
    cause: v.number(),
    /** Counts that move's messages of this type to this server, from 0. */
    nth: count,
  }),
  v.object({ ...moveFields, type: v.literal('timeout'), timer: name }),
  v.object({ ...moveFields, type: v.literal('command'), operation: v.picklist(['read', 'write']) }),
  v.object({ ...moveFields, type: v.literal('restart') }),
])

/** What a move does, without where and when. */
export type Action<Each = ScheduleMove> = Each extends ScheduleMove
  ? Omit<Each, keyof typeof moveFields>
  : never

/** All that is needed to repeat a run. */
export type Schedule = v.InferOutput<typeof schedule>
const schedule = v.object({
  seed: count,
  servers: v.pipe(count, v.minValue(3), v.maxValue(5)),
  moves: list(move),
  /** The servers that are connected in the calm, the time without faults after the moves. Null if the run ends with the moves. */
  calm: v.nullable(v.picklist(['all', 'majority'])),
})

/**
 * Reported before each run. To find an endless loop, run the job again with `reportsMoves` and only this seed, and
 * without `replay` unless `isReplay`.
 */
export type Progress = v.InferOutput<typeof progress>
const progress = v.object({
  phase: v.picklist(['searching', 'shrinking']),
  seed: count,
  /** The run is the job's `replay`, or is shrunk from it. */
  isReplay: v.boolean(),
  /** How many seeds have passed. */
  passed: count,
  /** With `reportsMoves`: the code that is about to run, with a text such as "S2 gets RequestVote from S1". */
  move: v.exactOptional(
    v.object({
      handler: v.picklist(['onMessage', 'onTimeout', 'onCommand', 'the top-level code']),
      text: sentence,
    }),
  ),
})

/** What happened in the runs of a pass, summed up. */
export type Coverage = v.InferOutput<typeof coverage>
const coverage = v.object({
  runs: count,
  moves: count,
  /** Terms with a leader. */
  leaders: count,
  /** Messages that never arrived. */
  lost: count,
  duplicated: count,
  /** Times that a follower replaced conflicting entries. */
  conflicts: count,
  committed: count,
  crashes: count,
  /** Each situation that the stage can have, with the number of runs that reached it. */
  situations: v.pipe(v.record(name, count), v.maxEntries(maxShown)),
})

/** A departure from Figure 2 that can't break safety. */
export type Note = v.InferOutput<typeof note>
const note = v.object({ text: sentence, codeLine: v.nullable(count) })

export type MoveDetail = v.InferOutput<typeof moveDetail>
const value = v.nullable(sentence)
const moveDetail = v.object({
  move: count,
  ranLines: list(count),
  /** The server's top-level variables and its timers, as text. Null stands for one that is not set. */
  variables: list(v.object({ name: sentence, before: value, after: value }), maxShown),
})

/** Where a run first goes wrong, and what follows from it. Move 0 is the start of the servers. */
export type Explanation = v.InferOutput<typeof explanation>
const explanation = v.object({
  rule: v.picklist(ruleNames),
  text: sentence,
  move: count,
  /** False if the cause is not known, so that `move` is only one of the run. */
  isLocated: v.boolean(),
  /** The lines that did or decided what is wrong, the most telling first. */
  codeLines: list(count, maxShown),
  harm: v.nullable(v.object({ move: count, text: sentence })),
  /** For the moves near the mistake. */
  details: list(moveDetail),
})

/** Plain data. `verdictOf` in `verdict.ts` says what it means. */
export type Outcome = v.InferOutput<typeof outcomeSchema>
export const outcomeSchema = v.variant('type', [
  v.object({ type: v.literal('passed'), coverage, notes: list(note, maxShown) }),
  v.object({
    type: v.literal('failed'),
    /** The shrunk schedule. The caller passes it to the next job as `replay`. */
    schedule,
    /** JSON lines: docs/reference/traces.md. */
    trace: v.pipe(v.string(), v.maxLength(limits.traceCharacters)),
    stage: v.picklist([1, 2, 3, 4]),
    explanation,
    isReplay: v.boolean(),
    /** How many seeds passed before. */
    passed: count,
  }),
  // The file can't be run: its top-level code throws at the first start, or a name is missing.
  v.object({ type: v.literal('error'), message: sentence, line: v.nullable(count) }),
  // The file does something that the workshop can't run or check. It may be a correct Raft.
  v.object({ type: v.literal('limit'), message: sentence, line: v.nullable(count) }),
])

const report = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([v.object({ progress }), v.object({ outcome: outcomeSchema })]),
)
