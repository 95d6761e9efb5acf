import { isObject, type JsonObject } from '../judge/traces/trace'
import { ellipsize } from '../core/lib/printable'
import {
  blankState,
  missingNames,
  Misuse,
  misuse,
  raftMessage,
  type RaftMessage,
  readSaved,
  readState,
  type Saved,
  show,
  type State,
  toJson,
  wholeNumber,
} from './learner-values'
import {
  type Definitions,
  firstStageWith,
  limits,
  type Program,
  type ServerApi,
  type Stage,
} from './protocol'
import type { Recorder } from './recorder'

/** A message between servers. `json` has the learner's own fields too. */
export interface Envelope {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly message: RaftMessage
  readonly json: string
  /** The request that a reply answers. */
  readonly request: Envelope | null
  /** A `deliver` move names the message by `cause` and `nth`. */
  readonly cause: number
  readonly nth: number
  readonly at: number
}

/** What a server needs from its run. */
export interface Host {
  readonly program: Program
  readonly stage: Stage
  readonly ids: readonly string[]
  readonly recorder: Recorder
  /** Counts a call with an effect outside the server. False if the server has crashed before it. */
  takesEffect(): boolean
  send(envelope: Omit<Envelope, 'id' | 'cause' | 'nth' | 'at'>): void
  answer(server: string, client: string, answer: JsonObject): void
  print(server: string, text: () => string): void
  random(): number
}

/** Stands in for `Date`, `performance`, `setTimeout` and `setInterval`. */
function noClock(): never {
  throw new Misuse('Time is simulated here, so there is no clock. Use setTimer(name, ms)')
}
noClock.now = noClock

/** One server of a run: the learner's code, and the timers, disk and state machine that it is given. */
export class Server {
  readonly id: string
  state: State = blankState
  /** By name: when it fires, and when it was set. */
  readonly timers = new Map<string, { readonly at: number; readonly setAt: number }>()
  longestTimer = 0
  /** The ids of the commands that it has applied since its start. */
  readonly applied = new Set<unknown>()
  private readonly host: Host
  private code: Definitions | null = null
  /** The names that the file doesn't define, and need not in this stage. */
  private missing: readonly (keyof Definitions)[] = []
  /** The last argument of `persist`, as JSON. */
  private disk = 'null'
  /** Raft's part of `disk`. Null in the stages without crashes. */
  private saved: Saved | null = null
  /** The state machine has one register. */
  private value: unknown = null
  /** The message that `onMessage` is handling. */
  private handling: Envelope | null = null
  /** Counts the current handler's calls of the API. */
  private calls = 0

  constructor(id: string, host: Host) {
    this.id = id
    this.host = host
  }

  /** Runs the file's top-level code. Like `call`, it throws what the code throws. */
  boot(): void {
    const { program, stage } = this.host
    const isFirstStart = this.code === null
    if (isFirstStart) this.save({ currentTerm: 0, votedFor: null, log: blankState.log })
    this.timers.clear()
    this.applied.clear()
    this.value = null
    this.handling = null
    this.calls = 0
    this.state = blankState
    this.code = program.boot(this.createApi())
    this.missing = missingNames(this.code, stage)
    this.showState(null)
  }

  call(
    name: 'onMessage' | 'onTimeout' | 'onCommand',
    values: readonly unknown[],
    received: Envelope | null = null,
  ): unknown {
    this.handling = received
    this.calls = 0
    const handler = this.code?.[name] as (...values: unknown[]) => unknown
    const result = handler(...values)
    if (isObject(result) && typeof result.then === 'function')
      throw new Misuse(`${name} must finish its work before it returns, so it can't be async`)
    return result
  }

