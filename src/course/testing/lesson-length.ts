import type { Cluster } from '../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import {
  answerWords,
  linesTo,
  movesPicture,
  type Lesson,
  type LessonStep,
  type Question,
} from '../../deck/lesson'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { startScenario } from '../../runtime/scenario/run/start-scenario'

export interface StepLength {
  readonly step: LessonStep
  /** The words of its sentence. */
  readonly words: number
  /** The events that are played under it. */
  readonly events: number
  readonly seconds: number
}

/** The seconds that a beginner needs. They are assumptions: no learner has been timed. */
const secondsFor = {
  word: 60 / 130,
  /** Finding in the picture what the sentence speaks of. */
  picture: 4,
  event: 0.5,
  /** Thinking, after the question is read. A built answer needs a decision for each of its parts. */
  choice: 15,
  builtAnswer: 30,
}

/** Plays a lesson and estimates how long each step takes to read, to watch and to answer. */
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
    const reading = (words + countWords(step.skip ?? '')) * secondsFor.word
    const watching = secondsFor.picture + events * secondsFor.event
    const seconds =
      reading + watching + (step.question === null ? 0 : secondsToAnswer(step.question))
    lengths.push({ step, words, events, seconds })
  }
  run.end()
  return lengths
}

/** The learner reads every answer, and each different reason once. */
function secondsToAnswer({ text, answers, isBuilt }: Question): number {
  const reasons = new Set(answers.map(({ why }) => why))
  const words = countWords([text, ...answers.map(answerWords), ...reasons].join(' '))
  return words * secondsFor.word + (isBuilt ? secondsFor.builtAnswer : secondsFor.choice)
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
