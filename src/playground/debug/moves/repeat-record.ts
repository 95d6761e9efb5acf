import { changedFields } from '../../../core/lib/changed-fields'
import type { ClientStepReport, RecordedClientInput } from '../../../core/client/report'
import { unreachable } from '../../../core/lib/assert'
import { digest } from '../../../core/lib/digest'
import { entries, get } from '../../../core/lib/persistent-map'
import type { Micros, Timer } from '../../../core/raft/index'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import { isServer, ruleOf, type LinkRules } from '../../../core/server/links'
import { lossIn } from '../../../core/world/next-events'
import type { MessageId } from '../../../core/server/messages'
import { ownTime } from '../../../core/server/own-clock'
import type {
  BootReport,
  DiscardReport,
  RecordedInput,
  StepReport,
} from '../../../core/server/report'
import type { Server } from '../../../core/server/server'
import { applySkip } from '../../../core/world/apply-server'
import type {
  DuplicateRecord,
  HandledRecord,
  SkippedServer,
  SkipRecord,
  WorldRecord,
} from '../../../core/world/record'
import type { ReplayedStep } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { InFlight, ServerSlot, World } from '../../../core/world/world'
import { diskFull } from '../../../runtime/adapters/disk/storage-faulty'
import { leftBy } from '../../../runtime/cluster/host-start'
import { changeLinks, isLinkRequest, type LinkRequest } from '../../../runtime/cluster/links-change'
import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'

/** An event of one run, about to happen in another. */
export interface Repetition {
  readonly step: ReplayedStep
  /** The world of the other run. */
  readonly world: World
  readonly at: Micros
  /** Is told what can't be repeated, and why. Without a request, that is the whole event. */
  readonly skip: (why: string, request?: Request) => void
}

/** The records that repeat an event in another run. If both runs are in the same state, that is its own record. */
export function repeatRecord(again: Repetition): readonly WorldRecord[] {
  const { step, world, at } = again
  const { record, before } = step
  switch (record.type) {
    case 'hash':
      return []
    case 'step':
      return whileRunning(again, record.server, (slot) => repeatStep(again, record, slot))
    case 'clientStep':
      return [clientStepOf(again, record.client, repeatClientInputs(again, record))]
    case 'boot':
    case 'refused':
      return repeatStart(again, record)
    case 'crash':
      return whileRunning(again, record.server, ({ incarnation, server, failure }) => {
        const hasLostItsCause = before.servers[record.server]?.failure != null && failure === null
        return hasLostItsCause ? [] : [{ ...record, incarnation, lastN: server?.n ?? 0, at }]
      })
    case 'freeze':
    case 'thaw':
    case 'disk':
      return whileRunning(again, record.server, () => [{ ...record, at }])
    case 'clock':
      return whileRunning(again, record.server, ({ clock }) => [
        { ...record, at, now: ownTime(clock, at) },
      ])
    case 'discard':
    case 'hold':
    case 'release':
    case 'duplicate':
      return repeatHandling(again, record)
    case 'links': {
      const changes = requestsIn(step, before).filter(isLinkRequest)
      const links = isSame(before.links, world.links)
        ? record.links
        : changes.reduce(
            (now, each) => changeLinks(now, ownChange(each, before.links, now)),
            world.links,
          )
      return [{ ...record, links: { ...links, version: record.links.version }, at }]
    }
    case 'options': {
      const options = { ...world.options, ...changedFields(before.options, record.options) }
      const rules = { ...world.rules, ...changedFields(before.rules, record.rules) }
      return [{ ...record, options, rules, at }]
    }
    case 'skip':
      return repeatGap(again, record)
    case 'advance':
    case 'clientBoot':
    case 'newServer':
    case 'setDisk':
    case 'speed':
      return [{ ...record, at }]
    default:
      return unreachable(record)
  }
}

