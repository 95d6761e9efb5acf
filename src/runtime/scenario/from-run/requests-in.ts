import { changedFields } from '../../../core/lib/changed-fields'
import type { Submission } from '../../../core/client/client'
import type { ClientStepReport } from '../../../core/client/report'
import { decodeCommand } from '../../../core/kv/command'
import { digest } from '../../../core/lib/digest'
import { get } from '../../../core/lib/persistent-map'
import {
  micros,
  plainOptions,
  type Micros,
  type ServerId,
  type Timer,
} from '../../../core/raft/index'
import { startsServer } from '../../cluster/ask'
import { dropsNext, isServer, linkKey, endsOf, type LinkRules } from '../../../core/server/links'
import type { ClientRead, ClientRequest, Peer } from '../../../core/server/messages'
import type { RecordedInput, StepReport } from '../../../core/server/report'
import type { ManualRequest } from '../../../core/server/server'
import type { Applied } from '../../../core/world/apply'
import type { OptionsRecord, SpeedRecord } from '../../../core/world/record'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { cutsBetween } from '../../cluster/links-change'

/**
 * The requests that repeat what happened in one record, whether the user did it or, in a running cluster, the
 * network and the clocks. `before` is the world before it. Empty for records that follow by themselves, such as
 * a boot at the beginning of a run, or an automatic write. If a server took several messages as one batch,
 * there is a request for each.
 */
export function requestsIn(step: RecordedStep, before: World): readonly Request[] {
  return read(step, before, (server) => hasJustCome(server, before))
}

/**
 * Returns a function that does the same for consecutive events. It remembers which servers are new,
 * to tell the first request to add one from a repeated one.
 */
export function requestReader(): typeof requestsIn {
  const newcomers = new Set<ServerId>()
  return (step, before) => {
    const { record } = step
    if (record.type === 'newServer') newcomers.add(record.server)
    const requests = read(step, before, (server) => newcomers.has(server))
    if (record.type === 'step')
      for (const input of record.inputs)
        if (input.type === 'ask' && input.ask.type === 'addServer')
          newcomers.delete(input.ask.server)
    return requests
  }
}

/** Each request of a run from `start`, with the event of its step and the world before that. */
export function requestsOfRun(start: World, steps: readonly RecordedStep[]) {
  const requestsOf = requestReader()
  return steps.flatMap((step, i) => {
    const before = steps[i - 1]?.applied.world ?? start
    return requestsOf(step, before).map((request) => ({ request, event: step.event, before }))
  })
}

/** Whether a server has just been started to be added, and the leader has not been asked yet. */
type IsNewcomer = (server: ServerId) => boolean

function read(step: RecordedStep, before: World, isNewcomer: IsNewcomer): readonly Request[] {
  const { record } = step
  const passed = 'at' in record ? passing(before.at, record.at) : []
  return [...passed, ...chosen(step, before, isNewcomer)]
}

function chosen(step: RecordedStep, before: World, isNewcomer: IsNewcomer): readonly Request[] {
  const { record } = step
  switch (record.type) {
    case 'step':
      return stepRequests(record, step.applied, { before, isNewcomer })
    case 'clientStep':
      return clientRequests(record)
    case 'boot':
    case 'refused': {
      const { server } = record
      return before.servers[server]?.status === 'starting' ? [] : [{ type: 'restart', server }]
    }
    case 'crash':
      return [{ type: 'crash', server: record.server, fault: record.fault }]
    case 'freeze':
    case 'thaw':
      return [{ type: record.type, server: record.server }]
    case 'clock': {
      const { server, ratePerMille } = record
      return [{ type: 'skewClock', server, rate: ratePerMille / 1000 }]
    }
    case 'discard': {
      const { message, reason } = record
      const isLostOnDelivery = reason === 'cut' || reason === 'down'
      return [{ type: isLostOnDelivery ? 'deliver' : 'drop', message }]
    }
    case 'hold':
    case 'release':
    case 'duplicate':
      return [{ type: record.type, message: record.message }]
    case 'setDisk':
      return [{ type: 'setDisk', disk: record.disk }]
    case 'disk': {
      const { server, delayMs, isFull } = record
      return [{ type: 'disk', server, delayMs, isFull }]
    }
    case 'links':
      return linkRequests(before.links, record.links)
    case 'options':
      return optionRequests(record, before)
    case 'speed':
      return [speedRequest(record, before)]
    case 'advance':
    case 'skip':
    case 'clientBoot':
    case 'hash':
    // The request that follows adds this server.
    case 'newServer':
      return []
  }
}

/**
 * Whether a server is new, as far as a single world can tell: it came in this run, and nothing has
 * happened to it yet.
 */
function hasJustCome(id: ServerId, { header, servers }: World): boolean {
  const slot = servers[id]
  const isOfTheFirst = header.servers.includes(id) || header.spares.includes(id)
  return !isOfTheFirst && slot?.incarnation === 1 && (slot.server?.n ?? 0) === 0
}

