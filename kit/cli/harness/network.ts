import type { Dice } from '../../../src/sim/dice'
import { unbatch } from './protocol'
import type { Body } from './protocol'

export const faultNames = ['reorder', 'loss', 'partition', 'pause'] as const
export type Fault = (typeof faultNames)[number]

export interface Packet {
  /** The process or client that sent it. */
  readonly src: string
  readonly dest: string
  readonly body: Body
  /** The text that is delivered: exactly what a node printed. */
  readonly line: string
}

interface Flight {
  readonly packet: Packet
  /** The ids of its messages in the trace. */
  readonly ids: readonly number[]
}

interface Ports {
  readonly record: (ev: string, fields: Body) => void
  readonly deliver: (packet: Packet) => void
  readonly schedule: (callback: () => void, ms: number) => void
}

const lossPercent = 2
const delayedPercent = 15

/**
 * Carries all messages and records them. Only messages between two nodes are lost or delayed. None is duplicated: the
 * protocol lets a node forward a request without protecting it against that.
 */
export class Network {
  /** Loss and reordering happen while they are listed here. */
  faults: readonly Fault[] = []
  /** How often each fault has happened. */
  readonly counts: Record<Fault, number> = { reorder: 0, loss: 0, partition: 0, pause: 0 }
  readonly #nodes: readonly string[]
  readonly #dice: Dice
  readonly #ports: Ports
  /** The messages that wait for each node that is paused or still starting. */
  readonly #held = new Map<string, Flight[]>()
  #isolated: readonly string[] = []
  #lastId = 0

  constructor(nodes: readonly string[], dice: Dice, ports: Ports) {
    this.#nodes = nodes
    this.#dice = dice
    this.#ports = ports
  }

  send(packet: Packet): void {
    const { src, dest } = packet
    const ids = unbatch(packet.body).map((body) => {
      this.#ports.record('send', { id: ++this.#lastId, src, dest, body })
      return this.#lastId
    })
    const flight = { packet, ids }
    if (src === dest || !this.#nodes.includes(src) || !this.#nodes.includes(dest))
      return this.#deliver(flight)
    if (this.#draw('loss', lossPercent)) this.#drop(flight, 'loss')
    else if (this.#draw('reorder', delayedPercent))
      this.#ports.schedule(() => this.#arrive(flight), this.#dice.integer(10, 300))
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

  /** Keeps all messages to the node until `release`. */
  hold(node: string): void {
    this.#held.set(node, [])
  }

  release(node: string): void {
    const held = this.#held.get(node) ?? []
    this.#held.delete(node)
    for (const flight of held) this.#deliver(flight)
  }

  #draw(fault: Fault, percent: number): boolean {
    const happens = this.faults.includes(fault) && this.#dice.chance(percent)
    if (happens) this.counts[fault]++
    return happens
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
    const held = this.#held.get(flight.packet.dest)
    if (held !== undefined) return void held.push(flight)
    for (const id of flight.ids) this.#ports.record('recv', { id })
    this.#ports.deliver(flight.packet)
  }
}
