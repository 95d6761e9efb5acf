import { hasStandInComment } from '../../../runtime/scenario/from-run/stand-in'
import { printLine } from '../../../runtime/scenario/language/print'
import type { Scenario, Statement } from '../../../runtime/scenario/language/syntax'
import type { StoryStep } from '../../story/story-step'
import { headLines, openingLine, sayLine } from './lesson-lines'
import { startRehearsal } from './rehearsal'

/** Lines that only say what the lesson is about and how the servers begin. */
const sceneTypes = new Set<Statement['type']>([
  ...(['cluster', 'spare', 'opt', 'node', 'ready', 'seed', 'show', 'hide', 'label'] as const),
  ...([
    'title',
    'about',
    'source',
    'level',
    'minutes',
    'pace',
    'goal',
    'lost',
    'par',
    'moves',
    'hint',
  ] as const),
])

const linesABreath = 100

/**
 * Makes a lesson of a scenario: runs it, and writes each sentence of its story after the line that brings the step
 * about. Of several steps in one line, the picture shows the last one, so only that is told.
 */
export async function narrate(
  { lines }: Scenario,
  breathe: (part: number) => Promise<void> = async () => {},
): Promise<readonly string[]> {
  const statements = lines.flatMap(({ statement }) => statement ?? [])
  const stage = startRehearsal(statements)
  const start = lines.findIndex(({ statement }) => statement && !sceneTypes.has(statement.type))
  /** By the index of the line that they follow. */
  const told = new Map<number, StoryStep>()
  /** The last event after each line since the latest fork. */
  let reached: { readonly line: number; readonly event: number }[] = []
  let begin = 0
  const tell = () => {
    for (const step of stage.story().filter(({ event }) => event > begin))
      told.set(reached.find((each) => each.event >= step.event)?.line ?? -1, step)
    reached = []
  }
  try {
    for (const [i, line] of lines.entries()) {
      const { statement } = line
      if (i % linesABreath === 0) await breathe(i / lines.length)
      if (statement?.type === 'fork') tell()
      if (statement !== null) await stage.play(statement, hasStandInComment(line))
      if (statement?.type === 'fork') begin = stage.world().count
      if (statement !== null && start >= 0 && i >= start)
        reached.push({ line: i, event: stage.world().count })
    }
    tell()
    const texts = lines.map((line, i) => {
      const sentence = told.get(i)?.sentence
      return sentence === undefined ? [printLine(line)] : [printLine(line), sayLine(sentence)]
    })
    texts.splice(start < 0 ? texts.length : start, 0, [openingLine(statements)])
    const head = Object.entries(headLines).flatMap(([type, line]) =>
      statements.some((each) => each.type === type) ? [] : [line],
    )
    return [...head, ...texts.flat()]
  } finally {
    await stage.close()
  }
}
