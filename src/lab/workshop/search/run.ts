import { createDice, type Dice } from '../../../core/lib/dice'
import type { JsonObject } from '../../judge/traces/trace'
import { causeOfException, checkStep } from '../checks/check-step'
import { Facts } from '../checks/facts'
import { accuse, type Finding } from '../checks/finding'
import { limits } from '../limits'
import { describeMove, firstStageWith, type Program, type Stage } from '../protocol'
import type { ScheduleMove, Progress } from '../reports'
import { codeLinesOf } from '../server/code-line'
import { blankState, copyOf, Limit, Misuse, show } from '../server/learner-values'
import type { Reading } from '../server/messages'
import { type Host, Server } from '../server/server'
import type { ClientCall, Effect, Envelope, Step } from '../server/step'

export interface Setting {
  readonly program: Program
  readonly stage: Stage
  /** The run goes on after its first mistake, to show what that costs. */
  readonly goesOn?: boolean
  /** The steps that record lines of code and variables, which takes time. Those up to `traced` also record which line changes what. */
  readonly shown?: { readonly from: number; readonly to: number; readonly traced: number }
  readonly onMove?: ((move: NonNullable<Progress['move']>) => void) | undefined
}

const handlers = {
  deliver: 'onMessage',
  timeout: 'onTimeout',
  command: 'onCommand',
  restart: 'the top-level code',
} as const

/** Of all large messages of a run together. */
const maxCharacters = 50_000_000
const maxErrorLength = 300
/** A large odd number, so that moves with neighbouring ids get seeds that are far apart. */
const moveSeedFactor = 0x2c1b3c6d

/** The learner's servers, from their start to the first failure. It knows no schedule, and performs any move that is possible. */
export class WorkshopRun implements Host {
  readonly program: Program
  readonly stage: Stage
  readonly ids: readonly string[]
  readonly servers: readonly Server[]
  readonly facts: Facts
  readonly sent: Envelope[] = []
  readonly moves: ScheduleMove[] = []
  /** The list begins with one step for each server's start. */
  readonly steps: Step[] = []
  /** By the id of a command. */
  readonly answers = new Map<number, 'answered' | 'refused'>()
  now = 0
  /** The first mistake. Nothing is checked after it. */
  mistake: Finding | null = null
  /** An error ends the run. */
  thrown: { readonly message: string; readonly isLimit: boolean } | null = null
  private readonly setting: Setting
  private readonly seed: number
  /** By client: the command that it waits for. */
  private readonly waiting = new Map<string, ClientCall>()
  private moveId = 0
  private dice: Dice | null = null
  /** How many more calls of `send`, `persist` and `apply` take effect before the server crashes. */
  private effectsLeft = Infinity
  private characters = 0
  private readonly printedLines = { traced: 0, others: 0 }

  constructor(setting: Setting, seed: number, size: number) {
    this.setting = setting
    this.program = setting.program
    this.stage = setting.stage
    this.seed = seed
    this.ids = Array.from({ length: size }, (_, at) => `S${at + 1}`)
    this.facts = new Facts(this.ids, this.stage)
    this.servers = this.ids.map((id) => new Server(id, this))
    for (const [at, server] of this.servers.entries()) {
      if (this.thrown !== null) break
      setting.onMove?.({ handler: handlers.restart, text: `${server.id} starts` })
      // A start has a negative id, which no move of a schedule has.
      this.step(server, { type: 'restart', id: -1 - at, at: 0, server: server.id }, null, true)
    }
  }

  get isOver(): boolean {
    const stops = this.mistake !== null && this.setting.goesOn !== true
    return stops || this.thrown !== null || this.isFlooded
  }

  get isFlooded(): boolean {
    return this.exceeds(1)
  }

  /** Repeated messages can multiply in a correct Raft. So the faults end before they flood it, and the calm decides. */
  get isCongested(): boolean {
    return this.exceeds(0.5)
  }

  /** The leader of the highest term among these servers. */
  newestLeader(servers = this.servers): Server | undefined {
    let newest: Server | undefined
    for (const server of servers) {
      const { role, currentTerm } = server.state
      if (role === 'leader' && currentTerm > (newest?.state.currentTerm ?? -1)) newest = server
    }
    return newest
  }

  /** The first line that has left work to a promise. That work is never done in a run. */
  get deferredAt(): number | undefined {
    return this.servers.map(({ inspector }) => inspector.deferredAt).find((line) => line !== null)
  }

