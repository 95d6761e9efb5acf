import { canonicalCommand, objectsOnLine } from '../json-lines'
import { normalize } from '../spellings'
import type { JsonObject } from '../trace'
import { meantEvent } from './event-keys'

const eventNames = new Set(['start', 'send', 'recv', 'crash', 'boot', 'apply', 'state'])

interface WrittenEvent {
  readonly json: JsonObject
  readonly isDict: boolean
  readonly line: number
}

/**
 * A Python program may write its events as dicts, or may only echo them as dicts beside their JSON. Events of one
 * name are read in the notation in which the first was written. One in the other notation must repeat its neighbour.
 */
export class Echoes {
  private readonly onDamage: (reason: string, line: number) => void
  /** By the name of an event. */
  private readonly isReadAsDict = new Map<string, boolean>()
  private hasJson = false
  private last: WrittenEvent | null = null
  /** It has the other notation, and did not repeat the event before it. */
  private unmatched: WrittenEvent | null = null

  constructor(onDamage: (reason: string, line: number) => void) {
    this.onDamage = onDamage
  }

  /** Whether this is an event of the trace, and not other output. */
  accepts(event: WrittenEvent): boolean {
    const { json, isDict } = event
    this.hasJson ||= !isDict
    const name = normalize(String(json.ev))
    if (!eventNames.has(name)) return !isDict || !this.hasJson || meantEvent(name, json) !== null
    const { last, unmatched } = this
    if (unmatched !== null && isEcho(unmatched, event)) this.unmatched = null
    this.reportUnmatched()
    if (!this.isReadAsDict.has(name)) this.isReadAsDict.set(name, isDict)
    const isRead = this.isReadAsDict.get(name) === isDict
    if (isRead) this.last = event
    else if (last === null || !isEcho(last, event)) this.unmatched = event
    return isRead
  }

  /** Beside JSON events, a logged dict with an unknown name that can't be parsed is other output, and no damage. */
  isOtherOutput(message: string): boolean {
    const name = /'ev':\s*'(\w+)'/.exec(message)?.[1]
    if (!this.hasJson || name === undefined) return false
    const [json] = objectsOnLine(message).objects
    return json === undefined && !eventNames.has(normalize(name))
  }

  reportUnmatched(): void {
    if (this.unmatched === null) return
    const { json, line } = this.unmatched
    this.unmatched = null
    this.onDamage(
      `${String(json.ev)} is written both as JSON and as a dict, so this line may be an event or an echo of one. Write all in one way`,
      line,
    )
  }
}

function isEcho(a: WrittenEvent, b: WrittenEvent): boolean {
  return a.isDict !== b.isDict && canonicalCommand(a.json) === canonicalCommand(b.json)
}
