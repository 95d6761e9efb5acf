import { defaultSeeds, type Job } from '../../workshop/protocol'
import { draftKey, type Draft } from './drafts'
import { lastStageOf, type Task, type TaskCode } from './tasks'

type TaskTab = 'code' | 'result' | 'task' | 'api'

interface OpenedCode {
  readonly code: TaskCode
  /** Undefined until the code is first edited or run. */
  readonly isSaved: boolean | undefined
  /** Set if the code is the learner's own of the stage before. */
  readonly inheritedStage: number | undefined
}

/** What the editor shows: the draft, or else the learner's code of the stage before, or else ours. */
export function openedCode(
  task: Task,
  id: string | null,
  drafts: Readonly<Record<string, Draft>>,
): OpenedCode {
  const draft = drafts[draftKey(task.name, id)]
  if (draft !== undefined) {
    const { origin, text, isSaved } = draft
    return { code: { task, id, origin, text }, isSaved, inheritedStage: undefined }
  }
  const inherited = lastStageOf(task, drafts)
  return {
    code: { task, id, origin: 'own', text: inherited?.text ?? task.code },
    isSaved: undefined,
    inheritedStage: inherited?.stage,
  }
}

/** Whether this is a repair exactly as we wrote it. No other code runs without a click. */
export function isUneditedExercise({ task, id, text }: TaskCode): boolean {
  return task.part === 'fix' && id === null && text === task.code
}

export function firstTab(code: TaskCode, hasResult: boolean): TaskTab {
  if (hasResult || isUneditedExercise(code)) return 'result'
  return code.task.part === 'write' && code.id === null ? 'task' : 'code'
}

/** An unedited exercise starts at the seed that is known to break it, so that its failure is there at once. */
export function jobOf(code: TaskCode): Job {
  const { stage, seed = defaultSeeds.from } = code.task
  const from = isUneditedExercise(code) ? seed : defaultSeeds.from
  return { stage, seeds: { from, to: defaultSeeds.to } }
}

/** Code from a link is another person's work, so its pass completes no task. */
export function completesTask({ origin }: TaskCode, hasPassed: boolean): boolean {
  return hasPassed && origin !== 'link'
}