/** A request has a link's whole rule. Only what it has changed is repeated, or a new delay would bring back an old loss. */
function ownChange(request: LinkRequest, before: LinkRules, now: LinkRules): LinkRequest {
  if (request.type !== 'link' || request.rule === null) return request
  const { which, rule } = request
  const ruleIn = (links: LinkRules) =>
    which.type === 'one' ? ruleOf(links, which.from, which.to) : links[which.type]
  const changed = changedFields(ruleIn(before), rule)
  // Both ends of a delay go together, so that they stay in order.
  const { delayMinMs, delayMaxMs } =
    'delayMinMs' in changed || 'delayMaxMs' in changed ? rule : ruleIn(now)
  return { ...request, rule: { ...ruleIn(now), ...changed, delayMinMs, delayMaxMs } }
}

function repeatGap({ step, world, at, skip }: Repetition, gap: SkipRecord): readonly WorldRecord[] {
  const { record, isWhole } = repeatSkip(gap, step.before, world)
  if (!isWhole)
    skip('this recording leaves that time out, so the servers that differ now do nothing in it.', {
      type: 'advance',
      ms: Math.round((gap.at - step.before.at) / 1000),
    })
  return [{ ...record, at }]
}

function repeatHandling(
  again: Repetition,
  record: DiscardReport | HandledRecord | DuplicateRecord,
): readonly WorldRecord[] {
  const { step, world, at, skip } = again
  const { before } = step
  const flying = counterpartOf(again, record.message)
  if (flying === null) {
    if (get(before.inFlight, record.message) !== undefined) skip(noMessage)
    return []
  }
  const message = flying.id
  if (record.type === 'duplicate')
    return [{ ...record, message, copy: copyOf(message, record.copy), at }]
  if (record.type === 'discard') {
    // A message arrives after all if a fault has lost it, and this run doesn't have that fault.
    const loss = lossIn(before, flying)
    const wasLostByFault = loss !== null && ['cut', 'down', loss].includes(record.reason)
    if (wasLostByFault && lossIn(world, flying) === null) return deliver(again, flying)
  }
  return [{ ...record, message, at }]
}

const noMessage = 'there is no such message in flight.'

const isSame = (a: unknown, b: unknown): boolean => digest(a) === digest(b)

function whileRunning(
  { world, skip }: Repetition,
  id: ServerSlot['id'],
  repeat: (slot: ServerSlot) => readonly WorldRecord[],
): readonly WorldRecord[] {
  const slot = world.servers[id]
  if (slot?.server != null) return repeat(slot)
  skip(slot === undefined ? `There is no server ${id}.` : `${id} has crashed.`)
  return []
}

function repeatStep(
  again: Repetition,
  record: StepReport,
  slot: ServerSlot,
): readonly WorldRecord[] {
  const { step, world, at, skip } = again
  const was = step.before.servers[slot.id]
  if (slot.status === 'frozen' && was?.status !== 'frozen') {
    skip(`${slot.id} is frozen.`)
    return []
  }
  const received = new Set<MessageId>()
  const inputs = record.inputs.flatMap((input): readonly RecordedInput[] => {
    switch (input.type) {
      case 'receive':
        return repeatReceive(again, input.message, received)
      case 'wake':
        // Timeouts are drawn at random, so the recorded ones fire even if this run has drawn others.
        if (isSame(was?.server?.raft.role, slot.server?.raft.role)) return [input]
        return requestsIn(step, step.before).flatMap((request) =>
          request.type === 'timeout' && mayFire(request.timer, slot, at)
            ? { type: 'timeout', timer: request.timer }
            : [],
        )
      case 'links':
        return input.version in world.linkHistory ? [input] : []
      case 'configure':
        return [
          {
            ...input,
            options: { ...input.options, ...changedFields(step.before.options, world.options) },
            rules: { ...input.rules, ...changedFields(step.before.rules, world.rules) },
          },
        ]
      case 'ask':
        return input.ask.type === 'addServer' && !(input.ask.server in world.servers) ? [] : [input]
      case 'stored':
      case 'storeFailed':
        return []
      default:
        return [input]
    }
  })
  // Older recordings have a full disk only as its failed write.
  const isFull = isSame(was?.diskSetting, slot.diskSetting)
    ? record.inputs[0]?.type === 'storeFailed'
    : slot.diskSetting?.isFull === true
  return [stepOf(slot, at, [...newRules(again, slot), ...inputs], isFull)]
}

