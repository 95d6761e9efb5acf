import { serverId } from '../../../core/raft/index'
import { newWorld } from '../../../core/world/new-world'
import { openSavedSandbox } from '../../../playground/store/saved/saved-sandbox'
import type { ViewState } from '../../../playground/store/selection-store'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { newRunName } from '../../../runtime/cluster/reload/settings'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import type { Stores } from '../../parts/stores'
import { openPlaces, type Places } from '../places/open-places'

export interface SimulatedPlacesOptions {
  readonly view?: Partial<ViewState> | undefined
  /** The name under which the sandbox's run is saved and reopened. Without it, it is as with `greeting=off`. */
  readonly savedAs?: string | undefined
  /** Opens the cluster of a page. By default it is simulated. */
  readonly openBeside?: (() => Cluster) | undefined
  readonly isFrame?: boolean
}

/** The places of a tab around this sandbox. */
export function simulatedPlaces(cluster: Cluster, options: SimulatedPlacesOptions): Places {
  const { view = {}, savedAs, openBeside = openPageCluster, isFrame = false } = options
  const name = savedAs ?? `test-${Math.random().toString(36).slice(2)}`
  const isReopened = savedAs !== undefined
  const controller = new AbortController()
  const places = openPlaces({
    cluster,
    openBeside,
    startBeside: openFirstPageCluster,
    endBeside: () => {},
    name,
    openSaved: (sandbox) =>
      openSavedSandbox(sandbox, { name, isReopened, signal: controller.signal }),
    mayReopen: isReopened,
    view,
    isFrame,
  })
  return {
    ...places,
    close() {
      controller.abort()
      return places.close()
    },
  }
}

/** A page's cluster without servers. The simulator can't replace itself, so a new cluster is loaded as a world. */
export function openPageCluster(): Cluster {
  const cluster = openSimulatedCluster({ ...emptyHeader, run: newRunName(), servers: [] })
  return {
    ...cluster,
    async request(request) {
      if (request?.type !== 'newCluster') return cluster.request(request)
      const servers = Array.from({ length: request.servers }, (_, i) => serverId(`S${i + 1}`))
      await cluster.load(newWorld({ ...emptyHeader, servers }), true)
      return { type: 'accepted' }
    },
  }
}

/** Five new servers, whose time is paused. */
function openFirstPageCluster(): Cluster {
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
  return openSimulatedCluster({ ...emptyHeader, run: newRunName(), servers })
}

/** Adds the stores of whichever run is shown to an object. They are looked up at each use, so don't spread the result. */
export function withShownStores<T extends object>(places: Places, rest: T): T & Stores {
  const shown = () => places.shown.getState().stores
  const names = ['cluster', 'clusterStore', 'debugStore', 'viewStore', 'place'] as const
  for (const name of names)
    Object.defineProperty(rest, name, { enumerable: true, get: () => shown()[name] })
  return rest as T & Stores
}
