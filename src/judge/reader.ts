import { canonicalCommand, objectsOnLine } from './json-lines'
import { type Mapping, parseMapping } from './mapping'
import { integer, readMessage } from './read-message'
import { normalize } from './spellings'
import {
  isObject,
  type JsonObject,
  type Message,
  type Sent,
  limitError,
  TraceError,
  type TraceEvent,
  traceLimits,
} from './trace'

type Id = string | number

/** Whether the beginning of a file has a line of a trace. */
export const looksLikeTrace = (text: string): boolean =>
  /[{,]\s*"ev"\s*:\s*"(start|send|recv|boot)"/.test(text.slice(0, 1_000_000))

/**
 * Turns the text of a trace, in pieces of any size, into events. Each `start` line begins a new run, with ids
 * of its own. `write` and `end` throw a TraceError for a wrong `start` line and beyond `traceLimits`.
 */
export class TraceReader {
  lines = 0
  readonly skipped: Record<string, number> = {}
  /** The `start` line's mapping, with the caller's keys over it. */
  mapping: Mapping
  private readonly givenMapping: Mapping
  private readonly onEvent: (event: TraceEvent) => void
  private partialLine = ''
  private endedWithReturn = false
  /** Only a gap if an event of the same run follows: a killed process leaves half a last line. */
  private damagedLine: number | null = null
  private run = newRun()

  constructor(onEvent: (event: TraceEvent) => void, mapping: Mapping = parseMapping({})) {
    this.onEvent = onEvent
    this.mapping = this.givenMapping = mapping
  }

  write(text: string): void {
    if (text === '') return
    const fresh = this.endedWithReturn && text.startsWith('\n') ? text.slice(1) : text
    this.endedWithReturn = text.endsWith('\r')
    const pieces = fresh.includes('\r') ? fresh.split(/\r\n?|\n/) : fresh.split('\n')
    for (const [at, piece] of pieces.entries()) {
      if (at > 0) this.readLine()
      this.partialLine += piece
      if (this.partialLine.length > traceLimits.lineLength)
        throw new TraceError(
          `Line ${this.lines + 1} has more than ${traceLimits.lineLength.toLocaleString('en')} characters, which is the limit.`,
        )
    }
  }

  end(): void {
    if (this.partialLine !== '') this.readLine()
    this.forgiveLastLine()
  }

  private forgiveLastLine(): void {
    if (this.damagedLine !== null) this.skip('incomplete last line')
    this.damagedLine = null
  }

  private readLine(): void {
    const text = this.partialLine
    this.partialLine = ''
    this.lines++
    const { objects, isDamaged } = objectsOnLine(text)
    const events = objects.filter((json) => 'ev' in json || ('id' in json && 't' in json))
    if (events[0]?.ev === 'start') this.forgiveLastLine()
    if (isDamaged || events.length > 0) this.reportDamage()
    if (isDamaged) this.damagedLine = this.lines
    else if (events.length === 0 && text.trim() !== '') this.skip('lines of other output')
    for (const json of events) {
      this.reportDamage()
      const event = this.readEvent(json)
      if (event !== null) this.onEvent(event)
    }
  }

  private reportDamage(): void {
    if (this.damagedLine === null) return
    this.onEvent({
      ev: 'gap',
      line: this.damagedLine,
      t: null,
      reason: 'the event is not valid JSON on one line',
    })
    this.damagedLine = null
  }

  private readEvent(json: JsonObject): TraceEvent | null {
    const ev = typeof json.ev === 'string' ? normalize(json.ev) : ''
    if (ev === '') return this.gap('the event has no name in "ev"')
    const line = this.lines
    const t = typeof json.t === 'number' && Number.isFinite(json.t) ? json.t : null
    if (ev === 'send') return this.readSend(json, t)
    if (json.zombie === true) return this.skip('lines of killed instances')
    if (ev === 'start') return this.readStart(json, t)
    if (ev === 'recv') {
      const id = idOf(json.id)
      if (id === null) return this.gap('recv has no id')
      const sent = this.run.byId.get(id)
      if (sent !== undefined) return { ev, line, t, sent }
      if (!this.run.late) return this.gap(`recv names id ${id}, which no earlier send has`)
      this.skip('deliveries of messages from before the beginning')
      return { ev: 'other', line, t, json: { ...json, ev } }
    }
    if (ev !== 'crash' && ev !== 'boot' && ev !== 'apply') {
      if (isObject(json.body) && 'id' in json && !this.run.byId.has(idOf(json.id) ?? ''))
        return this.gap('a message, also a reply, needs "ev":"send"')
      this.skip('other events')
      return { ev: 'other', line, t, json }
    }
    const node = nameOf(json.node)
    if (node === null) return this.gap(`${ev} has no node`)
    this.addServer(node)
    if (ev !== 'apply') return { ev, line, t, node }
    const index = integer(json.index)
    if (index === null) return this.gap('apply has no index')
    const command = canonicalCommand(json.command ?? json.cmd ?? json.op)
    return { ev, line, t, node, index, command, isSnapshot: json.snapshot === true }
  }

  private readStart(json: JsonObject, t: number | null): TraceEvent {
    const line = this.lines
    const wrong = (key: string, expected: string): never => {
      throw new TraceError(`In the start line (line ${line}), "${key}" must be ${expected}.`)
    }
    const flag = (key: string, absent: boolean): boolean => {
      const value = json[key] ?? absent
      return typeof value === 'boolean' ? value : wrong(key, 'true or false')
    }
    const listed = json.nodes ?? []
    const names: readonly unknown[] = Array.isArray(listed) ? listed : [null]
    const nodes = [
      ...new Set(names.map((name) => nameOf(name) ?? wrong('nodes', 'a list of names'))),
    ]
    const base = json.base == null ? null : (integer(json.base) ?? wrong('base', 'an index'))
    const late = flag('late', false)
    const membersChange = flag('membersChange', false)
    this.mapping = parseMapping({
      ...parseMapping(json.mapping ?? {}).json,
      ...this.givenMapping.json,
    })
    this.run = { ...newRun(), late, hasFixedMembers: nodes.length > 0 && !membersChange }
    for (const node of nodes) this.addServer(node)
    return {
      ev: 'start',
      line,
      t,
      nodes,
      base,
      late,
      membersChange,
      compacts: flag('compacts', true),
    }
  }

  private readSend(json: JsonObject, t: number | null): TraceEvent {
    const { run, lines: line } = this
    const body = isObject(json.body) ? json.body : {}
    const src = nameOf(json.src) ?? ''
    const dest = nameOf(json.dest) ?? ''
    const name = nameOf(json.type) ?? nameOf(body.type) ?? nameOf(body.Type) ?? ''
    const request = this.requestOf(idOf(json.re), body, { src, dest, name })
    const read = readMessage(name, body, request?.message ?? null, this.mapping)
    if (
      request === null &&
      json.zombie !== true &&
      this.mayEchoSnapshot({ src, dest, name, message: read.message }, body)
    ) {
      this.onEvent(this.gap('this may be a snapshot or the reply to one. Give replies "re"'))
      read.message = { kind: 'other' }
    }
    const isBetweenServers = run.servers.has(src) && run.servers.has(dest)
    const message: Message =
      json.zombie === true
        ? { kind: 'zombie', original: isBetweenServers ? read.message : { kind: 'client' } }
        : this.checkEnds(read.message, src, dest, request)
    const sent = { line, serial: run.messages++, src, dest, name, message }
    if (run.messages > traceLimits.messages) throw limitError(line, 'messages')
    const skippedAs = skippedKinds[message.kind]
    if (skippedAs !== undefined) this.skip(skippedAs)
    if (message.kind === 'other' && !isObject(json.body))
      this.onEvent(this.gap('the body is not a JSON object'))
    const isRaft = skippedAs === undefined || (message.kind === 'client' && 'term' in read.message)
    if (isRaft && json.re && request === null && !run.late)
      this.onEvent(this.gap(`re names no earlier message from ${dest} to ${src}`))
    this.remember(sent, idOf(json.id), idOf(body.msg_id))
    return {
      ev: 'send',
      line,
      t,
      sent,
      request,
      body,
      entries: read.entries,
      commitIndex: read.commitIndex,
    }
  }

  /** Whether a snapshot with the same name and index, but more fields, went the other way. */
  private mayEchoSnapshot(
    { src, dest, name, message }: Omit<Sent, 'line' | 'serial'>,
    body: JsonObject,
  ): boolean {
    if (message.kind !== 'InstallSnapshot') return false
    const { snapshotFields } = this.run
    const keyOf = (...ends: string[]): string =>
      [...ends, name, message.lastIncludedIndex].join('\n')
    const fields = Object.keys(body).length
    snapshotFields.set(keyOf(src, dest), fields)
    return fields < (snapshotFields.get(keyOf(dest, src)) ?? 0)
  }

  private requestOf(
    re: Id | null,
    body: JsonObject,
    { src, dest, name }: Pick<Sent, 'src' | 'dest' | 'name'>,
  ): Sent | null {
    const { byId, byMsgId } = this.run
    if (re === null) {
      const id = idOf(body.in_reply_to)
      if (id === null) return null
      const own = byMsgId.get(`${dest}\n${src}`)?.get(id)
      const forwarded = byMsgId.get(`${dest}\n${src}\nother`)?.get(id)
      if (forwarded === undefined) return own ?? null
      const isOther = readMessage(name, body, null, this.mapping).message.kind === 'other'
      return isOther ? forwarded : (own ?? null)
    }
    const request = byId.get(re)
    return request?.src === dest && request.dest === src ? request : null
  }

  private remember(sent: Sent, id: Id | null, msgId: Id | null): void {
    const { byId, byMsgId } = this.run
    if (id !== null) {
      const earlier = byId.get(id)
      if (earlier !== undefined)
        throw new TraceError(
          `Line ${sent.line} has the same id as line ${earlier.line}. Give each message an id of its own, and begin each run with a start line.`,
        )
      byId.set(id, sent)
    }
    if (msgId === null) return
    // A forwarded message keeps its client's number, which the server may use too.
    const pair = `${sent.src}\n${sent.dest}${sent.message.kind === 'other' ? '\nother' : ''}`
    const ids = byMsgId.get(pair) ?? new Map<Id, Sent | null>()
    // A restarted process counts from 1 again, so a reply with a reused number may answer either request.
    byMsgId.set(
      pair,
      ids.set(msgId, ids.has(msgId) && sent.message.kind !== 'client' ? null : sent),
    )
  }

  /** Only a request of Raft's shows that its ends are servers: a reply to a client may have a term too. */
  private checkEnds(message: Message, src: string, dest: string, request: Sent | null): Message {
    const { servers, hasFixedMembers } = this.run
    if (servers.has(src) && servers.has(dest)) return message
    const isRaft = 'term' in message && message.term !== null && request?.message.kind !== 'client'
    const isRequest = isRaft && !message.kind.endsWith('Reply')
    const isUnnamed = src === '' || dest === ''
    if (isRaft && (isUnnamed || (hasFixedMembers && (isRequest || !servers.has(src))))) {
      const stranger = servers.has(src) ? dest : src
      this.onEvent(
        this.gap(
          isUnnamed ? 'src or dest is missing' : `${stranger} is not among the start line's nodes`,
        ),
      )
      return { kind: 'client' }
    }
    if (isRequest || (message.kind === 'PreVote' && !hasFixedMembers && !isUnnamed)) {
      this.addServer(src)
      this.addServer(dest)
      return message
    }
    return servers.size === 0 && message.kind === 'unreadable' ? message : { kind: 'client' }
  }

  private addServer(name: string): void {
    if (this.run.servers.add(name).size > traceLimits.servers)
      throw limitError(this.lines, 'servers')
  }

  private gap(reason: string): TraceEvent {
    return { ev: 'gap', line: this.lines, t: null, reason }
  }

  private skip(what: string): null {
    this.skipped[what] = (this.skipped[what] ?? 0) + 1
    return null
  }
}

const skippedKinds: Partial<Record<Message['kind'], string>> = {
  client: "clients' messages",
  zombie: 'lines of killed instances',
  PreVote: 'pre-votes',
  other: 'other messages between servers',
  unreadable: 'unreadable messages',
}

const newRun = () => ({
  late: false,
  hasFixedMembers: false,
  messages: 0,
  servers: new Set<string>(),
  byId: new Map<Id, Sent>(),
  snapshotFields: new Map<string, number>(),
  byMsgId: new Map<string, Map<Id, Sent | null>>(),
})

const idOf = (value: unknown): Id | null =>
  integer(value) ?? (typeof value === 'string' || typeof value === 'number' ? value : null)

const nameOf = (value: unknown): string | null =>
  (typeof value === 'string' && value !== '') || typeof value === 'number' ? String(value) : null
