import { digestText } from '../../core/lib/digest'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'
import { formatLink } from '../../route'
import type { Lesson } from '../../deck/lesson'
import { actionsIn } from './puzzle'
import { boardMoves } from './puzzle-moves'

/*
 * The link of a solution holds the name of one of the course's puzzles and the codes of the board's moves, and no
 * result. Opening it plays those moves again. The checksum only tells a damaged link from a wrong solution.
 */

/** The most moves in a link. */
export const maxCodes = 300

export function solutionLink(name: string, codes: readonly string[]): string {
  const moves = codes.join('-')
  return formatLink('solution', `puzzle=${name}&moves=${moves}&check=${checksum(name, moves)}`)
}

/** The codes of the moves in a run from `start`. Null if it has a move that the board doesn't offer, or too many. */
export function codesIn(
  lesson: Lesson,
  start: World,
  steps: readonly RecordedStep[],
): readonly string[] | null {
  const codes = actionsIn(start, steps).map(
    ({ request: made, before }) =>
      boardMoves(before, lesson).find(({ request }) => isSameMove(request, made))?.code,
  )
  return codes.length <= maxCodes && codes.every((code) => code !== undefined) ? codes : null
}

/** A write's client, serial number and value don't matter. */
function isSameMove(offered: Request | null, made: Request): boolean {
  const keys = ['type', 'server', 'timer', 'message', 'fault', 'key']
  const essence = (request: Request) =>
    JSON.stringify(keys.map((key) => (request as Record<string, unknown>)[key] ?? null))
  return offered !== null && essence(offered) === essence(made)
}

export function checksum(name: string, moves: string): string {
  return (digestText(`${name} ${moves}`) >>> 0).toString(36)
}
