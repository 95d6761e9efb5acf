import type { ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { ClusterEvent } from '../cluster'
import type { LiveRun } from './live-run'
import type { LiveServer, StartPhase } from './live-server'

const slowAfterSeconds = 5

const causes = {
  thread: 'A worker’s script has not loaded. Check the network, or reload.',
  lock: 'An earlier page still holds the lock on the disk. Close all tabs of this site, and open it again.',
  disk: 'The browser’s database (IndexedDB) does not answer. If this lasts, restart the browser.',
} satisfies Record<StartPhase, string>

/**
 * Reports which servers take long to start and why, and null once they have started. They keep trying: the machine may
 * just be busy. Returns a function that stops watching.
 */
export function watchSlowStarts(
  run: Pick<LiveRun, 'live'>,
  world: () => World,
  emit: (event: ClusterEvent) => void,
): () => void {
  /** Counted in ticks, so that a laptop's sleep doesn't count. */
  const seconds = new WeakMap<LiveServer, number>()
  const firstEvent = world().count
  let reported: string | null = null

  function report(text: string | null): void {
    if (text !== reported) emit({ type: 'slowStart', text })
    reported = text
  }

  const timer = setInterval(() => {
    const { servers, count } = world()
    const slow = new Map<StartPhase, ServerId[]>()
    for (const { id, incarnation } of Object.values(servers)) {
      const live = run.live(id)
      if (live === null || (live.phase() === 'disk' && live.incarnation <= incarnation)) continue
      const waited = (seconds.get(live) ?? 0) + 1
      seconds.set(live, waited)
      // Without any event, the recorder's thread is missing.
      const phase = count === firstEvent ? 'thread' : live.phase()
      if (waited >= slowAfterSeconds) slow.set(phase, [...(slow.get(phase) ?? []), id])
    }
    const sentences = [...slow].map(
      ([phase, ids]) =>
        `${ids.join(', ')} ${ids.length === 1 ? 'has' : 'have'} not started yet. ${causes[phase]}`,
    )
    report(sentences.join(' ') || null)
  }, 1000)

  return () => {
    clearInterval(timer)
    report(null)
  }
}
