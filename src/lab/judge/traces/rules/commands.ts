import { parseJson } from '../../../../core/lib/json'
import { printable } from '../../../../core/lib/printable'
import type { Knowledge, KnownEntry, SeenCommand, SuspectApply } from './knowledge'
import { type Command, isObject, type Position } from '../trace'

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

/** These limit the memory and the time that comparing the forms of commands takes. */
const formLimits = { forms: 100, characters: 200, neighbours: 8 } as const

/**
 * Compares an applied command with its entry's. Returns both in words if they differ.
 *
 * A log may hold a command encoded, or wrapped in a client's request, while an `apply` line has it plain. So a difference
 * counts only with evidence that the two are written the same way: the recorder vouches for it, or the first entry of this
 * form was applied as it is, or the applied command is that of an entry nearby. Having the same form is no evidence,
 * since an encoding may keep it. Without evidence, the verdict says that they were not compared.
 */
export function compareWithEntry(
  run: Knowledge,
  { command: applied, line }: SeenCommand,
  { command: logged, index, term }: KnownEntry,
): readonly string[] | null {
  if (applied === null || logged === null) return null
  const { isFormKept } = run
  const form = formOf(logged)
  if (!isFormKept.has(form) && isFormKept.size < formLimits.forms)
    isFormKept.set(form, applied === logged)
  if (applied === logged) return null
  const isWrittenAlike =
    run.vouches.includes('applies-as-logged') ||
    isFormKept.get(form) === true ||
    isNearby(run, applied, { index, term })
  if (isWrittenAlike && contradicts(parseJson(applied), parseJson(logged)))
    return contrast(applied, logged)
  run.otherFormLine ??= line
  return null
}

/**
 * Finds a wrong command whose evidence comes after it. It remembers a server's first applied command of each form that
 * `compareWithEntry` could not accuse, and returns it once that server applies a later entry of the form unchanged.
 *
 * This evidence is weaker, because an encoding may change only some commands. So the applied command must have the form
 * of its entry, and more than one word or number. A single one may be a no-op under another name, which often comes first.
 */
export function findEarlierDifference(
  run: Knowledge,
  { node, command: applied, line }: SeenCommand & { readonly node: string },
  entry: KnownEntry,
): SuspectApply | null {
  const { command: logged } = entry
  if (applied === null || logged === null) return null
  const form = formOf(logged)
  if (run.isFormKept.get(form) !== false) return null
  const key = JSON.stringify([node, form])
  const suspect = run.suspectApplies.get(key)
  if (suspect !== undefined) {
    if (applied !== logged || entry.index <= suspect.entry.index) return null
    run.suspectApplies.delete(key)
    return suspect
  }
  const isComparable = formOf(applied) === form && valueCount(form) > 1
  if (!isComparable || !contradicts(parseJson(applied), parseJson(logged))) return null
  run.suspectApplies.set(key, { line, entry, difference: contrast(applied, logged) })
  // The verdict lists this line as not compared only while it is a suspect.
  if (run.otherFormLine === line) run.otherFormLine = null
  return null
}

/** The number of words and numbers in a form, without its keys. */
function valueCount(form: string): number {
  return form.replaceAll(/"[^"]*":/gu, '').match(/0|[aA]+/gu)?.length ?? 0
}

/** A command's JSON with its keys and punctuation, and with one sign for each word or number: "x=12" becomes "a=0". */
function formOf(command: string): string {
  return command
    .slice(0, formLimits.characters)
    .replace(
      /("[^"]*":)|(-?\d+)|(\p{Lu}+)|\p{L}+/gu,
      (_, key?: string, number?: string, capitals?: string) => {
        if (key !== undefined) return key
        if (number !== undefined) return '0'
        return capitals === undefined ? 'a' : 'A'
      },
    )
}

function isNearby(run: Knowledge, command: string, { index, term }: Position): boolean {
  const entries = run.entries.get(term)?.byIndex
  for (let at = index - formLimits.neighbours; at <= index + formLimits.neighbours; at++)
    if (entries?.get(at)?.command === command) return true
  return false
}

/** Whether two values differ in a part that both show, and show as the same type. */
function contradicts(a: unknown, b: unknown): boolean {
  if (isObject(a) && isObject(b)) return Object.keys(a).some((key) => contradicts(a[key], b[key]))
  const isSameType = typeof a === typeof b && Array.isArray(a) === Array.isArray(b)
  return isSameType && JSON.stringify(a) !== JSON.stringify(b)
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
