import { isCutNotice } from '../../core/lib/cut-notice'
import { parseJson } from '../../core/lib/json'
import { EdnReader } from './edn'
import { refuse, type Row } from './rows'

/** Process, type, function, value and perhaps an error, as Jepsen's `op->str` prints them. */
const rowPattern = /^("[^"]*"|\S+)\s+:(invoke|ok|fail|info)\s+(\S+)\s+(.+)$/s
/** Jepsen's layouts all end with the logger, followed by ` - `, `: ` or a space. */
const logPrefix = /^(?:.{0,300}?\s)?jepsen\.([\w.-]*\w)(?: -|:)?\s+/
const logLevel = /^.{0,100}(INFO|WARN|ERROR|DEBUG)\b.{0,200}\sjepsen\.\w|"logger_name"\s*:/m
const timestamp = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d([.,]\d+)?/
const timeInBrackets = /^\[\s*(\d[\d\s:.,TZ+-]{0,40})\]\s*/
const operationWords = /\S\s+:?(invoke|ok|fail|info)\s+:?(read|write|cas|get|put|append)(\s|$)/i
const operationKeywords = /\s:(invoke|ok|fail|info)\s+:(read|write|cas|get|put|append)(\s|$)/
const rowStart = /^(\d+\s*$|(\d+|:nemesis)\s+:|\S+\t:)/

/**
 * The operations of `history.txt` or of a whole `jepsen.log`. Other lines of a log and the further lines of an
 * error are skipped, unless they resemble an operation. A sentence about them is added to `notes`.
 */
