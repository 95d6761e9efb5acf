import { createStore } from 'zustand/vanilla'

import { decodeCommand } from '../../core/kv/command'
import { definitionOf } from '../../core/kv/operation'
import { entries } from '../../core/lib/persistent-map'
import { entryAt, logIndex, type ServerId } from '../../core/raft/index'
import { committedLog } from '../../core/world/committed'
import type { World } from '../../core/world/world'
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
  const own = useFrameStore(debugStore, (state) => state.own)
  const picked = useFrameStore(pickStore, (state) => (state.own === own ? state.server : null))
  const target = useFrameStore(clusterStore, ({ world }) =>
    picked !== null && world?.servers[picked] !== undefined ? picked : null,
  )
  return [target, (server: ServerId | null) => pickStore.setState({ server, own })] as const
}

/** A new value for each command, so that its entry can be followed. */
export function nextValue(world: World | null): string {
  return String(Math.max(1, ...Object.values(world?.clients ?? {}).map((one) => one.nextSerial)))
}

/** The key of the last committed write that a log still has. Otherwise any key with a value, or x. */
export function lastWrittenKey(world: World): string {
  const log = committedLog(world)
  for (let index = world.committed.index; index > log.baseIndex; index--) {
    const entry = entryAt(log, logIndex(index))
    const command = entry?.type === 'command' ? decodeCommand(entry.command) : null
    if (command?.type === 'operation' && !definitionOf(command.operation).isRead)
      return command.operation.key
  }
  for (const { server } of Object.values(world.servers))
    if (server !== null) for (const [key] of entries(server.store.values)) return key
  return 'x'
}
