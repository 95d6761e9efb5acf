import type { Message } from '../../../src/lab/judge/traces/trace'
import type { Dice } from '../../../src/core/lib/dice'
import { unbatch, withId, type Body } from './protocol'

export const defaultFaults = ['reorder', 'loss', 'partition', 'pause'] as const
export const faultNames = [...defaultFaults, 'duplicate', 'restart'] as const
export type Fault = (typeof faultNames)[number]

export interface Packet {
  /** The process or client that sent it. */
  readonly src: string
  readonly dest: string
  readonly body: Body
  /** What a node printed. It is delivered with an `id`, and otherwise unchanged. */
  readonly line: string
}

interface Flight {
  readonly packet: Packet
  /** The ids of its messages in the trace. */
  readonly ids: readonly number[]
  /** Its messages, as the judge read them. */
  readonly messages: readonly Message[]
}

/** Chooses messages between two nodes. */
export type MessageFilter = (message: Message, packet: Packet) => boolean

interface Ports {
  /** Returns what the judge read, if the event is a message. */
  readonly record: (ev: string, fields: Body) => Message | null
  readonly deliver: (packet: Packet) => void
  readonly schedule: (callback: () => void, ms: number) => void
}

const lossPercent = 2
const delayedPercent = 15
const delayedVotePercent = 50
const duplicatePercent = 5

/**
 * Carries all messages and records them. Only messages between two nodes are lost or delayed. Only Raft's own are
 * duplicated: the protocol lets a node forward a request without protecting it against that.
 */
export class Network {
  /** Loss, reordering and duplicates happen while they are listed here. */
  faults: readonly Fault[] = []
  /** If set, half of the messages of elections are delayed by up to this. */
  maxVoteDelayMs: number | null = null
  /** How often each fault has happened. */
  readonly counts = Object.fromEntries(faultNames.map((name) => [name, 0])) as Record<Fault, number>
  readonly #nodes: readonly string[]
  readonly #dice: Dice
  readonly #ports: Ports
  /** The messages that wait for each node that is paused or still starting. */
  readonly #held = new Map<string, Flight[]>()
  /** The nodes that were killed on purpose. */
  readonly down = new Set<string>()
  /** The last id before each node's latest crash. */
  readonly #crashedAt = new Map<string, number>()
  #isWithheld: MessageFilter | null = null
  #withheld: Flight[] = []
  #isolated: readonly string[] = []
  #lastId = 0

  constructor(nodes: readonly string[], dice: Dice, ports: Ports) {
    this.#nodes = nodes
    this.#dice = dice
    this.#ports = ports
  }

  send(packet: Packet): void {
    const { src, dest } = packet
    const ids: number[] = []
    const messages = unbatch(packet.body).map((body): Message => {
      const id = ++this.#lastId
      ids.push(id)
      return this.#ports.record('send', { id, src, dest, body }) ?? { kind: 'other' }
    })
    const flight = { packet, ids, messages }
    if (src === dest || !this.#nodes.includes(src) || !this.#nodes.includes(dest))
      return this.#deliver(flight)
    if (this.#matchesFilter(flight)) {
      this.counts.reorder++
      this.#withheld.push(flight)
    } else if (this.#draw('loss', lossPercent)) this.#drop(flight, 'loss')
    else this.#transmit(flight)
  }

  /** Keeps back the messages that the filter chooses, and delivers those that only an earlier filter chose. */
  withhold(filter: MessageFilter | null): void {
    this.#isWithheld = filter
    for (const flight of this.#withheld.splice(0))
      if (this.#matchesFilter(flight)) this.#withheld.push(flight)
      else this.#arrive(flight)
  }

  partition(isolated: readonly string[]): void {
    this.counts.partition++
    this.#isolated = isolated
    const others = this.#nodes.filter((node) => !isolated.includes(node))
    this.#ports.record('partition', { groups: [isolated, others] })
  }

  heal(): void {
    this.#isolated = []
    this.#ports.record('heal', {})
  }

  pause(node: string): void {
    this.counts.pause++
    this.hold(node)
    this.#ports.record('pause', { node })
  }

  resume(node: string): void {
    this.#ports.record('resume', { node })
    this.release(node)
  }

  /** Drops all messages to the node until `boot`. */
  crash(node: string): void {
    this.down.add(node)
    this.#crashedAt.set(node, this.#lastId)
    this.#ports.record('crash', { node })
  }

  boot(node: string): void {
    this.counts.restart++
    this.down.delete(node)
    this.#ports.record('boot', { node })
  }

  /** Keeps all messages to the node until `release`. */
  hold(node: string): void {
    this.#held.set(node, [])
  }

  release(node: string): void {
    const held = this.#held.get(node) ?? []
    this.#held.delete(node)
    for (const flight of held) this.#deliver(flight)
  }

  #matchesFilter({ messages, packet }: Flight): boolean {
    return messages.some((message) => this.#isWithheld?.(message, packet))
  }

  #draw(fault: Fault, percent: number): boolean {
    const happens = this.faults.includes(fault) && this.#dice.chance(percent)
    if (happens) this.counts[fault]++
    return happens
  }

  #transmit(flight: Flight): void {
    const arriveWithin = (ms: number) =>
      this.#ports.schedule(() => this.#arrive(flight), this.#dice.integer(10, ms))
    const isElection = flight.messages.some(({ kind }) => kind.startsWith('RequestVote'))
    const voteDelayMs = isElection ? this.maxVoteDelayMs : null
    if (this.#draw('reorder', voteDelayMs === null ? delayedPercent : delayedVotePercent))
      arriveWithin(voteDelayMs ?? 300)
    else this.#arrive(flight)
    // Elections are rare, so each of their messages gets a copy.
    const isRaft = flight.messages.every((message) => 'term' in message)
    if (isRaft && this.#draw('duplicate', isElection ? 100 : duplicatePercent)) arriveWithin(300)
  }

  #arrive(flight: Flight): void {
    const { src, dest } = flight.packet
    if (this.#isolated.includes(src) === this.#isolated.includes(dest)) this.#deliver(flight)
    else this.#drop(flight, 'partition')
  }

  #drop({ ids }: Flight, why: Fault): void {
    for (const id of ids) this.#ports.record('drop', { id, why })
  }

  #deliver(flight: Flight): void {
    const { packet, ids } = flight
    if (this.down.has(packet.dest) || this.#diedInCrash(flight))
      return this.#drop(flight, 'restart')
    const held = this.#held.get(packet.dest)
    if (held !== undefined) return void held.push(flight)
    for (const id of ids) this.#ports.record('recv', { id })
    this.#ports.deliver({ ...packet, line: withId(packet.line, ids[0] ?? 0) })
  }

  /** A restarted node may use a `msg_id` again, so its earlier messages and the replies to them end with it. */
  #diedInCrash({ packet: { src, dest, body }, ids: [id = 0] }: Flight): boolean {
    const hasCrashed = (node: string) => id <= (this.#crashedAt.get(node) ?? 0)
    return hasCrashed(src) || (hasCrashed(dest) && 'in_reply_to' in body)
  }
}
