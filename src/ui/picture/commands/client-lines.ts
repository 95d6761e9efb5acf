import type { CommandCard } from './command-card'

/**
 * The commands that get a line: those that have ended in the step that began at the event `from`, then those that wait,
 * then the newest others. They stand in the order of their clients, so that an answer moves no line.
 */
export function cardsInLines(
  cards: readonly CommandCard[],
  lines: number,
  from: number,
): readonly CommandCard[] {
  const newestFirst = cards.toReversed()
  const ranked = new Set([
    ...newestFirst.filter(({ endEvent }) => endEvent !== null && endEvent >= from).slice(0, 1),
    ...newestFirst.filter(({ state }) => state === 'waiting').slice(0, 1),
    ...cards.filter(({ state }) => state === 'waiting'),
    ...newestFirst,
  ])
  return [...ranked]
    .slice(0, lines)
    .toSorted((a, b) => a.client.localeCompare(b.client) || a.serial - b.serial)
}
