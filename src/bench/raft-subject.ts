import { deleteDatabases } from '../runtime/adapters/disk/database-indexeddb'
import { createRaftApi, type RaftApi } from '../playground/api/window-raft'
import { openLiveCluster } from '../runtime/cluster/live/live-cluster'
import { defaultSettings } from '../runtime/cluster/reload/settings'
import { openDebugger } from '../playground/debug/open-debugger'
import { defaultLinkRule, type LinkRule } from '../core/server/links'
import { pagePorts } from '../runtime/cluster/page-ports'
import { createClusterStore } from '../playground/store/cluster-store'
import { serverNames } from '../core/world/bounds'
import type { Subject } from './closed-loop'

const cluster = 'bench-raft'

const noDelay: LinkRule = { ...defaultLinkRule, delayMinMs: 0, delayMaxMs: 0 }

interface RaftSubject extends Subject {
  readonly raft: RaftApi
}

/**
 * Opens a new cluster at 1×, with all its parts: the recorder records, folds and checks, and the page folds
 * again. Its links have no delay, like those of the floor. Resolves once a leader has answered.
 */
export async function openRaft(servers: number): Promise<RaftSubject> {
  const names = serverNames.slice(0, servers)
  await deleteDatabases(cluster, names)
  const live = openLiveCluster({
    cluster,
    settings: { ...defaultSettings, servers },
    storage: 'indexedDb',
    perMille: 1000,
    build: 'bench',
    saveSettings: () => {},
  })
  const debug = openDebugger(live)
  const raft = createRaftApi(debug, createClusterStore(debug), pagePorts)

  async function put(key: string, value: string): Promise<void> {
    // Not `raft.put`, which also waits until the page shows the result.
    const { type } = await debug.request({
      type: 'put',
      key,
      value,
      server: null,
      mode: null,
      as: null,
    })
    if (type !== 'done') throw new Error(`A put ended as ${type}.`)
  }

  await raft.until(({ servers: all }) => all.every(({ isUp }) => isUp))
  await put('first', 'x')
  await raft.link({ type: 'servers' }, noDelay)
  await raft.link({ type: 'clients' }, noDelay)
  return {
    raft,
    put,
    async close() {
      await live.close()
      await deleteDatabases(cluster, names)
    },
  }
}
