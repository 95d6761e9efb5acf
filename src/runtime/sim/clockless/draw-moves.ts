import type { Operation } from '../../../core/kv/operation'
import { createDice, type Dice } from '../../../core/lib/dice'
import {
  currentConfiguration,
  runningTimers,
  serverId,
  type AdminRequest,
  type ReadMode,
  type ServerId,
} from '../../../core/raft/index'
import { clientId, type ClientId, type Peer } from '../../../core/server/messages'
import type { World } from '../../../core/world/world'
import { leaderOf } from '../target'
import { drawChangedOptions } from './draw-world'
import type { Execution } from './execution'
import type { FuzzMove, MoveInput, Receive, Write } from './moves'

/**
 * Returns a function that draws the next move from the state of a run. Each seed has its own weights, many of
 * them 0: if everything goes wrong at once, a run seldom gets far (swarm testing).
 */
export function createScheduler(execution: Execution, first: World, seed: number): () => FuzzMove {
  const dice = createDice(seed, 'moves')
  const scheduler: Scheduler = {
    execution,
    dice,
    servers: Object.keys(first.servers).map(serverId),
    clients: [clientOf(first, 'A'), clientOf(first, 'B')],
    queue: [],
    queued: Math.max(0, execution.sent.length - maxInherited),
    isolated: [],
    writes: [],
    reorderPercent: dice.pick([0, 10, 100]),
    batchPercent: dice.pick([0, 0, 30]),
    deferPercent: dice.pick([0, 0, 10, 50]),
    leakPercent: dice.pick([0, 0, 30]),
    hastePercent: dice.pick([0, 10, 100]),
    favoritePercent: dice.pick([0, 50, 80]),
    pausesDeposed: dice.chance(60),
    sessionLimit: dice.pick([512, 512, 512, 1]),
  }
  const lottery: Kind[] = []
  for (const kind of Object.values(kinds))
    for (let weight = dice.pick(kind.weights); weight > 0; weight--) lottery.push(kind)
  return () => {
    for (; scheduler.queued < execution.sent.length; scheduler.queued++) {
      const sent = execution.sent[scheduler.queued]
      if (sent !== undefined) scheduler.queue.push(sent.receive)
    }
    for (let tries = 1; ; tries++) {
      // A partition can leave nothing to do.
      if (tries % 2000 === 0)
        return { id: nextId(execution), type: 'crash', server: anyServer(scheduler) }
      const move = dice.oneOf(lottery)?.draw(scheduler)
      if (move == null) continue
      if (move.type === 'step')
        for (const input of move.inputs) if (input.type === 'write') scheduler.writes.push(input)
      return move
    }
  }
}

/** Of the messages from before the first drawn move, older ones arrive only by `redeliver`. */
const maxInherited = 20

/** A client that the first world doesn't know. */
export function clientOf(first: World, name: string): ClientId {
  return clientId(`${name}.fuzz${first.count}`)
}

interface Scheduler {
  readonly execution: Execution
  readonly dice: Dice
  readonly servers: readonly ServerId[]
  readonly clients: readonly [ClientId, ClientId]
  /** The messages that have been neither delivered nor dropped, oldest first. */
  readonly queue: Receive[]
  /** How many of the sent messages were put into the queue. */
  queued: number
  /** One side of a partition. */
  isolated: readonly Peer[]
  readonly writes: Write[]
  readonly reorderPercent: number
  readonly batchPercent: number
  readonly deferPercent: number
  /** How many old messages cross a partition. */
  readonly leakPercent: number
  /** How often an election begins while messages are queued. */
  readonly hastePercent: number
  /** How often the timeout is that of the first server, so that it leads several terms. */
  readonly favoritePercent: number
  /** Whether a leader that is cut off or replaced gets no timeouts and requests, except by `staleRead`. */
  readonly pausesDeposed: boolean
  readonly sessionLimit: number
}

interface Kind {
  /** A seed picks one of these. */
  readonly weights: readonly [number, ...number[]]
  /** null if it is not possible now, or changes only the scheduler. */
  readonly draw: (scheduler: Scheduler) => FuzzMove | null
}

