import type { Dice } from '../../../core/lib/dice'
import type { World } from '../../../core/world/world'
import { worldOf } from '../../../runtime/board/board-world'

export type Logs = readonly (readonly number[])[]

/** Reads `1,1,4;1,3;;2`. */
export function logsOf(text: string): Logs {
  return text.split(';').map((log) => (log === '' ? [] : log.split(',').map(Number)))
}

/** Followers in the highest term. `down` has the rows of those that have crashed. */
export function boardWorld(logs: Logs, down: readonly number[] = [], source?: World): World {
  const rows = logs.map((log, row) => ({ log, term: null, vote: null, isDown: down.includes(row) }))
  return worldOf({ first: 1, rows }, source)
}

/** Logs that obey Log Matching: each term's entries continue a random part of what is there. */
export function drawLogs(dice: Dice, servers: number, maxLength: number): Logs {
  const branches: (readonly number[])[] = [[]]
  const part = (log: readonly number[]) =>
    dice.chance(50) ? log : log.slice(0, dice.integer(0, log.length))
  const terms = dice.integer(2, maxLength + 3)
  for (let term = 1; term <= terms; term++) {
    const before = part(dice.oneOf(branches.slice(-4)) ?? []).slice(0, maxLength - 1)
    const count = dice.integer(1, Math.min(4, maxLength - before.length))
    branches.push([...before, ...Array<number>(count).fill(term)])
  }
  return Array.from({ length: servers }, () => {
    const log = dice.oneOf(branches) ?? []
    return dice.chance(50) ? log : part(log)
  })
}

/**
 * Logs in which the winners of a first election part at an old term, and a loser's log parts earlier but
 * ends in a newer term. There a second election has other winners, and few random boards are like that.
 */
export function drawCloseLogs(dice: Dice, servers: number, maxLength: number): Logs {
  const rank = (log: readonly number[]) => (log.at(-1) ?? 0) * 1000 + log.length
  for (;;) {
    const logs = drawLogs(dice, servers, maxLength)
    const wins = (log: readonly number[]) =>
      logs.filter((voter) => rank(voter) <= rank(log)).length * 2 > servers
    const winners = logs.filter(wins)
    const [first = []] = winners
    const fork = first.findIndex((term, at) => winners.some((log) => log[at] !== term))
    const oldest = Math.min(...winners.map((log) => log[fork] ?? Infinity))
    const isClose = (log: readonly number[]) =>
      log[fork - 1] !== first[fork - 1] && (log.at(-1) ?? 0) > oldest
    if (logs.some(isClose)) return logs
  }
}
