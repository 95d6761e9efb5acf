import { createDice, type Dice } from '../core/lib/dice'
import { firstStageWith, type Schedule } from './protocol'
import { Run, type Setting } from './run'
import { type Network, Scheduler } from './scheduler'
import type { Server } from './server'

/** The goal that the cluster did not reach in the calm, and the server that fell short of it. */
export interface MissedGoal {
  readonly goal: 'leader' | 'replicated' | 'applied' | 'answered'
  readonly server: string
  readonly leader: string | undefined
  /** The id of the command that should get through. */
  readonly command: number | null
  readonly connected: readonly string[]
  /** When the calm began, and when it was given up. */
  readonly from: number
  readonly to: number
}

export interface Result {
  readonly run: Run
  /** The name of the violated rule or of the missed goal. Two runs fail in the same way if it is equal. Null for a pass. */
  readonly failure: string | null
  /** Null unless it is the failure. */
  readonly missedGoal: MissedGoal | null
  /** Repeats the run. It lists the moves of the calm too, unless the failure needs the whole calm. */
  readonly schedule: Schedule
}

/**
 * The numbers of the fault schedule. A seed picks one value from each list, so a value that is listed twice is twice as
 * likely, and a 0 leaves that kind of fault out of the run. A change here, or in the order of the draws, changes every
 * seed's run.
 */
const faults = {
  clusterSizes: [3, 3, 3, 3, 4, 5, 5],
  /** How long the faults last. With 0, the run is only a calm. */
  durationsMs: [0, 500, 1000, 1000, 2000, 2000, 3000, 3000],
  /** A round lets up to this much time pass, and then draws its faults. */
  maxRoundMs: 60,
  /** The times are meant for this election timeout. They are stretched for slower timers, up to `maxTimeScale` times. */
  usualTimeoutMs: 300,
  maxTimeScale: 10,

  // For each message:
  lossPercents: [0, 5, 30],
  duplicatePercents: [0, 10],
  latePercents: [0, 10, 40],
  maxDelayMs: 20,
  maxLateDelaysMs: [100, 800],

  // For each round:
  partitionPercents: [0, 5, 20],
  earlyTimeoutPercents: [0, 3, 15],
  commandPercents: [10, 50],
  crashPercents: [0, 3, 15],

  operations: ['write', 'write', 'read'],
  /** Of the commands. The others go to any server. */
  toLeaderPercent: 90,
  earlyTimers: ['election', 'election', 'heartbeat'],
  /** Of the changes of the partition. The others isolate a server. */
  healPercent: 30,
  /** Of the isolations. The others hit any server. */
  isolateLeaderPercent: 60,
  /** Of the isolations in a cluster of more than three. */
  isolateTwoPercent: 50,
  /** A partition is this many times as likely right after an election as in a round. */
  newLeaderPartitionFactor: 3,
  /** A crash inside a handler is this many times rarer than a crash in a round, because a round has many moves. */
  handlerCrashDivisor: 10,
  maxCallsBeforeCrash: 3,
} as const

/** The numbers of the calm. Its times grow with the learner's longest timer, so that a slow Raft is not taken for a stuck one. */
const calmLimits = {
  delayMs: 2,
  checkEveryMs: 100,
  /** How long all servers must follow one leader. */
  steady: { timeouts: 2, minMs: 700, maxMs: 5000 },
  /** How long the calm waits for its goals. */
  patience: { timeouts: 30, minMs: 10_000 },
  /** After so many messages, the calm waits only for the minimum, so that a stuck run is not reported as a flood. */
  manyMessages: 10_000,
} as const

/** Plays the faults that a seed draws, and then a calm: a time without faults, in which the cluster must make progress. */
export function runSeed(setting: Setting, seed: number): Result {
  const dice = createDice(seed, 'schedule')
  const run = new Run(setting, seed, dice.pick(faults.clusterSizes))
  const calm = dice.pick(['all', 'majority'] as const)
  playFaults(run, dice)
  return finish(run, seed, calm)
}

export function replay(setting: Setting, { seed, servers, moves, calm }: Schedule): Result {
  const run = new Run(setting, seed, servers)
  for (const move of moves) run.perform(move)
  return finish(run, seed, calm)
}

function finish(run: Run, seed: number, calm: Schedule['calm']): Result {
  const movesBeforeCalm = run.moves
  const missedGoal = calm === null ? null : playCalm(run, calm)
  const failure = failureOf(run, missedGoal)
  const isStuck = failure === missedGoal?.goal
  // A stuck or flooding cluster shows only over time. Any other failure happens at one move, so the moves repeat it.
  const needsCalm = isStuck || failure === 'too-many-messages'
  const moves = needsCalm ? { moves: movesBeforeCalm, calm } : { moves: run.moves, calm: null }
  return {
    run,
    failure,
    missedGoal: isStuck ? missedGoal : null,
    schedule: { seed, servers: run.ids.length, ...moves },
  }
}