const kinds: Readonly<Record<string, Kind>> = {
  deliver: { weights: [60, 120, 250], draw: drawDelivery },
  drop: { weights: [0, 0, 5, 20], draw: dropMessage },
  redeliver: { weights: [1, 8, 25], draw: drawOldMessage },
  partition: { weights: [0, 1, 3], draw: repartition },
  timeout: { weights: [1, 2, 5], draw: (s) => drawTimeout(s, likelyCandidate(s)) },
  failover: { weights: [0, 1, 2], draw: drawFailover },
  leaderTimeout: {
    weights: [1, 4, 10, 30],
    draw: (s) => drawTimeout(s, s.dice.oneOf(leadersOf(s)) ?? likelyCandidate(s)),
  },
  crash: {
    weights: [0, 0, 1, 2],
    draw: (s) => ({
      id: nextId(s.execution),
      type: 'crash',
      server: s.dice.chance(30) ? likelyLeader(s) : anyServer(s),
    }),
  },
  restart: { weights: [6, 40], draw: drawRestart },
  completeWrite: { weights: [10, 60], draw: drawCompletion },
  write: { weights: [3, 8, 20], draw: (s) => atLeader(s, drawWrite(s)) },
  retry: { weights: [0, 1, 3], draw: (s) => atLeader(s, s.dice.oneOf(s.writes)) },
  read: { weights: [0, 4, 12], draw: (s) => atLeader(s, drawRead(s)) },
  staleRead: { weights: [0, 10, 40], draw: drawReadAtDeposedLeader },
  compact: {
    weights: [0, 0, 1, 4],
    draw: (s) => atLeader(s, { type: 'ask', ask: { type: 'snapshot' } }),
  },
  transfer: {
    weights: [0, 0, 1],
    draw: (s) => atLeader(s, { type: 'ask', ask: { type: 'transfer', to: anyServer(s) } }),
  },
  members: {
    weights: [0, 0, 1, 5],
    draw: (s) => atLeader(s, { type: 'ask', ask: drawMembership(s) }),
  },
  configure: {
    weights: [0, 0, 0, 0, 0, 1],
    draw: ({ dice, execution }) => ({
      id: nextId(execution),
      type: 'configure',
      options: drawChangedOptions(dice),
    }),
  },
}

function stepOf(
  { execution, dice, deferPercent }: Scheduler,
  server: ServerId,
  inputs: readonly MoveInput[],
): FuzzMove | null {
  if (execution.world.servers[server]?.server == null) return null
  return {
    id: nextId(execution),
    type: 'step',
    server,
    inputs,
    defersWrite: dice.chance(deferPercent),
  }
}

function nextId({ moveId }: Execution): number {
  return moveId + 1
}

function anyServer({ dice, servers }: Scheduler): ServerId {
  return dice.oneOf(servers) ?? serverId('S1')
}

/** The servers that take themselves for the leader, in whatever term. */
function leadersOf({ servers, execution: { world } }: Scheduler): readonly ServerId[] {
  return servers.filter((id) => world.servers[id]?.server?.raft.role.type === 'leader')
}

/** Such a pause, as by a garbage collector, keeps the state in which the leader was left behind. */
function isPaused(
  { pausesDeposed, isolated, servers, execution: { world } }: Scheduler,
  id: ServerId,
): boolean {
  const raft = world.servers[id]?.server?.raft
  if (!pausesDeposed || raft?.role.type !== 'leader') return false
  return raft.currentTerm < world.committed.term || (servers.length > 2 && isolated.includes(id))
}

function likelyLeader(s: Scheduler): ServerId {
  return (s.dice.chance(80) ? s.dice.oneOf(leadersOf(s)) : undefined) ?? anyServer(s)
}

function likelyCandidate(s: Scheduler): ServerId {
  const [first] = s.servers
  const isFavored =
    first !== undefined && !s.isolated.includes(first) && s.dice.chance(s.favoritePercent)
  return isFavored ? first : anyServer(s)
}

function atLeader(s: Scheduler, input: MoveInput | undefined): FuzzMove | null {
  if (input === undefined) return null
  const server = likelyLeader(s)
  if (isPaused(s, server)) return null
  const role = s.execution.world.servers[server]?.server?.raft.role
  const knowsLeader =
    role?.type === 'leader' || (role?.type === 'follower' && role.leaderId !== null)
  return knowsLeader || s.dice.chance(10) ? stepOf(s, server, batchWith(s, server, input)) : null
}

function isCut({ isolated }: Scheduler, { from, to }: Receive): boolean {
  return isolated.includes(from) !== isolated.includes(to)
}

function dequeue({ queue, dice, reorderPercent }: Scheduler): Receive | undefined {
  if (queue.length < 2 || !dice.chance(reorderPercent)) return queue.shift()
  return queue.splice(dice.integer(0, queue.length - 1), 1)[0]
}

function drawDelivery(s: Scheduler): FuzzMove | null {
  const message = dequeue(s)
  if (message === undefined || isCut(s, message)) return null
  return stepOf(s, message.to, batchWith(s, message.to, message))
}