  get longestTimer(): number {
    return Math.max(...this.servers.map((each) => each.longestTimer))
  }

  /** Does nothing if the move is impossible, which happens when shrinking has left out an earlier move. */
  perform(planned: ScheduleMove): void {
    const server = this.servers[this.ids.indexOf(planned.server)]
    if (server === undefined || this.isOver || !this.isInStage(planned)) return
    if (planned.type === 'timeout' && !server.timers.has(planned.timer)) return
    let move = planned
    let received: Envelope | null = null
    if (planned.type === 'deliver') {
      received = this.findMessage(planned) ?? null
      if (received === null) return
      // The recorded move names the message that was really delivered.
      if (received.cause !== planned.cause || received.nth !== planned.nth)
        move = { ...planned, cause: received.cause, nth: received.nth }
    }
    this.now = move.at
    this.moves.push(move)
    this.setting.onMove?.({ handler: handlers[move.type], text: describeMove(move) })
    if (move.type !== 'restart') this.step(server, move, received, false)
    if (!crashes(move) || this.isOver) return
    this.setting.onMove?.({ handler: handlers.restart, text: `${server.id} starts again` })
    this.step(server, move, null, true)
  }

  takesEffect(): boolean {
    return this.effectsLeft-- > 0
  }

  countCharacters(length: number): void {
    this.characters += length
  }

  record(effect: Effect): void {
    this.steps.at(-1)?.effects.push(effect)
  }

  send(
    server: Server,
    to: string,
    { name, message, unread }: Reading,
    data: JsonObject,
    request: Envelope | null,
  ): void {
    const envelope = {
      id: this.sent.length + 1,
      from: server.id,
      to,
      name,
      message,
      unread,
      data,
      request,
      cause: this.moveId,
      nth: this.countSentInMove(to, name),
      at: this.now,
    }
    this.sent.push(envelope)
    this.steps.at(-1)?.sent.push(envelope)
    this.record({ type: 'send', envelope, disk: server.saved, stack: server.inspector.stack() })
  }

  /** Any server may answer, and only the first answer counts. Null is a refusal. */
  answer(server: Server, client: string, answer: JsonObject | null): void {
    const call = this.waiting.get(client)
    if (call === undefined) return
    const isForEarlierCommand = answer !== null && answer.id !== call.id
    if (isForEarlierCommand) return
    this.waiting.delete(client)
    this.answers.set(call.id, answer === null ? 'refused' : 'answered')
    const stack = server.inspector.stack()
    if (answer === null) this.record({ type: 'refusal', call, stack })
    else this.record({ type: 'answer', call, result: answer.result ?? null, stack })
  }

  print(server: Server, text: () => string): void {
    const traced = this.setting.shown?.traced
    const hasCrashed = this.effectsLeft < 0
    if (traced === undefined || hasCrashed) return
    // Earlier output must not use up the lines of the step that fails.
    const part = this.steps.at(-1)?.index === traced ? 'traced' : 'others'
    if (this.printedLines[part] > limits.consoleLines) return
    this.printedLines[part]++
    const shown =
      this.printedLines[part] > limits.consoleLines
        ? `… Only the first ${limits.consoleLines} lines are shown.`
        : text()
    this.record({ type: 'print', text: shown, stack: server.inspector.stack() })
  }

  /** The numbers depend on the move alone, so they stay the same when earlier moves are left out. */
  random(): number {
    this.dice ??= createDice(this.seed + Math.imul(this.moveId, moveSeedFactor), 'move')
    return this.dice.fraction()
  }

  /** Whether the messages exceed this share of a limit. */
  private exceeds(share: number): boolean {
    if (this.sent.length > share * limits.messagesPerRun || this.characters > share * maxCharacters)
      return true
    const firstOfBurst = this.sent.at(-1 - share * limits.messagesIn100Ms)
    return firstOfBurst !== undefined && this.now - firstOfBurst.at < 100
  }

  /** A schedule of a later stage may be replayed in an earlier one. */
  private isInStage(move: ScheduleMove): boolean {
    if (move.type === 'command' && this.stage < firstStageWith.commands) return false
    return !crashes(move) || this.stage >= firstStageWith.crashes
  }

  /** How many messages of this type the current move has sent to this server. */
  private countSentInMove(to: string, type: string): number {
    const first = this.sent.findLastIndex(({ cause }) => cause !== this.moveId) + 1
    return this.sent.slice(first).filter((each) => each.to === to && each.name === type).length
  }

