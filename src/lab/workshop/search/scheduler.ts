import type { Action, ScheduleMove } from '../reports'
import type { WorkshopRun } from './run'
import type { Envelope } from '../server/step'

/** A crash inside a handler comes after at most this many calls of `send`, `persist` and `apply`. */
export const maxCallsBeforeCrash = 3

/** Decides what becomes of each message and each move. */
export interface Network {
  /** One delay for each copy of a message that arrives. Empty if the message is lost. */
  delays(): readonly number[]
  /** Asked when a message arrives, so a partition also drops the messages that are in flight. */
  connects(from: string, to: string): boolean
  /** The next move's `crashAfter`. It gets the message that the move delivers. */
  crashAfter(envelope?: Envelope): number | undefined
}

/** The action that names this message, so that a replay finds it again. */
export function deliveryOf({ from, name, cause, nth }: Envelope): Action {
  return { type: 'deliver', from, message: name, cause, nth }
}

interface Timeout {
  readonly at: number
  readonly server: string
  readonly timer: string
}

/** Continues a run: it delivers messages and fires timers in the order of their times. */
export class Scheduler {
  now: number
  private readonly run: WorkshopRun
  private readonly network: Network
  /** Sorted so that the next message to arrive is the last item. */
  private readonly inFlight: { readonly at: number; readonly envelope: Envelope }[] = []
  /** How many of the run's messages have been given to the network. */
  private posted: number
  private lastMoveId: number

  constructor(run: WorkshopRun, network: Network) {
    const { at = 0, id = 0 } = run.steps.at(-1)?.move ?? {}
    this.run = run
    this.network = network
    this.now = at
    // The servers' starts have negative ids.
    this.lastMoveId = Math.max(0, id)
    // A list of moves doesn't say which messages are still in flight after it, so all earlier messages count as lost.
    // Only a run without moves keeps those that the servers sent as they started, and one that goes on after a mistake
    // keeps those of its last move.
    const hasMoves = this.lastMoveId > 0
    const kept = run.mistake === null ? 0 : (run.steps.at(-1)?.sent.length ?? 0)
    this.posted = hasMoves ? run.sent.length - kept : 0
  }

  /** Performs an action at a server now. Returns the id of the move. */
  act(server: string, action: Action, envelope?: Envelope): number {
    const move: ScheduleMove = { id: ++this.lastMoveId, at: this.now, server, ...action }
    const crashAfter = action.type === 'restart' ? undefined : this.network.crashAfter(envelope)
    this.run.perform(crashAfter === undefined ? move : { ...move, crashAfter })
    return move.id
  }

  /** Delivers any message of the run now, as if it had been on its way since before a partition. */
  deliver(envelope: Envelope): void {
    this.act(envelope.to, deliveryOf(envelope), envelope)
  }

  /** Lets time pass. It ends early if the run is over. */
  advance(ms: number, afterEvent?: () => void): void {
    const end = this.now + ms
    while (!this.run.isOver && this.playNextEvent(end)) afterEvent?.()
  }

  /** Returns false if nothing happens before `end`. A message comes before a timer of the same time. */
  private playNextEvent(end: number): boolean {
    this.postNewMessages()
    const nextArrival = Math.min(end, this.inFlight.at(-1)?.at ?? end)
    const timeout = this.firstTimeoutBefore(nextArrival)
    const at = timeout?.at ?? nextArrival
    this.now = Math.max(this.now, at)
    if (at === end) return false
    if (timeout === null) this.deliverNext()
    else this.act(timeout.server, { type: 'timeout', timer: timeout.timer })
    return true
  }

  private postNewMessages(): void {
    const { run, inFlight } = this
    for (const envelope of run.sent.slice(this.posted))
      for (const delay of this.network.delays()) {
        const at = this.now + delay
        const position = inFlight.findLastIndex((each) => each.at > at) + 1
        inFlight.splice(position, 0, { at, envelope })
      }
    this.posted = run.sent.length
  }

  private firstTimeoutBefore(end: number): Timeout | null {
    let first = null as Timeout | null
    for (const { id, timers } of this.run.servers)
      for (const [timer, { at }] of timers)
        if (at < (first?.at ?? end)) first = { at, server: id, timer }
    return first
  }

  private deliverNext(): void {
    const envelope = this.inFlight.pop()?.envelope
    if (envelope !== undefined && this.network.connects(envelope.from, envelope.to))
      this.deliver(envelope)
  }
}
