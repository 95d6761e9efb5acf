import { grouped, listed } from '../../../core/explain/words'
import { RequestError } from '../../../core/lib/request-error'
import { defaultLinks } from '../../../core/server/links'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { isTooLong, limits } from '../../../runtime/scenario/language/words'
import type { Draft } from './draft'
import { exactFormOf } from './exact-form'
import { headLines, labelLines, sayLine } from './lesson-lines'
import { isTrue, matchOf } from './match'
import { dropperIn, startRehearsal } from './rehearsal'
import { shortFormOf } from './short-form'
import type { ToldRun } from './told-run'

/** The text of a lesson that was made from a run. */
interface RunLesson {
  readonly text: string
  /** exact: it has a line for each message, because short lines didn't tell the same story. */
  readonly form: Draft['form']
  /** What the teacher should know about it. The text begins with these as comments. */
  readonly notes: readonly string[]
}

type Breathe = (part: number) => Promise<void>

/**
 * Makes a lesson with the steps and the sentences of a run's story. If no lines repeat a step, the lesson ends before it,
 * and a note says so. `breathe` is awaited now and then, with the progress from 0 to 1.
 */
export async function lessonOf(
  run: ToldRun,
  breathe: Breathe = async () => {},
): Promise<RunLesson> {
  if (run.scenes.length === 0)
    throw new RequestError('Nothing has happened in this run yet, so there is no lesson to make.')
  const short = await shortFormOf(run, breathe)
  const isWhole = short.steps.length === run.scenes.length
  if (isWhole && (await tellsStory(lessonFrom(short, run).text, run))) return lessonFrom(short, run)
  const exact = cutToFit(await exactFormOf(run, breathe), run)
  if (isWhole || short.steps.length <= exact.steps.length) return lessonFrom(exact, run)
  const begun = lessonFrom(short, run)
  const told = { ...run, scenes: run.scenes.slice(0, short.steps.length) }
  return (await tellsStory(begun.text, told)) ? begun : lessonFrom(exact, run)
}

/** Plays a lesson from its text. At each step, its picture must show the run's step, with a sentence that fits. */
export async function tellsStory(text: string, { steps, scenes }: ToldRun): Promise<boolean> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') return false
  const statements = parsed.scenario.lines.flatMap(({ statement }) => statement ?? [])
  const stage = startRehearsal(statements, dropperIn(steps))
  const opening = statements.find(({ type }) => type === 'say')
  let told = 0
  let since = 0
  try {
    for (const statement of statements) {
      if (!(await stage.play(statement))) return false
      if (statement.type !== 'say' || statement === opening) continue
      const scene = scenes[told++]
      if (scene === undefined || !isTrue(matchOf(stage, scene, since), scene)) return false
      if (sayLine(scene.step.sentence) !== sayLine(statement.text)) return false
      since = stage.world().count
    }
    return told === scenes.length
  } finally {
    await stage.close()
  }
}

function lessonFrom(draft: Draft, run: ToldRun): RunLesson {
  const { form, head, steps } = draft
  const ending = endingOf(draft, run)
  const notes = [...ending, ...formNotes(draft, run), ...draft.notes]
  const links = [run.first.links, ...run.scenes.map(({ world }) => world.links)]
  const labelled = [head, ...steps].flatMap((step, i) =>
    step.concat(labelLines(links[i - 1] ?? defaultLinks, links[i] ?? defaultLinks)),
  )
  const lines = [...Object.values(headLines), ...labelled]
  const text = [...notes.map(commentOf), ...lines, ...ending.map(commentOf), ''].join('\n')
  return { text, form, notes }
}

/** Says where and why a lesson ends before its run does. Its first step only shows the servers. */
function endingOf({ form, steps, differing }: Draft, { scenes }: ToldRun): readonly string[] {
  const next = scenes[steps.length]
  if (next === undefined) return []
  const why =
    differing.length > 0
      ? `a lesson can’t bring ${listed(differing)} into the state that the run has there`
      : form === 'exact'
        ? `a lesson can’t have more than ${grouped(limits.lines)} lines or ${limits.bytes / 1024} KiB`
        : 'a lesson can’t follow the run any further'
  const share = `It has ${steps.length} of the run’s ${scenes.length} steps.`
  return [`The lesson ends before “${next.step.title}”, because ${why}. ${share}`]
}

function formNotes({ form, steps }: Draft, { scenes }: ToldRun): readonly string[] {
  if (form === 'exact')
    return ['It takes a line for each message to repeat this run, so the text is long.']
  const hasLinkRule = scenes.slice(0, steps.length).some(({ isLinkRule }) => isLinkRule)
  return hasLinkRule
    ? ['The lesson shows what came of the faulty links, but not each lost or copied message.']
    : []
}

function cutToFit(draft: Draft, run: ToldRun): Draft {
  let cut = draft
  while (cut.steps.length > 0 && isTooLong(lessonFrom(cut, run).text))
    cut = { ...cut, steps: cut.steps.slice(0, -1), differing: [] }
  return cut
}

function commentOf(note: string): string {
  return `# Note: ${note.replace(/\s+/gu, ' ')}`
}
