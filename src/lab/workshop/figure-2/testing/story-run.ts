import { serverId, type RaftMessage, type ServerId } from '../../../../core/raft/index'
import { queueOf } from '../../../../runtime/cluster/paused'
import type { Expectation } from '../../../../runtime/scenario/language/expectation'
import { isMatch, type Pattern } from '../../../../runtime/scenario/language/pattern'
import type { PicturePart } from '../../../../runtime/scenario/language/picture-parts'
import type { Read, Scenario, Statement, Write } from '../../../../runtime/scenario/language/syntax'
import { complaintAbout } from '../../../../runtime/scenario/run/observe'
import { findWrongRead } from '../../checks/client-history'
import type { Program } from '../../protocol'
import type { WorkshopRun } from '../../search/run'
import { Scheduler } from '../../search/scheduler'
import type { Entry, State } from '../../server/learner-values'
import type { Envelope, Step } from '../../server/step'
import {
  scenesOf,
  type ClientEvent,
  type RecordedChange,
  type RecordedEntry,
  type RecordedMessage,
  type RecordedServer,
  type Recording,
} from '../../../../course/figure-2/recording'
import { newRun } from './damage'

/** The variables of the workshop's Raft. */
type Variables = State &
  Pick<RecordedServer, 'nextIndex' | 'lastApplied'> & { readonly votes: ReadonlySet<string> }

/** One copy of a message. */
interface Flight {
  readonly id: number
  readonly envelope: Envelope
  isHeld: boolean
}

/**
 * Plays a scenario on the workshop's Raft, and records it. A line that matches no message does nothing, so that one
 * story can be played with and without its change, under every set of rules. A client is drawn only if the story has an
 * expectation about its request, because the other clients only prepare the logs.
 */
export class StoryRun {
  readonly run: WorkshopRun
  readonly down = new Set<string>()
  /** One sentence for each expectation that did not hold. */
  readonly complaints: string[] = []
  private readonly variables = new Map<string, Variables>()
  /** By the id of the command, which the workshop also uses as the written value. */
  private readonly requests = new Map<unknown, Read | Write>()
  private readonly parts: PicturePart[] = []
  private readonly steps: Recording['steps'][number][] = []
  private changes: RecordedChange[] = []
  private lastChange: RecordedChange = { servers: {}, inFlight: [] }
  private flights: Flight[] = []
  private flightCount = 0
  private readonly drawnClients: ReadonlySet<string>
  private recordedClientEvents = 0
  /** The messages that were dropped since the last change. */
  private lost: readonly Flight[] = []

  constructor(program: Program, { lines }: Scenario) {
    const statements = lines.flatMap(({ statement }) => statement ?? [])
    const size = statements.find((each) => each.type === 'cluster')?.servers.length ?? 0
    const seed = statements.find((each) => each.type === 'seed')?.seed ?? 1
    const boot: Program['boot'] = (api, probe) => {
      const watch = (variables: Variables) => this.variables.set(String(api.me), variables)
      return program.boot(api, Object.create(probe, { watch: { value: watch } }))
    }
    this.drawnClients = new Set(
      statements
        .flatMap((each) => (each.type === 'expect' ? each.expectations : []))
        .flatMap(({ key }) => (key.type === 'op' ? key.name : [])),
    )
    this.run = newRun({ ...program, boot }, seed, size)
    for (const statement of statements) {
      this.take(statement)
      this.addChange()
    }
  }

  get recording(): Recording {
    const { ids, steps } = this.run
    const firstWrong = steps.find(
      ({ effects }, i) =>
        effects.some(({ type }) => type === 'answer') &&
        findWrongRead(steps.slice(0, i + 1)) !== null,
    )
    const wrongClients = firstWrong
      ? this.clientEventsIn(firstWrong).map(({ client }) => client)
      : []
    return { servers: ids.map(serverId), parts: this.parts, wrongClients, steps: this.steps }
  }

