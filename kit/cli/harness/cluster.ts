import { existsSync, mkdirSync, readdirSync, rmdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

import type { Message } from '../../../src/lab/judge/traces/trace'
import { createDice } from '../../../src/core/lib/dice'
import { reasonOf } from '../../../src/core/lib/reason-of'
import { Clients } from './clients'
import { Network, type Packet } from './network'
import { startNodeProcess, type NodeProcess } from './node-process'
import { checkReply, excerpt, maelstromObjection, parseOutput, type Body } from './protocol'
import type { Recorder } from './recorder'
import type { TrafficMonitor } from './traffic-monitor'

/** Why a run ended early, other than by a forbidden message. */
export interface Problem {
  readonly kind: 'start' | 'node' | 'progress' | 'trace' | 'interrupted'
  readonly text: string
  readonly node?: string
}

export interface ClusterOptions {
  readonly nodes: readonly string[]
  readonly seed: number
  readonly command: readonly string[]
  /** Gets each node's standard error and data. */
  readonly folder: string
  /** How long to wait for anything that must happen. */
  readonly timeoutSeconds: number
  /** What Maelstrom would reject ends the run. Otherwise it gets a warning. */
  readonly isStrict: boolean
}

const initClient = 'c0'
const maelstromInitMs = 10_000
const maxObjections = 8

/** The processes, network and clients of a run. It stops at the first problem or forbidden message. */
export class Cluster {
  readonly options: ClusterOptions
  readonly nodes: readonly string[]
  readonly network: Network
  readonly clients: Clients
  readonly monitor: TrafficMonitor
  /** The latest process of each node. */
  readonly processes = new Map<string, NodeProcess>()
  /** The nodes that have sent a message since this was last cleared. */
  readonly heardFrom = new Set<string>()
  readonly warnings = new Set<string>()
  isStopped = false
  problem: Problem | null = null
  readonly recorder: Recorder
  readonly #addresses: readonly string[]
  /** The nodes that have answered `init` at least once. */
  readonly #started = new Set<string>()
  /** When `init` was sent, for each node that has not answered it. */
  readonly #pendingInits = new Map<string, number>()
  readonly #objections = new Set<string>()

  constructor(options: ClusterOptions, recorder: Recorder) {
    const { nodes, seed } = options
    const schedule = (callback: () => void, ms: number) =>
      setTimeout(() => this.isStopped || callback(), ms).unref()
    this.options = options
    this.nodes = nodes
    this.recorder = recorder
    this.monitor = recorder.monitor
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

  /** Starts a process for each node, and waits until all have answered `init`. */
  async start(nodes = this.nodes): Promise<void> {
    try {
      for (const node of nodes) if (!this.isStopped) await this.#spawn(node)
    } catch (error) {
      this.stop({ kind: 'start', text: reasonOf(error) })
    }
    const { timeoutSeconds } = this.options
    await this.waitFor(() => this.#pendingInits.size === 0, timeoutSeconds * 1000)
    for (const node of this.#pendingInits.keys())
      this.failNode(
        node,
        this.#started.has(node)
          ? `didn't answer init within ${timeoutSeconds} s (--timeout) after its restart.`
          : `didn't answer init within ${timeoutSeconds} s (--timeout). It must read its standard input line by line, and flush its standard output after each message: most languages buffer output to a pipe.`,
      )
  }

  /** Kills the nodes at one moment. Output that has not been read by then is lost. */
  async crash(nodes: readonly string[]): Promise<void> {
    for (const node of nodes) this.network.crash(node)
    await Promise.all(nodes.map(async (node) => this.processes.get(node)?.kill()))
  }

  async restart(nodes: readonly string[]): Promise<void> {
    if (!this.isStopped && nodes.some((node) => this.#hasNoData(node)))
      this.warnings.add(
        'A node was restarted with nothing in RAFT_DATA_DIR. Raft must keep its term, vote and log on disk.',
      )
    await this.start(nodes)
  }

  /** Waits until the condition holds, the time is up or the run has stopped. Returns whether it holds. */
  async waitFor(condition: () => boolean, ms: number): Promise<boolean> {
    const deadline = performance.now() + ms
    while (!this.isStopped && !condition() && performance.now() < deadline) await sleep(10)
    return condition()
  }

  /** A sentence with a space before it, which quotes an exception of one of the nodes; empty if they had none. */
  describeException(nodes = this.nodes): string {
    for (const node of nodes) {
      const exception = this.processes.get(node)?.lastException()
      if (exception !== undefined) return ` ${node}.log has "${exception}".`
    }
    return ''
  }

  failNode(node: string, reason: string): void {
    this.stop({ kind: this.#started.has(node) ? 'node' : 'start', node, text: `${node} ${reason}` })
  }

  /** Only the first call counts. */
  stop(problem: Problem | null): void {
    if (!this.isStopped) this.problem = problem
    this.isStopped = true
  }

  async close(): Promise<void> {
    this.stop(null)
    await Promise.all([...this.processes.values()].map((each) => each.kill()))
    for (const node of this.nodes) if (this.#hasNoData(node)) rmdirSync(this.#dataFolder(node))
  }

  #dataFolder(node: string): string {
    return resolve(this.options.folder, `${node}.data`)
  }

  #hasNoData(node: string): boolean {
    const folder = this.#dataFolder(node)
    return existsSync(folder) && readdirSync(folder).length === 0
  }

  async #spawn(node: string): Promise<void> {
    const { command, folder, isStrict } = this.options
    const env = {
      RAFT_DATA_DIR: this.#dataFolder(node),
      RAFT_PLAYGROUND: isStrict ? undefined : '1',
    }
    mkdirSync(env.RAFT_DATA_DIR, { recursive: true })
    const isUp = () => !this.network.down.has(node)
    const started = await startNodeProcess(command, env, join(folder, `${node}.log`), {
      onLine: (line) => isUp() && this.#receive(node, line),
      onFailure: (reason) => this.failNode(node, reason),
      onExit: (reason) => {
        if (!isUp()) return
        this.#record('crash', { node })
        this.failNode(node, `${reason}${this.describeException([node])}`)
      },
    })
    this.processes.set(node, started)
    if (!isUp()) this.network.boot(node)
    this.#pendingInits.set(node, performance.now())
    this.#request(initClient, node, {
      type: 'init',
      msg_id: 1 + this.network.counts.restart,
      node_id: node,
      node_ids: this.nodes,
    })
    // A node with a thread for each message might otherwise vote before it knows its name.
    this.network.hold(node)
  }

  #request(src: string, dest: string, body: Body): void {
    this.network.send({ src, dest, body, line: JSON.stringify({ src, dest, body }) })
  }

  #receive(node: string, line: string): void {
    if (this.isStopped) return
    if (line === '') return this.#object(node, 'printed an empty line')
    const output = parseOutput(line, this.#addresses)
    if (output.type === 'apply') {
      if (this.options.isStrict) this.#object(node, 'printed an apply line', line)
      const { index, command, snapshot } = output.fields
      return void this.#record('apply', { node, index, command, snapshot })
    }
    const { dest, body } = output.message
    const objection = maelstromObjection(output.message, this.#addresses, this.nodes)
    if (objection !== null) this.#object(node, objection, line)
    this.heardFrom.add(node)
    this.network.send({ src: node, dest, body, line })
  }

  /** Reports something that only Maelstrom rejects: as a failure, or as one warning for all nodes. */
  #object(node: string, deed: string, line = ''): void {
    const text = `${deed}, which Maelstrom rejects.${line && `\n  | ${excerpt(line)}`}`
    if (this.options.isStrict) return this.failNode(node, text)
    if (this.#objections.has(deed) || this.#objections.size >= maxObjections) return
    this.#objections.add(deed)
    this.warnings.add(`${node} ${text}`)
  }

  #deliver({ src, dest, body, line }: Packet): void {
    if (this.isStopped) return
    if (this.nodes.includes(dest)) return this.processes.get(dest)?.write(line)
    if (dest !== initClient) return this.clients.receive(dest, body)
    const sentAt = this.#pendingInits.get(src)
    if (sentAt === undefined) return
    checkReply('init', body)
    if (performance.now() - sentAt > maelstromInitMs)
      this.#object(src, `took over ${maelstromInitMs / 1000} s to answer init`)
    this.#pendingInits.delete(src)
    this.#started.add(src)
    this.network.release(src)
  }

  #record(ev: string, fields: Body): Message | null {
    if (this.isStopped) return null
    try {
      const message = this.recorder.record(ev, fields)
      if (this.recorder.hasFinding()) this.stop(null)
      return message
    } catch (error) {
      this.stop({ kind: 'trace', text: `The trace can't be continued. ${reasonOf(error)}` })
      return null
    }
  }
}
