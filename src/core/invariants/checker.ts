import type { ClientId } from '../server/messages'
import type { Server } from '../server/server'
import type { Applied } from '../world/apply'
import type { WorldRecord } from '../world/record'
import type { World } from '../world/world'

/** One record of a run, with its result. */
export interface FoldedRecord {
  readonly record: WorldRecord
  readonly applied: Applied
}

/** The five properties of Figure 3, and the guarantees of indexes, disks, votes, sessions and membership. */
export type Invariant =
  | 'Election Safety'
  | 'Leader Append-Only'
  | 'Log Matching'
  | 'Leader Completeness'
  | 'State Machine Safety'
  | 'Monotonic Indexes'
  | 'Durability'
  | 'Terms and Votes'
  | 'Exactly Once'
  | 'Configuration Overlap'
  /** Checked in a whole history of clients, not by a checker of records. */
  | 'Linearizability'

/** A broken invariant: its name, and one sentence about what was observed. */
export interface Violation {
  readonly invariant: Invariant
  readonly detail: string
  /** The command that `detail` is about. */
  readonly command?: NamedCommand
}

/** One command of one client. Its retries have the same id. */
export interface CommandId {
  readonly client: ClientId
  readonly serial: number
}

/** A command, with the words of a violation's `detail` before and after its name. So others can give it a better name. */
export interface NamedCommand extends CommandId {
  readonly before: string
  readonly after: string
}

/** The parts of a violation that is about a command. */
export function aboutCommand(
  before: string,
  { client, serial }: CommandId,
  after: string,
): Pick<Violation, 'detail' | 'command'> {
  const command = { client, serial, before, after }
  return { detail: `${before}${commandText(command)}${after}`, command }
}

/** How a violation's `detail` names a command: `C1’s command 4`. */
function commandText({ client, serial }: CommandId): string {
  return `${client.split('.')[0]}’s command ${serial}`
}

/**
 * Judges the records of one run in order and reports where an invariant breaks. It only reads data and runs
 * nothing. It remembers earlier records, across crashes too, so each run needs its own checker, made from the
 * world that the run begins with. A record costs as much as it changed.
 */
export interface Checker {
  (folded: FoldedRecord): Violation | null
  /** How the first world breaks the invariant. Missing for invariants that only a change can break. */
  readonly initial?: Violation | null
}

/** Adds the results for the parts of the first world to a checker. */
export function withInitial(results: readonly (Violation | null)[], checker: Checker): Checker {
  return Object.assign(checker, { initial: results.find((result) => result !== null) ?? null })
}

/** The server whose step or start this record describes, after it; null for other records. */
export function movedServer({ record, applied }: FoldedRecord): Server | null {
  if (record.type !== 'step' && record.type !== 'boot') return null
  return applied.world.servers[record.server]?.server ?? null
}

/**
 * A checker that judges only the steps and starts of servers. `check` gets the server after the record, and the same
 * server after its previous record or in the first world. That may be an earlier incarnation.
 */
export function serverChecker(
  first: World,
  check: (folded: FoldedRecord, server: Server, before: Server | undefined) => Violation | null,
): Checker {
  const seen = new Map(runningServers(first).map((server) => [server.id, server]))
  return (folded) => {
    const server = movedServer(folded)
    if (server === null) return null
    const before = seen.get(server.id)
    seen.set(server.id, server)
    return check(folded, server, before)
  }
}

/** The messages that a step sent, whether or not they will arrive. */
export function messagesOf({ sent, lost }: Applied): Applied['sent'] {
  return lost.length === 0 ? sent : [...sent, ...lost]
}

/** The running servers of a world. */
export function runningServers(world: World): readonly Server[] {
  return Object.values(world.servers).flatMap(({ server }) => (server === null ? [] : [server]))
}

/** A map that may forget: it remembers the last `most` items, and up to as many older ones. */
export interface Memory<K, V> {
  get(key: K): V | undefined
  set(key: K, value: V): void
}

/** How many items of each kind a checker remembers. */
const mostRemembered = 500_000

/**
 * Forgets half of all items at once. To delete the oldest key of a `Map` one by one costs the more, the more
 * items it has.
 */
export function createMemory<K, V>(most = mostRemembered): Memory<K, V> {
  let old = new Map<K, V>()
  let young = new Map<K, V>()
  return {
    get: (key) => young.get(key) ?? old.get(key),
    set(key, value) {
      young.set(key, value)
      if (young.size < most) return
      old = young
      young = new Map()
    },
  }
}
