import type { World } from '../../../core/world/world'
import { useLastLoaded } from '../../parts/use-async'
import { useFrameStore, type ReadableStore } from '../../parts/use-frame-store'
import { logRestMs } from '../logs/log-view'

/**
 * What `read` finds in the run about the commands of the page's clients. It reads again whenever they may have changed,
 * and the last result stays meanwhile. Null until the first one has come.
 */
export function useCommands<T>(
  shown: ReadableStore<{ readonly world: World | null }>,
  read: () => Promise<readonly T[]>,
): readonly T[] | null {
  const causes = useFrameStore(shown, ({ world }) => causesIn(world), logRestMs)
  const found = useLastLoaded([read, causes], async () => {
    // The commands of a former cluster must not come back with the first new one.
    if (causes.length === 0) return null
    // Without a network the code that reads may be missing. The next change tries again.
    return read().catch(() => [])
  })
  return causes.length === 0 ? [] : (found?.value ?? null)
}

/** Everything that can change a command, and that a heartbeat doesn't change. Empty before the page's first command. */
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
  return [world.links, world.rules, world.perMille, world.committed.index, ...clients, ...servers]
}
