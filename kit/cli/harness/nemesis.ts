import { createDice, type Dice } from '../../../src/core/lib/dice'
import type { Cluster } from './cluster'
import {
  delayAtRandom,
  delayVotes,
  favorOldLeader,
  splitVote,
  type Contest,
  type ElectionScript,
} from './elections'
import type { Fault } from './network'

export interface Plan {
  readonly seed: number
  readonly faults: readonly Fault[]
  /** How long the faults go on. */
  readonly seconds: number
  /** They go on for up to this long, if slow nodes have not yet had each kind of fault. */
  readonly maxSeconds: number
}

/** The faults that take a node away, in the order of their turns. */
export const outages = ['partition', 'restart', 'pause'] as const
type Outage = (typeof outages)[number]
type Undo = () => Promise<void> | void

const outageWords = { partition: 'cut off', pause: 'paused', restart: 'down' } as const
/** Until the nodes have shown theirs. Maelstrom's demos take 2 to 4 s. */
const assumedTimeoutMs = 2500
const minTimeoutMs = 100
const minWriteWaitMs = 6000

/** Takes nodes away and brings them back, as Jepsen's nemesis does. Its waits scale with the nodes' election timeout. */
export class Nemesis {
  readonly #cluster: Cluster
  readonly #plan: Plan
  readonly #dice: Dice
  readonly #kinds: readonly Outage[]
  readonly #began = performance.now()
  #hasTriedAll: boolean

  constructor(cluster: Cluster, plan: Plan) {
    this.#cluster = cluster
    this.#plan = plan
    this.#dice = createDice(plan.seed, 'faults')
    this.#kinds = outages.filter((kind) => plan.faults.includes(kind))
    this.#hasTriedAll = this.#kinds.length === 0
  }

  /** Three faults in a row on the leader take turns with one long fault of each kind. All nodes are back at the end. */
  async run(): Promise<void> {
    if (this.#kinds.length === 0) {
      await this.#cluster.waitFor(this.#isOver, Infinity)
      return
    }
    for (let round = 0; !this.#isOver(); round++) {
      const opening = round % 2 === 0 ? splitVote : delayAtRandom
      await this.#chaseLeaders([opening, delayVotes, favorOldLeader])
      for (const kind of this.#kinds) {
        await this.#letClientsWork()
        await this.#longOutage(kind, round)
      }
      this.#hasTriedAll = true
      await this.#letClientsWork()
    }
  }

  /** Waits for a write, and 1 to 2 s more. Returns whether one was acknowledged. */
  async #letClientsWork(): Promise<boolean> {
    const hasWrite = this.#cluster.clients.watchWrites()
    await this.#cluster.waitFor(() => hasWrite() || this.#isOver(), this.#writeWaitMs())
    await this.#cluster.waitFor(this.#isOver, this.#dice.integer(1000, 2000))
    return hasWrite()
  }

  readonly #isOver = (): boolean => {
    const seconds = this.#hasTriedAll ? this.#plan.seconds : this.#plan.maxSeconds
    const { isStopped, monitor } = this.#cluster
    return isStopped || monitor.hasUnreadable || performance.now() >= this.#began + seconds * 1000
  }

  readonly #timeoutMs = (): number =>
    Math.max(minTimeoutMs, this.#cluster.monitor.electionTimeoutMs() ?? assumedTimeoutMs)

  #writeWaitMs(): number {
    return Math.max(minWriteWaitMs, 4 * this.#timeoutMs())
  }

  /** Takes away each new leader as soon as it has acknowledged a write, and brings back the one before. */
  async #chaseLeaders(scripts: readonly ElectionScript[]): Promise<void> {
    const cluster = this.#cluster
    const { network, clients, monitor } = cluster
    const [kind = 'partition'] = this.#kinds
    let returning: string | null = null
    for (const [step, script] of scripts.entries()) {
      if (this.#isOver()) return
      let undo: Undo = () => {}
      const contest: Contest = {
        cluster,
        returning,
        mayRestart: this.#kinds.includes('restart'),
        removeLeader: async () => {
          const leader = monitor.leader ?? { node: this.#anyNode(), term: 0 }
          if (this.#isOver()) return leader
          returning = leader.node
          undo = await this.#takeAway(kind, [leader.node])
          if (kind === 'partition' && scripts[step + 1] === favorOldLeader)
            clients.sendBurst(leader.node)
          return leader
        },
        timeoutMs: this.#timeoutMs,
        wait: (condition, timeouts) =>
          cluster.waitFor(() => condition() || this.#isOver(), timeouts * this.#timeoutMs()),
      }
      await (this.#plan.faults.includes('reorder') ? script(contest) : contest.removeLeader())
      network.maxVoteDelayMs = null
      network.withhold(null)
      const hasWrite = clients.watchWrites()
      // One node of two can't write alone.
      const waitMs = cluster.nodes.length > 2 ? this.#writeWaitMs() : 0
      await cluster.waitFor(() => hasWrite() || this.#isOver(), waitMs)
      await undo()
    }
  }

  /** Hits the leader, and in every second round any node. A restart in the first round hits all nodes. */
  async #longOutage(kind: Outage, round: number): Promise<void> {
    if (this.#isOver()) return
    const { nodes, monitor, warnings } = this.#cluster
    if (kind === 'restart' && round % 2 === 0) return (await this.#takeAway(kind, nodes))()
    const target = (round % 2 === 0 ? monitor.leader?.node : undefined) ?? this.#anyNode()
    const from = nodes.indexOf(target)
    const minority = Math.max(1, Math.floor((nodes.length - 1) / 2))
    const size = kind === 'partition' ? this.#dice.integer(1, minority) : 1
    const waitSeconds = Math.floor(this.#writeWaitMs() / 1000)
    const undo = await this.#takeAway(kind, [...nodes, ...nodes].slice(from, from + size))
    if (!(await this.#letClientsWork()) && !this.#isOver() && nodes.length > 2)
      warnings.add(
        `While ${target} was ${outageWords[kind]}, the majority acknowledged no write for over ${waitSeconds} s. Can it elect a leader?`,
      )
    await undo()
  }

  #anyNode(): string {
    return this.#dice.oneOf(this.#cluster.nodes) ?? ''
  }

  async #takeAway(kind: Outage, group: readonly string[]): Promise<Undo> {
    const cluster = this.#cluster
    const { network, processes } = cluster
    if (kind === 'restart') {
      await cluster.crash(group)
      return () => cluster.restart(group)
    }
    if (kind === 'partition') {
      network.partition(group)
      return () => network.heal()
    }
    const [node = ''] = group
    network.pause(node)
    processes.get(node)?.signal('SIGSTOP')
    return () => {
      network.resume(node)
      processes.get(node)?.signal('SIGCONT')
    }
  }
}
