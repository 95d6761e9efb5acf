import { createReadStream, existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

import { fragmentIn, isAddress } from '../../src/route'
import { decodeStream, withoutFence } from '../../src/runtime/adapters/decode-text'
import { maxFileSize, tooLarge } from '../../src/runtime/recording/run-file'
import { limits } from '../../src/runtime/scenario/language/words'
import { checkHistorySize } from '../../src/linearizability/history-formats/read-history'
import type { Opened } from '../../src/runtime/recording/shared-run'
import { readScenarioLink } from '../../src/playground/sharing/read-scenario-link'
import { openLink } from '../../src/playground/sharing/read-run-link'
import { openRunText } from '../../src/playground/sharing/share-run'
import { CannotJudge } from '../../src/core/lib/cannot-judge'
import { type InputKind, kindOfInput, sniffLength, wrongInput } from '../../src/input-kind'
import { brief } from '../../src/core/lib/near-word'
import { printable } from '../../src/core/lib/printable'
import { reasonOf } from '../../src/core/lib/reason-of'
import { isHeapFull, needsMoreMemory } from './memory'
import { print, printError, printJson, startProgress } from './output'

/** A file, a link or standard input. */
export interface Input {
  /** What messages call it. */
  readonly name: string
  /** The decoded text. Of a link, it is the scenario in it, or else the fragment. */
  readonly text: string
  readonly kind: InputKind
  /** Shows how far the work on it is, from 0 to 1: `progress('checking', 0.4)`. */
  readonly progress: (activity: string, done: number) => void
}

/** What a command found in one input. */
export interface Report {
  readonly exitCode: number
  /** For standard output and standard error, unless `--json` is given. */
  readonly lines: readonly string[]
  readonly errors?: readonly string[]
  readonly json: object
}

/**
 * Reads each input and prints its report. If one can't be read or `examine` throws, the error is printed with the
 * input's name, and the others are still examined. So is an input of a kind that is not in `reads`. Returns the highest exit code.
 */
export function reportEach(
  files: readonly string[],
  format: Format & { readonly reads: readonly InputKind[] },
  examine: (input: Input) => Promise<Report>,
): Promise<number> {
  return reportEachFile(files, format, async (file, input, rename) => {
    const isOnDisk = file !== '-' && existsSync(file)
    const isRunFolder = isOnDisk && format.reads.includes('history') && statSync(file).isDirectory()
    const source = isRunFolder ? historyInFolder(file) : file
    // The report cites lines, so the user must know of which file.
    if (isRunFolder) rename(source)
    const text = await readInput(source, format.reads)
    const kind = kindOfInput(text)
    const refusal = wrongInput(kind, format.reads)
    if (refusal !== null) throw new Error(refusal)
    const report = await examine({ ...input, text, kind })
    if (!isRunFolder || report.lines.length === 0) return report
    return { ...report, lines: [...report.lines, `The history is ${printable(source, Infinity)}.`] }
  })
}

/** What Jepsen, Maelstrom and `test` leave in a run's folder, the most exact first. */
const historyNames = ['history.edn', 'history.json', 'history.jsonl', 'history.txt', 'jepsen.log']

function historyInFolder(folder: string): string {
  const history = findHistory(folder)
  if (history !== undefined) return history
  const run = readdirSync(folder)
    .sort()
    .map((name) => join(folder, name))
    .findLast((path) => findHistory(path) !== undefined)
  throw new Error(
    run === undefined
      ? `This folder has none of ${historyNames.join(', ')}. Name a file, or the folder of one run.`
      : `This folder holds runs. Name one of them, such as ${run}.`,
  )
}

/** A run that was interrupted may leave an empty history beside its log. */
function findHistory(folder: string): string | undefined {
  const paths = historyNames
    .flatMap((name) => [join(folder, name), join(folder, `${name}.gz`)])
    .filter((path) => existsSync(path))
  return paths.find((path) => statSync(path).size > 0) ?? paths[0]
}

interface Format {
  readonly json: boolean
  readonly isAlwaysList?: boolean
  readonly indent?: number
}

/** Like `reportEach`, for a command that reads its files itself. `rename` changes what the output calls the input. */
export async function reportEachFile(
  files: readonly string[],
  format: Format,
  examine: (
    file: string,
    input: Pick<Input, 'name' | 'progress'>,
    rename: (name: string) => void,
  ) => Promise<Report>,
): Promise<number> {
  if (files.filter((file) => file === '-').length > 1)
    throw new Error('Standard input (-) can be read only once.')
  const showProgress = startProgress()
  const results: object[] = []
  let exitCode = 0
  for (const file of files) {
    let name = nameOf(file)
    const progress = (activity: string, done: number) =>
      showProgress(`${name}: ${activity}, ${Math.floor(done * 100)}%`)
    try {
      const report = await examine(file, { name, progress }, (other) => (name = other))
      exitCode = Math.max(exitCode, report.exitCode)
      results.push({ file: name, ...report.json })
      if (format.json) continue
      if (files.length > 1 && report.lines.length > 0) print(`# ${printable(name)}`)
      for (const line of report.lines) print(line)
      for (const line of report.errors ?? []) printError(line)
    } catch (error) {
      exitCode = Math.max(exitCode, 2)
      const line = error instanceof CannotJudge ? (error.line ?? undefined) : undefined
      results.push({ file: name, error: reasonOf(error), line })
      printError(`${printable(name)}: ${printable(reasonOf(error), Infinity)}`)
    }
  }
  if (format.json)
    printJson(files.length > 1 || format.isAlwaysList ? results : results[0], format.indent)
  return exitCode
}

/** Opens a run file, a picture that contains one, or a link to a run. */
export async function openRun({
  text,
  progress,
}: Input): Promise<Extract<Opened, { type: 'opened' }>> {
  const onProgress = (done: number) => progress('opening', done)
  const opened = (await openLink(text, onProgress)) ?? (await openRunText(text, onProgress))
  if (opened.type === 'refused') throw new Error(opened.refusal)
  return opened
}

/** What to throw instead of passing a run that `lacksHash`. */
export const missingHash = (): CannotJudge =>
  new CannotJudge(
    null,
    'This run has no usable "hash", so it is not known whether it replays as it was recorded. Save it again from the page that recorded it.',
  )

function nameOf(file: string): string {
  if (file === '-') return '<stdin>'
  return isAddress(file) ? brief(file.slice(Math.max(0, file.indexOf('#')))) : file
}

/** `reads` lists the kinds of input that the command accepts. */
export async function readInput(file: string, reads: readonly InputKind[] = []): Promise<string> {
  const text = isAddress(file) ? file : withoutFence(await readWhole(file, reads))
  const fragment = fragmentIn(text)
  if (fragment !== undefined) return readScenarioLink(fragment)?.text ?? fragment
  if (isAddress(file))
    throw new Error('This link has no run or scenario after its #. Nothing is downloaded.')
  return text
}

/** Joining the pieces copies them, and so does changing the line ends later. The heap must have room for that. */
async function readWhole(file: string, reads: readonly InputKind[]): Promise<string> {
  const pieces: string[] = []
  let length = 0
  let bytesPerCharacter = 1
  let copies = 1
  let kind: InputKind | undefined
  for await (const piece of decodeStream(readChunks(file), maxMegabytes)) {
    pieces.push(piece)
    length += piece.length
    if (length > sniffLength) kind ??= kindToRead(withoutFence(pieces.join('')), reads)
    checkSize(kind, length)
    // One character beyond Latin-1 makes V8 store the whole text in two bytes for each.
    if (/[\u0100-\uffff]/.test(piece)) bytesPerCharacter = 2
    if (piece.includes('\r')) copies = 2
    if (isHeapFull(copies * length * bytesPerCharacter))
      throw new CannotJudge(null, `This file ${needsMoreMemory()}`)
  }
  return pieces.join('')
}

/** Guesses the kind of a text from its beginning. Throws if that kind is for another command. */
function kindToRead(start: string, reads: readonly InputKind[]): InputKind {
  const kind = kindOfInput(start)
  if (reads.length === 0) return 'unknown'
  // If the beginning doesn't tell, the largest limit of the command counts.
  if (kind === 'unknown' || kind === 'empty') return reads.includes('history') ? 'history' : 'run'
  const refusal = wrongInput(kind, reads)
  if (refusal !== null) throw new Error(refusal)
  return kind
}

/** A small gzip file can unpack to gigabytes, so reading stops at the limit that would refuse the text anyway. */
function checkSize(kind: InputKind | undefined, length: number): void {
  if (kind === 'history') checkHistorySize(length)
  if (kind === 'run' && length > maxFileSize) throw new Error(tooLarge)
  if (kind === 'scenario' && length > limits.bytes)
    throw new Error(`This file is too large: a scenario has ${limits.bytes / 1024} KiB at most.`)
}

const maxMegabytes = 500
const readErrors: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file.',
  EISDIR: 'This is a folder. Name the files in it.',
  EACCES: 'You have no permission to read this file.',
}

/** The bytes of a file, or of standard input for `-`. */
export async function* readChunks(file: string): AsyncGenerator<Buffer> {
  try {
    yield* file === '-' ? process.stdin : createReadStream(file)
  } catch (error) {
    throw new Error(readErrors[(error as NodeJS.ErrnoException).code ?? ''] ?? reasonOf(error))
  }
}