  private take(line: Statement): unknown {
    switch (line.type) {
      case 'cluster':
      case 'seed':
        return
      case 'show':
        return this.parts.push(...line.parts)
      case 'say':
        return this.steps.push({
          text: line.text,
          changes:
            this.changes.length > 0
              ? this.changes.splice(0)
              : [{ ...this.lastChange, servers: {} }],
        })
      case 'look':
        return Object.assign(this.steps.at(-1) ?? {}, { look: line.at })
      case 'expect':
        return line.expectations.forEach((each) => this.check(each))
      case 'timeout':
        return this.timeOut(line.servers)
      case 'hb':
        return this.fire(line.server, 'heartbeat')
      case 'read':
      case 'write':
        return this.act((scheduler) =>
          this.requests.set(
            scheduler.act(line.server, { type: 'command', operation: line.type }),
            line,
          ),
        )
      case 'crash':
        this.down.add(line.server)
        return this.run.servers.find(({ id }) => id === line.server)?.timers.clear()
      case 'restart':
        this.down.delete(line.server)
        return this.act((scheduler) => scheduler.act(line.server, { type: 'restart' }))
      case 'deliver':
        return this.deliver(this.chosen(line.pattern))
      case 'drop':
        this.lost = this.chosen(line.pattern)
        return this.remove(this.lost)
      case 'dup':
        return this.post(this.chosen(line.pattern).map(({ envelope }) => envelope))
      case 'hold':
        return this.chosen(line.pattern).forEach((flight) => (flight.isHeld = true))
      case 'release':
        return this.flights.forEach((flight) => (flight.isHeld = false))
      case 'settle':
        while (this.chosen().length > 0) {
          this.deliver(this.chosen())
          this.addChange()
        }
        return
      case 'run':
        return this.scheduler().advance(line.duration / 1000, () => this.addChange())
      default:
        throw new Error(`A story can't have a line of the type ${line.type}.`)
    }
  }

  /** An election follows a silence of the leader. Its pre-vote, if there is one, meets no faults. */
  private timeOut(servers: readonly ServerId[]): void {
    for (const id of this.run.ids) this.fire(id, 'silence')
    for (const id of servers) this.fire(id, 'election')
    for (const type of ['PV', 'PVR'] as const)
      this.deliver(this.chosen({ types: [type], link: null, nth: null }))
  }

  private fire(server: string, timer: string): void {
    this.act((scheduler) => scheduler.act(server, { type: 'timeout', timer }))
  }

  private deliver(flights: readonly Flight[]): void {
    this.remove(flights)
    for (const { envelope } of flights)
      if (!this.down.has(envelope.to)) this.act((scheduler) => scheduler.deliver(envelope))
  }

  private act(action: (scheduler: Scheduler) => void): void {
    const sentBefore = this.run.sent.length
    action(this.scheduler())
    this.post(this.run.sent.slice(sentBefore))
  }

  private scheduler(): Scheduler {
    return new Scheduler(this.run, {
      delays: () => [2],
      connects: (_, to) => !this.down.has(to),
      crashAfter: () => undefined,
    })
  }

  private post(envelopes: readonly Envelope[]): void {
    for (const envelope of envelopes)
      if (!this.down.has(envelope.to))
        this.flights.push({ id: ++this.flightCount, envelope, isHeld: false })
  }

  private remove(flights: readonly Flight[]): void {
    this.flights = this.flights.filter((flight) => !flights.includes(flight))
  }

  private chosen(pattern: Pattern = { types: '*', link: null, nth: null }): readonly Flight[] {
    const all = this.flights.filter(
      (flight) => !flight.isHeld && isMatch(pattern, this.messageOf(flight)),
    )
    return pattern.nth === null ? all : all.slice(pattern.nth - 1, pattern.nth)
  }

  /** Reads the recording, so that the expectations also hold for what the page draws. */
  private check(expectation: Expectation): void {
    const { key, value } = expectation
    const steps = [...this.steps, { text: '', changes: this.changes }]
    const world = scenesOf({ ...this.recording, steps })
      .flat()
      .at(-1)?.world
    if (world === undefined) throw new Error('A story must begin with its cluster.')
    const unused = { operations: [], rejects: {}, conf: null, transfer: null, broken: [] }
    let complaint = complaintAbout(expectation, {
      ...unused,
      world,
      queue: queueOf(world),
      isLinearizable: () => 'unknown',
    })
    if (key.type === 'op')
      complaint = this.resultOf(key.name) === value ? null : `Expected ${value} for ${key.name}.`
    if (complaint !== null) this.complaints.push(`Step ${steps.length}: ${complaint}`)
  }

