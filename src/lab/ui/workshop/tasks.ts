import { navigate } from '../../../playground/store/navigate'
import { formatRoute, workshopPage } from '../../../route'
import type { ViewStore } from '../../../playground/store/selection-store'
import { exercises } from '../../workshop/exercises'
import type { Stage } from '../../workshop/protocol'
import { correctRaft, stages } from '../../workshop/stages'
import { readCodeFile } from './code-transfer'
import { openDrafts, type CodeDraft } from './drafts'

/** The parts of the workshop. The address of a part leads to its first task that is not done. */
export const parts = {
  fix: {
    title: 'Fix this Raft',
    about: 'Each has one wrong line, and opens beside the run that breaks it.',
  },
  write: {
    title: 'Write your own',
    about: 'From an almost empty file to a whole Raft. Each stage builds on the last.',
  },
  'what-if': { title: 'What if?', about: 'Is that line really needed? Change it, and see.' },
} as const

export interface Task {
  /** In addresses. */
  readonly name: string
  readonly part: keyof typeof parts
  /** A few words above the title. */
  readonly note: string
  readonly title: string
  /** What to do, in one line. */
  readonly brief: string
  readonly stage: Stage
  /** What the editor begins with. */
  readonly code: string
  /** Of an exercise: its usual cause, and a seed on which it fails. */
  readonly hint?: string
  readonly seed?: number
}

const whatIf: Task = {
  name: 'what-if',
  part: 'what-if',
  note: 'Experiment',
  title: 'Change any line',
  brief:
    'This Raft follows Figure 2. Change or delete any line, and run it to search for a counterexample.',
  stage: 4,
  code: correctRaft,
}

export const tasks: readonly Task[] = [
  ...exercises.map((exercise, i): Task => ({
    ...exercise,
    part: 'fix',
    note: `Repair ${i + 1}`,
    brief:
      'One line of this Raft is wrong. Step through its failure, change that line, and run it.',
  })),
  ...stages.map(({ name, title, stage, starter }): Task => ({
    name,
    part: 'write',
    note: `Stage ${stage}`,
    title,
    brief: 'Write what the task asks for. Run it early and often: a failure says what is missing.',
    stage,
    code: starter,
  })),
  whatIf,
]

export const addressOf = (task: string | null): string => formatRoute(workshopPage(task))

/** The name of a task or a part in `lessonsDone`. */
export const progressName = (name: string): string => `workshop/${name}`

/** Marks a task as done, and its part with the last of them. */
export function markDone(view: ViewStore, { name, part }: Task): void {
  if (part === 'what-if') return
  const done = new Set(view.getState().lessonsDone).add(progressName(name))
  if (tasks.every((each) => each.part !== part || done.has(progressName(each.name))))
    done.add(progressName(part))
  view.setState({ lessonsDone: [...done] })
}

export const drafts = openDrafts()

/** The code in the editor. */
export interface TaskCode extends Pick<CodeDraft, 'id' | 'origin' | 'text'> {
  readonly task: Task
}

export const originWords: Readonly<Record<CodeDraft['origin'], string>> = {
  own: 'Your code',
  earlier: 'Your earlier code',
  link: 'Code from a link',
  file: 'Code from a file',
}

/** Opens a file as a separate draft of the task that is shown, or else with all checks. */
export async function openCodeFile(file: Blob, view: ViewStore): Promise<void> {
  const { route } = view.getState()
  const { name } =
    tasks.find((each) => route.page === 'workshop' && each.name === route.task) ?? whatIf
  navigate(view, workshopPage(name, drafts.add(name, 'file', await readCodeFile(file))))
}
