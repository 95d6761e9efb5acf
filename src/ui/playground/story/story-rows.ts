import { inDetail, isPartOf } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'

export interface StoryRow {
  readonly step: StoryStep
  /** The stops of Back and Next that mark this row. */
  readonly parts: StoryStep[]
  /** The step that it is a substep of, if other rows lie between them. */
  readonly owner?: StoryStep
}

const repairKinds = new Set<StoryStep['kind']>(['repair', 'replacement', 'snapshot'])

export function rowOf(step: StoryStep): StoryRow {
  return { step, parts: [step] }
}

/** The rows in the order of time. A substep that other steps separate from its own gets a row to itself. */
export function rowsInDetail(story: readonly StoryStep[]): readonly StoryRow[] {
  const groups: StoryRow[] = []
  for (const part of inDetail(story)) {
    const last = groups.at(-1)
    const owner = story.find((each) => isPartOf(part, each)) ?? part
    // An act also holds the repair that it has interrupted, which is no part of it.
    const step = part.kind === 'repair' && !repairKinds.has(owner.kind) ? part : owner
    if (last?.step === step) last.parts.push(part)
    else groups.push({ step, parts: [part] })
  }
  return groups.flatMap((group) => {
    const own = groups.filter(({ step }) => step === group.step)
    const atMoment = own.findLast(({ step, parts }) => (parts[0] ?? step).event <= step.event)
    if (group === (atMoment ?? own[0])) return group
    return group.parts.map((part) => ({ ...rowOf(part), owner: group.step }))
  })
}
