import type { JsonObject } from '../judge/traces/trace'
import { createDice, type Dice } from '../core/lib/dice'
import { codeLineOf } from './code-line'
import { Misuse, show, type State } from './learner-values'
import { limits, type Move, type Program, type Progress, type Stage } from './protocol'
import { Recorder } from './recorder'
import { type Envelope, type Host, Server } from './server'

export interface Setting {
  readonly program: Program
  readonly stage: Stage
  /** For this many steps, the trace also gets moves, lines of code and `console.log`, which take time. */
  readonly shownSteps?: number
  readonly onMove?: ((move: NonNullable<Progress['move']>) => void) | undefined
}

/** A move that was performed, or a server's start, and what came of it. */
export interface Step {
  readonly move: Move
  readonly before: State
  readonly after: State
  readonly got: Envelope | null
  readonly sent: readonly Envelope[]
  /** When the timer that fired was set. */
  readonly timerSetAt: number | null
  readonly hasTimer: boolean
  /** How many lines the trace has after it. */
  readonly lines: number
}

const handlers = {
  deliver: 'onMessage',
  timeout: 'onTimeout',
  command: 'onCommand',
  restart: 'the top-level code',
} as const

/** In one run, all messages together. */
const maxCharacters = 50_000_000

/** The learner's servers, from their start to the first failure. It knows no schedule, and performs any move that is possible. */
export class Run implements Host {
  readonly program: Program
  readonly stage: Stage
  readonly ids: readonly string[]
  readonly recorder: Recorder
  readonly servers: readonly Server[]
  readonly sent: Envelope[] = []
  /** The first are the servers' starts. */
  readonly steps: Step[] = []
  /** By the id of a command. */
  readonly answers = new Map<number, 'answered' | 'refused'>()
  thrown: { readonly message: string; readonly line: number | null } | null = null
  private readonly setting: Setting
  private readonly seed: number
  /** By client. */
  private readonly waiting = new Map<string, { readonly id: number; readonly type: string }>()
  private moveId = 0
  private dice: Dice | null = null
  private effectsLeft = Infinity
  private characters = 0
  private printed = 0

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
      this.step(server, { type: 'restart', id: -1 - at, at: 0, server: server.id }, null)
    }
  }

  /** The rule that was broken first. */
  get broken(): string | null {
    const isBurst =
      this.recorder.now - (this.sent.at(-1 - limits.messagesIn100Ms)?.at ?? -Infinity) < 100
    const isFlood =
      isBurst || this.sent.length > limits.messagesPerRun || this.characters > maxCharacters
    return this.recorder.broken ?? (isFlood ? 'too-many-messages' : null)
  }

  private get isShown(): boolean {
    return this.steps.length < (this.setting.shownSteps ?? 0)
  }

  get moves(): Move[] {
    return this.steps.slice(this.ids.length).map(({ move }) => move)
  }

  perform(wanted: Move): void {
    const server = this.servers[this.ids.indexOf(wanted.server)]
    const got = wanted.type === 'deliver' ? this.find(wanted) : null
    if (server === undefined || got === undefined || this.broken !== null) return
    if (wanted.type === 'timeout' && !server.timers.has(wanted.timer)) return
    if ((wanted.type === 'command' && this.stage < 2) || (crashes(wanted) && this.stage < 4)) return
    const isOther =
      wanted.type === 'deliver' &&
      got !== null &&
      (got.cause !== wanted.cause || got.nth !== wanted.nth)
    const move = isOther ? { ...wanted, cause: got.cause, nth: got.nth } : wanted
    this.recorder.now = move.at
    this.setting.onMove?.({ handler: handlers[move.type], text: describeMove(move) })
    if (this.isShown) this.recorder.write({ ev: 'move', node: server.id, text: describeMove(move) })
    this.step(server, move, got)
  }

  takesEffect(): boolean {
    return this.effectsLeft-- > 0
  }

  send(
    { from, to, message, json, request }: Omit<Envelope, 'id' | 'cause' | 'nth' | 'at'>,
    sent: JsonObject,
  ): void {
    const { moveId: cause } = this
    let nth = 0
    for (let at = this.sent.length - 1; this.sent[at]?.cause === cause; at--)
      if (this.sent[at]?.to === to && this.sent[at]?.message.type === message.type) nth++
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
      // The judge would take a field such as `matchIndex` for a promise, whatever the learner means by it.
      const own = Object.entries(JSON.parse(json) as typeof sent).filter(
        ([name]) => !(name in message),
      )
      Object.assign(line, own.length > 0 && { extra: Object.fromEntries(own) }, {
        codeLine: this.codeLine(),
      })
    }
    this.recorder.write(line)
  }

  /** Any server may answer, and only the first answer counts. Null is a refusal. */
  answer(server: string, client: string, answer: JsonObject | null): void {
    const command = this.waiting.get(client)
    if (command === undefined || (answer !== null && answer.id !== command.id)) return
    this.waiting.delete(client)
    this.answers.set(command.id, answer === null ? 'refused' : 'answered')
    const value = command.type === 'read' ? (answer?.result ?? null) : undefined
    const body =
      answer === null ? { type: 'error', code: 11 } : { type: `${command.type}_ok`, value }
    this.recorder.writeClient(server, client, { ...body, in_reply_to: command.id }, this.codeLine())
  }

  print(node: string, text: () => string): void {
    if (!this.isShown || this.effectsLeft < 0 || this.printed++ > limits.consoleLines) return
    const rest = `… Only the first ${limits.consoleLines} lines are shown.`
    const shown = this.printed > limits.consoleLines ? rest : text()
    this.recorder.write({ ev: 'console', node, text: shown, codeLine: this.codeLine() })
  }

  /** The numbers depend on the move alone, so they stay the same when earlier moves are left out. */
  random(): number {
    this.dice ??= createDice(this.seed + Math.imul(this.moveId, 0x2c1b3c6d), 'move')
    return this.dice.fraction()
  }

  private codeLine(): number | undefined {
    return (this.isShown && codeLineOf(new Error(), this.program)) || undefined
  }

  /** The message that a move names, or else the latest like it: its cause may have been left out. */
  private find({
    from,
    server,
    message,
    cause,
    nth,
  }: Move & { type: 'deliver' }): Envelope | undefined {
    const isLike = (each: Envelope): boolean =>
      each.to === server && each.from === from && each.message.type === message
    return (
      this.sent.findLast((each) => each.cause === cause && each.nth === nth && isLike(each)) ??
      this.sent.findLast(isLike)
    )
  }

  private step(server: Server, move: Move, got: Envelope | null): void {
    const { recorder, sent } = this
    const [before, firstSent] = [server.state, sent.length]
    const timerSetAt =
      move.type === 'timeout' ? (server.timers.get(move.timer)?.setAt ?? null) : null
    this.moveId = move.id
    this.dice = null
    this.effectsLeft = move.crashAfter ?? Infinity
    try {
      this.handle(server, move, got)
      this.effectsLeft = Infinity
      if (!crashes(move)) server.showState()
      else if (this.broken === null) this.restart(server, move)
    } catch (error) {
      const message = error instanceof Misuse ? error.message : show(error, 300)
      this.thrown = { message, line: codeLineOf(error, this.program) }
      const text = `${server.id} ${error instanceof Misuse ? 'stops' : 'throws'}: ${message.replace(/\.$/, '')}`
      recorder.write({
        ev: 'finding',
        rule: 'exception',
        node: server.id,
        text,
        codeLine: this.thrown.line,
      })
    }
    const { state: after, timers } = server
    this.steps.push({
      move,
      before,
      after,
      got,
      sent: sent.slice(firstSent),
      timerSetAt,
      hasTimer: timers.size > 0,
      lines: recorder.lines.length,
    })
  }

  private restart(server: Server, move: Move): void {
    if (move.id > 0) {
      this.recorder.write({ ev: 'crash', node: server.id })
      this.recorder.write({ ev: 'boot', node: server.id })
      this.setting.onMove?.({ handler: handlers.restart, text: `${server.id} starts again` })
    }
    server.boot()
  }

  private handle(server: Server, move: Move, got: Envelope | null): void {
    if (got !== null) {
      this.recorder.write({ ev: 'recv', id: got.id })
      const request: unknown = got.request === null ? undefined : JSON.parse(got.request.json)
      server.call('onMessage', [got.from, JSON.parse(got.json), request], got)
    } else if (move.type === 'timeout') {
      server.timers.delete(move.timer)
      server.call('onTimeout', [move.timer])
    } else if (move.type === 'command') {
      let number = 1
      while (this.waiting.has(`c${number}`)) number++
      const { id, operation: type } = move
      const [client, value] = [`c${number}`, type === 'write' ? { value: id } : {}]
      this.waiting.set(client, { id, type })
      this.recorder.writeClient(client, server.id, { type, msg_id: id, key: 'x', ...value })
      const isRefused = server.call('onCommand', [{ id, client, type, ...value }]) === false
      if (isRefused && this.takesEffect()) this.answer(server.id, client, null)
    }
  }
}

export const crashes = (move: Move): boolean =>
  move.type === 'restart' || move.crashAfter !== undefined

function describeMove(move: Move): string {
  const { server, crashAfter: calls } = move
  if (move.type === 'restart') return `${server} crashes and starts again`
  const text =
    move.type === 'deliver'
      ? `${server} gets ${move.message} from ${move.from}`
      : move.type === 'timeout'
        ? `${server}'s ${move.timer} timer fires`
        : `A client asks ${server} to ${move.operation === 'write' ? `write ${move.id}` : 'read'}`
  if (calls === undefined) return text
  const when =
    calls === 0 ? 'before any call' : `after at most ${calls} call${calls === 1 ? '' : 's'}`
  return `${text}, and ${server} crashes ${when} of send, persist or apply`
}
