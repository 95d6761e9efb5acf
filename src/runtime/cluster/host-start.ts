import { entries } from '../../core/lib/persistent-map'
import { difference } from '../../core/server/difference'
import type { Disk } from '../../core/server/disk'
import { applyDiskFault, type DiskFault } from '../../core/server/disk-fault'
import type { HostImage, HostOptions } from '../../core/server/host-options'
import type { Peer } from '../../core/server/messages'
import type { Envelope } from '../../core/server/ports'
import type { ServerSlot, World } from '../../core/world/world'

/** How a server of an image starts in a new run, on a disk of its own. */
export type HostStart = Pick<HostOptions, 'firstDisk' | 'image'>

export const ordinaryStart: HostStart = { firstDisk: null, image: null }

/** Whether a server of an image starts with the run: it was running in the image, or starting. */
export function isToStart({ server, status }: ServerSlot): boolean {
  return server !== null || status === 'starting'
}

/**
 * A server that runs in the image continues from its state, on a disk with what was durable then.
 * One that is down will later start from that disk, with the damage that it suffered. One that was
 * still starting starts normally.
 */
export function startFrom(slot: ServerSlot): HostStart {
  const { server, disk, writing, clock, status, fault, diskSetting } = slot
  if (status === 'starting') return ordinaryStart
  if (server === null) return { firstDisk: leftBy(disk, fault), image: null }
  const change = writing === null ? null : difference(disk, writing)
  const write: HostImage['write'] =
    change === null || writing === null
      ? null
      : { type: 'persist', serial: writing.serial, ...change }
  return {
    firstDisk: disk,
    image: { server, write, clock, isFrozen: status === 'frozen', diskSetting },
  }
}

/** The disk after its fault, as far as that is known without its bytes. */
export function leftBy(disk: Disk, fault: DiskFault | null): Disk {
  return fault === null ? disk : (applyDiskFault(disk, fault) ?? disk)
}

/**
 * The messages that wait for a server or a client while time is paused, in the form that its host receives.
 */
export function inboxOf({ inFlight, perMille }: World, id: Peer): readonly Envelope[] {
  if (perMille !== 0) return []
  const waiting = [...entries(inFlight)].map(([, flying]) => flying)
  return waiting
    .filter(({ to, isHeld, isStray }) => to === id && !isHeld && !isStray)
    .map(({ id: name, due, message }) => ({ id: name, due, message }))
}
