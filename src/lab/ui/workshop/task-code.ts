import { defaultSeeds, type Job, type Stage } from '../../workshop/protocol'
import { draftKey, type CodeDraft } from './drafts'
import { tasks, type Task, type TaskCode } from './tasks'

type TaskTab = 'code' | 'result' | 'task' | 'api'

type AllDrafts = Readonly<Record<string, CodeDraft>>

/** The code that the learner wrote in a stage. */
type StageDraft = CodeDraft & { readonly stage: Stage }

export interface OpenedCode {
  readonly code: TaskCode
  /** Undefined until the code is first edited. */
  readonly isSaved: boolean | undefined
  /** Set if the code is the learner's own of an earlier stage. */
  readonly inheritedStage?: Stage | undefined
  /** Set if the learner has edited an earlier stage since they last edited this one. */
  readonly newer?: StageDraft | undefined
}

/**
 * What the editor shows: the draft, or else the learner's newest code of an earlier stage, or else ours. A draft that
 * is only a copy gives way to newer code.
 */
export function openedCode(task: Task, id: string | null, drafts: AllDrafts): OpenedCode {
  const draft = drafts[draftKey(task.name, id)]
  const [newest] = id === null ? earlierCode(task, drafts) : []
  if (draft !== undefined) {
    const { origin, text, isSaved, savedAt } = draft
    const newer = newest !== undefined && newest.savedAt > savedAt ? newest : undefined
    if (newer === undefined || !isCopy(task, text, drafts))
      return { code: { task, id, origin, text }, isSaved, newer }
  }
  return {
    code: { task, id, origin: 'own', text: newest?.text ?? task.code },
    isSaved: undefined,
    inheritedStage: newest?.stage,
  }
}

/** What the learner wrote in the stages before this one, the newest first. */
export function earlierCode(task: Task, drafts: AllDrafts): readonly StageDraft[] {
  return stagesBefore(task)
    .flatMap((each) => {
      const draft = drafts[each.name]
      const isEdited = draft !== undefined && !isCopy(each, draft.text, drafts)
      return isEdited ? [{ ...draft, stage: each.stage }] : []
    })
    .toSorted((a, b) => b.savedAt - a.savedAt || b.stage - a.stage)
}

function stagesBefore({ part, stage }: Task): readonly Task[] {
  return part === 'write' ? tasks.filter((each) => each.part === part && each.stage < stage) : []
}

/** Whether a stage's text is a starter, or the code of an earlier stage. */
function isCopy(task: Task, text: string, drafts: AllDrafts): boolean {
  return (
    text === task.code ||
    stagesBefore(task).some(({ name, code }) => text === code || text === drafts[name]?.text)
  )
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
