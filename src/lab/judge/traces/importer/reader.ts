import { CannotJudge } from '../../../../core/lib/cannot-judge'
import { termOf } from '../rules/delivery'
import type { Notice } from '../doubt'
import { Directions } from './directions'
import { bodyOf, messageName } from './envelope'
import { eventFlag, meantEvent, readStart, timeOf, withKnownKeys } from './event-keys'
import { integer, isRoutingKey, leavesOf, nameOf } from './fields'
import { FirstIndex } from './first-index'
import { put } from '../rules/knowledge'
import { LineReader } from './line-reader'
import { type Mapping, parseMapping } from './mapping'
import { readMessage } from './read-message'
import { readAppliedCommand } from './operands'
import { readState } from './read-state'
import { reportedRules, type RuleName, ruleNames } from '../rule-table'
import { fieldsOfKey, kindOfName, normalize } from './spellings'
import { checkLimit, isReply, type JsonObject, type Message, type Sent } from '../trace'
import type { ImportedEvent, Reading } from './imported-event'

type Id = string | number
type NoticeListener = (notice: Notice, line: number) => void

/** How far the reader looks ahead to learn what a null index is. */
const maxWaiting = { events: 5000, characters: 8_000_000 }

/**
 * Turns the text of a trace, in pieces of any size, into events. Each `start` line begins a new run, with ids
 * of its own. `write` and `end` throw CannotJudge for a wrong `start` line and beyond `traceLimits`.
 */
export class TraceReader {
  readonly skipped: Record<string, number> = {}
  readonly firstIndex = new FirstIndex()
  /** The `start` line's mapping, with the caller's keys over it. */
  mapping: Mapping
  private readonly callerMapping: Mapping
  private readonly onEvent: (event: ImportedEvent) => void
  private readonly onNotice: NoticeListener | undefined
  private readonly text = new LineReader({
    event: (json, line) => this.takeEvent(withKnownKeys(json), line),
    damage: (reason, line) => this.inTurn(() => this.onEvent({ ev: 'gap', line, t: null, reason })),
    notice: (notice, line) => this.inTurn(() => this.onNotice?.(notice, line)),
    skip: (what) => this.skip(what),
  })
  /** The events since a null index, until the first entry's index is known. */
  private waiting: (() => void)[] = []
  private waitingCharacters = 0
  /** The line of the event that is being read. */
  private line = 0
  private lastNumbered: JsonObject | null = null
  private run = newRun()

  constructor(
    onEvent: (event: ImportedEvent) => void,
    mapping: Mapping = parseMapping({}),
    onNotice?: NoticeListener,
  ) {
    this.onNotice = onNotice
    this.onEvent = onEvent
    this.callerMapping = mapping
    this.mapping = mapping
  }

  get lines(): number {
    return this.text.lines
  }

  write(text: string): void {
    this.text.write(text)
    if (this.waiting.length > 0) this.waitingCharacters += text.length
    if (this.waitingCharacters > maxWaiting.characters) this.stopWaiting()
  }

  end(): void {
    this.text.end()
    this.stopWaiting()
  }

  private takeEvent(json: JsonObject, line: number): void {
    const ev = typeof json.ev === 'string' ? normalize(json.ev) : ''
    if (ev === 'start') this.stopWaiting()
    if (ev === 'send' && this.waiting.length > 0) this.lookAhead(json)
    this.inTurn(() => {
      this.line = line
      const event = this.readEvent(ev, json)
      if (event !== null) this.onEvent(event)
    })
  }

  /** Runs `read` now, or after the events that are waiting, so that the order stays that of the lines. */
  private inTurn(read: () => void): void {
    if (this.waiting.length === 0) return read()
    this.waiting.push(read)
    if (this.waiting.length > maxWaiting.events) this.stopWaiting()
  }

  private lookAhead(json: JsonObject): void {
    const { mapping, firstIndex } = this
    const body = bodyOf(json) ?? {}
    firstIndex.learn(readMessage(messageName(json, body, mapping), body, null, mapping))
    if (firstIndex.value !== null) this.stopWaiting()
  }

  private stopWaiting(): void {
    const { waiting } = this
    this.waiting = []
    this.waitingCharacters = 0
    if (waiting.length > 0 && this.firstIndex.value === null) this.firstIndex.guessedAt = this.line
    for (const read of waiting) read()
  }

