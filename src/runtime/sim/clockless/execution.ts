import type { FoldedRecord } from '../../../core/invariants/checker'
import { encodeCommand } from '../../../core/kv/command'
import { unreachable } from '../../../core/lib/assert'
import { emptyMap } from '../../../core/lib/persistent-map'
import { seedOf } from '../../../core/lib/seed-of'
import { micros, runningTimers, type Micros, type ServerId } from '../../../core/raft/index'
import { missedBy } from '../../../core/server/catch-up'
import { normalDisk } from '../../../core/server/disk-fault'
import { defaultLinks, isServer } from '../../../core/server/links'
import { messageId, type ClientId, type ClientResponse } from '../../../core/server/messages'
import { ownTime, worldTime } from '../../../core/server/own-clock'
import type { RecordedInput, StepReport } from '../../../core/server/report'
import { step, type Input } from '../../../core/server/step'
import { apply } from '../../../core/world/apply'
import { storeStep } from '../../../core/world/apply-server'
import { diskOf } from '../../../core/world/disk-of'
import { flightsOf } from '../../../core/world/flight'
import type { WorldRecord } from '../../../core/world/record'
import { draftOf, type InFlight, type ServerSlot, type World } from '../../../core/world/world'
import type { FuzzMove, MoveInput, Receive, Write } from './moves'

/**
 * A clockless run under way. It calls the pure `step` directly. Messages are not in the world but in `sent`,
 * where they stay for ever, so each can arrive at any later moment, any number of times.
 */
export interface Execution {
  world: World
  /** Every message to a server, in the order of sending. */
  readonly sent: { readonly receive: Receive; readonly flying: InFlight }[]
  /** Without the copies of messages; `recordingOf` adds them. */
  readonly records: WorldRecord[]
  readonly sessions: Map<ClientId, string>
  /** The command of each write, by its serial number. */
  readonly commands: Map<number, string>
  moveId: FuzzMove['id']
  /** How often `step` was called. */
  steps: number
  readonly watch: (folded: FoldedRecord) => void
}

/** Begins in any world. Its messages in flight count as sent, and its own clients take no more steps. */
export function newExecution(first: World, watch: Execution['watch']): Execution {
  const execution: Execution = {
    world: { ...first, inFlight: emptyMap() },
    sent: [],
    records: [],
    sessions: new Map(),
    commands: new Map(),
    moveId: -1,
    steps: 0,
    watch,
  }
  for (const flying of flightsOf(first)) send(execution, flying)
  return execution
}

/** Pauses time, repairs links and full disks, and thaws servers, since from here on the schedule alone decides what is late or lost. */
export function takeControl(execution: Execution): void {
  pause(execution)
  const { at, links, servers } = execution.world
  if (links !== defaultLinks)
    fold(execution, { type: 'links', links: { ...defaultLinks, version: links.version + 1 }, at })
  for (const slot of Object.values(servers)) {
    if (slot.diskSetting?.isFull === true)
      fold(execution, { type: 'disk', server: slot.id, ...normalDisk, at })
    if (slot.status === 'frozen') fold(execution, { type: 'thaw', server: slot.id, at })
    if (slot.status === 'starting') boot(execution, slot, false)
    else if (slot.server?.failure != null) crash(execution, slot)
    else announceSettings(execution, slot.id)
  }
}

export function pause(execution: Execution): void {
  const { at, perMille } = execution.world
  if (perMille !== 0) fold(execution, { type: 'speed', perMille: 0, at })
}

/** Lets time pass without firing a timer. */
export function advanceTo(execution: Execution, at: Micros): void {
  if (at > execution.world.at) fold(execution, { type: 'advance', at })
}

/** Carries out a move, as far as it is possible. Throws if `step` does. */
export function execute(execution: Execution, move: FuzzMove): void {
  const { servers, options, rules, at } = execution.world
  execution.moveId = move.id
  if (move.type === 'configure') {
    fold(execution, { type: 'options', options: { ...options, ...move.options }, rules, at })
    for (const { id } of Object.values(servers)) announceSettings(execution, id)
    return
  }
  const slot = servers[move.server]
  if (slot === undefined) return
  if (move.type === 'crash') return crash(execution, slot)
  if (move.type === 'restart') return boot(execution, slot, move.keepsWrite)
  if (slot.server === null) return
  const batch: BatchInput[] = []
  for (const input of move.inputs) {
    const resolved = resolve(execution, slot.id, input)
    if (resolved !== null) batch.push(resolved)
  }
  takeStep(execution, slot.id, batch, timeOf(move.inputs, slot, at))
  while (!move.defersWrite && execution.world.servers[slot.id]?.server?.writing != null)
    takeStep(execution, slot.id, [], execution.world.at)
}

/**
 * Timers may fire however late, but not early: time jumps to the deadline. That is all that leases assume, so
 * their reads can be judged.
 */
function timeOf(
  inputs: readonly MoveInput[],
  { server, clock }: ServerSlot,
  earliest: Micros,
): Micros {
  let at: number = earliest
  for (const input of inputs) {
    if (input.type !== 'timeout' || server === null) continue
    const running = runningTimers(server.raft).find(({ timer }) => timer === input.timer)
    if (running !== undefined) at = Math.max(at, worldTime(clock, running.deadline))
  }
  return micros(at)
}

type BatchInput = InFlight | Exclude<Input, { readonly type: 'receive' }>

