import type { JsonObject } from '../judge/traces/trace'
import { createDice, type Dice } from '../core/lib/dice'
import { codeLineOf } from './code-line'
import { Misuse, show, type State } from './learner-values'
import {
  firstStageWith,
  limits,
  type Move,
  type Program,
  type Progress,
  type Stage,
} from './protocol'
import { Recorder } from './recorder'
import { type Envelope, type Host, Server } from './server'

export interface Setting {
  readonly program: Program
  readonly stage: Stage
  /** For this many steps, the trace also gets moves, lines of code and `console.log`, which take time. */
  readonly shownSteps?: number
  readonly onMove?: ((move: NonNullable<Progress['move']>) => void) | undefined
}

/** A move that was performed, or a server's start, with its effects. */
export interface Step {
  readonly move: Move
  readonly before: State
  readonly after: State
  readonly received: Envelope | null
  readonly sent: readonly Envelope[]
  /** When the timer that fired was set. */
  readonly timerSetAt: number | null
  readonly hasTimer: boolean
  /** How many lines the trace has after this step. */
  readonly lines: number
}

const handlers = {
  deliver: 'onMessage',
  timeout: 'onTimeout',
  command: 'onCommand',
  restart: 'the top-level code',
} as const

/** Of all messages of a run together. */
const maxCharacters = 50_000_000
const maxErrorLength = 300
/** Maelstrom's error code for a request that was refused and has no effect. */
const temporarilyUnavailable = 11
/** A large odd number, so that moves with neighbouring ids get seeds that are far apart. */
const moveSeedFactor = 0x2c1b3c6d

/** The learner's servers, from their start to the first failure. It knows no schedule, and performs any move that is possible. */
export class Run implements Host {
  readonly program: Program
  readonly stage: Stage
  readonly ids: readonly string[]
  readonly recorder: Recorder
  readonly servers: readonly Server[]
  readonly sent: Envelope[] = []
  /** The list begins with one step for each server's start. */
  readonly steps: Step[] = []
  /** By the id of a command. */
  readonly answers = new Map<number, 'answered' | 'refused'>()
  thrown: { readonly message: string; readonly line: number | null } | null = null
  private readonly setting: Setting
  private readonly seed: number
  /** By client: the command that it waits for. */
  private readonly waiting = new Map<string, { readonly id: number; readonly type: string }>()
  private moveId = 0
  private dice: Dice | null = null
  /** How many more calls of `send`, `persist` and `apply` take effect before the server crashes. */
  private effectsLeft = Infinity
  private characters = 0
  private printedLines = 0

  constructor(setting: Setting, seed: number, size: number) {
    this.setting = setting
    this.program = setting.program
    this.stage = setting.stage
    this.seed = seed
    this.ids = Array.from({ length: size }, (_, at) => `S${at + 1}`)
    this.recorder = new Recorder(this.ids)
    this.servers = this.ids.map((id) => new Server(id, this))
    for (const [at, server] of this.servers.entries()) {
      if (this.thrown !== null) break
      setting.onMove?.({ handler: handlers.restart, text: `${server.id} starts` })
      // A start has a negative id, which no move of a schedule has.
      this.step(server, { type: 'restart', id: -1 - at, at: 0, server: server.id }, null)
    }
  }

  /** The name of the first rule that the run violates, or null. */
  get violatedRule(): string | null {
    return this.recorder.violatedRule ?? (this.isFlooded ? 'too-many-messages' : null)
  }

  private get isFlooded(): boolean {
    if (this.sent.length > limits.messagesPerRun || this.characters > maxCharacters) return true
    const firstOfBurst = this.sent.at(-1 - limits.messagesIn100Ms)
    return firstOfBurst !== undefined && this.recorder.now - firstOfBurst.at < 100
  }

  private get isShown(): boolean {
    return this.steps.length < (this.setting.shownSteps ?? 0)
  }

  get moves(): Move[] {
    return this.steps.slice(this.ids.length).map(({ move }) => move)
  }

