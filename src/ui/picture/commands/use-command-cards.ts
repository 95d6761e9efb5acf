import { useEffect, useMemo, useState } from 'react'

import type { World } from '../../../core/world/world'
import { loadOnce } from '../../../runtime/cluster/task-queue'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from '../logs/log-view'
import { scenarioCommands } from './client-requests'
import { cardOf, type CommandCard } from './command-card'

/** The cards of the commands that matter at the shown moment. Null until they have been read. */
export function useCommandCards(): readonly CommandCard[] | null {
  const spec = usePicture()
  const ofScenario = useDataStore(useStores().clusterStore, ({ world, recent }) =>
    world === null
      ? []
      : scenarioCommands({ world, recent }).map((one) => cardOf(one, world, spec)),
  )
  const ofPage = usePageCards()
  return ofPage && [...ofScenario, ...ofPage]
}

/** The commands of the page's clients are read from the run, which takes a moment and code that a lesson doesn't need. */
function usePageCards(): readonly CommandCard[] | null {
  const { cluster, clusterStore } = useStores()
  const spec = usePicture()
  const [cards, setCards] = useState<readonly CommandCard[] | null>(null)
  const causes = useFrameStore(clusterStore, ({ world }) => causesIn(world), logRestMs)
  const loadReader = useMemo(
    () => loadOnce(async () => (await import('./page-commands')).pageCommandReader(cluster)),
    [cluster],
  )
  useEffect(() => {
    if (causes.length === 0) return
    let isCurrent = true
    async function readCards(): Promise<readonly CommandCard[]> {
      const read = await loadReader()
      // The store may have moved on since the last render, and the world must be one of the shown branch.
      const { world } = clusterStore.getState()
      return world === null ? [] : (await read(world)).map((one) => cardOf(one, world, spec))
    }
    // Without a network the code may be missing. The next change tries again.
    void readCards()
      .catch(() => [])
      .then((next) => isCurrent && setCards(next))
    return () => {
      isCurrent = false
    }
  }, [clusterStore, loadReader, causes, spec])
  return causes.length === 0 ? [] : cards
}

/** Everything that can change a card, and that a heartbeat doesn't change. Empty before the page's first command. */
function causesIn(world: World | null): readonly unknown[] {
  const clients = Object.values(world?.clients ?? {})
  if (world === null || clients.every(({ nextSerial }) => nextSerial <= 1)) return []
  const servers = Object.values(world.servers).flatMap(({ status, server }) => [
    status,
    server?.raft.log,
    server?.raft.role.type,
    server?.raft.commitIndex,
    server?.reads.length,
  ])
  return [world.links, world.rules, world.committed.index, ...clients, ...servers]
}