  private readEvent(ev: string, json: JsonObject): ImportedEvent | null {
    if (ev === '') return this.gap('the event has no name in "ev"')
    const { line } = this
    const t = timeOf(json)
    if (t === null && json.t != null) this.onNotice?.('unread-time', line)
    if (ev !== 'start') this.checkSeq(json)
    const isZombie = eventFlag(json, 'zombie', line)
    if (ev === 'send') return this.readSend(json, t, isZombie)
    if (isZombie) return this.skip('lines of killed instances')
    if (ev === 'start') return this.readStart(json, t)
    if (ev === 'recv') return this.readRecv(json, t)
    const isState = ev === 'state' && this.run.hasStates
    const isAllowed = (name: RuleName): boolean =>
      name in reportedRules || integer(json.line) !== null
    const rule =
      ev === 'finding' ? ruleNames.filter(isAllowed).find((each) => each === json.rule) : undefined
    if (isState || rule !== undefined) return this.readReport(json, t, rule)
    if (this.run.hasStates && (ev === 'move' || ev === 'console'))
      return { ev: 'other', line, t, json }
    if (ev !== 'crash' && ev !== 'boot' && ev !== 'apply') return this.readUnknown(ev, json, t)
    const node = nameOf(json.node)
    if (node === null) return this.gap(`${ev} has no node`)
    this.addServer(node)
    if (ev !== 'apply') return { ev, line, t, node }
    const index = integer(json.index)
    if (index === null) return this.gap('apply has no index')
    const readsCommands = this.mapping.json.entryCommand !== null
    const command = readsCommands ? readAppliedCommand(json) : { command: null }
    return { ev, line, t, node, index, isSnapshot: eventFlag(json, 'snapshot', line), ...command }
  }

  /** A recorder can't vouch for what happens to its file later. Its numbers show if lines were removed or moved. */
  private checkSeq(json: JsonObject): void {
    const seq = integer(json.seq)
    const { lastSeq } = this.run
    // An event that has waited is read a second time.
    if (lastSeq === null || json.seq == null || json === this.lastNumbered) return
    this.lastNumbered = json
    if (seq === null) return this.onEvent(this.gap('seq is not a whole number'))
    if (seq !== lastSeq + 1) this.onEvent(this.gap(`seq goes from ${lastSeq} to ${seq}`))
    this.run.lastSeq = seq
  }

  private readRecv(json: JsonObject, t: number | null): ImportedEvent {
    const { line } = this
    const id = idOf(json.id)
    if (id === null) return this.gap('recv has no id')
    const sent = this.run.byId.get(id)
    if (sent !== undefined) return { ev: 'recv', line, t, sent }
    const reason = `recv names id ${id}, which no earlier send has`
    if (!this.run.late) return { ev: 'gap', line, t: null, reason, lacksSend: true }
    this.skip('deliveries of messages from before the beginning')
    return { ev: 'other', skipped: 'recv', line, t, json: { ...json, ev: 'recv' } }
  }

  /** An event with an unknown name is skipped, unless it seems to be one of ours under another name. */
  private readUnknown(ev: string, json: JsonObject, t: number | null): ImportedEvent {
    // With the id of an earlier message it can't be a send, even if it repeats the body.
    const hasKnownId = this.run.byId.has(idOf(json.id) ?? '')
    const meant = meantEvent(ev, hasKnownId ? { id: json.id } : json)
    const isLikeSend = bodyOf(json) !== null && 'id' in json && !hasKnownId
    if (meant === 'send' || isLikeSend)
      return this.gap('a message, also a reply, needs "ev":"send"')
    if (meant !== null)
      return this.gap(`the event "${ev}" is not read. If it means "${meant}", call it that`)
    this.skip('other events')
    return {
      ev: 'other',
      line: this.line,
      t,
      json,
      ...(json.ev === 'state' && { skipped: 'state' }),
    }
  }

  /** A `state` line, or a `finding` of this rule. */
  private readReport(json: JsonObject, t: number | null, rule?: RuleName): ImportedEvent {
    const { line, run } = this
    const node = nameOf(json.node)
    if (node === null) return this.gap(`${rule === undefined ? 'state' : 'finding'} has no node`)
    if (run.hasFixedMembers && !run.servers.has(node))
      return this.gap(`${node} is not among the start line's nodes`)
    this.addServer(node)
    if (rule === undefined)
      return { ev: 'state', line, t, node, ...readState(json, line, run.servers, this.mapping) }
    const text = nameOf(json.text) ?? `${node} fails`
    const places = {
      faultyLine: integer(json.line),
      index: integer(json.index),
      codeLine: integer(json.codeLine),
    }
    return { ev: 'finding', line, t, node, rule, text, ...places }
  }

