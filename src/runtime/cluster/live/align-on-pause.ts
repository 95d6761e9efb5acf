import type { ServerId } from '../../../core/raft/index'
import type { HostOrder } from '../../../core/server/host-order'
import type { PageRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { inboxOf } from '../host-start'
import type { LiveRun } from './live-run'

/** What is needed to align a paused cluster of workers. */
export interface AlignmentPorts {
  readonly run: LiveRun
  world(): World
  order(server: ServerId, order: HostOrder): Promise<void>
  record(record: PageRecord): Promise<void>
}

/** The servers that are not known to be up. Some may be starting, even if the world has not shown their crash yet. */
export function notYetUp({ servers }: World, run: Pick<LiveRun, 'live'>): readonly ServerId[] {
  return Object.values(servers)
    .filter(
      ({ id, server, incarnation }) => server === null || run.live(id)?.incarnation !== incarnation,
    )
    .map(({ id }) => id)
}

/**
 * Aligns a cluster that was just paused. Its threads stop one after the other, and a server that is
 * starting stops late. Afterwards all clocks show the same time, and a server that has come up in
 * the meantime has the messages that wait for it, as if all had paused at once.
 */
export async function alignOnPause(
  wereNotUp: readonly ServerId[],
  ports: AlignmentPorts,
): Promise<void> {
  const { run, world } = ports
  const latest = await run.latestShown()
  if (!run.isPaused()) return
  const { at } = world()
  // Clocks never go back, so all move on to the latest time.
  if (latest > at) await ports.record({ type: 'advance', at: latest })
  else run.setTime(at)
  for (const id of wereNotUp)
    for (const envelope of inboxOf(world(), id))
      if (run.isPaused() && run.live(id) !== null)
        await ports.order(id, { type: 'receive', envelope })
}
