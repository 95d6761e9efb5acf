import type { Cluster } from '../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { linesTo, movesPicture, type Lesson, type LessonStep } from '../lesson/lesson'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { startScenario } from '../../runtime/scenario/run/run'

export interface StepLength {
  readonly step: LessonStep
  /** The words of its sentence. */
  readonly words: number
  /** The events that are played under it. */
  readonly events: number
  readonly seconds: number
}

/**
 * Plays a lesson and estimates how long each step takes: 130 words a minute for its sentence and its skip text,
 * half a second for each played event, and 30 seconds for a question with its reasons.
 */
export async function measureLesson(lesson: Lesson): Promise<readonly StepLength[]> {
  const cluster = openSimulatedCluster(scenarioHeader)
  let events = 0
  const request: Cluster['request'] = (asked) => {
    if (movesPicture(asked)) events++
    return cluster.request(asked)
  }
  const run = startScenario(lesson.scenario, { ...cluster, request })
  const lengths: StepLength[] = []
  for (const [i, step] of lesson.steps.entries()) {
    for (const lines of [linesTo(lesson, i).unseen, linesTo(lesson, i).played]) {
      events = 0
      for (const line of lines) {
        const [failure] = (await run.take(line)).failures
        if (failure !== undefined) throw new Error(`Line ${failure.line}: ${failure.sentence}`)
      }
    }
    const words = countWords(run.say(step.say))
    const reading = ((words + countWords(step.skip ?? '')) * 60) / 130
    const seconds = reading + events / 2 + (step.question === null ? 0 : 30)
    lengths.push({ step, words, events, seconds })
  }
  run.end()
  return lengths
}

export function minutesOf(steps: readonly StepLength[]): number {
  return steps.reduce((sum, { seconds }) => sum + seconds, 0) / 60
}

export function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0
}

function countWords(text: string): number {
  return text.match(/\S+/gu)?.length ?? 0
}
