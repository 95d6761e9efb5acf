import { queryOf } from '../../route'
import type { World } from '../../core/world/world'
import { fileText, lessonFiles, readLesson } from './course'
import type { Goal, Lesson } from '../../deck/lesson'
import { publishedPuzzle } from './published-goals'
import { hasHeld } from './puzzle'
import { boardMoves, numberWrite } from './puzzle-moves'
import { startAttempt } from './simulated-attempt'
import { checksum, maxCodes } from './solution-link'

export type SolutionVerdict =
  | { readonly type: 'unreadable'; readonly why: string }
  | {
      readonly type: 'replayed'
      readonly name: string
      readonly lesson: Lesson
      readonly goal: Goal
      /** The first picture, and the world after each move that was replayed. */
      readonly moments: readonly { readonly label: string; readonly world: World }[]
      /** Why it is no solution; null if it is one. */
      readonly failure: string | null
      /** Whether the moves reach only the goal that the puzzle had in an earlier release. `goal` is then that one. */
      readonly isEarlierGoal: boolean
    }

/**
 * Replays the link of a solution in the simulator, until a move is impossible. It goes on after the goal, because the
 * release that made the link may have asked for more.
 */
export async function judgeSolution(link: string): Promise<SolutionVerdict> {
  const fields = queryOf(link)
  const [name, moves] = [fields.get('puzzle') ?? '', fields.get('moves') ?? '']
  const unreadable = (why: string) => ({ type: 'unreadable', why }) as const
  // Mail and chat add punctuation to a link.
  if (fields.get('check')?.replace(/\W+$/u, '') !== checksum(name, moves))
    return unreadable('The link is incomplete, or was changed. Ask for it again.')
  const file = lessonFiles.find((each) => each.name === name)
  const lesson = file && readLesson(file)
  if (lesson?.goal == null) return unreadable(`The course has no puzzle “${name.slice(0, 40)}”.`)
  const codes = moves === '' ? [] : moves.split('-')
  if (codes.length > maxCodes) return unreadable(`The link has more than ${maxCodes} moves.`)

  const verdict = {
    type: 'replayed',
    name,
    isEarlierGoal: false,
    ...(await replay(lesson, lesson.goal, codes)),
  } as const
  const isWhole = verdict.moments.length > codes.length
  const earlier = verdict.failure === null && isWhole ? null : publishedPuzzle(name, fileText)
  if (earlier?.goal == null) return verdict
  const replayed = await replay(earlier, earlier.goal, codes)
  return replayed.failure === null ? { ...verdict, ...replayed, isEarlierGoal: true } : verdict
}

type Replay = Omit<
  Extract<SolutionVerdict, { type: 'replayed' }>,
  'type' | 'name' | 'isEarlierGoal'
>

async function replay(lesson: Lesson, goal: Goal, codes: readonly string[]): Promise<Replay> {
  const attempt = await startAttempt(lesson, goal)
  const moments = [{ label: 'The start', world: attempt.world() }]
  let impossible: string | null = null
  for (const code of codes) {
    const move = boardMoves(attempt.world(), lesson).find((each) => each.code === code)
    if (move?.request == null) {
      impossible = `The puzzle has no move “${code.slice(0, 8)}” after step ${moments.length - 1}.`
      break
    }
    await attempt.make(numberWrite(move.request, lesson, attempt))
    moments.push({ label: move.told, world: attempt.world() })
  }
  const { lost } = attempt.progress()
  // Earlier releases gave out a link as soon as the goal held, even before a server had sent its messages.
  const isSolved = hasHeld(goal.condition, attempt.start, attempt.steps)
  const failure = isSolved ? null : (impossible ?? lost ?? 'The moves end before the goal.')
  return { lesson, goal, moments, failure }
}
