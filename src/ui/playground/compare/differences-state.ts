import { shallow } from 'zustand/vanilla/shallow'

import { commonPrefix } from '../../../core/lib/common-prefix'
import { digest } from '../../../core/lib/digest'
import { entries, get, type PersistentMap } from '../../../core/lib/persistent-map'
import {
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  type Log,
  type LogIndex,
  type ServerId,
} from '../../../core/raft/index'
import { committedThrough } from '../../../core/world/committed'
import { diskOf } from '../../../core/world/disk-of'
import { logOf, serversOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import { drawnRole, roleWord, serverView, type ServerView } from '../../parts/server/server-view'
import type { Both } from './differences'

/** One server's state in two worlds. */
export interface ServerDifference {
  readonly server: ServerId
  readonly fields: Both<Fields>
  /** Null where a branch doesn't have this server. */
  readonly views: Both<ServerView | null>
  readonly logs: Both<Log | null>
  /** How far each log is committed, even if the server is down or doesn't know it. */
  readonly committed: Both<number>
  /** Where the logs begin to differ, or null if they are equal. */
  readonly firstDifference: LogIndex | null
  /** The keys whose values differ in the two key-value stores, in order. */
  readonly values: readonly ValueDifference[]
  readonly isSame: boolean
}

export type FieldName = 'role' | 'currentTerm' | 'votedFor' | 'commitIndex' | 'lastApplied'

/** Each value as text, or a dash if there is none. */
type Fields = Readonly<Record<FieldName, string>>

interface ValueDifference extends Both<string | null> {
  readonly key: string
}

/** The most keys listed for one server. */
const maxValues = 50

/** Every server that is in either world, with the differences of its state. */
export function stateDifferences(a: World, b: World): readonly ServerDifference[] {
  const ids = new Set([...serversOf(a), ...serversOf(b)])
  return [...ids].map((server) => {
    const [one, other] = [a.servers[server] ?? null, b.servers[server] ?? null]
    const fields = { a: fieldsOf(one), b: fieldsOf(other) }
    const logs = { a: one && logOf(one), b: other && logOf(other) }
    const committed = { a: committedIn(a, logs.a), b: committedIn(b, logs.b) }
    const firstDifference = firstDifferenceOf(logs.a, logs.b)
    const values = valueDifferences(one?.server?.store.values, other?.server?.store.values)
    const isSame = firstDifference === null && values.length === 0 && shallow(fields.a, fields.b)
    const views = { a: serverView(a, server), b: serverView(b, server) }
    return { server, views, fields, logs, committed, firstDifference, values, isSame }
  })
}

function committedIn(world: World, log: Log | null): number {
  return log === null ? 0 : committedThrough(world, log)
}

const none = '–'

/** A server that is down has lost what was only in memory. Its term, vote and log are on its disk. */
function fieldsOf(slot: ServerSlot | null): Fields {
  const raft = slot?.server?.raft
  const stored = raft ?? (slot === null ? undefined : diskOf(slot))
  return {
    role: slot === null ? none : roleWord({ status: slot.status, role: drawnRole(slot) }),
    currentTerm: String(stored?.currentTerm ?? none),
    votedFor: stored?.votedFor ?? none,
    commitIndex: String(raft?.commitIndex ?? none),
    lastApplied: String(slot?.server?.lastApplied ?? none),
  }
}

/** Skips entries that either log has compacted. */
function firstDifferenceOf(a: Log | null, b: Log | null): LogIndex | null {
  if (a === null || b === null) return null
  const isOneList = a.baseIndex === b.baseIndex
  const shared = isOneList ? commonPrefix(a.entries, b.entries) : 0
  const first = Math.max(firstIndex(a), firstIndex(b)) + shared
  const last = Math.max(lastIndex(a), lastIndex(b))
  for (let index = logIndex(first); index <= last; index = logIndex(index + 1)) {
    const [one, other] = [entryAt(a, index) ?? null, entryAt(b, index) ?? null]
    if (digest(one) !== digest(other)) return index
  }
  return null
}

/** Empty if a server is down, because it has no store then. */
function valueDifferences(
  a: PersistentMap<string> | undefined,
  b: PersistentMap<string> | undefined,
): readonly ValueDifference[] {
  if (a === undefined || b === undefined || a.digest === b.digest) return []
  const keys = new Set([...entries(a), ...entries(b)].map(([key]) => key))
  const found: ValueDifference[] = []
  for (const key of [...keys].toSorted()) {
    const [one, other] = [get(a, key) ?? null, get(b, key) ?? null]
    if (one !== other) found.push({ key, a: one, b: other })
    if (found.length === maxValues) break
  }
  return found
}
