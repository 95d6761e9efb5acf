import type { DiskRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { begin, type Plot } from './plot'

/** The user has made a disk slow, full or normal. */
export function afterDiskChange(before: Plot, world: World, record: DiskRecord): Plot {
  const { server, delayMs, isFull } = record
  const slot = world.servers[server]
  if (slot?.diskSetting === undefined && !before.faultyDisks.includes(server)) return before
  const isFrozen = slot?.status === 'frozen'
  const plot = withFaultyDisks(before, world)
  return begin(plot, world.count, { type: 'disk', server, delayMs, isFull, isFrozen })
}

export function withFaultyDisks(plot: Plot, { servers }: World): Plot {
  const faulty = Object.values(servers).filter(({ diskSetting }) => diskSetting !== undefined)
  return { ...plot, faultyDisks: faulty.map(({ id }) => id) }
}

/** All writes wait for the user from now on, or no longer do. */
export function afterDiskMode(plot: Plot, { count, disk: mode }: World): Plot {
  if (mode === plot.diskMode) return plot
  return begin({ ...plot, diskMode: mode }, count, { type: 'diskMode', mode })
}
