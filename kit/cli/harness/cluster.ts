import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

import { reasonOf } from '../../../src/lib/reason-of'
import { createDice } from '../../../src/sim/dice'
import { Clients } from './clients'
import { Network } from './network'
import type { Packet } from './network'
import { startNodeProcess } from './node-process'
import type { NodeProcess } from './node-process'
import { checkReply, parseOutput } from './protocol'
import type { Body } from './protocol'
import type { Recorder } from './recorder'

/** Why a run ended early, other than by a forbidden message. */
export interface Problem {
  readonly kind: 'start' | 'node' | 'progress' | 'trace' | 'interrupted'
  readonly text: string
  readonly node?: string
}

const initClient = 'c0'

/** The processes, network and clients of a run. It stops at the first problem or forbidden message. */
export class Cluster {
  readonly nodes: readonly string[]
  readonly network: Network
  readonly clients: Clients
  readonly processes = new Map<string, NodeProcess>()
  /** The nodes that have answered `init`. */
  readonly initialized = new Set<string>()
  /** The nodes that have sent a message since this was last cleared. */
  readonly heardFrom = new Set<string>()
  readonly warnings = new Set<string>()
  isStopped = false
  problem: Problem | null = null
  readonly #recorder: Recorder
  readonly #addresses: readonly string[]

  constructor(nodes: readonly string[], seed: number, recorder: Recorder) {
    const schedule = (callback: () => void, ms: number) =>
      setTimeout(() => this.isStopped || callback(), ms).unref()
    this.nodes = nodes
    this.#recorder = recorder
    this.network = new Network(nodes, createDice(seed, 'network'), {
      record: (ev, fields) => this.#record(ev, fields),
      deliver: (packet) => this.#deliver(packet),
      schedule,
    })
    this.clients = new Clients(nodes, createDice(seed, 'clients'), {
      send: (src, dest, body) => this.#request(src, dest, body),
      schedule,
    })
    this.#addresses = [...nodes, initClient, ...this.clients.names]
  }

  /** Starts a process for each node, with its standard error in `folder`, and sends `init`. */
  async start(command: readonly string[], folder: string): Promise<void> {
    try {
      for (const node of this.nodes) {
        const started = await startNodeProcess(command, join(folder, `${node}.log`), {
          onLine: (line) => this.#receive(node, line),
          onFailure: (reason) => this.failNode(node, reason),
          onExit: (reason) => {
            this.#record('crash', { node })
            this.failNode(node, reason)
          },
        })
        this.processes.set(node, started)
        this.#request(initClient, node, {
          type: 'init',
          msg_id: 1,
          node_id: node,
          node_ids: this.nodes,
        })
        // A node with a thread for each message might otherwise vote before it knows its name.
        this.network.hold(node)
      }
    } catch (error) {
      this.stop({ kind: 'start', text: reasonOf(error) })
    }
  }

  /** Waits until the condition holds, the time is up or the run has stopped. Returns whether it holds. */
  async waitFor(condition: () => boolean, ms: number): Promise<boolean> {
    const deadline = performance.now() + ms
    while (!this.isStopped && !condition() && performance.now() < deadline) await sleep(20)
    return condition()
  }

  leader(): string | null {
    return this.#recorder.leader()
  }

  failNode(node: string, reason: string): void {
    this.stop({
      kind: this.initialized.has(node) ? 'node' : 'start',
      node,
      text: `${node} ${reason}`,
    })
  }

  /** Only the first call counts. */
  stop(problem: Problem | null): void {
    if (!this.isStopped) this.problem = problem
    this.isStopped = true
  }

  async close(): Promise<void> {
    this.stop(null)
    await Promise.all([...this.processes.values()].map((each) => each.kill()))
  }

  #request(src: string, dest: string, body: Body): void {
    this.network.send({ src, dest, body, line: JSON.stringify({ src, dest, body }) })
  }

  #receive(node: string, line: string): void {
    if (this.isStopped) return
    const output = parseOutput(line, this.#addresses)
    if (output.type === 'apply') {
      const { index, command, snapshot } = output.fields
      return this.#record('apply', { node, index, command, snapshot })
    }
    this.heardFrom.add(node)
    this.network.send({ src: node, dest: output.dest, body: output.body, line })
  }

  #deliver({ src, dest, body, line }: Packet): void {
    if (this.isStopped) return
    if (this.nodes.includes(dest)) return this.processes.get(dest)?.write(line)
    if (dest !== initClient) return this.clients.receive(dest, body)
    if (this.initialized.has(src)) return
    checkReply('init', body)
    this.initialized.add(src)
    this.network.release(src)
  }

  #record(ev: string, fields: Body): void {
    if (this.isStopped) return
    try {
      this.#recorder.record(ev, fields)
      if (this.#recorder.hasFinding()) this.stop(null)
    } catch (error) {
      this.stop({ kind: 'trace', text: `The trace can't be continued. ${reasonOf(error)}` })
    }
  }
}
