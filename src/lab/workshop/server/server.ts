import { isObject, type JsonObject } from '../../judge/traces/trace'
import { limits } from '../limits'
import {
  type Definitions,
  firstStageWith,
  type Program,
  type ServerApi,
  type Stage,
} from '../protocol'
import { Inspector } from './inspector'
import { createConsole } from './learner-console'
import {
  blankState,
  type Command,
  Limit,
  missingNames,
  Misuse,
  misuse,
  readSaved,
  readState,
  refuseCompaction,
  type Saved,
  type State,
  copyOf,
  wholeNumber,
} from './learner-values'
import { isName, type Reading, readMessage } from './messages'
import { refuseMisspeltTimer, refuseMisspeltType } from './misspelt-names'
import type { Effect, Envelope } from './step'

/** What a server needs from its run. */
export interface Host {
  readonly program: Program
  readonly stage: Stage
  readonly ids: readonly string[]
  /** Simulated milliseconds. */
  readonly now: number
  /** Counts a call with an effect outside the server. False if the server has crashed before it. */
  takesEffect(): boolean
  /** Counts a large message against the run's limit. */
  countCharacters(length: number): void
  record(effect: Effect): void
  send(from: Server, to: string, reading: Reading, data: JsonObject, request: Envelope | null): void
  answer(from: Server, client: string, answer: JsonObject): void
  print(from: Server, text: () => string): void
  random(): number
}

/** Stands in for `Date` and `performance`. */
function noClock(): never {
  throw new Limit('Time is simulated here, so there is no clock. Use setTimer(name, ms)')
}
noClock.now = noClock

function noTimeout(): never {
  throw new Misuse('There is no setTimeout or setInterval here. Use setTimer(name, ms)')
}

const savedFields = ['currentTerm', 'votedFor', 'log']

/** Tells a format of the learner's own from one in which something is forgotten. `log` is the code's variable. */
function refuseOwnFormat(value: unknown, log: unknown): void {
  const saved = isObject(value) ? value : {}
  const hasOtherNames =
    savedFields.some((name) => !(name in saved)) &&
    Object.keys(saved).some((name) => !Object.hasOwn(blankState, name) && name !== 'lastApplied')
  const lacksPlaceholder =
    Array.isArray(saved.log) && Array.isArray(log) && log[0]?.term === 0 && saved.log[0]?.term > 0
  if (
    typeof value === 'string' ||
    typeof saved.log === 'string' ||
    hasOtherNames ||
    lacksPlaceholder
  )
    throw new Limit(
      'The workshop reads what is saved only as { currentTerm, votedFor, log }, with the whole log from { term: 0 } on',
    )
}

const maxShownTimers = 10

/** One server of a run: the learner's code, and the timers, disk and state machine that it is given. */
export class Server {
  readonly id: string
  state: State = blankState
  /** By name: when it fires, and when it was set. */
  readonly timers = new Map<string, { readonly at: number; readonly setAt: number }>()
  readonly inspector: Inspector
  /** Raft's part of `disk`. Null in the stages without crashes. */
  saved: Saved | null
  /** The ids of the commands that it has applied since its start. */
  readonly applied = new Set<unknown>()
  private readonly host: Host
  private code: Definitions | null = null
  /** The names that the file doesn't define, and need not in this stage. */
  private missing: readonly (keyof Definitions)[] = []
  /** The last argument of `persist`. */
  private disk: JsonObject | null = null
  /** The longest times of Raft's timers and of the learner's own. */
  private readonly longest = { raft: 0, own: 0 }
  private hasElectionTimer = false
  /** The requests whose handlers sent no reply. */
  private readonly unanswered = new Set<Envelope>()
  private hasReplied = false
  /** The learner's own types and timers whose spelling has been checked. */
  private readonly ownNames = new Set<string>()
  /** The state machine has one register. */
  private value: unknown = null
  /** The message that `onMessage` is handling. */
  private handling: Envelope | null = null
  /** Counts the current handler's calls of the API. */
  private calls = 0

