import { createStore } from 'zustand/vanilla'

import type { ServerId } from '../../core/raft/index'
import type { Request } from '../../core/world/request'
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

/** Puts the next value of x, through this server only or through any. */
export function nextPut(world: World, server: ServerId | null): Request {
  return { type: 'put', key: 'x', value: nextValue(world), server, mode: null, as: null }
}