/** A failure of safety comes before one of liveness. */
function failureOf(run: Run, missedGoal: MissedGoal | null): string | null {
  if (run.violatedRule !== null) return run.violatedRule
  if (!run.recorder.isLinearizable()) return 'not-linearizable'
  return missedGoal?.goal ?? null
}

/** The rates of one seed, in percent. */
interface Rates {
  readonly loss: number
  readonly duplicate: number
  readonly late: number
  readonly partition: number
  readonly earlyTimeout: number
  readonly command: number
  readonly crash: number
}

function drawRates({ stage }: Run, dice: Dice): Rates {
  return {
    loss: dice.pick(faults.lossPercents),
    duplicate: dice.pick(faults.duplicatePercents),
    late: dice.pick(faults.latePercents),
    partition: dice.pick(faults.partitionPercents),
    earlyTimeout: dice.pick(faults.earlyTimeoutPercents),
    command: stage >= firstStageWith.commands ? dice.pick(faults.commandPercents) : 0,
    crash: stage >= firstStageWith.crashes ? dice.pick(faults.crashPercents) : 0,
  }
}

/** Loses, repeats and delays messages, and crashes servers inside their handlers. */
class FaultyNetwork implements Network {
  /** These servers reach only each other. */
  isolated: readonly string[] = []
  private readonly dice: Dice
  private readonly rates: Rates
  private readonly timeScale: number

  constructor(dice: Dice, rates: Rates, timeScale: number) {
    this.dice = dice
    this.rates = rates
    this.timeScale = timeScale
  }

  delays(): readonly number[] {
    if (this.dice.chance(this.rates.loss)) return []
    if (this.dice.chance(this.rates.duplicate)) return [this.delay(), this.delay()]
    return [this.delay()]
  }

  connects(from: string, to: string): boolean {
    return this.isolated.includes(from) === this.isolated.includes(to)
  }

  crashAfter(): number | undefined {
    const crashes = this.dice.chance(this.rates.crash / faults.handlerCrashDivisor)
    return crashes ? this.dice.integer(0, faults.maxCallsBeforeCrash) : undefined
  }

  private delay(): number {
    const { dice } = this
    if (!dice.chance(this.rates.late)) return dice.integer(1, faults.maxDelayMs)
    return dice.integer(1, dice.pick(faults.maxLateDelaysMs)) * this.timeScale
  }
}

function playFaults(run: Run, dice: Dice): void {
  const { ids, servers } = run
  const rates = drawRates(run, dice)
  // A Raft with slower timers gets more time, so that it has as many elections.
  const timeScale = clamp(longestTimer(run) / faults.usualTimeoutMs, 1, faults.maxTimeScale)
  const network = new FaultyNetwork(dice, rates, timeScale)
  const scheduler = new Scheduler(run, network)
  const anyServer = (): string => dice.oneOf(ids) ?? ''
  let leader: Server | undefined

  function sendCommand(to: string): void {
    scheduler.act(to, { type: 'command', operation: dice.pick(faults.operations) })
  }

  function isolate(id: string): void {
    const takesSecond = ids.length > 3 && dice.chance(faults.isolateTwoPercent)
    network.isolated = takesSecond ? [id, anyServer()] : [id]
  }

  // Faults find the most mistakes right after an election.
  function aimAtNewLeader(): void {
    const previous = leader
    leader = newestLeader(servers)
    if (leader === undefined || leader === previous) return
    while (dice.chance(rates.command)) sendCommand(leader.id)
    if (dice.chance(rates.partition * faults.newLeaderPartitionFactor)) isolate(leader.id)
  }

  function pickReceiver(): string {
    const leaders = servers.filter(({ state }) => state.role === 'leader')
    const picked = dice.chance(faults.toLeaderPercent) ? dice.oneOf(leaders) : undefined
    return picked?.id ?? anyServer()
  }

  function changePartition(): void {
    if (dice.chance(faults.healPercent)) {
      network.isolated = []
      return
    }
    const picked = dice.chance(faults.isolateLeaderPercent) ? leader : undefined
    isolate(picked?.id ?? anyServer())
  }

  const end = dice.pick(faults.durationsMs) * timeScale
  while (scheduler.now < end && run.violatedRule === null) {
    scheduler.advance(dice.integer(1, faults.maxRoundMs) * timeScale, aimAtNewLeader)
    if (dice.chance(rates.command)) sendCommand(pickReceiver())
    if (dice.chance(rates.partition)) changePartition()
    if (dice.chance(rates.crash)) scheduler.act(anyServer(), { type: 'restart' })
    if (dice.chance(rates.earlyTimeout))
      scheduler.act(anyServer(), { type: 'timeout', timer: dice.pick(faults.earlyTimers) })
  }
}