  constructor(id: string, host: Host) {
    this.id = id
    this.host = host
    this.inspector = new Inspector(host.program, host.ids)
    this.saved = host.stage < firstStageWith.crashes ? null : blankState
  }

  /** About as long as its election timeout, in milliseconds. */
  get longestTimer(): number {
    const { raft, own } = this.longest
    return this.hasElectionTimer ? raft : Math.max(raft, own)
  }

  /** Runs the file's top-level code. Like `call`, it throws what the code throws. */
  boot(): void {
    const { program, stage } = this.host
    this.timers.clear()
    this.applied.clear()
    this.value = null
    this.handling = null
    this.calls = 0
    this.state = blankState
    this.code = program.boot(this.createApi(), this.inspector)
    this.missing = missingNames(this.code, stage)
  }

  call(
    name: 'onMessage' | 'onTimeout' | 'onCommand',
    values: readonly unknown[],
    received: Envelope | null = null,
  ): unknown {
    this.handling = received
    this.calls = 0
    const handler = this.code?.[name] as (...values: unknown[]) => unknown
    this.hasReplied = false
    const result = handler(...values)
    if (received?.request === null && !this.hasReplied) this.unanswered.add(received)
    if (isObject(result) && typeof result.then === 'function')
      throw new Limit(`${name} must finish its work before it returns, so it can't be async`)
    return result
  }

  /** Copies the code's variables into `state`. Throws if they are not as the interface says. */
  readState(): void {
    if (this.code !== null)
      this.state = readState(this.code, this.missing, this.state, this.host.ids)
  }

  /** All its variables and timers as text, by name. */
  variables(): ReadonlyMap<string, string> {
    const values = this.inspector.values()
    for (const [name, { at }] of [...this.timers].slice(0, maxShownTimers)) {
      const left = Math.round(at - this.host.now)
      values.set(`${name} timer`, left > 0 ? `in ${left} ms` : 'due')
    }
    return values
  }

  private createApi(): ServerApi {
    const { id, host } = this
    const counted =
      (call: (a: unknown, b: unknown) => unknown) =>
      (a: unknown, b: unknown): unknown => {
        if (++this.calls <= limits.callsPerHandler) return call(a, b)
        throw new Misuse(
          `One event causes more than ${limits.callsPerHandler} calls of send, persist, apply or setTimer. Is this an endless loop?`,
        )
      }
    return {
      me: id,
      peers: host.ids.filter((other) => other !== id),
      saved: this.disk && copyOf('saved', this.disk),
      send: counted((to, message) => this.send(to, message)),
      persist: counted((value) => this.persist(value)),
      apply: counted((index, command) => this.apply(index, command)),
      setTimer: counted((name, ms) => this.setTimer(name, ms)),
      console: createConsole((text) => host.print(this, text)),
      Math: Object.create(Math, { random: { value: () => host.random() } }),
      Date: noClock,
      performance: noClock,
      setTimeout: noTimeout,
      setInterval: noTimeout,
    }
  }

  private send(to: unknown, value: unknown): void {
    const { id, host } = this
    const isPeer = typeof to === 'string' && host.ids.includes(to)
    const isClient = !isPeer && typeof to === 'string' && /^c\d+$/.test(to)
    if (to === id) throw new Limit('A server can send to its peers here, but not to itself')
    if (!isClient && !isPeer)
      misuse('The first argument of send', "one of peers, or a command's client", to)
    const data = copyOf('The message', value, (length) => host.countCharacters(length))
    const sent = value as JsonObject
    if (isClient) {
      if (!('id' in sent && 'result' in sent))
        misuse('An answer to a client', '{ id: command.id, result }', sent)
      if (host.takesEffect()) host.answer(this, to, data)
      return
    }
    // Entries are taken from the copy, so that the commands in the trace don't change with the learner's log.
    const hasEntries = Array.isArray(sent.entries) && sent.entries.length > 0
    const reading = readMessage(hasEntries ? data : sent, [id, to])
    if (reading.message.type === 'own' && this.isNewName(reading.name))
      refuseMisspeltType(reading.name, host.program)
    const request = this.requestFor(reading, to)
    const isPreVote = request?.message.type === 'preVote'
    if (host.takesEffect())
      host.send(
        this,
        to,
        isPreVote ? { ...reading, message: request.message } : reading,
        data,
        request,
      )
  }

