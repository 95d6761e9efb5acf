import { assert } from '../lib/assert'
import { digest } from '../lib/digest'
import { take } from '../lib/persistent-map'
import { reasonOf } from '../lib/reason-of'
import type { Micros, ServerId } from '../raft/index'
import { bootServer } from '../server/boot'
import { emptyDisk, type Disk } from '../server/disk'
import { applyDiskFault, normalDisk, type DiskSetting } from '../server/disk-fault'
import type { DoneStep } from '../server/host-options'
import { post } from '../server/links'
import type { BootReport, HashReport, StepReport } from '../server/report'
import type { Server } from '../server/server'
import { step, type Input, type Step } from '../server/step'
import { quietly, withSlot, type Applied } from './applied'
import { laterCommitted, noteCommitted } from './committed'
import { sendAll, stray } from './flight'
import { writtenBy } from './last-write'
import type { CrashRecord, HardState, SkipRecord } from './record'
import type { DraftWorld, InFlight, ServerSlot, World } from './world'

/** Runs a server's step with the recorded inputs, unless its result is known. */
export function applyStep(world: DraftWorld, record: StepReport, done?: DoneStep): Applied {
  const slot = world.servers[record.server]
  if (slot === undefined || slot.server === null) {
    return quietly(world, `${record.server} took step ${record.n} while it was not running`)
  }
  if (slot.incarnation !== record.incarnation || slot.server.n + 1 !== record.n) {
    const expected = `${slot.incarnation}/${slot.server.n + 1}`
    return quietly(
      world,
      `${record.server} took step ${record.incarnation}/${record.n}, not ${expected}`,
    )
  }
  const taken: InFlight[] = []
  let { inFlight } = world
  for (const input of record.inputs) {
    if (input.type !== 'receive') continue
    const landed = take(inFlight, input.message)
    if (landed.taken === undefined) {
      return quietly(world, `${record.server} received ${input.message}, which is not in flight`)
    }
    inFlight = landed.rest
    taken.push(landed.taken)
  }

  const stepped = done ?? stepOrWhy(slot.server, record.now, inputsOf(record, taken))
  if (typeof stepped === 'string') {
    const failed = withSlot({ ...world, inFlight }, record.server, { failure: stepped })
    return { ...quietly(failed), taken }
  }
  const { server, messages, decisions } = stepped
  const { server: peer, incarnation, n, at } = record
  const links = world.linkHistory[server.links] ?? world.links
  const sender = { peer, incarnation, n, at, links, runSeed: world.header.seed }
  world.inFlight = inFlight
  const { sent, lost } = sendAll(world, at, done?.posted ?? post(sender, messages))
  storeStep(world, slot, record, stepped)
  return { world, decisions, sent, lost, taken, settled: [], divergence: null }
}

/** Puts the server and its disk after a step into the world. */
export function storeStep(
  world: DraftWorld,
  slot: ServerSlot,
  { inputs }: StepReport,
  { server, write }: Pick<Step, 'server' | 'write'>,
): void {
  let { disk, writing } = slot
  if (inputs[0]?.type === 'stored' && writing !== null) [disk, writing] = [writing, null]
  if (write !== null) writing = writtenBy(diskAfter(server, write.serial), write, disk.log)
  const servers: Record<ServerId, ServerSlot> = { ...world.servers }
  servers[slot.id] = slotAfter(slot, server, disk, writing)
  world.servers = servers
  world.committed = laterCommitted(world.committed, server)
}

/**
 * Starts a server from the last write that its disk held: the last completed one, or the one in progress at
 * the crash.
 */
export function applyBoot(world: World, record: BootReport): Applied {
  const slot = world.servers[record.server]
  if (slot === undefined) return quietly(world, `${record.server} is not a server of this run`)
  if (slot.server !== null || record.incarnation <= slot.incarnation) {
    const before = `${slot.incarnation} ${slot.server === null ? 'ended' : 'was running'}`
    return quietly(world, `${record.server} started as ${record.incarnation} when ${before}`)
  }
  const disk = record.disk ?? landedDisk(slot, record.serial)
  if (disk === null) {
    const known = `write ${slot.disk.serial}${slot.writing === null ? '' : ` or ${slot.writing.serial}`}`
    return quietly(world, `${record.server} found write ${record.serial} on its disk, not ${known}`)
  }
  const { incarnation, now } = record
  const server = bootServer({ ...record, id: slot.id, disk })
  const clock = { since: record.at, own: now, ratePerMille: record.ratePerMille }
  const inFlight = stray(world, slot.id)
  const change: Partial<ServerSlot> = {
    incarnation,
    status: 'up',
    server,
    disk,
    writing: null,
    clock,
    failure: null,
    fault: null,
    ...(record.dropped !== undefined && { dropped: { incarnation, text: record.dropped } }),
  }
  return quietly(noteCommitted(withSlot({ ...world, inFlight }, slot.id, change)))
}

