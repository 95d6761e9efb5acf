import type { Dice } from '../../../core/lib/dice'
import { firstStageWith } from '../protocol'
import type { Server } from '../server/server'
import type { Envelope } from '../server/step'
import { isRaftMessage } from '../server/messages'
import { timeScaleOf } from './random-faults'
import type { WorkshopRun } from './run'
import { maxCallsBeforeCrash, type Network, Scheduler } from './scheduler'

/** The numbers of the aimed faults. A seed picks one value from each list. */
const aim = {
  /** A round elects a leader, feeds it, and cuts it off. */
  rounds: [2, 3, 4, 5],
  maxDelayMs: 20,
  lossPercents: [0, 0, 10],
  /** The most commands that a leader gets at once. */
  bursts: [1, 2, 4, 8],
  operations: ['write', 'write', 'read'],
  /** How often a server crashes while it handles a higher term or a RequestVote. */
  crashPercents: [0, 0, 10, 30],
  /** How often a change of role or a heal is followed by old messages, a timeout, or commands to a follower. */
  extraFaultPercents: [0, 20, 50],
  /** How often a refusal of entries arrives several times. */
  repeatRefusalPercents: [0, 0, 50],

  // For each round:
  rivalPercent: 35,
  /** The leader is cut off before it has reached all its followers. */
  shortReignPercent: 25,
  healPercent: 70,
  /** In a cluster of five. */
  isolateTwoPercent: 50,
  maxElectionMs: 1000,
  maxReignMs: 120,
  maxHealMs: 200,

  /** The most old messages at once, and in a run. Each may start an exchange, and too many would flood a correct Raft. */
  maxLateAtOnce: 6,
  maxLateInRun: 60,
} as const

/** Aims at the moments in which Rafts go wrong: a leader is cut off and fed, another is elected, and old messages arrive. */
export function playAimedFaults(run: WorkshopRun, dice: Dice): void {
  const faults = new AimedFaults(run, dice)
  for (let left = dice.pick(aim.rounds); left > 0 && !run.isOver && !run.isCongested; left--)
    faults.playRound()
}

class AimedFaults implements Network {
  private readonly run: WorkshopRun
  private readonly dice: Dice
  private readonly scheduler: Scheduler
  private readonly timeScale: number
  private readonly rates: Readonly<
    Record<'loss' | 'burst' | 'crash' | 'extraFault' | 'repeatRefusal', number>
  >
  /** These servers reach only each other. */
  private isolated: readonly string[] = []
  private lateLeft: number = aim.maxLateInRun
  /** How many of the run's steps have had their chance of a reaction. */
  private seenSteps = 0

  constructor(run: WorkshopRun, dice: Dice) {
    this.run = run
    this.dice = dice
    this.scheduler = new Scheduler(run, this)
    this.timeScale = timeScaleOf(run)
    this.rates = {
      loss: dice.pick(aim.lossPercents),
      burst: run.stage >= firstStageWith.commands ? dice.pick(aim.bursts) : 0,
      crash: run.stage >= firstStageWith.crashes ? dice.pick(aim.crashPercents) : 0,
      extraFault: dice.pick(aim.extraFaultPercents),
      repeatRefusal: dice.pick(aim.repeatRefusalPercents),
    }
  }

  delays(): readonly number[] {
    return this.dice.chance(this.rates.loss) ? [] : [this.dice.integer(1, aim.maxDelayMs)]
  }

  connects(from: string, to: string): boolean {
    return this.isolated.includes(from) === this.isolated.includes(to)
  }

  crashAfter(envelope?: Envelope): number | undefined {
    if (envelope === undefined || !isRaftMessage(envelope.message)) return undefined
    const { type, term } = envelope.message
    const receiver = this.run.servers.find(({ id }) => id === envelope.to)
    const isCritical = type === 'RequestVote' || term > (receiver?.state.currentTerm ?? 0)
    if (!isCritical || !this.dice.chance(this.rates.crash)) return undefined
    return this.dice.integer(1, maxCallsBeforeCrash)
  }

  playRound(): void {
    const { run, dice } = this
    const leader = this.elect()
    if (leader === undefined) return
    this.sendCommands(leader)
    if (dice.chance(this.rates.extraFault)) this.deliverOldReplies(leader)
    if (dice.chance(aim.shortReignPercent)) this.wait(dice.integer(0, aim.maxDelayMs))
    else {
      this.wait(dice.integer(aim.maxDelayMs, aim.maxReignMs) * this.timeScale)
      const replaced = run.servers.filter((each) => each !== leader && each.state.role === 'leader')
      for (const server of replaced) this.tryStaleRead(server)
      if (dice.chance(aim.healPercent)) this.heal(leader)
    }
    const followers = run.ids.filter((id) => id !== leader.id)
    const takesSecond = run.ids.length === 5 && dice.chance(aim.isolateTwoPercent)
    this.isolated = takesSecond ? [leader.id, dice.oneOf(followers) ?? ''] : [leader.id]
    this.sendCommands(leader)
  }