/** A time in which all connected servers follow one leader in one term. */
interface Leadership {
  readonly leader: Server
  readonly term: number
  readonly since: number
  /** The id of the last command that the leader was sent. */
  command: number | null
}

type Shortfall = Pick<MissedGoal, 'goal' | 'server'>

/**
 * Runs without lost or late messages until the goals are reached: all connected servers follow one leader for a while,
 * and a new command gets through. Returns the goal that was missed, or null.
 */
function playCalm(run: Run, calm: 'all' | 'majority'): MissedGoal | null {
  const majority = Math.floor(run.ids.length / 2) + 1
  const servers = calm === 'all' ? run.servers : run.servers.slice(0, majority)
  const connected = servers.map(({ id }) => id)
  const scheduler = new Scheduler(run, {
    delays: () => [calmLimits.delayMs],
    connects: (from, to) => connected.includes(from) && connected.includes(to),
    crashAfter: () => undefined,
  })
  const from = scheduler.now
  const sentBefore = run.sent.length
  let leadership = null as Leadership | null
  while (run.violatedRule === null) {
    scheduler.advance(calmLimits.checkEveryMs)
    const leader = newestLeader(servers)
    const term = leader?.state.currentTerm ?? 0
    const nonFollower = servers.find((each) => each !== leader && !isFollowerIn(each, term))
    if (leader === undefined || nonFollower !== undefined) leadership = null
    else if (leadership?.leader !== leader || leadership.term !== term)
      leadership = { leader, term, since: scheduler.now, command: null }
    if (leadership !== null && needsCommand(run, leadership)) {
      const write = { type: 'command', operation: 'write' } as const
      leadership.command = scheduler.act(leadership.leader.id, write)
    }
    const command = leadership?.command ?? null
    const shortfall: Shortfall | null =
      leadership === null || scheduler.now - leadership.since < steadyMs(run)
        ? { goal: 'leader', server: (nonFollower ?? leader)?.id ?? 'S1' }
        : commandShortfall(run, leadership, servers)
    if (shortfall === null) return null
    if (scheduler.now - from >= patienceMs(run, run.sent.length - sentBefore))
      return { ...shortfall, leader: leader?.id, command, connected, from, to: scheduler.now }
  }
  return null
}

function isFollowerIn({ state }: Server, term: number): boolean {
  return state.role === 'follower' && state.currentTerm === term
}

function needsCommand(run: Run, { command }: Leadership): boolean {
  if (run.stage < firstStageWith.commands) return false
  // A new leader may refuse commands until it is ready, so a refused command is sent again.
  return command === null || run.answers.get(command) === 'refused'
}

function steadyMs(run: Run): number {
  const { timeouts, minMs, maxMs } = calmLimits.steady
  return clamp(timeouts * longestTimer(run), minMs, maxMs)
}

function patienceMs(run: Run, messagesInCalm: number): number {
  const { timeouts, minMs } = calmLimits.patience
  if (messagesInCalm > calmLimits.manyMessages) return minMs
  return Math.max(minMs, timeouts * longestTimer(run))
}

/** The first goal that the leader's command has not reached yet. */
function commandShortfall(
  run: Run,
  { leader, command }: Leadership,
  connected: readonly Server[],
): Shortfall | null {
  if (command === null) return null
  // The leader comes first, because the followers can only get what it has.
  const servers = [leader, ...connected]
  const withoutEntry = servers.find(
    ({ state }) => !state.log.some((entry) => entry.command?.id === command),
  )
  if (withoutEntry !== undefined) return { goal: 'replicated', server: withoutEntry.id }
  if (run.stage < firstStageWith.commits) return null
  const notApplied = servers.find(({ applied }) => !applied.has(command))
  if (notApplied !== undefined) return { goal: 'applied', server: notApplied.id }
  return run.answers.has(command) ? null : { goal: 'answered', server: leader.id }
}

function newestLeader(servers: readonly Server[]): Server | undefined {
  let newest: Server | undefined
  for (const server of servers) {
    const { role, currentTerm } = server.state
    if (role === 'leader' && currentTerm > (newest?.state.currentTerm ?? -1)) newest = server
  }
  return newest
}

const longestTimer = ({ servers }: Run): number =>
  Math.max(...servers.map((each) => each.longestTimer))

const clamp = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, value))
