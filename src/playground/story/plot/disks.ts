import type { ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { DiskSetting } from './episode'
import { advance, begin, type Plot } from './plot'

/**
 * The user has made a disk slow, full or normal. That is no event, so its moment is the latest one, and a second change
 * at the same moment replaces the first.
 */
export function afterDiskChange(before: Plot, world: World, setting: DiskSetting): Plot {
  const { server, delayMs, isFull } = setting
  // A full disk may have stopped its server already. The crash tells that.
  if (world.servers[server]?.server == null) return before
  const isFaulty = isFull || delayMs > 0
  if (!isFaulty && before.faultyDisks.every((disk) => disk.server !== server)) return before
  const plot = forgetDisk(afterFork(before, world), server)
  const own = isFaulty ? [{ server, run: world.header.run }] : []
  const faultyDisks = [...plot.faultyDisks, ...own]
  return tell({ ...plot, faultyDisks }, world, { server, delayMs, isFull }, false)
}

/** Ends the slow and full disks that were set in another run than this world's. */
export function afterFork(before: Plot, world: World): Plot {
  let plot = before
  for (const { server, run } of before.faultyDisks)
    if (run !== world.header.run)
      plot = tell(forgetDisk(plot, server), world, { server, delayMs: 0, isFull: false }, true)
  return plot
}

export function forgetDisk(plot: Plot, id: ServerId): Plot {
  return { ...plot, faultyDisks: plot.faultyDisks.filter(({ server }) => server !== id) }
}

/** All writes wait for the user from now on, or no longer do. */
export function afterDiskMode(plot: Plot, { count, disk: mode }: World): Plot {
  if (mode === plot.diskMode) return plot
  return begin({ ...plot, diskMode: mode }, count, { type: 'diskMode', mode })
}

function tell(
  plot: Plot,
  { count: event, servers }: World,
  setting: DiskSetting,
  isByFork: boolean,
): Plot {
  const span = { key: `disk ${event} ${setting.server}`, from: event, event }
  const isFrozen = servers[setting.server]?.status === 'frozen'
  return advance(plot, { type: 'disk', ...span, ...setting, isByFork, isFrozen }, event)
}
