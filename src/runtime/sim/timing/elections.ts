import { createDice, type Dice } from '../../../core/lib/dice'
import {
  allRules,
  bootRaft,
  configurationOf,
  emptyLog,
  fromMs,
  micros,
  nextDeadline,
  paperOptions,
  serverId,
  stepRaft,
  term,
  type RaftInput,
  type RaftMessage,
  type RaftNode,
} from '../../../core/raft/index'

/** What decides how long an election takes, in milliseconds. */
export interface Timing {
  readonly timeoutMin: number
  readonly timeoutMax: number
  /** One way. Each message takes up to a third more or less. */
  readonly delay: number
}

/** What followed one crash of the leader. */
export interface Election {
  /** From the leader's last heartbeat until another server leads; null if none does within `limitMs`. */
  readonly ms: number | null
  /** How many terms it took. */
  readonly terms: number
}

export const limitMs = 10_000

/** Some milliseconds of work. An election without a winner takes thousands of steps, others about ten. */
const stepsPerBatch = 5000
const runsPerBatch = 100

const leader = serverId('S1')
const followers = ['S2', 'S3', 'S4', 'S5'].map(serverId)
const bootstrap = configurationOf([leader, ...followers])

/**
 * The experiment of the paper's Figure 16, with equal logs: the leader of five servers sends a heartbeat and crashes.
 * Runs the seeds from `firstSeed` on, at least one, and returns soon.
 */
export function sampleElections(timing: Timing, firstSeed: number): readonly Election[] {
  const elections: Election[] = []
  for (let total = 0; total < stepsPerBatch && elections.length < runsPerBatch;) {
    const { steps, ...election } = runElection(timing, firstSeed + elections.length)
    elections.push(election)
    total += steps
  }
  return elections
}

interface InFlight {
  readonly due: number
  readonly message: RaftMessage
}

function runElection(timing: Timing, seed: number): Election & { readonly steps: number } {
  const dice = createDice(seed, 'election')
  const nodes = bootFollowers(timing, dice)
  const delay = () => Math.round(fromMs(timing.delay) * (2 / 3) * (1 + dice.fraction()))
  // Sorted by `due`.
  const inFlight: InFlight[] = []
  const send = (message: RaftMessage, now: number) => {
    if (message.to === leader) return
    const due = now + delay()
    inFlight.splice(inFlight.findLastIndex((each) => each.due <= due) + 1, 0, { due, message })
  }
  for (const node of nodes) send(heartbeatTo(node), 0)
  for (let steps = 1; ; steps++) {
    const { node, now, input } = nextInput(nodes, inFlight)
    if (now > fromMs(limitMs)) return { ms: null, terms: node.currentTerm - 1, steps }
    const { node: after, messages } = stepRaft(node, micros(now), [input])
    if (after.role.type === 'leader') return { ms: now / 1000, terms: after.currentTerm - 1, steps }
    nodes[nodes.indexOf(node)] = after
    for (const message of messages) send(message, now)
  }
}

function bootFollowers({ timeoutMin, timeoutMax }: Timing, dice: Dice): RaftNode[] {
  const options = {
    ...paperOptions,
    electionTimeoutMin: fromMs(timeoutMin),
    electionTimeoutMax: fromMs(timeoutMax),
  }
  return followers.map((id) =>
    bootRaft({
      id,
      bootstrap,
      options,
      rules: allRules,
      hardState: { currentTerm: term(1), votedFor: leader },
      log: emptyLog,
      snapshot: null,
      now: micros(0),
      random: dice.integer(0, 2 ** 32 - 1),
    }),
  )
}

function heartbeatTo({ id, currentTerm, commitIndex }: RaftNode): RaftMessage {
  return {
    type: 'AppendEntries',
    from: leader,
    to: id,
    term: currentTerm,
    prevLogIndex: commitIndex,
    prevLogTerm: term(0),
    entries: [],
    leaderCommit: commitIndex,
    round: 0,
  }
}

/** The earliest timer or message. It takes a message out of `inFlight`. */
function nextInput(
  nodes: readonly RaftNode[],
  inFlight: InFlight[],
): { readonly node: RaftNode; readonly now: number; readonly input: RaftInput } {
  const deadlineOf = (node: RaftNode) => nextDeadline(node) ?? Infinity
  const sleeper = nodes.reduce((a, b) => (deadlineOf(b) < deadlineOf(a) ? b : a))
  const [first] = inFlight
  const receiver = nodes.find(({ id }) => id === first?.message.to)
  if (first === undefined || receiver === undefined || deadlineOf(sleeper) <= first.due)
    return { node: sleeper, now: deadlineOf(sleeper), input: { type: 'wake' } }
  inFlight.shift()
  return { node: receiver, now: first.due, input: { type: 'receive', message: first.message } }
}
