import { CannotJudge } from '../../../../core/lib/cannot-judge'
import { isCutNoticeInTrace } from '../../../../core/lib/cut-notice'
import { closeBraces, isFromDict, objectsOnLine } from './json-lines'
import { normalize } from './spellings'
import { isObject, type JsonObject, traceLimits } from '../trace'
import { Echoes, type EchoListener } from './echoes'

/** Events are looked for inside at most this many wrappers, such as a logger's JSON. */
const maxDepth = 3
/** With more unfinished lines of different streams, all are read as they are. */
const maxPartialOutputs = 8

const eventKey = /["']ev\\?["']\s*:/i
const headlessEvent = /"body": ?\{[^{}]*"(term|msg_id|in_reply_to)":/i
const logfmtEvent = /(^|\s)ev="?(send|recv|crash|boot|apply|state)"?(\s|$)/i

/** What a `LineReader` finds. Lines count from 1. */
export interface LineListener extends EchoListener {
  event(json: JsonObject, line: number): void
  skip(what: string): void
}

/**
 * Finds the events in a text that arrives in pieces of any size. They may have other output around them, or be inside
 * the JSON of a logger or of `go test -json`. A pretty-printed event has the line where it begins.
 * Throws CannotJudge for a line that is too long.
 */
export class LineReader {
  lines = 0
  private readonly listener: LineListener
  private partialLine = ''
  /** The line where the text that is being read begins. */
  private line = 0
  private readonly echoes: Echoes
  /** The lines so far of a pretty-printed object. */
  private block: { texts: string[]; length: number; open: number; hasEvent: boolean } | null = null
  private endedWithReturn = false
  /** A line that is cut off. It counts as damage only if an event of the same run follows, because a killed process leaves half a last line. */
  private halfLine: number | null = null
  /** `go test -json` and Docker cut long lines into several records. By package or stream. */
  private readonly partialOutput = new Map<unknown, string>()

  constructor(listener: LineListener) {
    this.listener = listener
    this.echoes = new Echoes(listener)
  }

  write(text: string): void {
    if (text === '') return
    const fresh = this.endedWithReturn && text.startsWith('\n') ? text.slice(1) : text
    this.endedWithReturn = text.endsWith('\r')
    const pieces = fresh.includes('\r') ? fresh.split(/\r\n?|\n/) : fresh.split('\n')
    for (const [at, piece] of pieces.entries()) {
      if (at > 0) this.endLine(true)
      this.partialLine += piece
      checkLength(this.partialLine, this.lines + 1)
    }
  }

  end(): void {
    if (this.partialLine !== '') this.endLine(false)
    this.abandonBlock()
    this.endOutput()
    this.echoes.reportUnmatched()
    this.forgiveHalfLine()
  }

  private endLine(hasNewline: boolean): void {
    const text = this.partialLine
    this.partialLine = ''
    this.lines++
    const rest = this.continueBlock(text)
    if (rest === null) return
    this.line = this.lines
    // A line of JSON lines that is not closed was cut off.
    const mayBegin = !rest.startsWith('{"') && /^[\s[,]*\{\s*(["']|$)/.test(rest)
    const open = mayBegin ? closeBraces(rest, 0, 0).open : 0
    if (open > 0)
      this.block = { texts: [rest], length: rest.length, open, hasEvent: eventKey.test(rest) }
    else this.readText(rest, hasNewline, 0)
  }

  /** Returns the part of a line that is after the block, or null if the block goes on. */
  private continueBlock(text: string): string | null {
    const { block } = this
    if (block === null) return text
    const { end, open } = closeBraces(text, 0, block.open)
    const inside = text.slice(0, end)
    const hasEvent = eventKey.test(inside)
    block.length += end + 1
    const isAnotherEvent = hasEvent && block.hasEvent && /^[\s,]*\{/.test(text)
    if (isAnotherEvent || block.length > traceLimits.lineLength) {
      this.abandonBlock()
      return text
    }
    block.texts.push(inside)
    block.open = open
    block.hasEvent ||= hasEvent
    if (open > 0) return null
    const [json] = objectsOnLine(block.texts.join(' ')).objects
    if (json !== undefined && block.hasEvent && this.readObject(json, 0)) this.block = null
    else this.abandonBlock()
    return text.slice(end)
  }

  /** The block is no event, so each of its lines is read alone. */
  private abandonBlock(): void {
    const texts = this.block?.texts ?? []
    this.block = null
    for (const [at, text] of texts.entries()) {
      if (at > 0) this.line++
      this.readText(text, true, 0)
    }
  }

  private readText(text: string, hasNewline: boolean, depth: number): void {
    const { objects, isDamaged } = objectsOnLine(text)
    let isUsed = isDamaged || /^[\s[\],]*$/.test(text)
    for (const json of objects) if (this.readObject(json, depth)) isUsed = true
    if (!isUsed) this.skipOtherOutput(text)
    if (!isDamaged) return
    this.reportHalfLine()
    this.halfLine = this.line
    // A line that ends like a whole object was not cut off by a kill, so it is damaged in any case.
    const count = (brace: string): number => text.split(brace).length
    const isClosed = count('}') > 1 && count('}') >= count('{')
    if (isClosed || (hasNewline && text.trimEnd().endsWith('}'))) this.reportHalfLine()
  }

  private skipOtherOutput(text: string): void {
    this.listener.skip('lines of other output')
    if (isCutNoticeInTrace(text)) this.listener.notice('lines-cut', this.line)
    if (logfmtEvent.test(text)) this.listener.notice('logfmt-event', this.line)
    if (headlessEvent.test(text)) this.listener.notice('headless-event', this.line)
  }

  /** Returns false for an object that is no event and holds none. */
  private readObject(json: JsonObject, depth: number): boolean {
    const event = 'ev' in json ? json : eventIn(json)
    if (event !== null) {
      const { line } = this
      if (!this.echoes.accepts({ json: event, isDict: isFromDict(json), line })) return false
      if (normalize(String(event.ev)) === 'start') this.forgiveHalfLine()
      this.reportHalfLine()
      this.listener.event(event, line)
      return true
    }
    if (depth >= maxDepth) return false
    const output = wrappedOutput(json)
    if (typeof output === 'string') {
      this.readOutput(json.Package ?? json.stream, output, depth + 1)
      return true
    }
    let isUsed = false
    for (const value of Object.values(json)) {
      if (typeof value === 'string' && eventKey.test(value) && !this.echoes.isOtherOutput(value)) {
        this.readText(value, true, depth + 1)
        isUsed = true
      } else if (isObject(value) && 'ev' in value) {
        this.readObject(value, maxDepth)
        isUsed = true
      }
    }
    return isUsed
  }

  private readOutput(stream: unknown, output: string, depth: number): void {
    const lines = ((this.partialOutput.get(stream) ?? '') + output).split('\n')
    const rest = lines.pop() ?? ''
    checkLength(rest, this.lines)
    this.partialOutput.delete(stream)
    for (const line of lines) this.readText(line, true, depth)
    if (this.partialOutput.size >= maxPartialOutputs) this.endOutput()
    if (rest !== '') this.partialOutput.set(stream, rest)
  }

  private endOutput(): void {
    const rests = [...this.partialOutput.values()]
    this.partialOutput.clear()
    for (const rest of rests) this.readText(rest, false, maxDepth)
  }

  private forgiveHalfLine(): void {
    if (this.halfLine !== null) this.listener.skip('incomplete last line')
    this.halfLine = null
  }

  private reportHalfLine(): void {
    if (this.halfLine !== null)
      this.listener.damage('the event is not valid JSON on one line', this.halfLine)
    this.halfLine = null
  }
}

/** The program's output in a record of `go test -json` or of Docker's log. */
function wrappedOutput(json: JsonObject): unknown {
  if ('Action' in json) return json.Output
  return 'stream' in json ? json.log : undefined
}

/** An object without `ev` that is meant as an event. It has no name if none of its keys is `ev` in another case. */
function eventIn(json: JsonObject): JsonObject | null {
  const keys = Object.keys(json)
  const key = keys.find((each) => normalize(each) === 'ev')
  if (key !== undefined) return { ...json, ev: json[key] }
  const isNamedElsewhere = keys.some(
    (each) =>
      /^(ev[a-z]*|type|kind)$/i.test(each) &&
      typeof json[each] === 'string' &&
      /^(send|recv|crash|boot|apply|start)$/.test(json[each]),
  )
  const hasSubject = 'id' in json || 'node' in json || 'nodes' in json
  const isLogRecord = 'level' in json
  const hasIdAndTime = 'id' in json && 't' in json
  const isEvent = hasIdAndTime || (isNamedElsewhere && hasSubject && !isLogRecord)
  return isEvent ? json : null
}

function checkLength(text: string, line: number): void {
  if (text.length > traceLimits.lineLength)
    throw new CannotJudge(
      line,
      `It has more than ${traceLimits.lineLength.toLocaleString('en')} characters, which is the limit.`,
    )
}
