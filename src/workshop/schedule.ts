import { createDice, type Dice } from '../core/lib/dice'
import type { Action, Move, Schedule } from './protocol'
import { Run, type Setting } from './run'
import type { Envelope, Server } from './server'

/** What a calm failed to bring about, and at which server. */
export interface Lack {
  readonly what: 'leader' | 'replicated' | 'applied' | 'answered'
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
  /** Runs with the same text here fail in the same way. Null for a pass. */
  readonly failure: string | null
  readonly lack: Lack | null
  /** The moves that were possible. Those of the calm are among them unless the failure needs the whole calm. */
  readonly schedule: Schedule
}

/** Draws faults from a seed, and then lets the cluster work in peace. */
export function runSeed(setting: Setting, seed: number): Result {
  const dice = createDice(seed, 'schedule')
  const run = new Run(setting, seed, dice.pick([3, 3, 3, 3, 4, 5, 5]))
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
  const before = run.moves
  const lack = calm === null ? null : playCalm(run, calm)
  const failure =
    run.broken ?? (run.recorder.isLinearizable() ? (lack?.what ?? null) : 'not-linearizable')
  const needsCalm = failure === lack?.what || failure === 'too-many-messages'
  const moves = needsCalm ? { moves: before, calm } : { moves: run.moves, calm: null }
  return {
    run,
    failure,
    lack: failure === lack?.what ? lack : null,
    schedule: { seed, servers: run.ids.length, ...moves },
  }
}

interface Network {
  /** One delay for each copy of a message that arrives. */
  delays(): readonly number[]
  connects(from: string, to: string): boolean
  crashAfter(): number | undefined
}

/** Delivers messages and fires timers in the order of their times. */
class Clock {
  now: number
  private readonly run: Run
  private readonly network: Network
  /** The next to arrive is the last. */
  private readonly inFlight: { readonly at: number; readonly envelope: Envelope }[] = []
  private posted: number
  private lastId: number

  constructor(run: Run, network: Network) {
    const { at = 0, id = 0 } = run.steps.at(-1)?.move ?? {}
    this.run = run
    this.network = network
    this.now = at
    this.lastId = Math.max(0, id)
    this.posted = this.lastId === 0 ? 0 : run.sent.length
  }

  /** Returns the move's id. */
  act(server: string, action: Action): number {
    const move: Move = { id: ++this.lastId, at: this.now, server, ...action }
    const crashAfter = action.type === 'restart' ? undefined : this.network.crashAfter()
    this.run.perform(crashAfter === undefined ? move : { ...move, crashAfter })
    return move.id
  }

  advance(ms: number, afterMove?: () => void): void {
    const end = this.now + ms
    while (this.run.broken === null && this.next(end)) afterMove?.()
  }

  private next(end: number): boolean {
    const { run, inFlight } = this
    for (const envelope of run.sent.slice(this.posted))
      for (const delay of this.network.delays()) {
        const at = this.now + delay
        inFlight.splice(inFlight.findLastIndex((each) => each.at > at) + 1, 0, { at, envelope })
      }
    this.posted = run.sent.length
    let at = Math.min(end, inFlight.at(-1)?.at ?? end)
    let due: readonly [server: string, timer: string] | null = null
    for (const { id, timers } of run.servers)
      for (const [name, timer] of timers) if (timer.at < at) [at, due] = [timer.at, [id, name]]
    this.now = Math.max(this.now, at)
    if (at === end) return false
    if (due !== null) this.act(due[0], { type: 'timeout', timer: due[1] })
    const envelope = due === null ? inFlight.pop()?.envelope : undefined
    if (envelope !== undefined && this.network.connects(envelope.from, envelope.to)) {
      const { from, to, message, cause, nth } = envelope
      this.act(to, { type: 'deliver', from, message: message.type, cause, nth })
    }
    return true
  }
}

function newestLeader(servers: readonly Server[]): Server | undefined {
  let newest: Server | undefined
  for (const each of servers)
    if (each.state.role === 'leader' && each.state.currentTerm > (newest?.state.currentTerm ?? -1))
      newest = each
  return newest
}

const longestTimer = ({ servers }: Run): number =>
  Math.max(...servers.map((each) => each.longestTimer))

