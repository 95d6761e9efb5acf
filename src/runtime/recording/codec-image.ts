import * as v from 'valibot'

import { isRecord } from '../../core/kv/fields'
import { micros, serverId, type ServerId } from '../../core/raft/index'
import { bootServer } from '../../core/server/boot'
import { emptyDisk, type Disk } from '../../core/server/disk'
import { newSlot, newWorld } from '../../core/world/new-world'
import type { RunHeader } from '../../core/world/record'
import type { ServerSlot, World } from '../../core/world/world'
import { isSame } from './codec-bytes'
import { diskContent, links, options, rules, server, packed } from './schema-parts'

/**
 * An image in short form: the settings in force, the disks, and whatever differs from a world in
 * which each server has just started from its disk.
 */
export interface BriefImage {
  readonly inForce: unknown
  readonly disks: Readonly<Record<string, unknown>>
  readonly world: unknown
}

type InForce = Pick<World, 'options' | 'rules' | 'links'>
type Disks = Readonly<Record<string, Disk>>

/** Shortens an image, relative to the header of its run. */
export function briefImage(header: RunHeader, image: World): BriefImage {
  const { options, rules, links } = image
  const inForce = { options, rules, links }
  const disks = Object.fromEntries(
    Object.values(image.servers).map(({ id, disk }) => [id, disk] as const),
  )
  const brief = Object.entries(disks).map(([id, disk]) => [
    id,
    difference(packed(emptyDisk), packed(disk)) ?? {},
  ])
  return {
    inForce: difference(inForceIn(header), inForce) ?? {},
    disks: Object.fromEntries(brief),
    world: difference(packed(expectedImage(header, inForce, disks)), packed(image)) ?? {},
  }
}

/** Restores an image to the form that files contain, for `readHeader` to check. */
export function wholeImage(header: RunHeader, brief: BriefImage): unknown {
  const found = Object.entries(brief.disks).map(([id, disk]) => {
    const whole = v.parse(diskContent, patched(packed(emptyDisk), disk))
    // The schemas describe exactly these types. Brands exist only for the compiler.
    return [v.parse(server, id), whole as unknown as Disk] as const
  })
  const inForce = v.parse(inForceSchema, patched(inForceIn(header), brief.inForce))
  const expected = expectedImage(header, inForce as unknown as InForce, Object.fromEntries(found))
  return patched(packed(expected), brief.world)
}

const inForceSchema = v.object({ options, rules, links })

function inForceIn({ options, rules, links }: RunHeader): InForce {
  return { options, rules, links }
}

/**
 * The world in which every server has just started from its disk, and nothing else has happened.
 */
function expectedImage(
  header: RunHeader,
  inForce: InForce,
  disks: Disks,
): Omit<World, 'committed'> {
  const { links } = inForce
  // The committed position is only in an image if its file contains it.
  const { committed: _, ...world } = newWorld({ ...header, ...inForce, image: null })
  const slots = Object.entries(disks).map(([id, disk]) =>
    started(serverId(id), disk, inForce, header.seed),
  )
  const servers = Object.fromEntries(slots.map((slot) => [slot.id, slot]))
  return { ...world, servers, linkHistory: { [links.version]: links } }
}

function started(id: ServerId, disk: Disk, inForce: InForce, seed: number): ServerSlot {
  const voters = disk.snapshot?.configuration.voters ?? []
  const { options, rules, links } = inForce
  const how = { options, rules, seed, links: links.version }
  const server = bootServer({ id, incarnation: 1, voters, disk, now: micros(0), ...how })
  return { ...newSlot(id, voters), incarnation: 1, status: 'up', server, disk }
}

/**
 * The parts of a value that differ from the expected one: the changed fields of an object, or `{
 * "=": … }` for a value that is replaced as a whole.
 */
function difference(expected: unknown, value: unknown): unknown {
  if (isSame(expected, value)) return undefined
  if (!isRecord(expected) || !isRecord(value)) return { '=': value }
  const isLess = Object.keys(expected).some((name) => !Object.hasOwn(value, name))
  if (isLess || expected['type'] !== value['type']) return { '=': value }
  const changes = Object.entries(value).map(
    ([name, each]) =>
      [
        name,
        Object.hasOwn(expected, name) ? difference(expected[name], each) : { '=': each },
      ] as const,
  )
  return Object.fromEntries(changes.filter(([, change]) => change !== undefined))
}

function patched(expected: unknown, change: unknown): unknown {
  if (!isRecord(change)) return expected
  if (Object.hasOwn(change, '=')) return change['=']
  if (!isRecord(expected)) return expected
  const known = expected
  const changes = Object.entries(change).map(
    ([name, each]) =>
      [name, patched(Object.hasOwn(known, name) ? known[name] : undefined, each)] as const,
  )
  return { ...known, ...Object.fromEntries(changes) }
}