  private resultOf(name: string): string {
    const answer = this.run.steps
      .flatMap(({ effects }) => effects.filter((effect) => effect.type === 'answer'))
      .find(({ call }) => this.requests.get(call.id)?.name === name)
    if (answer === undefined) return 'pending'
    return answer.call.type === 'write' ? 'ok' : `ok:${this.writtenBy(answer.result) ?? 'nil'}`
  }

  private addChange(): void {
    const servers = [...this.variables].map(
      ([id, variables]) => [id, this.serverOf(id, variables)] as const,
    )
    const inFlight = this.flights.map((flight) => this.messageOf(flight))
    const last = this.lastChange
    this.lastChange = { servers: Object.fromEntries(servers), inFlight }
    const changed = servers.filter(([id, server]) => differ(server, last.servers[id]))
    const events = this.run.steps.flatMap((step) => this.clientEventsIn(step))
    const clients = events.slice(this.recordedClientEvents)
    const lost = this.lost.map((flight) => this.messageOf(flight))
    this.recordedClientEvents = events.length
    this.lost = []
    // The first step shows only the situation that the story begins with.
    if (this.steps.length === 0) this.changes = [{ ...this.lastChange, clients: events }]
    else if (differ(last, this.lastChange))
      this.changes.push({
        servers: Object.fromEntries(changed),
        inFlight,
        ...(lost.length > 0 && { lost }),
        ...(clients.length > 0 && { clients }),
      })
  }

  private clientEventsIn({ call, effects, move }: Step): readonly ClientEvent[] {
    const event = (type: ClientEvent['type'], command: unknown, written: unknown): ClientEvent => ({
      type,
      client: this.requests.get(command)?.name ?? '',
      server: serverId(move.server),
      value: this.writtenBy(written),
    })
    const requests = call === null ? [] : [event('request', call.id, call.id)]
    const answers = effects
      .filter((effect) => effect.type === 'answer')
      .map(({ call: { id, type }, result }) => event('answer', id, type === 'read' ? result : null))
    return [...requests, ...answers].filter(({ client }) => this.drawnClients.has(client))
  }

  private serverOf(id: string, variables: Variables): RecordedServer {
    const { role, currentTerm, votedFor, log, commitIndex, lastApplied } = variables
    const applied = this.run.servers.find((server) => server.id === id)?.applied ?? []
    return {
      role: this.down.has(id) ? 'down' : role,
      currentTerm,
      votedFor: votedFor === null ? null : serverId(votedFor),
      log: log.slice(1).map((entry) => this.entryOf(entry)),
      commitIndex,
      lastApplied,
      x: [...applied].flatMap((command) => this.writtenBy(command) ?? []).at(-1) ?? null,
      votes: [...variables.votes],
      nextIndex: { ...variables.nextIndex },
      matchIndex: { ...variables.matchIndex },
    }
  }

  private messageOf({
    id,
    envelope: { from, to, name, message, request },
  }: Flight): RecordedMessage {
    const type = name.replace('Reply', 'Response') as RaftMessage['type']
    const head = { id, type, from: serverId(from), to: serverId(to) }
    if (message.type === 'AppendEntries')
      return { ...message, ...head, entries: message.entries.map((entry) => this.entryOf(entry)) }
    if (message.type !== 'AppendEntriesReply' || request?.message.type !== 'AppendEntries')
      return { ...message, ...head }
    // The core's reply repeats what the workshop's leader reads from its request.
    const { prevLogIndex, entries } = request.message
    const repeated = message.success
      ? { matchIndex: prevLogIndex + entries.length }
      : { prevLogIndex, conflictTerm: null, conflictIndex: prevLogIndex }
    return { ...repeated, ...message, ...head }
  }

  private entryOf({ term, command }: Entry): RecordedEntry {
    const value = this.writtenBy(command?.id)
    const client = this.requests.get(command?.id)?.name
    if (client === undefined) return [term]
    return value === null ? [term, client] : [term, client, value]
  }

  private writtenBy(command: unknown): string | null {
    const request = this.requests.get(command)
    return request?.type === 'write' && request.operation.type === 'put'
      ? request.operation.value
      : null
  }
}

function differ(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) !== JSON.stringify(b)
}
