import { createRoot } from 'react-dom/client'

import { openLiveCluster } from '../../../runtime/cluster/live/live-cluster'
import { keepThreadScripts } from '../../../runtime/cluster/live/thread-scripts'
import { defaultSettings } from '../../../runtime/cluster/reload/settings'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { speedFrom } from '../../../runtime/cluster/speeds'
import { version } from '../../../core/lib/version'
import { paperOptions } from '../../../core/raft/index'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { followAddress } from '../../../playground/store/address'
import { isRouteLike, parseRoute } from '../../../route'
import { StoresContext, openStores } from '../../parts/stores'
import { Embed, preloadPlayer } from './Embed'
import { embedOptions } from './embed-options'

/**
 * Shows the page inside another one. It stores nothing, so it works in every frame, and an article may have several:
 * a lesson, scenario or run is simulated in this thread, and without one there is a cluster of its own.
 */
export async function openEmbed(root: HTMLElement, address: URL): Promise<void> {
  const page = isRouteLike(address.hash) ? parseRoute(address.hash)?.page : 'sandbox'
  const isLive = page === 'sandbox' || page === 'debug' || page === 'intro'
  const cluster = isLive ? await openOwn(address) : openSimulatedCluster(emptyHeader)
  const options = embedOptions(address)
  const { theme } = options
  const route = { page: isLive ? 'sandbox' : 'lessons', isPresenting: false } as const
  const stores = openStores(cluster, { theme, route })
  if (!isLive) followAddress(stores.viewStore, stores.clusterStore, true)
  await preloadPlayer(stores.viewStore.getState().route)
  createRoot(root).render(
    <StoresContext value={stores}>
      <Embed {...options} />
    </StoresContext>,
  )
}

async function openOwn({ searchParams }: URL): Promise<Cluster> {
  // A frame with an opaque origin can start workers only from copies.
  if (origin === 'null') await keepThreadScripts()
  const [number = 0] = crypto.getRandomValues(new Uint32Array(1))
  return openLiveCluster({
    cluster: `frame-${number.toString(36)}`,
    settings: { ...defaultSettings, options: paperOptions },
    storage: 'memory',
    ...speedFrom(searchParams.get('speed')),
    build: version,
    saveSettings: () => {},
  })
}
