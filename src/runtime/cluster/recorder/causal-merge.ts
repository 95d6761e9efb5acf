import type { ServerId } from '../../../core/raft/index'
import { originOf, type MessageId, type Peer } from '../../../core/server/messages'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'

/**
 * Merges the reports of several sources into one order. Each source's own order is kept, and every
 * receive comes after its send, whichever port was faster. A record waits until what it depends on
 * has been taken; among the records that are ready, the earliest in world time comes first.
 */
export interface CausalMerge {
  add(source: string, records: readonly WorldRecord[]): void
  /** Takes all records that are ready. */
  take(): WorldRecord[]
  /**
   * Marks everything that has been added by now. The returned function tells whether all of it has
   * been taken.
   */
  mark(): () => boolean
  /** The first record that waits for one that has not arrived, or null. */
  blocked(): WorldRecord | null
  /**
   * The last step that a source has reported, in this run or before it; 0 before the first. It may
   * not have been taken yet.
   */
  lastStepOf(source: string): number
}

/** `first` is the initial world of the run. The events that led to it are not reported again. */
export function createCausalMerge(first: World): CausalMerge {
  const past = pastOf(first)
  const queues = new Map<string, Queue>()
  const lastSteps = new Map<string, number>()
  for (const { id, incarnation, server } of Object.values(first.servers))
    if (server !== null) lastSteps.set(`${id}.${incarnation}`, server.n)

  /** Deletes the queue of an incarnation that has ended and reports nothing more. */
  function forget({ server, incarnation }: { server: ServerId; incarnation: number }): void {
    const source = `${server}.${incarnation}`
    if (queues.get(source)?.waiting.size) return
    queues.delete(source)
    lastSteps.delete(source)
  }

  /** The queue whose first record is ready and the earliest, or null. */
  function next(): Queue | null {
    let best: Queue | null = null
    for (const queue of queues.values()) {
      const head = headOf(queue)
      if (head === undefined || !isReady(head, past)) continue
      if (best === null || timeOf(head) < timeOf(headOf(best))) best = queue
    }
    return best
  }

  return {
    add(source, records) {
      const queue = queues.get(source) ?? { waiting: new Map(), taken: 0 }
      queues.set(source, queue)
      for (const record of records) {
        queue.waiting.set(endOf(queue), record)
        if (record.type === 'step') lastSteps.set(source, record.n)
      }
    },
    take() {
      const merged: WorldRecord[] = []
      for (let queue = next(); queue !== null; queue = next()) {
        const record = headOf(queue)
        if (record === undefined) break
        queue.waiting.delete(queue.taken++)
        addToPast(past, record)
        merged.push(record)
        if (record.type === 'crash' || record.type === 'refused') forget(record)
      }
      return merged
    },
    mark() {
      const ends = [...queues.values()].map((queue) => ({ queue, end: endOf(queue) }))
      return () => ends.every(({ queue, end }) => queue.taken >= end)
    },
    blocked: () => [...queues.values()].map(headOf).find((head) => head !== undefined) ?? null,
    lastStepOf: (source) => lastSteps.get(source) ?? 0,
  }
}

/** The effects of the records taken so far on which later records may depend. */
interface Past {
  /** The latest step of each sender. */
  readonly steps: Map<Peer, { readonly incarnation: number; readonly n: number }>
  /** The versions of the link rules. */
  readonly links: Set<number>
  /** The last incarnation of each server that has ended. */
  readonly ended: Map<ServerId, number>
  readonly servers: Set<ServerId>
}

function pastOf(first: World): Past {
  const servers = Object.values(first.servers)
  const down = servers.filter(({ server }) => server === null)
  const steps: Past['steps'] = new Map()
  // A server that is down sends nothing more, but some of its messages may still be on their way.
  for (const { id, incarnation, server } of servers)
    steps.set(id, { incarnation, n: server?.n ?? Infinity })
  for (const { id, n } of Object.values(first.clients)) steps.set(id, { incarnation: 1, n })
  return {
    steps,
    links: new Set([
      first.links.version,
      ...Object.values(first.linkHistory).map(({ version }) => version),
    ]),
    ended: new Map(down.map(({ id, incarnation }) => [id, incarnation])),
    servers: new Set(servers.map(({ id }) => id)),
  }
}

function addToPast({ steps, links, ended, servers }: Past, record: WorldRecord): void {
  if (record.type === 'step') {
    steps.set(record.server, { incarnation: record.incarnation, n: record.n })
  } else if (record.type === 'clientStep') {
    steps.set(record.client, { incarnation: 1, n: record.n })
  } else if (record.type === 'links') links.add(record.links.version)
  else if (record.type === 'newServer') servers.add(record.server)
  else if (record.type === 'crash' || record.type === 'refused') {
    ended.set(record.server, record.incarnation)
  }
}

/** Whether everything that the record depends on has happened. */
function isReady(record: WorldRecord, past: Past): boolean {
  const { links, ended, servers } = past
  switch (record.type) {
    case 'step':
    case 'clientStep':
      for (const input of record.inputs) {
        if (input.type === 'receive' && !isSent(input.message, past)) return false
        if (input.type === 'links' && !links.has(input.version)) return false
      }
      return true
    case 'discard':
      return record.reason === 'olderIncarnation' || isSent(record.message, past)
    case 'boot':
    case 'refused':
      return (
        servers.has(record.server) &&
        (record.type === 'refused' || links.has(record.links)) &&
        (ended.get(record.server) ?? 0) >= record.incarnation - 1
      )
    default:
      return true
  }
}

function isSent(id: MessageId, { steps }: Past): boolean {
  const { sender, incarnation, n } = originOf(id)
  const latest = steps.get(sender)
  if (latest === undefined) return false
  return latest.incarnation > incarnation || (latest.incarnation === incarnation && latest.n >= n)
}

/** Hashes have no time of their own; they follow the step before them. */
function timeOf(record: WorldRecord | undefined): number {
  return record === undefined || record.type === 'hash' ? -1 : record.at
}

/** The records of one source, first in, first out. Taking one costs the same however many wait. */
interface Queue {
  /** By their position among all records of the source. */
  readonly waiting: Map<number, WorldRecord>
  taken: number
}

function headOf({ waiting, taken }: Queue): WorldRecord | undefined {
  return waiting.get(taken)
}

/** How many records have ever been added. */
function endOf({ waiting, taken }: Queue): number {
  return taken + waiting.size
}
