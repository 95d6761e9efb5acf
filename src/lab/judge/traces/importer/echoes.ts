import type { Notice } from '../doubt'
import { canonicalCommand, objectsOnLine } from './json-lines'
import { normalize } from './spellings'
import type { JsonObject } from '../trace'
import { meantEvent } from './event-keys'

const eventNames = new Set(['start', 'send', 'recv', 'crash', 'boot', 'apply', 'state'])
/** Threads and buffers may put this many events between an event and its echo. */
const maxDistance = 200

export interface EchoListener {
  damage(reason: string, line: number): void
  notice(notice: Notice, line: number): void
}

interface WrittenEvent {
  readonly json: JsonObject
  readonly isDict: boolean
  readonly line: number
  /** Computed at the first comparison. */
  canonical?: string | null
}

/**
 * A Python program may write its events as dicts, or may only echo them as dicts beside their JSON. Events of one
 * name are read in the notation in which the first was written. One in the other notation must repeat
 * a recent event, or the next one.
 */
export class Echoes {
  private readonly listener: EchoListener
  /** By the name of an event. */
  private readonly isReadAsDict = new Map<string, boolean>()
  private hasJson = false
  /** The latest events that were read. */
  private readonly recent: WrittenEvent[] = []
  /** It has the other notation, and did not repeat a recent event. */
  private unmatched: WrittenEvent | null = null

  constructor(listener: EchoListener) {
    this.listener = listener
  }

  /** Whether this is an event of the trace, and not other output. */
  accepts(event: WrittenEvent): boolean {
    const { json, isDict } = event
    this.hasJson ||= !isDict
    const name = normalize(String(json.ev))
    if (!eventNames.has(name)) return !isDict || !this.hasJson || meantEvent(name, json) !== null
    const { recent, unmatched } = this
    if (unmatched !== null && isEcho(unmatched, event)) this.unmatched = null
    this.reportUnmatched()
    if (!this.isReadAsDict.has(name)) this.isReadAsDict.set(name, isDict)
    const isRead = this.isReadAsDict.get(name) === isDict
    if (isRead) recent.push(event)
    else this.matchEcho(event)
    if (recent.length > maxDistance) recent.shift()
    return isRead
  }

  private matchEcho(echo: WrittenEvent): void {
    const original = this.recent.findLast((each) => isEcho(each, echo))
    if (original === undefined) this.unmatched = echo
    // The JSON is probably the recorder's line, but the event was read in the place of the dict.
    else if (original.isDict && original !== this.recent.at(-1))
      this.listener.notice('distant-echo', original.line)
  }

  /** Beside JSON events, a logged dict with an unknown name that can't be parsed is other output, and no damage. */
  isOtherOutput(message: string): boolean {
    const name = /'ev':\s*'(\w+)'/.exec(message)?.[1]
    if (!this.hasJson || name === undefined) return false
    const [json] = objectsOnLine(message).objects
    if (json !== undefined || eventNames.has(normalize(name))) return false
    const keys = Array.from(message.matchAll(/'(\w+)':/g), ([, key]) => [key, null])
    return meantEvent(normalize(name), Object.fromEntries(keys)) === null
  }

  reportUnmatched(): void {
    if (this.unmatched === null) return
    const { json, line } = this.unmatched
    this.unmatched = null
    this.listener.damage(
      `${String(json.ev)} is written both as JSON and as a dict, so this line may be an event or an echo of one. Write all in one way`,
      line,
    )
  }
}

function isEcho(a: WrittenEvent, b: WrittenEvent): boolean {
  if (a.isDict === b.isDict || a.json.ev !== b.json.ev) return false
  a.canonical ??= canonicalCommand(a.json)
  b.canonical ??= canonicalCommand(b.json)
  return a.canonical === b.canonical
}