  private readStart(json: JsonObject, t: number | null): ImportedEvent {
    const { mapping, ...settings } = readStart(json, this.line)
    const { nodes, late, membersChange } = settings
    const merged = { ...parseMapping(mapping).json, ...this.callerMapping.json }
    if (JSON.stringify(merged) !== JSON.stringify(this.mapping.json))
      this.mapping = parseMapping(merged)
    this.run = {
      ...newRun(),
      late,
      hasStates: settings.states === true,
      lastSeq: settings.seq,
      hasFixedMembers: nodes.length > 0 && !membersChange,
    }
    for (const node of nodes) this.addServer(node)
    return { ev: 'start', line: this.line, t, ...settings }
  }

  private readSend(json: JsonObject, t: number | null, isZombie: boolean): ImportedEvent | null {
    const { run, line, mapping, firstIndex } = this
    const body = bodyOf(json) ?? {}
    const src = this.intern(nameOf(json.src))
    const dest = this.intern(nameOf(json.dest))
    const outerName = messageName(json, body, mapping)
    const request = this.requestOf(idOf(json.re), body, { src, dest, name: outerName })
    const knownFirstIndex = mapping.firstIndex ?? firstIndex.value
    const guessedFirstIndex = mapping.omitsZero ? 1 : firstIndex.guess
    const noEntry = (knownFirstIndex ?? guessedFirstIndex) - 1
    const reading = run.directions.read(
      { src, dest, name: outerName, body, re: json.re, request },
      mapping,
      noEntry,
    )
    if (knownFirstIndex === null && firstIndex.guessedAt === null && hasNullIndex(reading)) {
      this.waiting.push(() => this.takeEvent(json, line))
      this.lookAhead(json)
      return null
    }
    const name = this.intern(reading.name)
    let read = reading.message
    if (read.kind === 'PreVote' && kindOfName(name).family !== 'preVote')
      read = { kind: 'PreVote', isOnlyFlagged: true }
    const mayEcho = request === null && !isZombie
    if (mayEcho && this.mayEchoSnapshot({ src, dest, name, message: read }, reading.body)) {
      this.onEvent(this.gap('this may be a snapshot or the reply to one. Give replies "re"'))
      read = { kind: 'other' }
    }
    const isBetweenServers = run.servers.has(src) && run.servers.has(dest)
    const message: Message = isZombie
      ? { kind: 'zombie', original: isBetweenServers ? read : { kind: 'client' } }
      : this.checkEnds(read, src, dest, request)
    const sent = { line, serial: run.messages++, src, dest, name, message }
    checkLimit('messages', run.messages, line)
    const skippedAs = skippedKinds[message.kind]
    if (skippedAs !== undefined) this.skip(skippedAs)
    const needsBody = message.kind === 'other' || ('term' in message && json.body != null)
    if (needsBody && bodyOf(json) === null) this.onEvent(this.gap('the body is not a JSON object'))
    const misnamed = nameKeys.find((key) => json[key] != null && idOf(json[key]) === null)
    if (misnamed !== undefined) this.onEvent(this.gap(`${misnamed} is neither a number nor a text`))
    const isRaft = skippedAs === undefined || (message.kind === 'client' && 'term' in read)
    const namesUnknownRequest = Boolean(json.re) && request === null
    if (isRaft && namesUnknownRequest && !run.late)
      this.onEvent(this.gap(`re names no earlier message from ${dest} to ${src}`))
    const id = idOf(json.id)
    this.remember(sent, id, idOf(body.msg_id))
    const isRequestCertain =
      request !== null && (idOf(json.re) !== null || termOf(request.message) === termOf(message))
    const codeLine = integer(json.codeLine)
    return {
      ev: 'send',
      line,
      t,
      id,
      sent,
      request,
      isRequestCertain,
      entries: reading.entries,
      commitIndex: reading.commitIndex,
      mayHideCommit: mayHideCommit(read, sent.name, body),
      isIndexUnchecked: read.kind === 'HeartbeatReply' || mapping.fields.has('nextIndex'),
      body,
      json,
      reading,
      codeLine,
    }
  }

  /** One copy of each name, however many messages have it. */
  private intern(name: string | null): string {
    if (name === null) return ''
    return this.run.names.get(name) ?? put(this.run.names, name, name)
  }

