import { createDice } from '../../../../core/lib/dice'
import { findWrongRead } from '../../checks/client-history'
import type { Program } from '../../protocol'
import { playAimedFaults } from '../../search/aimed-faults'
import { playCalm } from '../../search/calm'
import { playRandomFaults } from '../../search/random-faults'
import { WorkshopRun } from '../../search/run'
import { isSameEntry, type Entry } from '../../server/learner-values'
import type { Step } from '../../server/step'
import type { Damage, SafetyProperty } from '../../../../course/lesson/figure-2'

/** A run that goes on when a server departs from Figure 2, because only the damage counts here. */
export function newRun(program: Program, seed: number, size: number): WorkshopRun {
  return new WorkshopRun({ program, stage: 4, goesOn: true }, seed, size)
}

/** The workshop's faults for a seed, on three to five servers. */
export function runWithFaults(program: Program, seed: number): WorkshopRun {
  const dice = createDice(seed, 'claims')
  const run = newRun(program, seed, dice.pick([3, 3, 3, 4, 5]))
  const play = seed % 2 === 0 ? playRandomFaults : playAimedFaults
  play(run, dice)
  return run
}

/** The safety properties that a run has broken. If there are none, the run goes on without faults, and must make progress. */
export function damageOf(run: WorkshopRun, connected: 'all' | 'majority'): readonly Damage[] {
  const isStuck = brokenIn(run).length === 0 && playCalm(run, connected) !== null
  const broken = brokenIn(run)
  if (broken.length > 0) return broken
  if (run.isOver) throw new Error(run.thrown?.message ?? 'The servers send too many messages.')
  return [isStuck ? 'progress' : 'nothing']
}

export function brokenIn({
  steps,
}: {
  readonly steps: readonly Step[]
}): readonly SafetyProperty[] {
  return (Object.keys(holds) as SafetyProperty[]).filter((property) => !holds[property](steps))
}

const holds: Readonly<Record<SafetyProperty, (steps: readonly Step[]) => boolean>> = {
  'Election Safety': (steps) =>
    agree(leading(steps).map(({ after, move }) => [after.currentTerm, move.server])),
  'Leader Append-Only': (steps) =>
    leading(steps).every(
      ({ before, after }) => before.role !== 'leader' || startsWith(after.log, before.log),
    ),
  // If index and term decide an entry's command and the term before it, they decide the whole log up to it.
  'Log Matching': (steps) =>
    agree(
      finished(steps)
        .filter(({ before, after }) => before.log !== after.log)
        .flatMap(({ after: { log } }) =>
          log.map(({ term, command }, i) => [
            `${i} ${term}`,
            JSON.stringify([command?.id, log[i - 1]?.term]),
          ]),
        ),
    ),
  'Leader Completeness'(steps) {
    const elections = leading(steps).filter(({ before }) => before.role !== 'leader')
    const commits = leading(steps).filter(
      ({ before, after }) => after.commitIndex > before.commitIndex,
    )
    return commits.every(({ after: { currentTerm, log, commitIndex } }) =>
      elections.every(
        ({ after }) =>
          after.currentTerm <= currentTerm || startsWith(after.log, log.slice(0, commitIndex + 1)),
      ),
    )
  },
  'State Machine Safety': (steps) =>
    agree(
      steps
        .flatMap(({ effects }) => effects.filter((effect) => effect.type === 'apply'))
        .map(({ index, command }) => [index, command?.id]),
    ),
  linearizability: (steps) => findWrongRead(steps) === null,
}

/** A server that crashes inside a handler never has the state after it. */
function finished(steps: readonly Step[]): readonly Step[] {
  return steps.filter(({ isCut }) => !isCut)
}

function leading(steps: readonly Step[]): readonly Step[] {
  return finished(steps).filter(({ after }) => after.role === 'leader')
}

/** Whether equal keys have equal values. */
function agree(pairs: readonly (readonly [key: unknown, value: unknown])[]): boolean {
  const last = new Map(pairs)
  return pairs.every(([key, value]) => last.get(key) === value)
}

function startsWith(log: readonly Entry[], start: readonly Entry[]): boolean {
  return log === start || start.every((entry, i) => isSameEntry(entry, log[i]))
}
