import type { RecordedStep } from '../../../core/world/recorded-step'
import { isIntervention } from '../../story/facts/faults'
import { factsAt } from '../../story/timeline/plot-versions'
import type { Mistake } from '../debugger'
import type { PathStep } from './path'
import { provedCause } from './proof'
import { causeProof } from './proof-words'
import type { Trial } from './suspects'

/**
 * The links by which a mistake leads to the last of `steps`, the latest first: the causes that go back to the mistaken
 * server, and the commit that a new leader lacks. Null if there are neither.
 */
export async function pathToMistake(
  trial: Trial,
  steps: readonly RecordedStep[],
  mistake: Mistake,
): Promise<readonly PathStep[] | null> {
  const last = steps.at(-1)
  if (last === undefined) return null
  const serverAt = (event: number) => serverOf(steps.at(event - last.event - 1))
  const way = wayBack(trial, last.event, (event) => serverAt(event) === serverAt(mistake.event))
  const lost = await lostCommit(trial, steps, last)
  if (way === null && lost.length === 0) return null
  const others = (way ?? [last.event]).filter((event) => !lost.some((each) => each.event === event))
  return [...others.map((event) => ({ event })), ...lost].toSorted((a, b) => b.event - a.event)
}

/** An event, one of its causes, and so on, until the goal. It leads through no fault or act, because those need a proof. */
function wayBack(
  trial: Trial,
  event: number,
  isGoal: (event: number) => boolean,
): readonly number[] | null {
  const { plot } = trial.branch.timeline
  const causes = factsAt(plot, event).flatMap((fact) => fact.causes)
  for (const cause of new Set(causes.toSorted((a, b) => b - a))) {
    if (cause < trial.start || cause >= event || factsAt(plot, cause).some(isIntervention)) continue
    const rest = isGoal(cause) ? [cause] : wayBack(trial, cause, isGoal)
    if (rest !== null) return [event, ...rest]
  }
  return null
}

/** A leader that lacks any committed entry lacks the last one. This is its commit, if that follows the mistake, and its cause. */
async function lostCommit(
  trial: Trial,
  steps: readonly RecordedStep[],
  win: RecordedStep,
): Promise<readonly PathStep[]> {
  const { plot, violations } = trial.branch.timeline
  const broken = violations.filter(({ event }) => event === win.event)
  if (!broken.some(({ invariant }) => invariant === 'Leader Completeness')) return []
  const { index } = win.applied.world.committed
  const { event = 0 } = steps.find(({ applied }) => applied.world.committed.index === index) ?? {}
  if (event < trial.start) return []
  const commit = factsAt(plot, event).findLast(
    (fact) => 'stage' in fact && fact.stage === 'committed',
  )
  if (commit === undefined) return [{ event }]
  const cause = await provedCause(trial, commit)
  if (typeof cause !== 'object') return [{ event }]
  return [
    { event },
    { event: cause.suspect.fact.event, proof: await causeProof(trial, cause, commit) },
  ]
}

function serverOf(step: RecordedStep | undefined): string | null {
  return step !== undefined && 'server' in step.record ? step.record.server : null
}
