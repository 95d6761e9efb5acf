import { printable } from '../../../core/lib/printable'
import type { Knowledge, SeenCommand } from './knowledge'
import type { Command } from '../trace'

const partsOf = ({ command, parts }: Command): readonly (string | null)[] => parts ?? [command]

/** Whether `a` has a part that `b` leaves out. */
export function showsMore(a: Command, b: Command): boolean {
  return partsOf(a).some((part, at) => part !== null && partsOf(b)[at] == null)
}

/**
 * Compares two commands that must be the same. Returns both in words if they differ in a part that both lines show.
 * A part that only one line shows gets a remark, because the recorder may have left it out.
 */
export function compareCommands(
  run: Knowledge,
  index: number,
  now: Command,
  first: SeenCommand,
): readonly string[] | null {
  if (now.command === first.command) return null
  const differs = partsOf(now).some((part, at) => {
    const other = partsOf(first)[at] ?? null
    return part !== null && other !== null && part !== other
  })
  if (differs) return contrast(now.command ?? '', first.command ?? '')
  run.report.remark(
    'partial-command',
    `the command at index ${index} can't be compared with line ${first.line}, because one of the two leaves out all or a part of it. Write it the same way everywhere, and give a no-op a command too, such as "noop".`,
  )
  return null
}

/** In characters. */
const shown = { maxSame: 80, beforeDifference: 40, maxLength: 120 } as const

/** Two different commands, shortened to where they differ. */
function contrast(a: string, b: string): readonly string[] {
  let same = 0
  while (same < a.length && a[same] === b[same]) same++
  const isCut = same > shown.maxSame
  return [a, b].map((text) =>
    printable(isCut ? `…${text.slice(same - shown.beforeDifference)}` : text, shown.maxLength),
  )
}
