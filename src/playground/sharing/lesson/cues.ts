import type { RaftNode, ServerId } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import { addressOf } from '../../../core/server/messages'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { isOperation, type Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'
import { get } from '../../../core/lib/persistent-map'
import {
  isRedirectInDoubt,
  type RequestWriter,
} from '../../../runtime/scenario/from-run/from-run-requests'
import { essenceOf } from '../../../runtime/scenario/from-run/idle-heartbeats'
import {
  askedWith,
  isCommandCutOff,
  requestReader,
} from '../../../runtime/scenario/from-run/requests-in'
import { settingsBetween } from '../../../runtime/scenario/language/options'
import { codeOf, type MessageCode } from '../../../runtime/scenario/language/pattern'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import { lateRetries } from './client-replies'

/** Something in a run that a lesson may have to repeat. `before` is the world in which it happened. */
export type Cue = { readonly event: number; readonly before: World } & CueContent

type CueContent =
  /** A command as it reaches its server, or a change of options. */
  | { readonly type: 'line'; readonly statement: Statement; readonly sender?: Sender }
  /** A fault, its repair, or another order of the user. */
  | { readonly type: 'request'; readonly request: Request }
  /** A timer that changed something. */
  | { readonly type: 'timer'; readonly request: Extract<Request, { readonly type: 'timeout' }> }
  /** `isByHand`: the user did this to the message, and not the network. */
  | {
      readonly type: 'message'
      readonly verb: Verb
      readonly route: Route
      readonly isByHand: boolean
    }

interface Sender {
  readonly client: string
  readonly serial: number
}

type Verb = 'deliver' | 'drop' | 'hold' | 'release' | 'dup'

/** A kind of message on one link. */
export interface Route {
  readonly code: MessageCode
  readonly from: ServerId
  readonly to: ServerId
}

/** What happened in a run, without idle heartbeats and without a client's retries that are late or go to the same leader. */
export function cuesOf(
  first: World,
  steps: readonly RecordedStep[],
  writer: RequestWriter,
): readonly Cue[] {
  const read = requestReader()
  const asked = new Set<string>()
  const late = lateRetries(steps)
  return steps.flatMap((step, i) => {
    if (isCommandCutOff(step)) return []
    const before = steps[i - 1]?.applied.world ?? first
    const context = { step, before, writer, asked }
    const lost = step.applied.lost.flatMap((flying) => messageCue('drop', flying, false))
    const requests = read(step, before).filter(
      (request) => request.type !== 'deliver' || !late.has(request.message),
    )
    return [...requests.flatMap((request) => cuesFor(request, context)), ...lost].map(
      (content) => ({ ...content, event: step.event, before }),
    )
  })
}

/** Whether a client of this world has already sent the command of a cue. */
export function isSentIn({ clients }: World, cue: Cue): boolean {
  if (cue.type !== 'line' || cue.sender === undefined) return false
  const { client, serial } = cue.sender
  return clients[addressOf(client)]?.pending.some((each) => each.serial === serial) === true
}

interface Context {
  readonly step: RecordedStep
  readonly before: World
  readonly writer: RequestWriter
  /** The commands that have a cue, each with its server and that server's term. */
  readonly asked: Set<string>
}

function cuesFor(request: Request, context: Context): readonly CueContent[] {
  const { step, before } = context
  const command = askedWith(request, before) ?? request
  if (isOperation(command) || command.type === 'register')
    return commandCue(request, command, context)
  switch (request.type) {
    case 'advance':
    case 'pause':
    case 'play':
    case 'setSpeed':
    case 'wake':
      return []
    case 'setOptions':
    case 'setRule':
    case 'setDisk': {
      const settings = settingsBetween(before, step.applied.world)
      return settings.length === 0 ? [] : [{ type: 'line', statement: { type: 'opt', settings } }]
    }
    case 'timeout': {
      const isIdle = request.timer !== 'election' && !hasChanged(request.server, context)
      return isIdle || request.timer === 'heartbeat' ? [] : [{ type: 'timer', request }]
    }
    default:
      return 'message' in request ? fateCue(request, context) : [{ type: 'request', request }]
  }
}

function commandCue(request: Request, command: Request, context: Context): readonly CueContent[] {
  const { step, before, writer, asked } = context
  if (isRedirectInDoubt(request, step, before)) return []
  if (!('server' in command) || command.server === null) return []
  const as =
    command.type === 'register'
      ? { client: command.client, serial: 0 }
      : 'as' in command
        ? command.as
        : null
  if (typeof as !== 'object' || as === null) return []
  const raft = before.servers[command.server]?.server?.raft
  const client = before.clients[addressOf(as.client)]
  const pending = client?.pending.find(({ serial }) => serial === as.serial)
  // A client that looks for the leader asks other servers first.
  const isSearch = client !== undefined && !isTaken(command, raft) && pending?.pinned == null
  const key = `${as.client} ${as.serial} ${command.server} ${raft?.currentTerm}`
  if (isSearch || (client !== undefined && asked.has(key))) return []
  asked.add(key)
  const statement = writer.line(request, before)
  return statement === null ? [] : [{ type: 'line', statement, sender: as }]
}

/** A follower that knows its leader can answer a read itself, after it has asked the leader for the index. */
function isTaken(command: Request, raft: RaftNode | undefined): boolean {
  if (raft === undefined) return false
  const { role, options } = raft
  if (role.type === 'leader') return true
  if (command.type !== 'get' || command.mode === 'log') return false
  const isForwarded = options.forward && role.type === 'follower' && role.leaderId !== null
  return command.mode === 'local' || isForwarded
}

function fateCue(
  { type, message }: Extract<Request, { readonly message: unknown }>,
  context: Context,
): readonly CueContent[] {
  const { step, before } = context
  const { record } = step
  const flying = get(before.inFlight, message)
  if (flying === undefined) return []
  if (record.type === 'discard') return messageCue('drop', flying, record.reason === 'byHand')
  if (type !== 'deliver') return messageCue(type === 'duplicate' ? 'dup' : type, flying, true)
  const isHeartbeat = flying.message.type.startsWith('AppendEntries')
  const isIdle = isHeartbeat && isServer(flying.to) && !hasChanged(flying.to, context)
  return isIdle ? [] : messageCue('deliver', flying, false)
}

function messageCue(verb: Verb, flying: InFlight, isByHand: boolean): readonly CueContent[] {
  const route = routeOf(flying)
  return route === null ? [] : [{ type: 'message', verb, route, isByHand }]
}

/** Null for the messages of clients. */
export function routeOf({ message, from, to }: InFlight): Route | null {
  const code = codeOf(message.type)
  return code !== null && isServer(from) && isServer(to) ? { code, from, to } : null
}

/** Whether a step did more to a server than to restart its timers. */
function hasChanged(server: ServerId, { step, before }: Context): boolean {
  return essenceOf(before, server) !== essenceOf(step.applied.world, server)
}
