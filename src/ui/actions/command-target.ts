import { createStore } from 'zustand/vanilla'

import { operationIn } from '../../core/server/execute'
import { definitionOf, type Operation } from '../../core/kv/operation'
import { entries } from '../../core/lib/persistent-map'
import { entryAt, lastIndex, logIndex, type Log, type ServerId } from '../../core/raft/index'
import { committedLog } from '../../core/world/committed'
import { logOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'
import { firstBranchId } from '../../playground/store/debug-store'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'

/** The server that the user picked, and the branch of the cluster in which that was. */
const pickStore = createStore<{ readonly server: ServerId | null; readonly own: string }>(() => ({
  server: null,
  own: '',
}))

/** The server that the command line sends to, or null for any, and its setter. A new cluster begins with any. */
export function useCommandTarget() {
  const { clusterStore, debugStore } = useStores()
  const own = useFrameStore(debugStore, firstBranchId)
  const picked = useFrameStore(pickStore, (state) => (state.own === own ? state.server : null))
  const target = useFrameStore(clusterStore, ({ world }) =>
    picked !== null && world?.servers[picked] !== undefined ? picked : null,
  )
  return [target, (server: ServerId | null) => pickStore.setState({ server, own })] as const
}

/** A new value for each command, so that its entry can be followed. */
export function nextValue(world: World | null): string {
  const clients = Object.values(world?.clients ?? {})
  const operations = [
    ...clients.flatMap(({ pending }) => pending.map(({ operation }) => operation)),
    ...Object.values(world?.servers ?? {}).flatMap((slot) => recentOperations(logOf(slot))),
  ]
  const used = new Set(operations.flatMap((each) => (each.type === 'put' ? each.value : [])))
  let value = Math.max(1, ...clients.map(({ nextSerial }) => nextSerial))
  while (used.has(String(value))) value++
  return String(value)
}

/** About as many entries as the screen shows of a log. */
const recentEntries = 8

function recentOperations(log: Log): readonly Operation[] {
  const indexes = Array.from({ length: recentEntries }, (_, i) => lastIndex(log) - i)
  return indexes.flatMap((index) => operationIn(entryAt(log, logIndex(index))) ?? [])
}

/** The key of the last committed write that a log still has. Otherwise any key with a value, or x. */
export function lastWrittenKey(world: World): string {
  const log = committedLog(world)
  for (let index = world.committed.index; index > log.baseIndex; index--) {
    const operation = operationIn(entryAt(log, logIndex(index)))
    if (operation !== null && !definitionOf(operation).isRead) return operation.key
  }
  for (const { server } of Object.values(world.servers))
    if (server !== null) for (const [key] of entries(server.store.values)) return key
  return 'x'
}
