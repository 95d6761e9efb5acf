import { assert } from '../../../core/lib/assert'
import {
  lastIndex,
  lastPosition,
  micros,
  termAt,
  type RaftNode,
  type RaftOptions,
  type ServerId,
} from '../../../core/raft/index'
import { clientId, type Message, type MessageId } from '../../../core/server/messages'
import { worldTime } from '../../../core/server/own-clock'
import { currentTermOf, leadersOf } from '../../../core/world/queries'
import { advanceTo, execute, type Execution } from '../clockless/execution'
import type { MoveInput } from '../clockless/moves'

/*
 * The steps of a plan on the real core, whatever its options. Only the messages that a step needs arrive, and all
 * others are lost.
 */

export function nodeOf({ world }: Execution, id: ServerId): RaftNode {
  const node = world.servers[id]?.server?.raft
  assert(node !== undefined, `${id} runs`)
  return node
}

export function crash(execution: Execution, server: ServerId): void {
  execute(execution, { id: execution.moveId + 1, type: 'crash', server })
}

/** Does nothing if the server runs. */
export function restart(execution: Execution, server: ServerId, keepsWrite = false): void {
  execute(execution, { id: execution.moveId + 1, type: 'restart', server, keepsWrite })
}

export function deliver(execution: Execution, server: ServerId, message: MessageId): void {
  const sent = execution.sent.find(({ flying }) => flying.id === message)
  assert(sent !== undefined, `${message} was sent`)
  restart(execution, server)
  step(execution, server, [sent.receive])
}

/** The first attempt may only teach the candidate the highest term, and the second may meet votes given in it. */
const maxCampaigns = 4

/**
 * Makes a server the leader of the highest term. Other leaders crash first, as in the paper's Figure 8, because a
 * leader refuses pre-votes and, if it is sticky, votes.
 */
export function elect(execution: Execution, id: ServerId, voters: readonly ServerId[]): void {
  const slots = () => Object.values(execution.world.servers)
  const highestTerm = () => Math.max(...slots().map(currentTermOf))
  const leads = () =>
    leadersOf(execution.world).some(
      (slot) => slot.id === id && currentTermOf(slot) === highestTerm(),
    )
  for (const slot of slots()) step(execution, slot.id, [])
  for (let campaigns = 0; !leads(); campaigns++) {
    assert(campaigns < maxCampaigns, `${id} wins the election that was planned`)
    for (const leader of leadersOf(execution.world)) crash(execution, leader.id)
    restart(execution, id)
    restartEnough(execution, id, voters)
    catchUpWithTerm(execution, id, highestTerm())
    campaign(execution, id)
  }
}

/** Restarts crashed voters until a majority would vote for the candidate. */
function restartEnough(execution: Execution, id: ServerId, voters: readonly ServerId[]): void {
  const all = nodeOf(execution, id).configurations.at(-1)?.configuration.voters ?? []
  const running = () => voters.filter((voter) => isUp(execution, voter))
  for (const voter of voters) if (running().length * 2 <= all.length) restart(execution, voter)
}

/**
 * A server that is needed later must not be in a higher term than the new leader. If one is, it runs during the
 * election, so that its refusal tells the candidate of that term.
 */
function catchUpWithTerm(execution: Execution, id: ServerId, highest: number): void {
  const ahead = Object.values(execution.world.servers).filter(
    (slot) => currentTermOf(slot) === highest,
  )
  const isNeeded = highest > nodeOf(execution, id).currentTerm + 1
  if (isNeeded && ahead[0] !== undefined && ahead.every(({ server }) => server === null))
    restart(execution, ahead[0].id)
}

function campaign(execution: Execution, id: ServerId): void {
  outwaitLeaders(execution)
  const from = execution.sent.length
  step(execution, id, [{ type: 'timeout', timer: 'election' }])
  askAll(execution, id, 'PreVote', from)
  askAll(execution, id, 'RequestVote', from)
}

/** Delivers the requests that were sent since `from`, and then their answers. */
function askAll(
  execution: Execution,
  id: ServerId,
  type: 'PreVote' | 'RequestVote',
  from: number,
): void {
  const requests = execution.sent
    .slice(from)
    .filter(({ receive }) => receive.messageType === type && isUp(execution, receive.to))
    .map(({ receive }) => receive)
  // The highest term answers first, so that the candidate doesn't win a term below it.
  const termOf = (voter: ServerId) => nodeOf(execution, voter).currentTerm
  requests.sort((a, b) => termOf(b.to) - termOf(a.to))
  const answered = execution.sent.length
  for (const request of requests) step(execution, request.to, [request])
  for (const { receive } of execution.sent.slice(answered))
    if (receive.to === id) step(execution, id, [receive])
}