/** A server takes over a rule that only this run has switched with its next step, so that its steps keep their numbers. */
function newRules({ step, world }: Repetition, { server }: ServerSlot): readonly RecordedInput[] {
  if (server === null || step.before.rules === world.rules) return []
  const { options, rules: own } = server.raft
  const rules = { ...own, ...changedFields(step.before.rules, world.rules) }
  return isSame(rules, own) ? [] : [{ type: 'configure', options, rules }]
}

/** An election timer that was started less than the shortest timeout ago can't have run out. */
export function mayFire(timer: Timer, { server, clock }: ServerSlot, at: Micros): boolean {
  if (timer !== 'election' || server === null) return true
  const { role, options } = server.raft
  if (role.type === 'leader') return false
  const startedAt = role.electionDeadline - role.electionTimeout
  return (
    ownTime(clock, at) >= Math.min(role.electionDeadline, startedAt + options.electionTimeoutMin)
  )
}

/**
 * A server's next step. It completes the write in progress first, as every step must. A step without inputs is still
 * taken, because its number decides which later messages a lossy link loses.
 */
export function stepOf(
  { id, incarnation, server, clock, diskSetting }: ServerSlot,
  at: Micros,
  given: readonly RecordedInput[],
  isFull = diskSetting?.isFull === true,
): StepReport {
  const inputs = [...given]
  const serial = server?.writing?.serial
  if (serial !== undefined)
    inputs.unshift(
      isFull ? { type: 'storeFailed', serial, reason: diskFull } : { type: 'stored', serial },
    )
  const n = (server?.n ?? 0) + 1
  return { type: 'step', server: id, incarnation, n, at, now: ownTime(clock, at), inputs }
}

/** The crash of a server whose write has failed only in this run, and not in the `first` one. */
export function crashAfterFailure(
  { id, incarnation, server, failure }: ServerSlot,
  first: World,
  at: Micros,
): WorldRecord | null {
  if (server === null || failure === null || first.servers[id]?.failure != null) return null
  return { type: 'crash', server: id, incarnation, lastN: server.n, at, failure, fault: null }
}

function repeatClientInputs(
  again: Repetition,
  { inputs }: ClientStepReport,
): readonly RecordedClientInput[] {
  const { servers, linkHistory } = again.world
  const received = new Set<MessageId>()
  return inputs.flatMap((input): readonly RecordedClientInput[] => {
    if (input.type === 'receive') return repeatReceive(again, input.message, received)
    if (input.type === 'links') return input.version in linkHistory ? [input] : []
    if (input.type !== 'servers') return [input]
    return [{ ...input, servers: input.servers.filter((id) => id in servers) }]
  })
}

export function clientStepOf(
  { world, at }: Pick<Repetition, 'world' | 'at'>,
  client: ClientStepReport['client'],
  inputs: readonly RecordedClientInput[],
): ClientStepReport {
  return { type: 'clientStep', client, n: (world.clients[client]?.n ?? 0) + 1, at, inputs }
}

/** `received` are the messages that the same step has taken so far. */
function repeatReceive(
  again: Repetition,
  id: MessageId,
  received: Set<MessageId>,
): readonly Extract<RecordedInput, { readonly type: 'receive' }>[] {
  const { step, world, skip } = again
  const flying = counterpartOf(again, id, received)
  const isCut =
    flying !== null && lossIn(world, flying) === 'cut' && lossIn(step.before, flying) !== 'cut'
  if (flying === null || isCut) {
    skip(isCut ? 'its link is cut.' : noMessage, { type: 'deliver', message: id })
    return []
  }
  received.add(flying.id)
  return [{ type: 'receive', message: flying.id }]
}

/** A message that the first run lost arrives in this one. */
export function deliver(again: Repetition, { id, to }: InFlight): readonly WorldRecord[] {
  const inputs = [{ type: 'receive', message: id }] as const
  if (!isServer(to)) return [clientStepOf(again, to, inputs)]
  return whileRunning(again, to, (slot) =>
    slot.status === 'frozen' ? [] : [stepOf(slot, again.at, inputs)],
  )
}

/**
 * A message of the first run in this one, where it may have another id. Among those of its type on its link, it is the
 * one with its id, or else with its content, or else the one that was sent at the nearest time.
 */