  /** The message that a move names. If shrinking has left out its cause, the latest of its type on that link stands in. */
  private findMessage(move: ScheduleMove & { type: 'deliver' }): Envelope | undefined {
    const isSimilar = ({ from, to, name }: Envelope): boolean =>
      from === move.from && to === move.server && name === move.message
    const isNamed = (envelope: Envelope): boolean =>
      envelope.cause === move.cause && envelope.nth === move.nth && isSimilar(envelope)
    return this.sent.findLast(isNamed) ?? this.sent.findLast(isSimilar)
  }

  private step(
    server: Server,
    move: ScheduleMove,
    received: Envelope | null,
    isBoot: boolean,
  ): void {
    const step = this.newStep(server, move, received, isBoot)
    const { inspector } = server
    this.steps.push(step)
    if (move.id !== this.moveId) this.dice = null
    this.moveId = move.id
    this.effectsLeft = isBoot ? Infinity : (move.crashAfter ?? Infinity)
    inspector.isAfterMistake = this.mistake !== null
    inspector.begin(
      step,
      step.inspection !== null && step.index <= (this.setting.shown?.traced ?? 0),
    )
    const { errors } = inspector
    try {
      this.handle(server, step)
    } catch (error) {
      errors.push(error)
    }
    inspector.end()
    try {
      server.readState()
    } catch (error) {
      errors.push(error)
    }
    step.after = server.state
    step.disk = server.saved
    step.hasTimer = server.timers.size > 0
    if (step.inspection !== null) step.inspection.after = server.variables()
    if (errors.length > 0) this.recordError(step, errors[0])
    else this.mistake ??= checkStep(this.facts, step)
  }

  private newStep(
    server: Server,
    move: ScheduleMove,
    received: Envelope | null,
    isBoot: boolean,
  ): Step {
    const { shown } = this.setting
    const index = this.steps.length
    const isShown = shown !== undefined && (isBoot || shown.from <= index) && index <= shown.to
    const timer = move.type === 'timeout' ? server.timers.get(move.timer) : undefined
    return {
      index,
      move,
      number: this.moves.length,
      isBoot,
      isCut: !isBoot && crashes(move),
      before: isBoot ? blankState : server.state,
      after: server.state,
      disk: server.saved,
      received,
      call: move.type === 'command' && !isBoot ? this.newCall(move.id, move.operation) : null,
      effects: [],
      sent: [],
      timerSetAt: timer?.setAt ?? null,
      hasTimer: false,
      inspection: isShown
        ? { ranLines: new Set(), before: server.variables(), after: new Map(), changes: [] }
        : null,
    }
  }

  private handle(server: Server, { move, received, call, isBoot }: Step): void {
    if (isBoot) server.boot()
    else if (received !== null) {
      const request: unknown =
        received.request === null ? undefined : copyOf('The request', received.request.data)
      server.call(
        'onMessage',
        [received.from, copyOf('The message', received.data), request],
        received,
      )
    } else if (move.type === 'timeout') {
      server.timers.delete(move.timer)
      server.call('onTimeout', [move.timer])
    } else if (call !== null) {
      this.waiting.set(call.client, call)
      const isRefused = server.call('onCommand', [{ ...call }]) === false
      if (isRefused && this.takesEffect()) this.answer(server, call.client, null)
    }
  }

  private recordError(step: Step, error: unknown): void {
    const isOurs = error instanceof Misuse
    const message = isOurs ? error.message : show(error, maxErrorLength)
    this.thrown = { message, isLimit: error instanceof Limit }
    const stack = codeLinesOf(error, this.program)
    const variable = isOurs ? error.variable : undefined
    const text = `${isOurs ? 'stops' : 'throws'}: ${message.replace(/\.$/, '')}`
    const exception = accuse(step, 'exception', text, { variable, stack })
    const cause = isOurs || step.isBoot ? null : causeOfException(this.facts, step)
    this.mistake ??= cause === null ? exception : { ...cause, consequence: exception }
  }

  /** A client waits for one answer at a time. */
  private newCall(id: number, type: ClientCall['type']): ClientCall {
    let number = 1
    while (this.waiting.has(`c${number}`)) number++
    return { id, client: `c${number}`, type, ...(type === 'write' && { value: id }) }
  }
}

const crashes = (move: ScheduleMove): boolean =>
  move.type === 'restart' || move.crashAfter !== undefined
