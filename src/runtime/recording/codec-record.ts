import type { ClientBootReport } from '../../core/client/report'
import { unreachable } from '../../core/lib/assert'
import { seedOf } from '../../core/lib/seed-of'
import { micros, serverId, type ServerId } from '../../core/raft/index'
import { emptyDisk } from '../../core/server/disk'
import type { LinkRules } from '../../core/server/links'
import { clientId, type MessageId, type Peer } from '../../core/server/messages'
import type { BootReport, DiscardReason } from '../../core/server/report'
import { formatDefaults } from '../../core/world/format-defaults'
import type { WorldRecord } from '../../core/world/record'
import type { ServerSlot, World } from '../../core/world/world'
import { asExpected, CodecError, isSame, parsedObject, type Coder } from './codec-bytes'
import { nextDue, waitingFor, type CodecState } from './codec-scene'
import { codeSkip } from './codec-skip'
import { codeClientStep, codeHash, codeStep, shapeOf, shapes } from './codec-steps'
import { readRecord } from './record-schemas'
import { packed } from './schema-parts'

/**
 * Codes one record without the parts that follow from the world before it. If these parts of a
 * record are different from what follows, it does not come back unchanged. Then it must be written
 * with `writeAsJson`.
 */
export function codeRecord(
  coder: Coder,
  scene: CodecState,
  record: WorldRecord | null,
): WorldRecord {
  const { world } = scene
  const head = coder.count(record === null ? null : headOf(scene, record))
  if (head === byItself) return happeningNext(scene)
  if (head < steps) return codeOther(coder, world, head, record)
  const shape = shapes[(head - steps) % shapes.length]
  const who = peersOf(world)[Math.floor((head - steps) / shapes.length)]
  if (who === undefined || shape === undefined) throw new CodecError('unknown server or client')
  const slot = slotOf(world, who)
  if (slot !== undefined && shape === 'hash') return codeHash(slot)
  if (slot !== undefined)
    return codeStep(coder, scene, slot, shape, record?.type === 'step' ? record : null)
  const client = world.clients[who]
  if (client === undefined || shape === 'hash') throw new CodecError('unknown server or client')
  return codeClientStep(coder, scene, client, shape, record?.type === 'clientStep' ? record : null)
}

/** Writes a record that would also happen by itself; false if it is another one. */
export function writeByItself(coder: Coder, scene: CodecState, record: WorldRecord): boolean {
  // The message that is due next may be for a crashed server.
  if (record.type !== 'step' || nextDue(scene.world).who !== record.server) return false
  if (!isSame(happeningNext(scene), record)) return false
  coder.count(byItself)
  return true
}

/** The step that comes next if nobody does anything and every thread is on time. */
function happeningNext(scene: CodecState): WorldRecord {
  const { who, isTimer } = nextDue(scene.world)
  const slot = who === null ? undefined : slotOf(scene.world, who)
  if (slot === undefined) throw new CodecError('no event is due')
  return codeStep(asExpected, scene, slot, isTimer ? 'wake' : 'first', null)
}

/** Writes a complete record, which `codeRecord` can read. */
export function writeAsJson(coder: Coder, record: WorldRecord): void {
  coder.count(json)
  coder.text(JSON.stringify(packed(record)))
}

function readJson(text: string): WorldRecord {
  const read = readRecord(parsedObject(text))
  if (read === null) throw new CodecError('invalid record')
  return read
}

/** Records of steps begin at this number. Smaller numbers are the other types. */
const steps = 32
const json = 0
/** From version 3 on: the record is the one that happens by itself. */
const byItself = 31
const others = [
  'boot',
  'discard',
  'freeze',
  'thaw',
  'clock',
  'clientBoot',
  'crash',
  'newServer',
  'hold',
  'release',
  'duplicate',
  'advance',
  'setDisk',
  'links',
  'speed',
  'options',
  'skip',
  'skipWithVotes',
] as const

function headOf(scene: CodecState, record: WorldRecord): number {
  if (record.type === 'step' || record.type === 'hash' || record.type === 'clientStep') {
    const who = record.type === 'clientStep' ? record.client : record.server
    const place = peersOf(scene.world).indexOf(who)
    return steps + place * shapes.length + shapes.indexOf(shapeOf(scene, record))
  }
  const hasVotes = record.type === 'skip' && record.servers.some(({ hardState }) => hardState)
  const wanted = hasVotes ? 'skipWithVotes' : record.type
  // A type that is not in the list has number 0, for JSON.
  return 1 + others.findIndex((type) => type === wanted)
}

function peersOf({ servers, clients }: World): readonly Peer[] {
  return [...Object.keys(servers).map(serverId), ...Object.keys(clients).map(clientId)]
}

function slotOf({ servers }: World, who: Peer): ServerSlot | undefined {
  return Object.values(servers).find(({ id }) => id === who)
}