function clientRequests({ client, inputs }: ClientStepReport): readonly Request[] {
  return inputs.flatMap((input): readonly Request[] => {
    if (input.type === 'submit') return [submitted(input)]
    if (input.type === 'receive') return [{ type: 'deliver', message: input.message }]
    return input.type === 'wake' ? [{ type: 'wake', client }] : []
  })
}

function passing(from: Micros, to: Micros): readonly Request[] {
  const passed = micros(to - from)
  return passed > 0 ? [{ type: 'advance', ms: passed / 1000 }] : []
}

function speedRequest({ perMille }: SpeedRecord, before: World): Request {
  if (perMille === 0) return { type: 'pause' }
  return before.perMille === 0 ? { type: 'play' } : { type: 'setSpeed', speed: perMille / 1000 }
}

/** The options and rules that changed. If none did, a request that sets the same again. */
function optionRequests({ options, rules }: OptionsRecord, before: World): readonly Request[] {
  const changed = plainOptions(changedFields(before.options, options))
  const names = Object.keys(rules) as (keyof typeof rules)[]
  const turned = names.filter((name) => rules[name] !== before.rules[name])
  const isSaidOfOptions = Object.keys(changed).length > 0 || turned.length === 0
  return [
    ...(isSaidOfOptions ? [{ type: 'setOptions', options: changed } as const] : []),
    ...turned.map((rule) => ({ type: 'setRule', rule, isOn: rules[rule] === true }) as const),
  ]
}

/** The state that is known when a step is read. */
interface Known {
  /** The world before the step. */
  readonly before: World
  readonly isNewcomer: IsNewcomer
}

/**
 * The requests that give a server the inputs of one step. An order that the user gave during a
 * write arrives in one batch with the write's completion, so the completion comes last.
 */
function stepRequests(record: StepReport, applied: Applied, known: Known): readonly Request[] {
  const { server, inputs } = record
  const isByHand = known.before.disk === 'hand' && inputs.some(({ type }) => type === 'stored')
  const requestsOf = (input: RecordedInput) => inputRequests(input, record, applied, known)
  if (!isByHand) return inputs.flatMap(requestsOf)
  return [
    ...inputs.filter(({ type }) => type !== 'receive').flatMap(requestsOf),
    { type: 'complete', server },
    ...inputs.filter(({ type }) => type === 'receive').flatMap(requestsOf),
  ]
}

function inputRequests(
  input: RecordedInput,
  record: StepReport,
  applied: Applied,
  known: Known,
): readonly Request[] {
  const { server } = record
  const { before } = known
  switch (input.type) {
    case 'receive':
      return [{ type: 'deliver', message: input.message }]
    case 'timeout':
      return [{ type: 'timeout', server, timer: input.timer }]
    case 'wake':
      return fired(record, applied, before).map((timer) => ({ type: 'timeout', server, timer }))
    case 'ask':
      return askChoices(server, input.ask, known)
    // These follow from a record of their own, or happen by themselves.
    case 'configure':
    case 'restartTimers':
    case 'links':
    case 'stored':
    case 'storeFailed':
      return []
  }
}

/** The timers that had run out when the server was woken, in the order in which they fire. */
function fired({ server, now }: StepReport, applied: Applied, before: World): readonly Timer[] {
  const raft = before.servers[server]?.server?.raft
  const types = new Set(applied.decisions.map(({ type }) => type))
  const timers: Timer[] = []
  if (types.has('timedOut')) timers.push('election')
  if (types.has('transferGivenUp')) timers.push('transfer')
  if (types.has('quorumChecked')) timers.push('quorumCheck')
  if (raft?.role.type === 'leader' && raft.role.heartbeatDeadline <= now) timers.push('heartbeat')
  return timers
}

function askChoices(
  server: ServerId,
  ask: ManualRequest,
  { before, isNewcomer }: Known,
): readonly Request[] {
  switch (ask.type) {
    case 'snapshot':
      return [{ type: 'snapshot', server }]
    case 'transfer':
      return [{ type: 'transfer', server, to: ask.to }]
    case 'changeVoters':
      return [{ type: 'changeVoters', server, how: ask.how, voters: ask.voters }]
    case 'addServer': {
      const add = { type: 'addServer', as: ask.as } as const
      if (!(ask.server in before.servers)) return [add]
      if (isNewcomer(ask.server))
        return [startsServer(add, before) ? add : { ...add, alwaysStarts: true }]
      return [{ type: ask.as === 'voter' ? 'promote' : 'demote', server: ask.server }]
    }
    case 'removeServer':
      return [{ type: 'removeServer', server: ask.server }]
    case 'setConfiguration': {
      const { voters } = ask.configuration
      return [{ type: 'setConfiguration', servers: [server], voters }]
    }
    case 'request': {
      const request = requestedBy(ask.request)
      return request === null ? [] : [request]
    }
  }
}