function resolve(execution: Execution, to: ServerId, input: MoveInput): BatchInput | null {
  switch (input.type) {
    case 'receive':
      return findMessage(execution, input)
    case 'timeout':
    case 'ask':
      return input
    case 'read': {
      const { client: from, serial, key, mode } = input
      return {
        type: 'ask',
        ask: { type: 'request', request: { type: 'ClientRead', from, to, serial, key, mode } },
      }
    }
    case 'register':
      return request(input.client, to, 0, encodeCommand({ ...input, serial: 0, lowest: 0 }))
    case 'write': {
      const command = commandOf(execution, input)
      return command === null ? null : request(input.client, to, input.serial, command)
    }
    default:
      return unreachable(input)
  }
}

function request(from: ClientId, to: ServerId, serial: number, command: string): BatchInput {
  return {
    type: 'ask',
    ask: { type: 'request', request: { type: 'ClientRequest', from, to, serial, command } },
  }
}

/** A client gives up on a write after this many moves, so that its session may forget the reply. */
const serialWindow = 100

function commandOf({ commands, sessions }: Execution, write: Write): string | null {
  const { serial, operation } = write
  const client = sessions.get(write.client)
  if (client !== undefined && !commands.has(serial)) {
    const lowest = Math.max(0, serial - serialWindow)
    commands.set(serial, encodeCommand({ type: 'operation', client, serial, lowest, operation }))
  }
  return commands.get(serial) ?? null
}

function findMessage({ sent }: Execution, wanted: Receive): InFlight | null {
  const isAlike = ({ from, to, messageType }: Receive) =>
    from === wanted.from && to === wanted.to && messageType === wanted.messageType
  const hinted = sent[wanted.index]
  if (hinted?.receive.sentBy === wanted.sentBy && isAlike(hinted.receive)) return hinted.flying
  const found = sent.findLast(({ receive }) => receive.sentBy <= wanted.sentBy && isAlike(receive))
  return found?.flying ?? null
}

/** What `apply` does with a step, without the cost of keeping messages in the world. */
function takeStep(execution: Execution, id: ServerId, batch: BatchInput[], at: Micros): void {
  const slot = execution.world.servers[id]
  if (slot?.server == null) return
  const { writing, incarnation } = slot.server
  if (writing !== null) batch.unshift({ type: 'stored', serial: writing.serial })
  if (batch.length === 0) return
  const inputs: Input[] = []
  const recorded: RecordedInput[] = []
  const taken: InFlight[] = []
  for (const input of batch) {
    const isMessage = 'message' in input
    inputs.push(isMessage ? { type: 'receive', message: input.message } : input)
    recorded.push(isMessage ? { type: 'receive', message: input.id } : input)
    if (isMessage) taken.push(input)
  }
  const n = slot.server.n + 1
  const now = ownTime(slot.clock, at)
  const record: StepReport = { type: 'step', server: id, incarnation, n, at, now, inputs: recorded }
  execution.records.push(record)
  execution.steps++
  const stepped = step(slot.server, now, inputs)
  const world = (execution.world = draftOf(execution.world))
  world.count++
  world.at = at
  storeStep(world, slot, record, stepped)
  const sent = stepped.messages.map((message, k): InFlight => ({
    id: messageId(id, incarnation, n, k, 0),
    message,
    from: id,
    to: message.to,
    sentAt: at,
    due: at,
    isStray: false,
    isHeld: false,
    place: 0,
    digest: 0,
  }))
  for (const flying of sent) send(execution, flying)
  const { decisions } = stepped
  execution.watch({
    record,
    applied: { world, decisions, sent, lost: [], taken, settled: [], divergence: null },
  })
}

function send(execution: Execution, flying: InFlight): void {
  const { sent, moveId: sentBy } = execution
  const { from, to, message } = flying
  if (message.type === 'ClientResponse') return updateSession(execution, message)
  if (!isServer(to)) return
  sent.push({
    flying,
    receive: { type: 'receive', index: sent.length, sentBy, messageType: message.type, from, to },
  })
}

function updateSession({ sessions }: Execution, { to, serial, outcome }: ClientResponse): void {
  if (outcome.type !== 'done') return
  const { reply } = outcome
  if (reply.type === 'expired') sessions.delete(to)
  else if (serial === 0 && reply.type === 'ok' && reply.value !== null)
    sessions.set(to, reply.value)
}

function announceSettings(execution: Execution, id: ServerId): void {
  const { world } = execution
  const server = world.servers[id]?.server
  const missed = server == null ? [] : missedBy(server, world)
  if (missed.length > 0) takeStep(execution, id, [...missed], world.at)
}

function crash(execution: Execution, { id, server, incarnation }: ServerSlot): void {
  if (server === null) return
  const { n: lastN, failure } = server
  fold(execution, {
    type: 'crash',
    server: id,
    incarnation,
    lastN,
    at: execution.world.at,
    failure,
    fault: null,
  })
}

function boot(execution: Execution, slot: ServerSlot, keepsWrite: boolean): void {
  if (slot.server !== null) return
  const { at, options, rules, links, header } = execution.world
  const { id, voters, fault, writing } = slot
  const incarnation = slot.incarnation + 1
  const disk = keepsWrite && fault === null && writing !== null ? writing : diskOf(slot)
  fold(execution, {
    type: 'boot',
    server: id,
    incarnation,
    at,
    now: micros(0),
    voters,
    ratePerMille: 1000,
    serial: disk.serial,
    disk: fault === null ? null : disk,
    seed: seedOf(header.seed, `${id}.${incarnation}`),
    links: links.version,
    options,
    rules,
  })
}

function fold(execution: Execution, record: WorldRecord): void {
  const applied = apply(execution.world, record)
  execution.world = applied.world
  execution.records.push(record)
  execution.watch({ record, applied })
}
