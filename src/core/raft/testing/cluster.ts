import { compact } from '../compaction'
import { asText, type Configuration } from '../configuration'
import type { Decision } from '../decisions'
import { logIndex, micros, type LogIndex, type Micros, type ServerId } from '../ids'
import { cutFrom, entriesBetween, lastIndex, type Entry } from '../log'
import type { RaftMessage } from '../messages'
import type { RaftNode, ReadResult } from '../node'
import { bootRaft, stepRaft, type RaftInput, type RaftStep } from '../step'
import { receive, stored } from './situation'

/**
 * Servers in memory, whose disks write at once. All messages wait in one queue. A server that is not in
 * `reachable` neither sends nor receives. `cuts` has the links that lose everything, as `S1>S2`.
 */
export interface TestCluster {
  readonly node: (id: ServerId) => RaftNode
  readonly nodes: () => readonly RaftNode[]
  readonly add: (node: RaftNode) => void
  readonly reachable: Set<ServerId>
  readonly cuts: Set<string>
  /** Gives a server inputs, puts the messages it sends into the queue, and returns the step. */
  readonly give: (id: ServerId, ...inputs: readonly RaftInput[]) => RaftStep
  /** Takes message number `which` (modulo the length) from the queue, and delivers, loses or copies it. */
  readonly take: (which: number, fate: 'deliver' | 'lose' | 'copy') => void
  readonly waiting: () => readonly RaftMessage[]
  /**
   * Delivers the waiting messages that match, in order, and loses those that can't arrive. Returns their
   * number.
   */
  readonly deliver: (test?: Test) => number
  readonly drop: (test?: Test) => number
  /** Delivers messages until none that match are in flight. Returns the number of messages. */
  readonly settle: (test?: Test) => number
  /** Crashes a server and starts it from its disk, which has lost its last `lost` entries. */
  readonly restart: (id: ServerId, lost?: number) => void
  /** Replaces a server's log by a snapshot, through `lastApplied` or the given index. */
  readonly compact: (id: ServerId, through?: LogIndex) => void
  /** The entries that a server's state machine has executed, in order. Entry i is at position i − 1. */
  readonly applied: (id: ServerId) => readonly string[]
  readonly reads: readonly ReadResult[]
  readonly decisions: readonly Decision[]
  /** The time, and how far each server's own clock is ahead of it. */
  now: Micros
  readonly ahead: Map<ServerId, Micros>
}

type Test = (message: RaftMessage) => boolean

export function createTestCluster(initial: readonly RaftNode[]): TestCluster {
  const byId = new Map<ServerId, RaftNode>()
  const bootstraps = new Map<ServerId, Configuration>()
  const appliedBy = new Map<ServerId, readonly string[]>()
  const reachable = new Set<ServerId>()
  const cuts = new Set<string>()
  const queue: RaftMessage[] = []
  const decisions: Decision[] = []
  const reads: ReadResult[] = []

  const cluster: TestCluster = {
    node,
    nodes: () => [...byId.values()],
    add,
    reachable,
    cuts,
    give,
    take,
    waiting: () => queue,
    deliver: (test) => inTurn('deliver', test),
    drop: (test) => inTurn('lose', test),
    settle,
    restart,
    compact: compactAt,
    applied: (id) => appliedBy.get(id) ?? [],
    reads,
    decisions,
    now: micros(0),
    ahead: new Map(),
  }
  for (const one of initial) add(one)
  return cluster

  function add(one: RaftNode): void {
    byId.set(one.id, one)
    const [first] = one.configurations
    if (first !== undefined) bootstraps.set(one.id, first.configuration)
    appliedBy.set(one.id, one.snapshot === null ? [] : contentsOf(one.snapshot.data))
    reachable.add(one.id)
    apply(one)
  }

  function clockOf(id: ServerId): Micros {
    return micros(cluster.now + (cluster.ahead.get(id) ?? 0))
  }

  function node(id: ServerId): RaftNode {
    const found = byId.get(id)
    if (found === undefined) throw new Error(`no server ${id}`)
    return found
  }

  function give(id: ServerId, ...inputs: readonly RaftInput[]): RaftStep {
    const now = clockOf(id)
    const after = stepRaft(node(id), now, inputs)
    const written = stepRaft(after.node, now, [stored(lastIndex(after.node.log))])
    byId.set(id, written.node)
    if (after.installed !== null) appliedBy.set(id, contentsOf(after.installed.data))
    apply(written.node)
    decisions.push(...after.decisions, ...written.decisions)
    reads.push(...after.reads, ...written.reads)
    queue.push(...after.messages, ...written.messages)
    return after
  }

  function apply({ id, log, commitIndex }: RaftNode): void {
    const before = appliedBy.get(id) ?? []
    if (commitIndex <= before.length) return
    const entries = entriesBetween(log, logIndex(before.length + 1), commitIndex)
    appliedBy.set(id, [...before, ...entries.map(wordOf)])
  }

  function take(which: number, fate: 'deliver' | 'lose' | 'copy'): void {
    const place = which % Math.max(1, queue.length)
    const message = fate === 'copy' ? queue[place] : queue.splice(place, 1)[0]
    if (message !== undefined && fate !== 'lose' && isConnected(message)) {
      give(message.to, receive(message))
    }
  }

  function isConnected({ from, to }: RaftMessage): boolean {
    return reachable.has(from) && reachable.has(to) && !cuts.has(`${from}>${to}`)
  }

  function inTurn(fate: 'deliver' | 'lose', test?: Test): number {
    const matching = queue.filter((message) => test?.(message) ?? true)
    for (const message of matching) take(queue.indexOf(message), fate)
    return matching.length
  }

  function settle(test?: Test): number {
    let count = 0
    const next = () => queue.findIndex((message) => test?.(message) ?? true)
    for (let place = next(); place >= 0; place = next()) {
      if (count++ === 10_000) throw new Error('the servers never stop talking')
      take(place, 'deliver')
    }
    return count
  }

  function restart(id: ServerId, lost = 0): void {
    const { options, rules, snapshot, currentTerm, votedFor, random, ...before } = node(id)
    const log = cutFrom(before.log, logIndex(lastIndex(before.log) + 1 - lost))
    const bootstrap = bootstraps.get(id)
    if (bootstrap === undefined) throw new Error(`no server ${id}`)
    const hardState = { currentTerm, votedFor }
    const disk = { hardState, log, snapshot, random }
    byId.set(id, bootRaft({ id, bootstrap, options, rules, ...disk, now: clockOf(id) }))
    appliedBy.set(id, snapshot === null ? [] : contentsOf(snapshot.data))
  }

  function compactAt(id: ServerId, through?: LogIndex): void {
    const words = appliedBy.get(id) ?? []
    const index = through ?? logIndex(words.length)
    const before = node(id)
    if (index <= (before.snapshot?.lastIncludedIndex ?? 0)) return
    const compacted = compact(before, index, words.slice(0, index).join(' '))
    byId.set(id, compacted.node)
    decisions.push(compacted.decision)
  }
}

/** A short text for an entry, used to compare state machines. */
export function wordOf(entry: Entry): string {
  switch (entry.type) {
    case 'command':
      return `${entry.term}:${entry.command}`
    case 'noop':
      return `${entry.term}:`
    case 'configuration':
      return `${entry.term}:[${asText(entry.configuration)}]`
  }
}

const contentsOf = (data: string): readonly string[] => data.split(' ')
