import type { Dice } from '../../../core/lib/dice'
import { firstStageWith } from '../protocol'
import type { Server } from '../server/server'
import type { WorkshopRun } from './run'
import { maxCallsBeforeCrash, type Network, Scheduler } from './scheduler'

/**
 * The numbers of the random faults. A seed picks one value from each list, so a value that is listed twice is twice as
 * likely, and a 0 leaves that kind of fault out of the run. A change here, or in the order of the draws, changes every
 * seed's run.
 */
const faults = {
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
} as const

/** The rates of one seed, in percent. */
function drawRates({ stage }: WorkshopRun, dice: Dice) {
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

/** A Raft with slower timers gets more time, so that it has as many elections. */
export function timeScaleOf({ longestTimer }: WorkshopRun): number {
  return Math.min(faults.maxTimeScale, Math.max(1, longestTimer / faults.usualTimeoutMs))
}

export function playRandomFaults(run: WorkshopRun, dice: Dice): void {
  const { ids, servers } = run
  const rates = drawRates(run, dice)
  const timeScale = timeScaleOf(run)
  /** These servers reach only each other. */
  let isolated: readonly string[] = []

  function delay(): number {
    if (!dice.chance(rates.late)) return dice.integer(1, faults.maxDelayMs)
    return dice.integer(1, dice.pick(faults.maxLateDelaysMs)) * timeScale
  }

  const network: Network = {
    delays() {
      if (dice.chance(rates.loss)) return []
      return dice.chance(rates.duplicate) ? [delay(), delay()] : [delay()]
    },
    connects: (from, to) => isolated.includes(from) === isolated.includes(to),
    crashAfter() {
      const crashes = dice.chance(rates.crash / faults.handlerCrashDivisor)
      return crashes ? dice.integer(0, maxCallsBeforeCrash) : undefined
    },
  }
  const scheduler = new Scheduler(run, network)
  const anyServer = (): string => dice.oneOf(ids) ?? ''
  let leader: Server | undefined

  function sendCommand(to: string): void {
    scheduler.act(to, { type: 'command', operation: dice.pick(faults.operations) })
  }

  function isolate(id: string): void {
    const takesSecond = ids.length > 3 && dice.chance(faults.isolateTwoPercent)
    isolated = takesSecond ? [id, anyServer()] : [id]
  }

  // Faults find the most mistakes right after an election.
  function aimAtNewLeader(): void {
    const previous = leader
    leader = run.newestLeader(servers)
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
      isolated = []
      return
    }
    const picked = dice.chance(faults.isolateLeaderPercent) ? leader : undefined
    isolate(picked?.id ?? anyServer())
  }

  const end = scheduler.now + dice.pick(faults.durationsMs) * timeScale
  while (scheduler.now < end && !run.isOver && !run.isCongested) {
    scheduler.advance(dice.integer(1, faults.maxRoundMs) * timeScale, aimAtNewLeader)
    if (dice.chance(rates.command)) sendCommand(pickReceiver())
    if (dice.chance(rates.partition)) changePartition()
    if (dice.chance(rates.crash)) scheduler.act(anyServer(), { type: 'restart' })
    if (dice.chance(rates.earlyTimeout))
      scheduler.act(anyServer(), { type: 'timeout', timer: dice.pick(faults.earlyTimers) })
  }
}