/** With pre-vote or stickiness, a server helps no candidate for a while after it has heard from a leader. */
function outwaitLeaders(execution: Execution): void {
  const { options, servers } = execution.world
  if (!options.preVote && !options.sticky) return
  const ends = Object.values(servers).map(({ server, clock }) => {
    const role = server?.raft.role
    if (role?.type !== 'follower' || role.heardAt === null) return 0
    return worldTime(clock, micros(role.heardAt + options.electionTimeoutMin))
  })
  advanceTo(execution, micros(Math.max(...ends)))
}

/** A new client opens its session, unless the leader has an entry of its own term. */
export function append(execution: Execution, leader: ServerId): void {
  const { log, currentTerm } = nodeOf(execution, leader)
  if (lastPosition(log).term === currentTerm) return
  const client = clientId(`C${currentTerm}.loss`)
  step(execution, leader, [{ type: 'register', client, limit: Number.MAX_SAFE_INTEGER }])
}

/** Heartbeats in a row that may bring a follower nothing new, before the plan counts as wrong. */
const maxHeartbeats = 8

/** The follower accepts the leader's log up to the index, and no further, unless a snapshot covers more. */
export function replicate(
  execution: Execution,
  leader: ServerId,
  follower: ServerId,
  index: number,
): void {
  restart(execution, follower)
  const { log, currentTerm } = nodeOf(execution, leader)
  const isDone = () => {
    const { role } = nodeOf(execution, leader)
    return role.type === 'leader' && (role.progress[follower]?.matchIndex ?? 0) >= index
  }
  if (index < lastIndex(log)) sendSingleEntries(execution)
  const isWanted = (message: Message) =>
    (message.type === 'AppendEntries' || message.type === 'InstallSnapshot') &&
    message.from === leader &&
    message.to === follower &&
    message.term === currentTerm &&
    !goesBeyond(message, nodeOf(execution, follower), index)
  let next = execution.sent.findLastIndex(({ flying }) => isWanted(flying.message))
  let heartbeats = 0
  while (!isDone()) {
    const place = execution.sent.findIndex(
      (each, at) => at >= next && isWanted(each.flying.message),
    )
    const request = execution.sent[place]
    if (request === undefined) {
      assert(++heartbeats <= maxHeartbeats, `${follower} accepts entry ${index} from ${leader}`)
      step(execution, leader, [{ type: 'timeout', timer: 'heartbeat' }])
      continue
    }
    next = place + 1
    const [before, answered] = [nodeOf(execution, follower).log, execution.sent.length]
    step(execution, follower, [request.receive])
    if (nodeOf(execution, follower).log !== before) heartbeats = 0
    for (const { receive } of execution.sent.slice(answered))
      if (receive.to === leader) step(execution, leader, [receive])
  }
}

/** Whether the follower would accept entries after the index. */
function goesBeyond(message: Message, { log }: RaftNode, index: number): boolean {
  if (message.type !== 'AppendEntries') return false
  const { prevLogIndex, prevLogTerm, entries } = message
  const isAccepted = prevLogIndex < log.baseIndex || termAt(log, prevLogIndex) === prevLogTerm
  return isAccepted && prevLogIndex + entries.length > index
}

/** Without flow control, only the limit of bytes applies. A single entry is always sent. */
function sendSingleEntries(execution: Execution): void {
  const { flow, maxEntries, maxAppendBytes } = execution.world.options
  if (maxAppendBytes === 1 || (flow && maxEntries === 1)) return
  const options = flow ? { maxEntries: 1 } : { maxAppendBytes: 1 }
  execute(execution, { id: execution.moveId + 1, type: 'configure', options })
}

/** Undoes `sendSingleEntries`, if that was needed. */
export function restoreBatches(execution: Execution, before: RaftOptions): void {
  const { maxEntries, maxAppendBytes } = before
  const now = execution.world.options
  if (now.maxEntries === maxEntries && now.maxAppendBytes === maxAppendBytes) return
  const options = { maxEntries, maxAppendBytes }
  execute(execution, { id: execution.moveId + 1, type: 'configure', options })
}

function isUp({ world }: Execution, id: ServerId): boolean {
  return world.servers[id]?.server != null
}

/** One step of a server, whose write completes at once. Without inputs, it only completes a write in progress. */
function step(execution: Execution, server: ServerId, inputs: readonly MoveInput[]): void {
  execute(execution, { id: execution.moveId + 1, type: 'step', server, inputs, defersWrite: false })
}