  /** Does nothing if the move is impossible, which happens when shrinking has left out an earlier move. */
  perform(planned: Move): void {
    const server = this.servers[this.ids.indexOf(planned.server)]
    if (server === undefined || this.violatedRule !== null || !this.isInStage(planned)) return
    if (planned.type === 'timeout' && !server.timers.has(planned.timer)) return
    let move = planned
    let received: Envelope | null = null
    if (planned.type === 'deliver') {
      received = this.findMessage(planned) ?? null
      if (received === null) return
      // The recorded move names the message that was really delivered.
      move = { ...planned, cause: received.cause, nth: received.nth }
    }
    this.recorder.now = move.at
    this.setting.onMove?.({ handler: handlers[move.type], text: describeMove(move) })
    if (this.isShown) this.recorder.write({ ev: 'move', node: server.id, text: describeMove(move) })
    this.step(server, move, received)
  }

  takesEffect(): boolean {
    return this.effectsLeft-- > 0
  }

  send({ from, to, message, json, request }: Omit<Envelope, 'id' | 'cause' | 'nth' | 'at'>): void {
    const cause = this.moveId
    const nth = this.countSentInMove(to, message.type)
    const id = this.sent.length + 1
    this.sent.push({ id, from, to, message, json, request, cause, nth, at: this.recorder.now })
    this.characters += json.length
    const line: Record<string, unknown> = {
      ev: 'send',
      id,
      re: request?.id,
      src: from,
      dest: to,
      body: message,
    }
    if (this.isShown) {
      // The learner's own fields go beside the body, because the judge would read one such as `matchIndex` as Raft's.
      const fields = Object.entries(JSON.parse(json) as JsonObject)
      const ownFields = fields.filter(([name]) => !(name in message))
      if (ownFields.length > 0) line.extra = Object.fromEntries(ownFields)
      line.codeLine = this.codeLine()
    }
    this.recorder.write(line)
  }

  /** Any server may answer, and only the first answer counts. Null is a refusal. */
  answer(server: string, client: string, answer: JsonObject | null): void {
    const command = this.waiting.get(client)
    if (command === undefined) return
    const isForEarlierCommand = answer !== null && answer.id !== command.id
    if (isForEarlierCommand) return
    this.waiting.delete(client)
    this.answers.set(command.id, answer === null ? 'refused' : 'answered')
    const value = command.type === 'read' ? (answer?.result ?? null) : undefined
    const body =
      answer === null
        ? { type: 'error', code: temporarilyUnavailable }
        : { type: `${command.type}_ok`, value }
    this.recorder.writeClient(server, client, { ...body, in_reply_to: command.id }, this.codeLine())
  }

  print(node: string, text: () => string): void {
    const hasCrashed = this.effectsLeft < 0
    if (!this.isShown || hasCrashed || this.printedLines > limits.consoleLines) return
    this.printedLines++
    const shown =
      this.printedLines > limits.consoleLines
        ? `… Only the first ${limits.consoleLines} lines are shown.`
        : text()
    this.recorder.write({ ev: 'console', node, text: shown, codeLine: this.codeLine() })
  }

  /** The numbers depend on the move alone, so they stay the same when earlier moves are left out. */
  random(): number {
    this.dice ??= createDice(this.seed + Math.imul(this.moveId, moveSeedFactor), 'move')
    return this.dice.fraction()
  }

  private codeLine(): number | undefined {
    if (!this.isShown) return undefined
    return codeLineOf(new Error(), this.program) ?? undefined
  }

  /** A schedule of a later stage may be replayed in an earlier one. */
  private isInStage(move: Move): boolean {
    if (move.type === 'command' && this.stage < firstStageWith.commands) return false
    return !crashes(move) || this.stage >= firstStageWith.crashes
  }

  /** How many messages of this type the current move has sent to this server. */
  private countSentInMove(to: string, type: string): number {
    let count = 0
    for (let at = this.sent.length - 1; at >= 0; at--) {
      const envelope = this.sent[at]
      if (envelope?.cause !== this.moveId) break
      if (envelope.to === to && envelope.message.type === type) count++
    }
    return count
  }