function codeOther(
  coder: Coder,
  world: World,
  head: number,
  record: WorldRecord | null,
): WorldRecord {
  if (head === json) return readJson(coder.text(null))
  const type = others[head - 1]
  if (type === undefined) throw new CodecError('unknown record type')
  const same = <T extends WorldRecord['type']>(wanted: T) =>
    record?.type === wanted ? (record as Extract<WorldRecord, { readonly type: T }>) : null
  const given = record !== null && 'at' in record ? record.at : null
  const at = micros(coder.near(given, world.at))
  switch (type) {
    case 'boot':
      return codeBoot(coder, world, at, same(type))
    case 'discard': {
      const reason = coder.oneOf(same(type)?.reason ?? null, reasons)
      return { type, message: codeMessage(coder, world, same(type)?.message ?? null), at, reason }
    }
    case 'freeze':
    case 'thaw':
      return { type, server: codeServer(coder, world, same(type)?.server ?? null), at }
    case 'clock': {
      const server = codeServer(coder, world, same(type)?.server ?? null)
      const now = micros(coder.near(same(type)?.now ?? null, at))
      const ratePerMille = coder.count(same(type)?.ratePerMille ?? null)
      return { type, server, at, now, ratePerMille }
    }
    case 'clientBoot':
      return codeClientBoot(coder, world, at, same(type))
    case 'crash': {
      const server = codeServer(coder, world, same(type)?.server ?? null)
      const { incarnation, server: state } = knownSlot(world, server)
      const lastN = coder.near(same(type)?.lastN ?? null, state?.n ?? 0)
      return { type, server, incarnation, lastN, at, failure: null, fault: null }
    }
    case 'newServer':
      return { type, server: serverId(coder.text(same(type)?.server ?? null)), at }
    case 'hold':
    case 'release':
      return { type, message: codeMessage(coder, world, same(type)?.message ?? null), at }
    case 'duplicate': {
      const message = codeMessage(coder, world, same(type)?.message ?? null)
      return { type, message, copy: codeCopy(coder, message, same(type)?.copy ?? null), at }
    }
    case 'skip':
    case 'skipWithVotes':
      return codeSkip(coder, world, at, same('skip'), type === 'skipWithVotes')
    case 'advance':
      return { type, at }
    case 'setDisk':
      return { type, disk: coder.oneOf(same(type)?.disk ?? null, ['auto', 'hand']), at }
    case 'links':
      return { type, links: codeLinks(coder, world, same(type)?.links ?? null), at }
    case 'speed':
      return { type, perMille: coder.count(same(type)?.perMille ?? null), at }
    case 'options': {
      const options = coder.changes(same(type)?.options ?? null, world.options)
      return { type, options, rules: coder.changes(same(type)?.rules ?? null, world.rules), at }
    }
    default:
      return unreachable(type)
  }
}

const reasons: readonly DiscardReason[] = [
  'cut',
  'down',
  'byHand',
  'olderIncarnation',
  'malformed',
  'overloaded',
]

function codeBoot(
  coder: Coder,
  world: World,
  at: BootReport['at'],
  boot: BootReport | null,
): BootReport {
  const server = codeServer(coder, world, boot?.server ?? null)
  const slot = knownSlot(world, server)
  const { voters, clock, disk: known } = slot
  const incarnation = slot.incarnation + 1
  const now = micros(coder.count(boot?.now ?? null))
  const serial = coder.near(boot?.serial ?? null, known.serial)
  const isEmpty = boot === null ? null : isSame(boot.disk, emptyDisk) ? 1 : 0
  const disk = coder.count(isEmpty) === 1 ? emptyDisk : null
  const seed = coder.near(boot?.seed ?? null, seedOf(world.header.seed, `${server}.${incarnation}`))
  const links = coder.near(boot?.links ?? null, world.links.version)
  const { ratePerMille } = clock
  const { options, rules } = world
  const found = { serial, disk, seed, links, options, rules }
  return { type: 'boot', server, incarnation, at, now, voters, ratePerMille, ...found }
}

function codeClientBoot(
  coder: Coder,
  world: World,
  at: ClientBootReport['at'],
  boot: ClientBootReport | null,
): ClientBootReport {
  const client = clientId(coder.text(boot?.client ?? null))
  const options = coder.changes(boot?.options ?? null, formatDefaults.clientOptions)
  const seed = coder.near(boot?.seed ?? null, seedOf(world.header.seed, client))
  const links = coder.near(boot?.links ?? null, world.links.version)
  const servers = Object.keys(world.servers).map(serverId)
  return { type: 'clientBoot', client, at, servers, options, seed, links }
}

/** The id of a copy is that of its message with another number at its end. */
function codeCopy(coder: Coder, message: MessageId, copy: MessageId | null): MessageId {
  const stem = message.slice(0, message.lastIndexOf('+') + 1)
  const number = coder.count(copy === null ? null : Number(copy.slice(stem.length)))
  return `${stem}${number}` as MessageId
}

function codeServer(coder: Coder, { servers }: World, id: ServerId | null): ServerId {
  return coder.oneOf(id, Object.keys(servers).map(serverId))
}

/** A message in flight, as its position among all of them. */
function codeMessage(coder: Coder, world: World, id: MessageId | null): MessageId {
  const all = waitingFor(world, null).map((flying) => flying.id)
  return coder.oneOf(id, all)
}

function knownSlot(world: World, id: ServerId): ServerSlot {
  const slot = world.servers[id]
  if (slot === undefined) throw new CodecError(`${id} is not in the world`)
  return slot
}

function codeLinks(coder: Coder, { links }: World, given: LinkRules | null): LinkRules {
  const version = coder.near(given?.version ?? null, links.version + 1)
  return coder.changes(given, { ...links, version })
}