/**
 * The requests that turn one version of the link rules into the next. Each request makes one new
 * version, so the list has a single one whenever that is possible. If nothing differs, it is a
 * request without effect.
 */
function linkRequests(before: LinkRules, after: LinkRules): readonly Request[] {
  const rules = ruleChoices(before, after)
  const cuts = cutChoices(before.cuts, after.cuts)
  const drops = [...(before.dropsNext ?? []), ...(after.dropsNext ?? [])]
    .filter((server) => dropsNext(before, server) !== dropsNext(after, server))
    .map((server): Request => ({ type: 'dropNext', server, isOn: dropsNext(after, server) }))
  const changes = [...cuts, ...rules, ...drops]
  if (changes.length > 0) return changes
  if (after.cuts.length === 0) return [{ type: 'heal', from: null, to: null }]
  return [{ type: 'link', which: { type: 'servers' }, rule: after.servers }]
}

type RuleRequest = Extract<Request, { readonly type: 'link' }>

/** The requests that change the loss, the copies and the delay of links. */
function ruleChoices(before: LinkRules, after: LinkRules): readonly RuleRequest[] {
  const requests: RuleRequest[] = []
  if (!isSame(before.servers, after.servers))
    requests.push({ type: 'link', which: { type: 'servers' }, rule: after.servers })
  if (!isSame(before.clients, after.clients))
    requests.push({ type: 'link', which: { type: 'clients' }, rule: after.clients })
  for (const key of Object.keys({ ...before.single, ...after.single })) {
    const rule = after.single[key] ?? null
    if (isSame(before.single[key] ?? null, rule)) continue
    requests.push({ type: 'link', which: { type: 'one', ...endsOf(key) }, rule })
  }
  return requests
}

function cutChoices(before: readonly string[], after: readonly string[]): readonly Request[] {
  const cut = after.filter((key) => !before.includes(key))
  const healed = before.filter((key) => !after.includes(key))
  const isOrdered = isSame([...before.filter((key) => after.includes(key)), ...cut], after)
  if (cut.length + healed.length === 0 && isOrdered) return []
  if (after.length === 0) return [{ type: 'heal', from: null, to: null }]
  const isOne = isOrdered && cut.length + healed.length === 1
  const groups = isOne ? null : groupsOf(after)
  if (groups !== null) return [{ type: 'partition', groups }]
  return [
    ...healed.map((key): Request => ({ type: 'heal', ...endsOf(key) })),
    ...cut.map((key): Request => ({ type: 'cut', ...endsOf(key) })),
  ]
}

/**
 * The groups of the partition that makes exactly these cuts, in this order; null if there is none.
 */
function groupsOf(cuts: readonly string[]): readonly (readonly Peer[])[] | null {
  const isCut = (a: Peer, b: Peer) => cuts.includes(linkKey(a, b))
  const groups: Peer[][] = []
  for (const peer of new Set(cuts.map((key) => endsOf(key).from))) {
    const own = groups.find((group) => group.every((other) => !isCut(peer, other)))
    if (own === undefined) groups.push([peer])
    else own.push(peer)
  }
  return isSame(cutsBetween(groups), cuts) ? groups : null
}

function isSame(a: unknown, b: unknown): boolean {
  return digest(a) === digest(b)
}

/** A command that the user gave to the page's own client, as a request. */
function submitted({ operation, server, mode, isOnce }: Submission): Request {
  return { ...operation, server, mode, as: null, ...(isOnce && { isOnce }) }
}

/**
 * If the request delivers a client's message, returns that message as a request made by hand; otherwise null.
 */
export function askedWith(request: Request, { inFlight }: World): Request | null {
  if (request.type !== 'deliver') return null
  const message = get(inFlight, request.message)?.message
  const isAsked = message?.type === 'ClientRequest' || message?.type === 'ClientRead'
  return isAsked ? requestedBy(message) : null
}

/** Whether a cut link lost a client's message in this step. A scenario's commands always arrive, so it needs no line. */
export function isCommandCutOff({ record, applied }: RecordedStep): boolean {
  return (
    record.type === 'discard' &&
    record.reason === 'cut' &&
    applied.taken.some(({ from }) => !isServer(from))
  )
}

/** A client's message as a request made by hand in its name; null if no request can express it. */
function requestedBy(message: ClientRequest | ClientRead): Request | null {
  const { from, to: server, serial } = message
  if (message.type === 'ClientRead') {
    const { key, mode } = message
    return { type: 'get', key, mode, server, as: { client: from, serial } }
  }
  const command = decodeCommand(message.command)
  if (command === null) return null
  const { client } = command
  if (command.type === 'register') return { type: 'register', client, server, limit: command.limit }
  const { operation } = command
  const mode = operation.type === 'get' ? 'log' : null
  return { ...operation, mode, server, as: { client, serial } }
}
