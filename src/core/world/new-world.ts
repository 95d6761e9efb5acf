import { emptyMap } from '../lib/persistent-map'
import { emptyLog, micros, serverId, type ServerId } from '../raft/index'
import { emptyDisk, persistOf } from '../server/disk'
import { noteCommitted, nothingCommitted } from './committed'
import { maxServers } from './bounds'
import { worldHash } from './hash'
import { writtenBy } from './last-write'
import type { RunHeader } from './record'
import type { ServerSlot, World } from './world'

/**
 * The world before the first record. All servers are about to start, or everything is as in the image, with
 * time paused. Events continue the numbers of the image.
 */
export function newWorld(header: RunHeader): World {
  const { image, servers, spares } = header
  if (image !== null) {
    // Images in older files don't contain `committed`.
    const committed = Object.hasOwn(image, 'committed') ? image.committed : nothingCommitted
    const slots = Object.values(image.servers).map((slot) => [slot.id, withCopiedDisk(slot)])
    const begun = { servers: Object.fromEntries(slots), header: { ...header, image: null } }
    return noteCommitted({ ...image, ...begun, committed, perMille: 0 })
  }
  return {
    header,
    count: 0,
    at: micros(0),
    servers: Object.fromEntries([
      ...servers.map((id) => [id, newSlot(id, servers)] as const),
      ...spares.map((id) => [id, newSlot(id, [])] as const),
    ]),
    clients: {},
    placed: 0,
    inFlight: emptyMap(),
    committed: nothingCommitted,
    links: header.links,
    linkHistory: { [header.links.version]: header.links },
    options: header.options,
    rules: header.rules,
    disk: 'auto',
    perMille: 0,
  }
}

/** A run that begins with an image fills each disk with a single write. */
function withCopiedDisk(slot: ServerSlot): ServerSlot {
  return { ...slot, disk: writtenBy({ ...slot.disk }, persistOf(slot.disk), emptyLog) }
}

/** The run and event at which an image was taken. */
export function parentOf(image: World): RunHeader['parent'] {
  return { run: image.header.run, event: image.count, hash: worldHash(image) }
}

/** A server that has never started. */
export function newSlot(id: ServerId, voters: readonly ServerId[]): ServerSlot {
  return {
    id,
    voters,
    incarnation: 0,
    status: 'starting',
    server: null,
    disk: emptyDisk,
    writing: null,
    clock: { since: micros(0), own: micros(0), ratePerMille: 1000 },
    failure: null,
    fault: null,
  }
}

type NextServer =
  | { readonly type: 'some'; readonly server: ServerId }
  | { readonly type: 'none'; readonly why: string }

/** The name of the next server to be added. Names are numbered. */
export function nextServer({ servers }: Pick<World, 'servers'>): NextServer {
  return nextAfter(Object.keys(servers))
}

/** The same, from the names alone. */
export function nextAfter(names: readonly string[]): NextServer {
  if (names.length >= maxServers)
    return { type: 'none', why: 'A cluster has nine servers at most.' }
  const server = serverId(`S${names.length + 1}`)
  if (!names.includes(server)) return { type: 'some', server }
  return { type: 'none', why: `The next server would be called ${server}, and there is one.` }
}
