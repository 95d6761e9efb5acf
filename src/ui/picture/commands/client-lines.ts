import type { CommandView } from './command-view'

/**
 * The commands that get a line: a confirmed write that is lost, one that has ended in the step that began at the event `from`,
 * those that wait, and then the newest others. They stand in the order of their clients, so that an answer moves no line.
 */
export function commandsInLines(
  views: readonly CommandView[],
  lines: number,
  from: number,
): readonly CommandView[] {
  const newestFirst = views.toReversed()
  const ranked = new Set([
    ...newestFirst.filter(({ isLost }) => isLost === true).slice(0, 1),
    ...newestFirst.filter(({ endEvent }) => endEvent !== null && endEvent >= from).slice(0, 1),
    ...newestFirst.filter(({ state }) => state === 'waiting').slice(0, 1),
    ...views.filter(({ state }) => state === 'waiting'),
    ...newestFirst,
  ])
  return [...ranked]
    .slice(0, lines)
    .toSorted((a, b) => a.client.localeCompare(b.client) || a.serial - b.serial)
}