/** Each seed has its own rates, in percent, and leaves some kinds of faults out. */
function playFaults(run: Run, dice: Dice): void {
  const { ids, servers, stage } = run
  const [loss, copies, late] = [dice.pick([0, 5, 30]), dice.pick([0, 10]), dice.pick([0, 10, 40])]
  const [partitions, earlyTimers] = [dice.pick([0, 5, 20]), dice.pick([0, 3, 15])]
  const commands = stage >= 2 ? dice.pick([10, 50]) : 0
  const crashes = stage >= 4 ? dice.pick([0, 3, 15]) : 0
  // Slower timers get as many elections.
  const scale = Math.min(10, Math.max(1, longestTimer(run) / 300))
  const delay = (): number =>
    dice.chance(late) ? dice.integer(1, dice.pick([100, 800])) * scale : dice.integer(1, 20)
  const anyServer = (): string => dice.oneOf(ids) ?? ''
  let apart: readonly string[] = []
  const clock = new Clock(run, {
    delays: () => (dice.chance(loss) ? [] : dice.chance(copies) ? [delay(), delay()] : [delay()]),
    connects: (from, to) => apart.includes(from) === apart.includes(to),
    crashAfter: () => (dice.chance(crashes / 10) ? dice.integer(0, 3) : undefined),
  })
  const command = (to: string): number =>
    clock.act(to, { type: 'command', operation: dice.pick(['write', 'write', 'read']) })
  const cutOff = (id: string): unknown =>
    (apart = ids.length > 3 && dice.chance(50) ? [id, anyServer()] : [id])
  let leader: Server | undefined
  // The moment after an election is the most fruitful one for a fault.
  function aimAtNewLeader(): void {
    const before = leader
    leader = newestLeader(servers)
    if (leader === undefined || leader === before) return
    while (dice.chance(commands)) command(leader.id)
    if (dice.chance(partitions * 3)) cutOff(leader.id)
  }
  const end = dice.pick([0, 500, 1000, 1000, 2000, 2000, 3000, 3000]) * scale
  while (clock.now < end && run.broken === null) {
    clock.advance(dice.integer(1, 60) * scale, aimAtNewLeader)
    const leaders = servers.filter(({ state }) => state.role === 'leader')
    if (dice.chance(commands)) command((dice.chance(90) && dice.oneOf(leaders)?.id) || anyServer())
    if (dice.chance(partitions)) {
      if (dice.chance(30)) apart = []
      else cutOff((dice.chance(60) && leader?.id) || anyServer())
    }
    if (dice.chance(crashes)) clock.act(anyServer(), { type: 'restart' })
    if (dice.chance(earlyTimers))
      clock.act(anyServer(), {
        type: 'timeout',
        timer: dice.pick(['election', 'election', 'heartbeat']),
      })
  }
}

interface Reign {
  readonly leader: Server
  readonly term: number
  readonly since: number
  command: number | null
}

/**
 * Nothing is lost or late. One leader must keep all as its followers for a while, and a new command must get through.
 * The time for that grows with the learner's timers, so that a slow Raft is not taken for a stuck one.
 */
function playCalm(run: Run, calm: 'all' | 'majority'): Lack | null {
  const servers = calm === 'all' ? run.servers : run.servers.slice(0, (run.ids.length >> 1) + 1)
  const connected = servers.map(({ id }) => id)
  const clock = new Clock(run, {
    delays: () => [2],
    connects: (from, to) => connected.includes(from) && connected.includes(to),
    crashAfter: () => undefined,
  })
  const [from, sentBefore] = [clock.now, run.sent.length]
  let reign = null as Reign | null
  while (run.broken === null) {
    clock.advance(100)
    const leader = newestLeader(servers)
    const term = leader?.state.currentTerm ?? 0
    const dissenter = servers.find(
      (each) =>
        each !== leader && (each.state.role !== 'follower' || each.state.currentTerm !== term),
    )
    if (leader === undefined || dissenter !== undefined) reign = null
    else if (reign?.leader !== leader || reign.term !== term)
      reign = { leader, term, since: clock.now, command: null }
    // A new leader may refuse commands until it is ready.
    if (
      reign !== null &&
      run.stage >= 2 &&
      (reign.command === null || run.answers.get(reign.command) === 'refused')
    )
      reign.command = clock.act(reign.leader.id, { type: 'command', operation: 'write' })
    const command = reign?.command ?? null
    const steadyMs = Math.min(5000, Math.max(700, 2 * longestTimer(run)))
    const missing: Pick<Lack, 'what' | 'server'> | null =
      reign === null || clock.now - reign.since < steadyMs
        ? { what: 'leader', server: (dissenter ?? leader)?.id ?? 'S1' }
        : commandLack(run, [reign.leader, ...servers], command)
    if (missing === null) return null
    const patienceMs =
      run.sent.length - sentBefore > 10_000 ? 10_000 : Math.max(10_000, 30 * longestTimer(run))
    if (clock.now - from >= patienceMs)
      return { ...missing, leader: leader?.id, command, connected, from, to: clock.now }
  }
  return null
}

/** The leader is the first of `servers`. */
function commandLack(
  run: Run,
  servers: readonly Server[],
  command: number | null,
): Pick<Lack, 'what' | 'server'> | null {
  if (command === null) return null
  const behind = servers.find(
    ({ state }) => !state.log.some((entry) => entry.command?.id === command),
  )
  if (behind !== undefined) return { what: 'replicated', server: behind.id }
  if (run.stage < 3) return null
  const idle = servers.find(({ applied }) => !applied.has(command))
  if (idle !== undefined) return { what: 'applied', server: idle.id }
  return run.answers.has(command) ? null : { what: 'answered', server: servers[0]?.id ?? '' }
}