export function* rowsInText(text: string, notes: string[]): Generator<Row> {
  const head = text.slice(0, 1_000_000).trimStart()
  const isLog = !rowPattern.test(head.slice(0, 200)) && logLevel.test(head)
  let rows = 0
  let skipped = 0
  let firstSkipped = 0
  /** The last row has an error, whose text may go on over further lines. */
  let isInError = false
  /** The line of a log at which the operations of its test have ended. */
  let endLine: number | null = null
  let cutLine: number | undefined
  for (const { content, line, done } of linesOf(text)) {
    const { logger, message, time } = withoutBracketedTime(splitLogLine(withoutCellQuotes(content)))
    const match = rowPattern.exec(message)
    if (match !== null && (logger !== null || !isLog)) {
      if (endLine !== null)
        refuse(
          line,
          `This operation belongs to another test than those before line ${endLine}. Give each test a file of its own.`,
        )
      const fields = fieldsOf(match, line)
      isInError = fields.error !== undefined || fields.process === ':nemesis'
      rows++
      yield {
        fields: time === undefined ? fields : { ...fields, time },
        line,
        done,
        isLogged: isLog,
        cutLine,
      }
      continue
    }
    if (rows > 0 && logger === 'core' && /^(Run complete|Analyzing|Running test)/.test(message))
      endLine ??= line
    // A database's own logger may report dropped messages.
    const isLogged = logger !== null || /\b(INFO|WARN|ERROR|DEBUG)\b.{0,100}\w\.\w/.test(content)
    if (!isLogged && isCutNotice(content)) cutLine ??= line
    // What was cut from the setup held no operations.
    if (rows === 0 && /^(Running test|Relative time begins)/.test(message)) cutLine = undefined
    const isLikeRow = resemblesRow(message, logger, isLog)
    const isComment = /^([;#]|\/\/|:?process\s+:?type\s+:?f\s+:?value\b)/.test(content)
    // The analysis at the end of a log may print operations again.
    const isAfterTest = endLine !== null
    const isOtherText = !isLikeRow && (isLog || isInError)
    if (!isComment && !isAfterTest && !isOtherText)
      refuse(line, problemOf(content, rows > 0 || isLikeRow || operationKeywords.test(head)))
    skipped++
    firstSkipped ||= line
  }
  if (skipped > 0)
    notes.push(
      `Lines that are no operations were skipped: ${skipped}, from line ${firstSkipped} on.`,
    )
}

function problemOf(content: string, isHistory: boolean): string {
  if (/^[^\s,;]+[,;]"?:(invoke|ok|fail|info)"?[,;]/.test(content))
    return 'These columns are separated by commas or semicolons. Separate them by tabs.'
  return isHistory ? notARow : notAHistory
}

/** A spreadsheet may put every cell in quotes, and double those inside. */
function withoutCellQuotes(content: string): string {
  if (!/^"[^\t]*"\t":(invoke|ok|fail|info)"\t".*"$/.test(content)) return content
  return content.slice(1, -1).replaceAll('"\t"', '\t').replaceAll('""', '"')
}

function resemblesRow(message: string, logger: string | null, isLog: boolean): boolean {
  if (operationKeywords.test(message)) return true
  // In a log, only these loggers print operations.
  const mayBeRow = !isLog || logger === 'util' || logger === 'print'
  if (mayBeRow && (operationWords.test(message) || rowStart.test(message))) return true
  return !isLog && /^[[({].*\bprocess\b/.test(message)
}

export const notAHistory =
  "This is no history that can be read. Those are Jepsen's history.edn, history.txt and jepsen.log, the same operations as JSON, and the list of raft.history()."
const notARow =
  "This is no whole operation. One in text has a process, :type, :function and value, in a log after Jepsen's prefix. Correct the line or remove it."

/** The lines that are not blank. A hundred megabytes of them don't fit into an array. */
function* linesOf(text: string): Generator<{ content: string; line: number; done: number }> {
  const colourCodes = /\p{Cc}\[[\d;]*m/gu
  let start = 0
  for (let line = 1; start < text.length; line++) {
    const lineBreak = text.indexOf('\n', start)
    const end = lineBreak < 0 ? text.length : lineBreak + 1
    const content = text.slice(start, end).replaceAll(colourCodes, '').trim()
    if (content !== '') yield { content, line, done: end / text.length }
    start = end
  }
}

interface LogLine {
  /** Without `jepsen.`, and null for a line that is not Jepsen's. */
  readonly logger: string | null
  readonly message: string
  readonly time?: string | undefined
}

/** Some forks of Jepsen print `[ 1350999542 ]` before each operation. */
function withoutBracketedTime(logLine: LogLine): LogLine {
  const [whole, inner = ''] = timeInBrackets.exec(logLine.message) ?? []
  if (whole === undefined) return logLine
  const written = inner.trim()
  const isReadable = /^\d+(\.\d+)?$/.test(written) || timestamp.test(written)
  const time = logLine.time ?? (isReadable ? written : undefined)
  return { ...logLine, message: logLine.message.slice(whole.length), time }
}

function splitLogLine(content: string): LogLine {
  if (content.startsWith('{"')) {
    const json: Readonly<Record<string, unknown>> = { ...(parseJson(content) as object) }
    const { logger_name: logger, message } = json
    if (typeof logger === 'string' && typeof message === 'string')
      return { logger: logger.replace('jepsen.', ''), message, time: timestamp.exec(content)?.[0] }
    return { logger: null, message: content.replaceAll('\\t', '\t') }
  }
  // The text of an error may name a class of Jepsen, too.
  const prefix = rowPattern.test(content.replace(timeInBrackets, ''))
    ? null
    : logPrefix.exec(content)
  if (prefix === null) return { logger: null, message: content }
  const [whole, logger = ''] = prefix
  return { logger, message: content.slice(whole.length), time: timestamp.exec(whole)?.[0] }
}

function fieldsOf([, name = '', type, f, rest = '']: RegExpExecArray, line: number): Row['fields'] {
  const process = name.replaceAll('"', '')
  // Only calls and answers of clients have a value that counts.
  if (process === ':nemesis' || type === 'fail' || type === 'info')
    return { process, type, f, error: rest.includes('\t') ? rest : undefined }
  const reader = new EdnReader(rest, line)
  const value = reader.read()
  const after = rest.slice(reader.at)
  if (reader.peek() === '') return { process, type, f, value }
  if (type === 'invoke' || !after.startsWith('\t'))
    refuse(line, 'This operation has more than one value. With a key, write [key value].')
  return { process, type, f, value, error: after.trim() }
}
