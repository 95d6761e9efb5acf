import { RequestError } from '../../core/lib/request-error'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { startScenario, type RunningScenario } from '../../runtime/scenario/run/start-scenario'
import type { Goal, Lesson } from '../../deck/lesson'
import { progressIn, type Progress } from './puzzle'

/** A puzzle in the simulator, from its first picture on. */
export interface Attempt {
  readonly run: RunningScenario
  readonly start: World
  readonly steps: readonly RecordedStep[]
  world(): World
  progress(): Progress
  make(request: Request): Promise<unknown>
}

/** Throws if the lines before the first picture fail. */
export async function startAttempt(lesson: Lesson, goal: Goal): Promise<Attempt> {
  const cluster = openSimulatedCluster(scenarioHeader)
  const run = startScenario(lesson.scenario, cluster)
  for (const line of lesson.opening) {
    const [failure] = (await run.take(line)).failures
    if (failure !== undefined) throw new Error(`Line ${failure.line}: ${failure.sentence}`)
  }
  const start = run.world()
  const steps: RecordedStep[] = []
  cluster.subscribe((event) => {
    if (event.type === 'records') steps.push(...event.steps)
  })
  return {
    run,
    start,
    steps,
    world: run.world,
    progress: () => progressIn(goal, start, steps),
    make: (request) => cluster.request(request),
  }
}

/** The puzzle that saved moves were made for. It is today's, unless only the published one allows them all. */
export async function puzzleOfMoves(
  moves: readonly Request[],
  today: Lesson,
  published: Lesson,
): Promise<Lesson> {
  if (await allowsMoves(today, moves)) return today
  return (await allowsMoves(published, moves)) ? published : today
}

async function allowsMoves(puzzle: Lesson, moves: readonly Request[]): Promise<boolean> {
  if (puzzle.goal === null) return false
  const attempt = await startAttempt(puzzle, puzzle.goal)
  try {
    for (const move of moves) await attempt.make(move)
    return true
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
    return false
  }
}
