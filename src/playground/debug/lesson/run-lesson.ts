import { RequestError } from '../../../core/lib/request-error'
import { scenarioOf } from '../../../runtime/scenario/from-run/run-from'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { isTooLong } from '../../../runtime/scenario/language/words'
import type { StoryStep } from '../story/story-step'
import { headLines, sayLine } from './lesson-lines'
import { matchOf } from './match'
import { narrate } from './narrate'
import { startRehearsal } from './rehearsal'
import { shortFormOf } from './short-form'
import type { ToldRun } from './told-run'

/** The text of a lesson that was made from a run. */
interface RunLesson {
  readonly text: string
  /** exact: it has a line for each message, because short lines didn't tell the same story. */
  readonly form: 'short' | 'exact'
  /** What the teacher should know about it. The text begins with these as comments. */
  readonly notes: readonly string[]
}

type Breathe = (part: number) => Promise<void>

/**
 * Makes a lesson whose steps are those of a run's story. Its notes say where the steps or their pictures differ from
 * the run. `breathe` is awaited now and then, with the progress from 0 to 1.
 */
export async function lessonOf(
  run: ToldRun,
  breathe: Breathe = async () => {},
): Promise<RunLesson> {
  if (run.scenes.length === 0)
    throw new RequestError('Nothing has happened in this run yet, so there is no lesson to make.')
  const short = await shortFormOf(run, breathe)
  if (short.type === 'stuck')
    return exactLesson(run, `Short lines could not repeat the step “${short.step.title}”`, breathe)
  const text = textOf(short.notes, [...Object.values(headLines), ...short.lines])
  if (await tellsStory(text, run)) return { text, form: 'short', notes: short.notes }
  return exactLesson(run, 'Short lines told another story', breathe)
}

/** Plays a lesson from its text. At each step, its picture must show the run's step, with a sentence that fits. */
export async function tellsStory(text: string, { scenes }: ToldRun): Promise<boolean> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') return false
  const statements = parsed.scenario.lines.flatMap(({ statement }) => statement ?? [])
  const stage = startRehearsal(statements)
  const opening = statements.find(({ type }) => type === 'say')
  let told = 0
  let since = 0
  try {
    for (const statement of statements) {
      if (!(await stage.play(statement))) return false
      if (statement.type !== 'say' || statement === opening) continue
      const scene = scenes[told++]
      const match = scene === undefined ? null : matchOf(stage, scene, since)
      if (match === null || sayLine(match.sentence) !== sayLine(statement.text)) return false
      since = stage.world().count
    }
    return told === scenes.length
  } finally {
    await stage.close()
  }
}

async function exactLesson(run: ToldRun, why: string, breathe: Breathe): Promise<RunLesson> {
  const { first, scenes } = run
  const steps = run.steps.filter(({ event }) => event <= (scenes.at(-1)?.step.event ?? 0))
  const exact = await scenarioOf(first, steps, (done) => breathe(done / steps.length))
  const parsed = parseScenario(exact.text)
  if (parsed.type === 'bad') throw new RequestError('This run can’t be written as a lesson.')
  const bare = parsed.scenario.lines
    .filter(({ statement }) => statement !== null && statement.type !== 'expect')
    .map((line) => ({ ...line, comment: null }))
  const { lines, told } = await narrate({ lines: bare }, breathe)
  const wanted = scenes.map(({ step }) => step)
  const notes = [
    `${why}, so this lesson has a line for each message.`,
    ...differenceNotes(told, wanted),
    ...exact.notes,
  ]
  const text = textOf(notes, lines)
  if (!isTooLong(text)) return { text, form: 'exact', notes }
  return cutToFit(
    [...notes, 'Its last steps are left out, because a lesson can’t be longer.'],
    lines,
  )
}

function differenceNotes(told: readonly StoryStep[], wanted: readonly StoryStep[]): string[] {
  const other = wanted.find(({ title }, i) => title !== told[i]?.title)
  if (other !== undefined) return [`From “${other.title}” on, its steps differ from the run’s.`]
  return told.length > wanted.length ? ['It ends with steps that the run doesn’t have.'] : []
}

function cutToFit(notes: readonly string[], lines: readonly string[]): RunLesson {
  let end = lines.length
  while (isTooLong(textOf(notes, lines.slice(0, end))))
    end = lines.findLastIndex((line, i) => i < end - 1 && line.startsWith('say ')) + 1
  return { text: textOf(notes, lines.slice(0, end)), form: 'exact', notes }
}

function textOf(notes: readonly string[], lines: readonly string[]): string {
  const comments = notes.map((note) => `# Note: ${note.replace(/\s+/gu, ' ')}`)
  return [...comments, ...lines, ''].join('\n')
}