function counterpartOf(
  { step, world }: Repetition,
  id: MessageId,
  taken?: ReadonlySet<MessageId>,
): InFlight | null {
  const meant = get(step.before.inFlight, id)
  if (meant === undefined) return null
  const isAlike = (flying: InFlight): boolean =>
    flying.message.type === meant.message.type &&
    flying.from === meant.from &&
    flying.to === meant.to &&
    flying.isHeld === meant.isHeld &&
    !taken?.has(flying.id)
  const namesake = get(world.inFlight, id)
  if (namesake !== undefined && isAlike(namesake)) return namesake
  const distance = ({ sentAt }: InFlight): number => Math.abs(sentAt - meant.sentAt)
  const alike = Array.from(entries(world.inFlight), ([, flying]) => flying)
    .filter((flying) => isAlike(flying) && flying.isStray === meant.isStray)
    .sort((a, b) => distance(a) - distance(b) || a.place - b.place)
  return alike.find(({ message }) => isSame(message, meant.message)) ?? alike[0] ?? null
}

/** The id of a copy is that of its message with another number at its end. */
function copyOf(message: MessageId, copy: MessageId): MessageId {
  return `${message.slice(0, message.lastIndexOf('+'))}${copy.slice(copy.lastIndexOf('+'))}` as MessageId
}

function repeatStart(
  { step, world, at, skip }: Repetition,
  record: BootReport | Extract<WorldRecord, { readonly type: 'refused' }>,
): readonly WorldRecord[] {
  const [was, slot] = [step.before.servers[record.server], world.servers[record.server]]
  if (slot === undefined) return []
  const isSameDisk = isSame(
    [was?.disk, was?.writing, was?.fault],
    [slot.disk, slot.writing, slot.fault],
  )
  if (slot.server !== null || (!isSameDisk && isLeftToRecovery(slot.fault))) {
    skip(slot.server !== null ? `${slot.id} is running.` : 'its damaged disk has other bytes now.')
    return []
  }
  if (record.type === 'refused') return [{ ...record, at }]
  const hasLanded = was?.writing?.serial === record.serial
  const { serial } = leftBy((hasLanded ? slot.writing : null) ?? slot.disk, slot.fault)
  const { dropped: _, ...plain } = record
  const boot = isSameDisk ? record : { ...plain, serial, disk: null }
  const options = { ...record.options, ...changedFields(step.before.options, world.options) }
  const rules = { ...record.rules, ...changedFields(step.before.rules, world.rules) }
  return [{ ...boot, options, rules, at }]
}

/**
 * A quiet stretch of one run in another. A server that differs only in its timers and counters ends the stretch as it did
 * in the first run. Any other stays as it is, and then so does a leader, because it would count copies that aren't there.
 */
function repeatSkip(
  record: SkipRecord,
  before: World,
  world: World,
): { readonly record: SkipRecord; readonly isWhole: boolean } {
  const isAlike = (id: SkippedServer['id']): boolean =>
    substanceOf(before.servers[id]?.server) === substanceOf(world.servers[id]?.server)
  const isWhole = Object.values(world.servers).every(({ id }) => isAlike(id))
  const servers = record.servers.flatMap(({ hardState, ...skipped }): SkippedServer | [] => {
    const [was, is] = [before, world].map((each) => each.servers[skipped.id]?.server)
    const isRepeated = skipped.role.type === 'leader' ? isWhole : isAlike(skipped.id)
    if (was == null || is == null || !isRepeated) return []
    const moved = { ...skipped, n: skipped.n + is.n - was.n }
    if (hardState === undefined) return moved
    const serial = hardState.serial + is.lastSerial - was.lastSerial
    return { ...moved, hardState: { ...hardState, serial } }
  })
  const repeated = { ...record, servers, placed: record.placed + world.placed - before.placed }
  const hash = digest(applySkip(world, repeated).world.servers)
  return { record: { ...repeated, hash }, isWhole }
}

/** The hash of a server without its timers and counters. */
function substanceOf(server: Server | null | undefined): number | null {
  if (server == null) return null
  const raft = { ...server.raft, role: server.raft.role.type, random: null }
  return digest({ ...server, raft, n: null, lastSerial: null })
}
