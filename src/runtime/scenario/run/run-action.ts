import { RequestError } from '../../../core/lib/request-error'
import { heldIn, queueOf } from '../../cluster/paused'
import { unreachable } from '../../../core/lib/assert'
import type { Micros, ServerId, Timer } from '../../../core/raft/index'
import type { DiskFault, SingleDiskFault } from '../../../core/server/disk-fault'
import { nextEvents, whyNotDelivered } from '../../../core/world/next-events'
import { serversOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'
import type { ActionStatement } from '../language/keywords'
import { chosenBy, codeOf, linksAmong, type Pattern } from '../language/pattern'
import type { MembersStatement, Statement } from '../language/syntax'

/** A line that changes the cluster, and needs to know nothing but the world. */
export type Action = Exclude<
  ActionStatement,
  {
    readonly type:
      | ('read' | 'write' | MembersStatement['type'] | 'transfer')
      | ('ready' | 'mark' | 'fork' | 'event' | 'expect')
  }
>

/** A cluster whose time is paused. Each request resolves when all its effects are folded. */
export interface PausedCluster {
  ask(request: Request): Promise<void>
  world(): World
}

/** The most messages that one `settle` delivers. */
const maxSettled = 5000

/** Carries out an action as one or more requests. */
export async function act(action: Action, cluster: PausedCluster): Promise<void> {
  const { ask } = cluster
  switch (action.type) {
    case 'timeout':
      for (const server of action.servers) await fire(cluster, server, 'election')
      return
    case 'hb':
      return fire(cluster, action.server, 'heartbeat')
    case 'checkquorum':
      return fire(cluster, action.server, 'quorumCheck')
    case 'abort':
      return fire(cluster, action.server, 'transfer')
    case 'deliver':
    case 'drop':
    case 'hold':
    case 'dup':
      return handle(cluster, action.type, action.pattern)
    case 'release': {
      const { pattern } = action
      const held = heldIn(cluster.world())
      const released = pattern === null ? held : chosenBy(pattern, held)
      if (pattern !== null && released.length === 0)
        throw new RequestError(`No message that is held matches: there is ${countedByLink(held)}.`)
      for (const { id: message } of released) await ask({ type: 'release', message })
      return
    }
    case 'settle':
      return settle(cluster)
    case 'restart':
    case 'snapshot':
    case 'complete':
    case 'freeze':
    case 'thaw':
      return ask({ type: action.type, server: action.server })
    case 'crash':
      return ask({ type: 'crash', server: action.server, fault: faultOf(action.faults) })
    case 'disk':
      return ask({ type: 'disk', server: action.server, delayMs: 0, isFull: action.isFull })
    case 'part':
      return ask({ type: 'partition', groups: action.groups })
    case 'cut':
    case 'heal': {
      const { type, links } = action
      if (links.length === 0) return ask({ type: 'heal', from: null, to: null })
      for (const link of linksAmong(links, serversOf(cluster.world()))) await ask({ type, ...link })
      return
    }
    case 'register':
      if (cluster.world().servers[action.server]?.server !== null) await ask(action)
      return
    case 'wait':
      return ask({ type: 'advance', ms: action.duration / 1000 })
    case 'run':
      return run(cluster, action.duration)
    case 'clock': {
      const { server, ratePerMille } = action
      return ask({ type: 'skewClock', server, rate: ratePerMille / 1000 })
    }
    case 'setconf':
      return ask({ type: 'setConfiguration', servers: action.servers, voters: action.voters })
    default:
      return unreachable(action)
  }
}

/** The request to the leader for a membership change. */
export function membersRequest(statement: MembersStatement): Request {
  switch (statement.type) {
    case 'conf':
    case 'joint': {
      const { server, voters } = statement
      return {
        type: 'changeVoters',
        server,
        how: statement.type === 'joint' ? 'joint' : 'single',
        voters,
      }
    }
    case 'add':
      // Later lines may name the server, whatever the leader answers.
      return { type: 'addServer', as: statement.as, alwaysStarts: true }
    case 'promote':
    case 'demote':
      return { type: statement.type, server: statement.server }
    case 'remove':
      return { type: 'removeServer', server: statement.server }
  }
}

/** Fires a server's timer. Does nothing if the server is down or its role has no such timer. */
async function fire({ ask, world }: PausedCluster, server: ServerId, timer: Timer): Promise<void> {
  if (world().servers[server]?.server !== null) await ask({ type: 'timeout', server, timer })
}

/**
 * Applies a verb to the messages that match when the line begins, in queue order. A message that
 * cannot arrive yet is not delivered.
 */
async function handle(
  { ask, world }: PausedCluster,
  verb: 'deliver' | 'drop' | 'hold' | 'dup',
  pattern: Pattern,
): Promise<void> {
  const queue = queueOf(world())
  const inQueue = chosenBy(pattern, queue)
  const takesHeld = inQueue.length === 0 && (verb === 'drop' || verb === 'dup')
  const matching = takesHeld ? chosenBy(pattern, [...queue, ...heldIn(world())]) : inQueue
  if (matching.length === 0 && verb !== 'hold') {
    throw new RequestError(`No message in flight matches: there is ${countedByLink(queue)}.`)
  }
  const type = verb === 'dup' ? 'duplicate' : verb
  for (const flying of matching) {
    const isWaiting = verb === 'deliver' && whyNotDelivered(flying, world()) !== null
    if (!isWaiting) await ask({ type, message: flying.id })
  }
}

/** The messages in flight for an error message, oldest first: `AE S1>S2, 2 AER S3>S1`. */
function countedByLink(queue: readonly InFlight[]): string {
  const counts = new Map<string, number>()
  for (const { message, from, to } of queue) {
    const name = `${codeOf(message.type) ?? message.type} ${from}>${to}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  const all = [...counts].map(([name, count]) => (count === 1 ? name : `${count} ${name}`))
  const more = all.length - maxNamed
  if (all.length === 0) return 'none'
  return [...all.slice(0, maxNamed), ...(more > 0 ? [`${more} more`] : [])].join(', ')
}

/** The most kinds of messages that it lists. */
const maxNamed = 12

/**
 * Delivers messages until none can arrive. Those to a server that is frozen or waits for its disk
 * stay in flight.
 */
async function settle({ ask, world }: PausedCluster): Promise<void> {
  for (let delivered = 0; ; delivered++) {
    const oldest = queueOf(world()).find((flying) => whyNotDelivered(flying, world()) === null)
    if (oldest === undefined) return
    if (delivered === maxSettled) throw new RequestError('The servers never stop talking.')
    await ask({ type: 'deliver', message: oldest.id })
  }
}

/** Lets everything happen when it is due. With `disk=hand`, writes still wait for `complete`. */
async function run({ ask, world }: PausedCluster, duration: Micros): Promise<void> {
  const end = world().at + duration
  for (;;) {
    const { at, disk } = world()
    const possible = nextEvents(world()).filter(({ blocked }) => blocked === null)
    const next = possible.find(({ kind }) => kind !== 'write' || disk !== 'hand')
    if (next === undefined || next.at > end) break
    if (next === possible[0]) await ask({ type: 'step' })
    else {
      if (next.at > at) await ask({ type: 'advance', ms: (next.at - at) / 1000 })
      await ask(next.request)
    }
  }
  const left = end - world().at
  if (left > 0) await ask({ type: 'advance', ms: left / 1000 })
}

export function faultOf(
  faults: Extract<Statement, { readonly type: 'crash' }>['faults'],
): DiskFault | null {
  const suffered = faults.map((fault): SingleDiskFault =>
    fault.type === 'lose'
      ? { type: 'loseEntries', count: fault.entries }
      : { type: coreFaults[fault.type] },
  )
  const [first] = suffered
  if (first === undefined) return null
  return suffered.length === 1 ? first : { type: 'several', faults: suffered }
}

/** The language's names of disk faults, and the core's. */
const coreFaults = { losevote: 'loseVote', erase: 'erase', tear: 'tearLast' } as const
