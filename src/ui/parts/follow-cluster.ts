import type { Debugger } from '../../playground/debug/debugger'
import { afterMs } from '../../runtime/cluster/task-queue'

/**
 * Calls `read` now and after each change of the cluster, and passes its result on. Calls never overlap, and are at least
 * `restMs` milliseconds apart. `read` must not reject. Returns a function that stops it.
 */
export function followCluster<T>(
  cluster: Debugger,
  restMs: number,
  read: () => Promise<T>,
  onRead: (value: T) => void,
): () => void {
  const loop = { isDirty: false, isRunning: false, isStopped: false }
  async function refresh(): Promise<void> {
    loop.isRunning = true
    while (loop.isDirty && !loop.isStopped) {
      loop.isDirty = false
      const value = await read()
      if (!loop.isStopped) onRead(value)
      await afterMs(restMs)
    }
    loop.isRunning = false
  }
  const unsubscribe = cluster.watch(() => {
    loop.isDirty = true
    if (!loop.isRunning) void refresh()
  })
  return () => {
    loop.isStopped = true
    unsubscribe()
  }
}