/** Sometimes adds queued messages before and after an input. */
function batchWith(s: Scheduler, server: ServerId, input: MoveInput): readonly MoveInput[] {
  const inputs = [input]
  while (s.dice.chance(s.batchPercent)) {
    const index = s.queue.findIndex((message) => message.to === server && !isCut(s, message))
    if (index >= 0) inputs.splice(s.dice.integer(0, inputs.length), 0, ...s.queue.splice(index, 1))
  }
  return inputs
}

function dropMessage(s: Scheduler): null {
  dequeue(s)
  return null
}

/** Any message ever sent. It may have crossed before the partition began. */
function drawOldMessage(s: Scheduler): FuzzMove | null {
  const { sent } = s.execution
  const oldest = s.dice.chance(30) ? Math.max(0, sent.length - 30) : 0
  const message = sent[s.dice.integer(oldest, sent.length - 1)]?.receive
  if (message === undefined || (isCut(s, message) && !s.dice.chance(s.leakPercent))) return null
  return stepOf(s, message.to, batchWith(s, message.to, message))
}

function repartition(s: Scheduler): null {
  const shape = s.dice.pick(['healed', 'leader', 'random'])
  if (shape === 'leader') s.isolated = [likelyLeader(s)]
  else s.isolated = shape === 'healed' ? [] : s.servers.filter(() => s.dice.chance(40))
  return null
}

function drawTimeout(s: Scheduler, id: ServerId): FuzzMove | null {
  const raft = s.execution.world.servers[id]?.server?.raft
  if (raft === undefined || isPaused(s, id)) return null
  const timer = s.dice.oneOf(runningTimers(raft))?.timer
  if (timer === 'election' && s.queue.length > 0 && !s.dice.chance(s.hastePercent)) return null
  return timer === undefined ? null : stepOf(s, id, [{ type: 'timeout', timer }])
}

/** Cuts off the leader once it has committed an entry, and lets another server time out. */
function drawFailover(s: Scheduler): FuzzMove | null {
  const { world } = s.execution
  const leader = leaderOf(world)
  if (leader?.raft.currentTerm !== world.committed.term) return null
  s.isolated = [leader.id]
  return stepOf(s, likelyCandidate(s), [{ type: 'timeout', timer: 'election' }])
}

/** A read at a leader that has missed a write of its successor, and has none waiting. */
function drawReadAtDeposedLeader(s: Scheduler): FuzzMove | null {
  const { world } = s.execution
  const id = anyServer(s)
  const server = world.servers[id]?.server
  if (server?.raft.role.type !== 'leader' || server.reads.length > 0) return null
  const isBehind = server.store.values.digest !== leaderOf(world)?.store.values.digest
  return isBehind ? stepOf(s, id, [drawRead(s)]) : null
}

function drawRestart(s: Scheduler): FuzzMove | null {
  const server = anyServer(s)
  const isDown = s.execution.world.servers[server]?.server === null
  return isDown
    ? { id: nextId(s.execution), type: 'restart', server, keepsWrite: s.dice.chance(40) }
    : null
}

function drawCompletion(s: Scheduler): FuzzMove | null {
  const id = anyServer(s)
  return s.execution.world.servers[id]?.server?.writing == null ? null : stepOf(s, id, [])
}

/** A move has at most one new request, so the move's id can be its serial number. 0 is that of `register`. */
function nextSerial({ execution }: Scheduler): number {
  return nextId(execution) + 1
}

function drawWrite(s: Scheduler): MoveInput {
  const client = s.clients[s.dice.chance(80) ? 0 : 1]
  if (!s.execution.sessions.has(client)) return { type: 'register', client, limit: s.sessionLimit }
  const serial = nextSerial(s)
  const operation: Operation = {
    type: s.dice.pick(['put', 'put', 'append']),
    key: 'x',
    value: `(${serial})`,
  }
  return { type: 'write', client, serial, operation }
}

function drawRead(s: Scheduler): MoveInput {
  const mode = s.dice.pick<ReadMode>([
    'readIndex',
    'readIndex',
    'readIndex',
    'lease',
    'lease',
    'log',
  ])
  return { type: 'read', client: s.dice.pick(s.clients), serial: nextSerial(s), key: 'x', mode }
}

function drawMembership(s: Scheduler): AdminRequest {
  const { dice, servers, execution } = s
  if (dice.chance(35)) {
    const voters = servers.filter(() => dice.chance(65))
    return { type: 'changeVoters', how: dice.pick(['joint', 'joint', 'single']), voters }
  }
  const server = anyServer(s)
  const leader = leaderOf(execution.world)
  const isVoter = leader !== null && currentConfiguration(leader.raft).voters.includes(server)
  if (dice.chance(isVoter ? 70 : 15)) return { type: 'removeServer', server }
  return { type: 'addServer', server, as: dice.pick(['voter', 'voter', 'learner']) }
}