  /** The message that a move names. If shrinking has left out its cause, the latest of its type on that link stands in. */
  private findMessage(move: Move & { type: 'deliver' }): Envelope | undefined {
    const isSimilar = ({ from, to, message }: Envelope): boolean =>
      from === move.from && to === move.server && message.type === move.message
    const isNamed = (envelope: Envelope): boolean =>
      envelope.cause === move.cause && envelope.nth === move.nth && isSimilar(envelope)
    return this.sent.findLast(isNamed) ?? this.sent.findLast(isSimilar)
  }

  private step(server: Server, move: Move, received: Envelope | null): void {
    const { recorder, sent } = this
    const before = server.state
    const firstSent = sent.length
    const timerSetAt =
      move.type === 'timeout' ? (server.timers.get(move.timer)?.setAt ?? null) : null
    this.moveId = move.id
    this.dice = null
    this.effectsLeft = move.crashAfter ?? Infinity
    try {
      this.handle(server, move, received)
      this.effectsLeft = Infinity
      if (!crashes(move)) server.showState()
      else if (this.violatedRule === null) this.restart(server, move)
    } catch (error) {
      this.recordException(server, error)
    }
    const { state: after, timers } = server
    this.steps.push({
      move,
      before,
      after,
      received,
      sent: sent.slice(firstSent),
      timerSetAt,
      hasTimer: timers.size > 0,
      lines: recorder.lines.length,
    })
  }

  private recordException({ id }: Server, error: unknown): void {
    const isMisuse = error instanceof Misuse
    const message = isMisuse ? error.message : show(error, maxErrorLength)
    const codeLine = codeLineOf(error, this.program)
    this.thrown = { message, line: codeLine }
    const text = `${id} ${isMisuse ? 'stops' : 'throws'}: ${message.replace(/\.$/, '')}`
    this.recorder.write({ ev: 'finding', rule: 'exception', node: id, text, codeLine })
  }

  private restart(server: Server, move: Move): void {
    const isFirstStart = move.id <= 0
    if (!isFirstStart) {
      this.recorder.write({ ev: 'crash', node: server.id })
      this.recorder.write({ ev: 'boot', node: server.id })
      this.setting.onMove?.({ handler: handlers.restart, text: `${server.id} starts again` })
    }
    server.boot()
  }

  private handle(server: Server, move: Move, received: Envelope | null): void {
    if (received !== null) {
      this.recorder.write({ ev: 'recv', id: received.id })
      const request: unknown =
        received.request === null ? undefined : JSON.parse(received.request.json)
      server.call('onMessage', [received.from, JSON.parse(received.json), request], received)
    } else if (move.type === 'timeout') {
      server.timers.delete(move.timer)
      server.call('onTimeout', [move.timer])
    } else if (move.type === 'command') this.sendCommand(server, move)
  }

  /** The move's id is also the command's id, and the value of a write, so that all written values differ. */
  private sendCommand(server: Server, { id, operation: type }: Move & { type: 'command' }): void {
    const client = this.idleClient()
    const value = type === 'write' ? { value: id } : {}
    this.waiting.set(client, { id, type })
    this.recorder.writeClient(client, server.id, { type, msg_id: id, key: 'x', ...value })
    const isRefused = server.call('onCommand', [{ id, client, type, ...value }]) === false
    if (isRefused && this.takesEffect()) this.answer(server.id, client, null)
  }

  /** A client waits for one answer at a time. */
  private idleClient(): string {
    let number = 1
    while (this.waiting.has(`c${number}`)) number++
    return `c${number}`
  }
}

export const crashes = (move: Move): boolean =>
  move.type === 'restart' || move.crashAfter !== undefined

function describeMove(move: Move): string {
  const { server, crashAfter: calls } = move
  const action = describeAction(move)
  if (calls === undefined || move.type === 'restart') return action
  const when =
    calls === 0 ? 'before any call' : `after at most ${calls} call${calls === 1 ? '' : 's'}`
  return `${action}, and ${server} crashes ${when} of send, persist or apply`
}

function describeAction(move: Move): string {
  const { server } = move
  if (move.type === 'restart') return `${server} crashes and starts again`
  if (move.type === 'deliver') return `${server} gets ${move.message} from ${move.from}`
  if (move.type === 'timeout') return `${server}'s ${move.timer} timer fires`
  const operation = move.operation === 'write' ? `write ${move.id}` : 'read'
  return `A client asks ${server} to ${operation}`
}