  /** A reply to a snapshot may repeat its name and index. So this is true if such a message with more fields went the other way. */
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
        throw new CannotJudge(
          sent.line,
          `It has the same id as line ${earlier.line}. Give each message an id of its own, and begin each run with a start line.`,
        )
      byId.set(id, sent)
    }
    if (msgId === null) return
    // A forwarded message keeps its client's number, which the server may use too.
    const pair = `${sent.src}\n${sent.dest}${sent.message.kind === 'other' ? '\nother' : ''}`
    const ids = byMsgId.get(pair) ?? put(byMsgId, pair, new Map<Id, Sent | null>())
    // A restarted process counts from 1 again, so a reply with a reused number may answer either request.
    const isAmbiguous = ids.has(msgId) && sent.message.kind !== 'client'
    ids.set(msgId, isAmbiguous ? null : sent)
  }

  /** Only a request of Raft's shows that its ends are servers: a reply to a client may have a term too. */
  private checkEnds(message: Message, src: string, dest: string, request: Sent | null): Message {
    const { servers, hasFixedMembers } = this.run
    if (servers.has(src) && servers.has(dest)) return message
    const isRaft = 'term' in message && message.term !== null && request?.message.kind !== 'client'
    const isRequest = isRaft && !isReply(message)
    const isUnnamed = src === '' || dest === ''
    const involvesNonMember = hasFixedMembers && (isRequest || !servers.has(src))
    if (isRaft && (isUnnamed || involvesNonMember)) {
      const stranger = servers.has(src) ? dest : src
      this.onEvent(
        this.gap(
          isUnnamed ? 'src or dest is missing' : `${stranger} is not among the start line's nodes`,
        ),
      )
      return { kind: 'client' }
    }
    const isPreVoteOfNewServer = message.kind === 'PreVote' && !hasFixedMembers && !isUnnamed
    if (isRequest || isPreVoteOfNewServer) {
      this.addServer(src)
      this.addServer(dest)
      return message
    }
    if (message.kind !== 'unreadable') return { kind: 'client' }
    // An unreadable message with a term and one of Raft's names comes from a server that has not been seen yet.
    const isFromServer =
      !servers.has(src) && !message.missing.some((key) => key === 'term' || key === 'types')
    return servers.size === 0 || isFromServer ? message : { kind: 'client' }
  }

  private addServer(name: string): void {
    checkLimit('servers', this.run.servers.add(name).size, this.line)
  }

  private gap(reason: string): ImportedEvent {
    return { ev: 'gap', line: this.line, t: null, reason }
  }

  private skip(what: string): null {
    this.skipped[what] = (this.skipped[what] ?? 0) + 1
    return null
  }
}

/**
 * Whether a message that is not in Figure 2 may carry a commit index. A message of an unknown kind always may. One of a
 * known kind, such as TimeoutNow or a heartbeat, may only if it has a number besides its term and ids.
 */
function mayHideCommit({ kind }: Message, name: string, body: JsonObject): boolean {
  if (kind !== 'other' && kind !== 'Heartbeat') return false
  if (kind === 'other' && kindOfName(name).family !== 'ignore') return true
  return leavesOf(body)
    .filter(({ key }) => !isRoutingKey(key) && !isTermKey(key))
    .some(({ value }) => integer(value) !== null || Array.isArray(value))
}

const isTermKey = (key: string): boolean => fieldsOfKey(key).some(({ field }) => field === 'term')

/** The keys of a `send` that name a message or a server. */
const nameKeys = ['id', 'src', 'dest'] as const

const skippedKinds: Partial<Record<Message['kind'], string>> = {
  client: "clients' messages",
  zombie: 'lines of killed instances',
  PreVote: 'pre-votes',
  other: 'other messages between servers',
  unreadable: 'unreadable messages',
}

const newRun = () => ({
  late: false,
  hasStates: false,
  /** Null unless the recorder numbers its events. */
  lastSeq: null as number | null,
  hasFixedMembers: false,
  messages: 0,
  directions: new Directions(),
  names: new Map<string, string>(),
  servers: new Set<string>(),
  byId: new Map<Id, Sent>(),
  snapshotFields: new Map<string, number>(),
  byMsgId: new Map<string, Map<Id, Sent | null>>(),
})

const idOf = (value: unknown): Id | null =>
  integer(value) ?? (typeof value === 'string' || typeof value === 'number' ? value : null)

const hasNullIndex = ({ states, message }: Reading): boolean =>
  message.kind !== 'unreadable' &&
  (states.lastLogIndex === 'null' ||
    states.prevLogIndex === 'null' ||
    states.leaderCommit === 'null')