  private isNewName(name: string): boolean {
    const isNew = !this.ownNames.has(name)
    this.ownNames.add(name)
    return isNew
  }

  /** The request that a message answers, or null if it is no reply. */
  private requestFor({ name, message }: Reading, to: string): Envelope | null {
    if (!name.endsWith('Reply')) return null
    const requestName = name.slice(0, -'Reply'.length)
    const isAnswered = (each: Envelope | null) => each?.from === to && each.name === requestName
    if (isAnswered(this.handling)) {
      this.hasReplied = true
      return this.handling
    }
    if (message.type === 'own') return null
    if ([...this.unanswered].some(isAnswered))
      throw new Limit(
        `${name} can be sent only while onMessage handles its request. For a later answer, use a message type of your own`,
      )
    const handled =
      this.handling === null ? 'no message' : `${this.handling.name} from ${this.handling.from}`
    throw new Misuse(
      `${name} to ${to} must answer its ${requestName}, but this server is handling ${handled}`,
    )
  }

  private persist(value: unknown): void {
    if (this.saved !== null) refuseOwnFormat(value, this.code?.log)
    const data = copyOf('The argument of persist', value)
    const values = value as JsonObject
    if (this.saved === null) return
    if (!savedFields.every((name) => name in values))
      misuse('The argument of persist', '{ currentTerm, votedFor, log }', value)
    refuseCompaction(values.log, this.state, this.code?.commitIndex)
    // While the log is empty, it can't be told yet whether the placeholder or the last entry is left out.
    const isEmpty = Array.isArray(values.log) && values.log.length === 0
    const saved = readSaved(
      isEmpty ? { ...values, log: blankState.log } : values,
      this.saved,
      this.host.ids,
      'In persist, ',
    )
    if (!this.host.takesEffect()) return
    this.disk = data
    const hasOwnFields = Object.keys(values).length > savedFields.length
    this.host.record({
      type: 'persist',
      old: this.saved,
      saved,
      hasOwnFields,
      stack: this.inspector.stack(),
    })
    this.saved = saved
  }

  private apply(at: unknown, value: unknown): unknown {
    const index = wholeNumber('The first argument of apply', at)
    // A no-op may have any simple value as its command.
    const isSimple = typeof value !== 'object' || value === null
    const command = (isSimple ? value : copyOf('The second argument of apply', value)) as Command
    if (isObject(command) && 'command' in command)
      misuse('The second argument of apply', "the entry's command, as onCommand got it", value)
    if (this.host.takesEffect())
      this.host.record({ type: 'apply', index, command, stack: this.inspector.stack() })
    this.applied.add(command?.id)
    if (command?.type === 'write') this.value = command.value
    return this.value
  }

  private setTimer(name: unknown, ms: unknown): void {
    if (!isName(name)) misuse("The timer's name", "a text such as 'election' or 'heartbeat'", name)
    const kind = name === 'election' || name === 'heartbeat' ? 'raft' : 'own'
    if (kind === 'own' && this.isNewName(name)) refuseMisspeltTimer(name, this.host.program)
    if (typeof ms !== 'number' || Number.isNaN(ms) || ms < 0)
      misuse('The second argument of setTimer', 'a number of milliseconds', ms)
    if (ms > limits.timerMs) {
      this.timers.delete(name)
      return
    }
    const { now } = this.host
    // A timer takes at least 1 ms, or a handler that sets it again would keep time from passing.
    this.timers.set(name, { at: now + Math.max(1, ms), setAt: now })
    if (this.timers.size > limits.timers)
      throw new Limit(`A server has more than ${limits.timers} timers, which is the limit`)
    this.host.record({ type: 'timer', name, ms, stack: this.inspector.stack() })
    this.longest[kind] = Math.max(this.longest[kind], ms)
    this.hasElectionTimer ||= name === 'election'
  }
}
