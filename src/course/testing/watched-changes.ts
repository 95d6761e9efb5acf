import { fileText, readLesson } from '../lesson/course'
import { answerWords } from '../../deck/lesson'
import { whatIfTexts } from '../what-if/what-if'
import { predictions } from './break-it-claims'

const outcomes: Readonly<Record<string, string>> = {
  ...predictions,
  'Equal logs can give different values': 'State Machine Safety',
  'A client can get a wrong answer': 'linearizability',
}

/** The properties that these predictions can name. */
export const harms: readonly string[] = [
  'Election Safety',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  'Exactly Once',
  'linearizability',
]

const onPath = ['two-saves', 'answer-by-index'].map((name) => [name, fileText(name) ?? ''] as const)

/** The changes whose run the learner watches instead of building it, with the outcomes that their answers name. */
export const watchedChanges = [...onPath, ...whatIfTexts].map(([name, text]) => {
  const [step] = readLesson({ name, text }).steps
  const named = (isRight: boolean): string[] =>
    (step?.question?.answers ?? [])
      .filter((answer) => answer.isRight === isRight)
      .map((answer) => outcomes[answerWords(answer)] ?? 'unknown')
  return { name, text, code: step?.code ?? [], right: named(true).join(), wrong: named(false) }
})