  /** Reads the code's variables, and writes into the trace what differs from `old`. */
  showState(old: State | null = this.state): void {
    if (this.code === null) return
    this.state = readState(this.code, this.missing, this.state, this.host.ids)
    this.host.recorder.writeState(this.id, old, this.state)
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
    const print = (...values: unknown[]): void =>
      host.print(id, () => {
        const max = limits.consoleLineCharacters
        const texts = values.map((value) => (typeof value === 'string' ? value : show(value, max)))
        return ellipsize(texts.join(' '), max)
      })
    return {
      me: id,
      peers: host.ids.filter((other) => other !== id),
      saved: JSON.parse(this.disk),
      send: counted((to, message) => this.send(to, message)),
      persist: counted((value) => this.persist(value)),
      apply: counted((index, command) => this.apply(index, command)),
      setTimer: counted((name, ms) => this.setTimer(name, ms)),
      console: { log: print, info: print, debug: print, warn: print, error: print, table: print },
      Math: Object.create(Math, { random: { value: () => host.random() } }),
      Date: noClock,
      performance: noClock,
      setTimeout: noClock,
      setInterval: noClock,
    }
  }

  private send(to: unknown, value: unknown): void {
    const { id, host } = this
    const isClient = typeof to === 'string' && /^c\d+$/.test(to)
    const isPeer = typeof to === 'string' && to !== id && host.ids.includes(to)
    if (!isClient && !isPeer)
      misuse('The first argument of send', "one of peers, or a command's client", to)
    const json = toJson('The message', value)
    const sent = value as JsonObject
    if (isClient) {
      if (!('id' in sent && 'result' in sent))
        misuse('An answer to a client', '{ id: command.id, result }', sent)
      if (host.takesEffect()) host.answer(id, to, JSON.parse(json) as JsonObject)
      return
    }
    // Entries are copied through JSON, so that the commands in the trace don't change with the learner's log.
    const hasEntries = Array.isArray(sent.entries) && sent.entries.length > 0
    const message = raftMessage(hasEntries ? (JSON.parse(json) as JsonObject) : sent)
    const isReply = message.type.endsWith('Reply')
    const request = isReply ? this.handling : null
    const answersRequest = request?.from === to && message.type === `${request.message.type}Reply`
    if (isReply && !answersRequest)
      throw new Misuse(
        `${message.type} must go to the sender of a ${message.type.replace('Reply', '')}, while onMessage handles that request`,
      )
    if (host.takesEffect()) host.send({ from: id, to, message, json, request })
  }

  private persist(value: unknown): void {
    const json = toJson('The argument of persist', value)
    const values = value as JsonObject
    if (this.saved === null) return
    if (!('currentTerm' in values && 'votedFor' in values && 'log' in values))
      misuse('The argument of persist', '{ currentTerm, votedFor, log }', value)
    const saved = readSaved(values, this.saved, this.host.ids, 'In persist, ')
    if (!this.host.takesEffect()) return
    this.disk = json
    this.save(saved)
  }

  /** In the stages without crashes nothing has to be saved, so the judge is not shown a disk. */
  private save(saved: Saved): void {
    if (this.host.stage < firstStageWith.crashes) return
    this.host.recorder.writeState(this.id, this.saved, saved)
    this.saved = saved
  }

  private apply(at: unknown, value: unknown): unknown {
    const index = wholeNumber('The first argument of apply', at)
    const command =
      value == null
        ? null
        : (JSON.parse(toJson('The second argument of apply', value)) as JsonObject)
    if (command !== null && 'command' in command)
      misuse('The second argument of apply', "the entry's command, as onCommand got it", value)
    if (this.host.takesEffect())
      this.host.recorder.write({ ev: 'apply', node: this.id, index, command })
    this.applied.add(command?.id)
    if (command?.type === 'write') this.value = command.value
    return this.value
  }

  private setTimer(name: unknown, ms: unknown): void {
    if (name !== 'election' && name !== 'heartbeat')
      misuse("The timer's name", "'election' or 'heartbeat'", name)
    if (typeof ms !== 'number' || Number.isNaN(ms) || ms < 0)
      misuse('The second argument of setTimer', 'a number of milliseconds', ms)
    if (ms > limits.timerMs) {
      this.timers.delete(name)
      return
    }
    const { now } = this.host.recorder
    // A timer takes at least 1 ms, or a handler that sets it again would keep time from passing.
    this.timers.set(name, { at: now + Math.max(1, ms), setAt: now })
    this.longestTimer = Math.max(this.longestTimer, ms)
  }
}
