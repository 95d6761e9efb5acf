import * as v from 'valibot'

const beginning = v.object({
  /** The branch's origin when it was new, or what it was made for. */
  type: v.picklist([
    'blank',
    'disks',
    'fork',
    'declared',
    'opened',
    'stored',
    'chaos',
    'lesson',
    'copy',
    'replay',
    'board',
  ]),
  /** In milliseconds since 1970. */
  at: v.number(),
  /** The branch that a fork has left or a replay repeats, and the title of the last step that their stories share, if any. */
  parent: v.optional(v.object({ id: v.string(), after: v.nullable(v.string()) })),
})
export type Beginning = Readonly<v.InferOutput<typeof beginning>>

export const branchSummary = v.object({
  beginning,
  /** The latest commands, faults and forced elections in the story's words, oldest first. */
  acts: v.pipe(v.array(v.string()), v.readonly()),
  hasEarlierActs: v.boolean(),
})
/** What tells a branch from the others, without its recording. */
export type BranchSummary = Readonly<v.InferOutput<typeof branchSummary>>
