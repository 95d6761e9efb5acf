import type { ServerId } from '../../../core/raft/index'
import { repeatRun } from '../../../runtime/scenario/from-run/run-from'
import { print, type Draft } from './draft'
import { openingLine, sayLine } from './lesson-lines'
import type { ToldRun } from './told-run'

/** Writes a run with a line for each message, and each sentence of its story at the event of that step. */
export async function exactFormOf(
  { first, steps: events, scenes }: ToldRun,
  breathe: (part: number) => Promise<void>,
): Promise<Draft> {
  /** How many lines come before each sentence. */
  const ends: number[] = []
  let differing: readonly ServerId[] = []
  const { paper } = await repeatRun(
    first,
    events,
    (done) => breathe(done / events.length),
    ({ paper: written, world, recorded }) => {
      const scene = scenes[ends.length]
      if (scene === undefined) return false
      if (recorded.count < scene.step.event) return true
      differing = scene.differing(world)
      if (differing.length === 0) ends.push(written.statements().length)
      return differing.length === 0
    },
  )
  const statements = paper.statements()
  const start = statements.findIndex(({ type }) => type === 'ready') + 1
  const head = statements.slice(0, start)
  const steps = scenes
    .slice(0, ends.length)
    .map(({ step }, i) => [
      ...statements.slice(ends[i - 1] ?? start, ends[i]).map(print),
      sayLine(step.sentence),
    ])
  return {
    form: 'exact',
    head: [...head.map(print), openingLine(head)],
    steps,
    notes: paper.caveats(),
    differing,
  }
}
