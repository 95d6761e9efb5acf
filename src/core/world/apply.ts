import { unreachable } from '../lib/assert'
import { get, set, take } from '../lib/persistent-map'
import { micros } from '../raft/index'
import type { DoneClientStep } from '../client/host'
import type { DoneStep } from '../server/host-options'
import { withDropNext } from '../server/links'
import { quietly, withSlot, type Applied } from './applied'
import { applyClientBoot, applyClientStep } from './apply-client'
import {
  applyBoot,
  applyCrash,
  applyHash,
  applySkip,
  applyStep,
  withDiskSetting,
} from './apply-server'
import { inFlightOf, sweep } from './flight'
import { newSlot } from './new-world'
import type { WorldRecord, DuplicateRecord, HandledRecord } from './record'
import { draftOf, type World, type InFlight } from './world'

export type { Applied, Settled } from './applied'

/** The result of the recorded step, if the host that took it is in this thread. */
export interface Done {
  readonly step?: DoneStep
  readonly clientStep?: DoneClientStep
}

/**
 * Applies one record to the world. It runs the same `step` as the worker, on the same inputs, so everything
 * derived from a recording is what really happened. A step whose result is known isn't run again.
 */
export function apply(before: World, record: WorldRecord, done: Done = {}): Applied {
  const world = draftOf(before)
  world.count++
  if ('at' in record) world.at = micros(Math.max(before.at, record.at))
  world.inFlight = sweep(world)
  switch (record.type) {
    case 'step':
      return applyStep(world, record, done.step)
    case 'clientStep':
      return applyClientStep(world, record, done.clientStep)
    case 'boot':
      return applyBoot(world, record)
    case 'crash':
      return applyCrash(world, record)
    case 'hash':
      return applyHash(world, record)
    case 'clientBoot':
      return applyClientBoot(world, record)
    case 'discard': {
      const landed = take(world.inFlight, record.message)
      const taken = landed.taken === undefined ? [] : [landed.taken]
      if (record.reason === 'byHand')
        for (const { to } of taken) world.links = withDropNext(world.links, to, false)
      return { ...quietly({ ...world, inFlight: landed.rest }), taken }
    }
    case 'refused': {
      const { incarnation, reason } = record
      const change = { incarnation, status: 'refused', failure: reason } as const
      return quietly(withSlot(world, record.server, change))
    }
    case 'freeze':
      return quietly(withSlot(world, record.server, { status: 'frozen' }))
    case 'thaw':
      return quietly(withSlot(world, record.server, { status: 'up' }))
    case 'clock': {
      const clock = { since: record.at, own: record.now, ratePerMille: record.ratePerMille }
      return quietly(withSlot(world, record.server, { clock }))
    }
    case 'hold':
    case 'release':
    case 'duplicate':
      return applyHandled(world, record)
    case 'newServer': {
      const slot = newSlot(record.server, [])
      return quietly({ ...world, servers: { ...world.servers, [record.server]: slot } })
    }
    case 'advance':
      return quietly(world)
    case 'links': {
      const { links } = record
      const linkHistory = { ...stillKnown(world), [links.version]: links }
      return quietly({ ...world, links, linkHistory })
    }
    case 'options':
      return quietly({ ...world, options: record.options, rules: record.rules })
    case 'disk':
      return quietly(withDiskSetting(world, record.server, record))
    case 'skip':
      return applySkip(world, record)
    case 'setDisk':
      return quietly({ ...world, disk: record.disk })
    case 'speed':
      return quietly({ ...world, perMille: record.perMille })
    default:
      return unreachable(record)
  }
}

/** How many old versions of the link rules are kept for peers that still use them. */
const booksKept = 256

/**
 * The versions of the link rules that a peer may still use. A peer with an old version may receive all later
 * ones, one by one.
 */
function stillKnown({ linkHistory, links, servers, clients }: World): World['linkHistory'] {
  let oldest = Math.max(0, links.version - booksKept)
  for (const { server } of Object.values(servers))
    if (server !== null) oldest = Math.min(oldest, server.links)
  for (const client of Object.values(clients)) oldest = Math.min(oldest, client.links)
  if (linkHistory[oldest - 1] === undefined) return linkHistory
  const books = Object.values(linkHistory).filter(({ version }) => version >= oldest)
  return Object.fromEntries(books.map((book) => [book.version, book]))
}

/**
 * Applies what the user did to a message in flight while time was paused. A message that is held leaves the
 * queue. When it is released, it goes to the end of the queue, and so does a copy.
 */
function applyHandled(world: World, record: HandledRecord | DuplicateRecord): Applied {
  const flying = get(world.inFlight, record.message)
  if (flying === undefined) {
    return quietly(world, `${record.message} was to be ${record.type}d and is not in flight`)
  }
  switch (record.type) {
    case 'hold':
      return put(world, { ...flying, isHeld: true })
    case 'release':
      return append(world, { ...flying, isHeld: false })
    case 'duplicate':
      return append(world, { ...flying, id: record.copy, isHeld: false })
  }
}

function append(world: World, flying: InFlight): Applied {
  return put({ ...world, placed: world.placed + 1 }, { ...flying, place: world.placed })
}

function put(world: World, flying: InFlight): Applied {
  return quietly({ ...world, inFlight: set(world.inFlight, flying.id, inFlightOf(flying)) })
}