  /** Waits until the majority has a leader of its highest term. */
  private elect(): Server | undefined {
    const { run, dice, scheduler } = this
    const majority = run.servers.filter(({ id }) => !this.isolated.includes(id))
    for (let left = dice.chance(aim.rivalPercent) ? 2 : 1; left > 0; left--)
      scheduler.act(dice.oneOf(majority)?.id ?? '', { type: 'timeout', timer: 'election' })
    const end = scheduler.now + aim.maxElectionMs * this.timeScale
    while (scheduler.now < end && !run.isOver) {
      const leader = run.newestLeader(majority)
      const term = leader?.state.currentTerm ?? -1
      if (majority.every(({ state }) => state.currentTerm <= term)) return leader
      this.wait(aim.maxDelayMs / 4)
    }
    return undefined
  }

  private sendCommands({ id }: Server): void {
    for (let left = this.dice.integer(0, this.rates.burst); left > 0; left--)
      this.scheduler.act(id, { type: 'command', operation: this.dice.pick(aim.operations) })
  }

  /** A new leader gets replies from its earlier terms, and old messages of the learner's own types. */
  private deliverOldReplies({ id, state }: Server): void {
    this.deliverLate(id, ({ message }) => {
      const isOldReply = message.type === 'AppendEntriesReply' && message.term < state.currentTerm
      return isOldReply || message.type === 'own'
    })
  }

  /** A leader that has been replaced gets a read, and then replies from the time when it had followers. */
  private tryStaleRead({ id, state }: Server): void {
    this.scheduler.act(id, { type: 'command', operation: 'read' })
    this.deliverLate(id, ({ from, message }) => {
      const isYes =
        message.type === 'AppendEntriesReply' &&
        message.success &&
        message.term === state.currentTerm
      return (isYes || message.type === 'own') && !this.connects(from, id)
    })
    // A follower on its side gets the time to confirm it.
    if (this.isolated.length > 1) this.wait(aim.maxReignMs * this.timeScale)
  }

  private heal(leader: Server): void {
    const { run, dice } = this
    this.isolated = []
    this.wait(dice.integer(aim.maxDelayMs, aim.maxHealMs) * this.timeScale)
    if (dice.chance(this.rates.repeatRefusal)) this.deliverLate(leader.id, isRefusal)
    if (dice.chance(this.rates.extraFault)) this.deliverLate(dice.oneOf(run.ids) ?? '', () => true)
    if (dice.chance(this.rates.extraFault)) this.askFollower(leader)
  }

  /** If a follower passes commands on, they reach the leader again after newer ones. */
  private askFollower(leader: Server): void {
    const { run, dice } = this
    const sentBefore = run.sent.length
    this.sendCommands(dice.oneOf(run.servers.filter((each) => each !== leader)) ?? leader)
    const forwarded = run.sent.slice(sentBefore).filter(({ message }) => message.type === 'own')
    if (forwarded.length === 0) return
    this.wait(aim.maxDelayMs)
    this.sendCommands(leader)
    this.deliverLate(leader.id, (each) => forwarded.includes(each))
    this.wait(aim.maxReignMs * this.timeScale)
  }

  private wait(ms: number): void {
    this.scheduler.advance(ms, () => this.react())
  }

  /** Adds a fault right after a restart, a change of role or a refusal. */
  private react(): void {
    const { run, dice, rates } = this
    const step = run.steps.at(-1)
    if (step === undefined || step.index < this.seenSteps) return
    const { move, before, after, received } = step
    if (step.isBoot)
      this.deliverLate(
        move.server,
        ({ message }) => message.type === 'RequestVote' && message.term === after.currentTerm,
      )
    else if (after.role !== before.role && dice.chance(rates.extraFault)) {
      if (after.role === 'follower')
        this.scheduler.act(move.server, { type: 'timeout', timer: 'election' })
      else this.deliverLate(move.server, ({ request }) => request !== null)
    } else if (received !== null && isRefusal(received) && dice.chance(rates.repeatRefusal))
      this.deliverLate(move.server, (each) => each === received)
    this.seenSteps = run.steps.length
  }

  /** Delivers some of the messages that were ever sent to a server, whether they have arrived before or not. */
  private deliverLate(to: string, isWanted: (envelope: Envelope) => boolean): void {
    const old = this.run.sent.filter((envelope) => envelope.to === to && isWanted(envelope))
    for (let left = this.dice.integer(1, aim.maxLateAtOnce); left > 0; left--) {
      const envelope = this.dice.oneOf(old)
      if (envelope !== undefined && this.lateLeft-- > 0) this.scheduler.deliver(envelope)
    }
  }
}

function isRefusal({ message }: Envelope): boolean {
  return message.type === 'AppendEntriesReply' && !message.success
}
