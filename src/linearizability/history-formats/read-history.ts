import { CannotJudge, meantField } from '../../core/lib/cannot-judge'
import { kindOfInput, wrongInput } from '../../input-kind'
import { emptyMap } from '../../core/lib/persistent-map'
import type { History } from '../history'
import { checkCollections, hasPairs } from './collections'
import { readJepsenHistory } from './jepsen-history'
import { MissingLines } from './missing-lines'
import { readOwnHistory } from './own-history'
import { hasForms, refuse, type Row, rowsInForms } from './rows'
import { notAHistory, rowsInText } from './text-rows'

export const historyLimits = {
  megabytes: 100,
  /** A page can't watch its heap as the command line does. An operation takes about 600 bytes, so these take 1.5 GB. */
  operationsInPage: 2_500_000,
}

export function checkHistorySize(size: number): void {
  if (size > historyLimits.megabytes * 1e6)
    throw new CannotJudge(null, `A history has ${historyLimits.megabytes} MB at most.`)
}

interface Options {
  /** The first value of every key, as the user typed it. */
  readonly initial?: string | undefined
  readonly onProgress?: (done: number) => void
  /** Is told how many operations of a Jepsen history are in memory, and may throw. Our own format's rows are too long for that to matter. */
  readonly checkCount?: (operations: number) => void
}

/**
 * Reads a history in our own format, or one of Jepsen, Maelstrom or Porcupine as EDN, JSON, text or a log. The
 * content tells the format. Throws a CannotJudge if anything that it doesn't understand could change the verdict.
 */
export function readHistory(
  content: string,
  { initial, onProgress, checkCount }: Options = {},
): History {
  checkHistorySize(content.length)
  const refusal = wrongInput(kindOfInput(content), ['history'])
  if (refusal !== null) throw new CannotJudge(null, refusal)
  // Comments at the top are blanked and not removed, so that the lines keep their numbers.
  const text = withLineFeeds(content).replace(/^(\s*(\/\/|# ).*){1,100}/, (comments) =>
    comments.replaceAll(/.+/g, ''),
  )
  const notes: string[] = []

  function* rows(skipped: string[], missing?: MissingLines): Generator<Row, undefined> {
    for (const row of hasForms(text) ? rowsInForms(text) : rowsInText(text, skipped)) {
      onProgress?.(row.done)
      missing?.add(row)
      yield row
    }
  }

  const first = rows(notes).next().value
  if (first === undefined) return { initial: emptyMap(), operations: [], notes }
  const has = (...fields: readonly string[]): boolean =>
    Object.keys(first.fields).some((name) =>
      fields.some((field) => name === field || meantField(name, { [field]: [] }) !== null),
    )
  const isOwn =
    has('invokedAt') || (has('client', 'operation', 'response') && !has('process', 'f', 'type'))
  if (isOwn) return readOwnHistory(rows(notes), initial)
  if (!has('process', 'f') && !(has('type') && has('value'))) refuse(first.line, notAHistory)
  const isPaired = hasPairs(rows([]))
  const missing = new MissingLines()
  let history: History
  try {
    history = readJepsenHistory(rows(notes, missing), { initial, isPaired }, notes, checkCount)
  } catch (error) {
    // A gap mostly cuts through an operation, which is then refused.
    const gap = missing.explainRefusal()
    if (error instanceof CannotJudge && gap !== undefined) error.message += ` ${gap}`
    throw error
  }
  checkCollections(history, rows([]), isPaired)
  return missing.end(history)
}

const sliceLength = 2 ** 16

/** Ends every line with `\n`. It works in slices, because one `replaceAll` takes several times the text's size in V8. */
function withLineFeeds(text: string): string {
  if (!text.includes('\r')) return text
  const slices: string[] = []
  for (let start = 0; start < text.length;) {
    let end = start + sliceLength
    if (text.startsWith('\r\n', end - 1)) end++
    slices.push(text.slice(start, end).split(/\r\n?/).join('\n'))
    start = end
  }
  return slices.join('')
}