/** Ends a server. Its memory is lost, and so are the messages on their way to it. */
export function applyCrash(world: World, record: CrashRecord): Applied {
  const inFlight = stray(world, record.server)
  const { failure, fault } = record
  const change = { status: 'down', server: null, failure, fault } as const
  const crashed = withSlot({ ...world, inFlight }, record.server, change)
  return quietly(withDiskSetting(crashed, record.server, normalDisk))
}

/** The slot of a normal disk has no such field, because recordings hold the hash of every field. */
export function withDiskSetting(
  world: World,
  id: ServerId,
  { delayMs, isFull }: DiskSetting,
): World {
  const slot = world.servers[id]
  if (slot === undefined) return world
  const { diskSetting: _, ...normal } = slot
  const changed = isFull || delayMs > 0 ? { ...normal, diskSetting: { delayMs, isFull } } : normal
  return { ...world, servers: { ...world.servers, [id]: changed } }
}

/** Moves the servers to the end of a stretch that was left out, and compares them with those of the whole run. */
export function applySkip(before: World, record: SkipRecord): Applied {
  let world = { ...before, placed: record.placed }
  for (const { id, n, role, random, hardState } of record.servers) {
    const server = world.servers[id]?.server
    if (server == null || (server.raft.role.type === 'leader') !== (role.type === 'leader'))
      return quietly(before, `${id} changes its role in a stretch that is left out`)
    world = withSlot(world, id, {
      server: { ...server, n, raft: { ...server.raft, role, random } },
    })
    if (hardState !== undefined) world = withHardState(world, id, hardState)
  }
  const isSame = digest(world.servers) === record.hash
  return quietly(world, isSame ? null : 'the servers differ after a stretch that is left out')
}

/** A server after a completed write of its term and its vote. */
function withHardState(world: World, id: ServerId, hardState: HardState): World {
  const slot = world.servers[id]
  if (slot?.server == null) return world
  const { serial, currentTerm, votedFor } = hardState
  const raft = { ...slot.server.raft, currentTerm, votedFor }
  const write = { compaction: null, change: null }
  return withSlot(world, id, {
    server: { ...slot.server, raft, lastSerial: serial },
    disk: writtenBy({ ...slot.disk, ...hardState }, write, slot.disk.log),
  })
}

/** Compares the server's own digest with that of the fold. */
export function applyHash(world: World, record: HashReport): Applied {
  const server = world.servers[record.server]?.server ?? null
  if (server === null || server.incarnation !== record.incarnation || server.n !== record.n) {
    return quietly(
      world,
      `${record.server} hashed step ${record.incarnation}/${record.n} out of turn`,
    )
  }
  const isSame = digest(server) === record.hash
  return quietly(
    world,
    isSame
      ? null
      : `${record.server} differs from its recording after step ${record.incarnation}/${record.n}`,
  )
}

function slotAfter(slot: ServerSlot, server: Server, disk: Disk, writing: Disk | null): ServerSlot {
  const after = {
    id: slot.id,
    voters: slot.voters,
    incarnation: slot.incarnation,
    status: slot.status,
    server,
    disk,
    writing,
    clock: slot.clock,
    failure: server.failure,
    fault: slot.fault,
  }
  const hasMore = slot.dropped !== undefined || slot.diskSetting !== undefined
  return hasMore ? { ...slot, ...after } : after
}

/** The inputs of a recorded step, with the messages that it received. */
export function inputsOf({ inputs }: StepReport, taken: readonly InFlight[]): readonly Input[] {
  const messages = taken.values()
  return inputs.map((input) => {
    if (input.type !== 'receive') return input
    const next = messages.next()
    assert(next.done !== true, 'every message was taken out of flight')
    return { type: 'receive', message: next.value.message }
  })
}

/**
 * Returns the message if the step throws. The same exception ended the server's own thread, so a crash record
 * follows.
 */
function stepOrWhy(server: Server, now: Micros, inputs: readonly Input[]): Step | string {
  try {
    return step(server, now, inputs)
  } catch (error) {
    return reasonOf(error)
  }
}

/**
 * The disk that holds the writes through this serial number, after the faults while its server was down. null
 * if it can't be known. Serial 0 always means an empty disk, since the user may clear the site's data at any
 * time.
 */
function landedDisk({ disk, writing, fault }: ServerSlot, serial: number): Disk | null {
  if (serial === 0) return emptyDisk
  const known = writing === null ? [disk] : [disk, writing]
  const suffered = known.map((each) => (fault === null ? each : applyDiskFault(each, fault)))
  return suffered.find((each) => each?.serial === serial) ?? null
}

/** The content of the disk once the write in this state has completed. */
function diskAfter(server: Server, serial: number): Disk {
  const { currentTerm, votedFor, log, snapshot } = server.raft
  return { serial, currentTerm, votedFor, log, snapshot }
}
