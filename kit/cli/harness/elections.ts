import { isFromLeader } from '../../../src/lab/judge/traces/rules/delivery'
import type { Message } from '../../../src/lab/judge/traces/trace'
import type { Cluster } from './cluster'
import type { Leader } from './traffic-monitor'

/** The election of a leader's successor. */
export interface Contest {
  readonly cluster: Cluster
  /** The leader before, if it has just come back. */
  readonly returning: string | null
  readonly mayRestart: boolean
  readonly removeLeader: () => Promise<Leader>
  /** Waits for a condition, for at most so many of the nodes' election timeouts. */
  readonly wait: (condition: () => boolean, timeouts: number) => Promise<unknown>
  readonly timeoutMs: () => number
}

/**
 * Removes the leader, and steers the election by delaying its messages, which any Raft must survive. It returns when it
 * has seen what it waited for, or has given up. The caller then ends all delays.
 */
export type ElectionScript = (contest: Contest) => Promise<void>

const isRequest = ({ kind }: Message) => kind === 'RequestVote'
const isYes = (message: Message) => message.kind === 'RequestVoteReply' && message.voteGranted
const hasLeader = ({ monitor }: Cluster, after: number) => (monitor.leader?.term ?? after) > after

/** Lets elections end and the logs become equal first, so that any candidate can get votes. */
async function removeIdleLeader({ cluster, removeLeader, wait }: Contest): Promise<Leader> {
  const { clients, monitor } = cluster
  clients.isIdle = true
  await cluster.waitFor(() => false, 400)
  await wait(() => monitor.electionsAfter(monitor.leader?.term ?? 0).length === 0, 4)
  clients.isIdle = false
  return removeLeader()
}

/** The first candidate stays one vote short, stands again, and then gets the rest of its old votes. */
export async function delayVotes(contest: Contest): Promise<void> {
  const { cluster, wait } = contest
  const { node: removed, term } = await removeIdleLeader(contest)
  const electorate = cluster.nodes.filter((node) => node !== removed)
  const elections = () => cluster.monitor.electionsAfter(term)
  const candidate = () =>
    elections()
      .flatMap(({ candidates }) => [...candidates])
      .find((node) => electorate.includes(node))
  const candidacies = () =>
    elections().filter(({ candidates }) => candidates.has(candidate() ?? ''))
  const oneShort = Math.max(0, Math.floor(cluster.nodes.length / 2) - 1)
  // Other voters get through in each term, in case the candidate keeps its tally.
  const promptVoters = (round: number) =>
    electorate.filter((node) => node !== candidate()).slice(round, round + oneShort)
  const filter = (message: Message, { src }: { src: string }) => {
    if (isRequest(message)) return src !== candidate()
    const all = candidacies()
    const isOld = 'term' in message && (message.term ?? Infinity) < (all.at(-1)?.term ?? 0)
    return isYes(message) && !isOld && !promptVoters(all.length - 1).includes(src)
  }
  cluster.network.withhold(filter)
  await wait(() => candidacies().length > 0, 4)
  await wait(() => candidacies().length > 1 || hasLeader(cluster, term), 3)
  // Applied again, the filter lets the old votes through.
  cluster.network.withhold(filter)
  await wait(() => hasLeader(cluster, term), 1)
}

/** A leader that was cut off comes back with a long log of an old term, and stands before it hears from its successor. */
export async function favorOldLeader(contest: Contest): Promise<void> {
  const { cluster, returning, wait, removeLeader } = contest
  if (returning === null) {
    await removeLeader()
    return
  }
  const term = cluster.monitor.leader?.term ?? 0
  const hasStood = () =>
    cluster.monitor.electionsAfter(term).some(({ candidates }) => candidates.has(returning))
  cluster.network.withhold((message, { src, dest }) =>
    isRequest(message) ? src !== returning : isFromLeader(message) && dest === returning,
  )
  // The others' logs must stay shorter.
  cluster.clients.isIdle = true
  await wait(() => hasStood() || hasLeader(cluster, term), 4)
  await removeLeader()
  cluster.clients.isIdle = false
  // Nodes with pre-votes support no candidate until their leader is gone.
  await wait(() => hasStood() || hasLeader(cluster, term), 3)
}

/** Two candidates stand in one term. The second one's requests arrive after the votes for the first, or after a restart. */
export async function splitVote(contest: Contest): Promise<void> {
  const { cluster, wait } = contest
  const { term } = await removeIdleLeader(contest)
  const { network } = cluster
  const contested = () =>
    cluster.monitor.electionsAfter(term).find(({ candidates }) => candidates.size > 1)
  network.withhold(isRequest)
  await wait(() => contested() !== undefined, 5)
  const election = contested()
  if (election === undefined) return
  const [first = ''] = election.candidates
  const isFromRival = (message: Message, { src }: { src: string }) =>
    isRequest(message) && src !== first
  if (contest.mayRestart) {
    network.withhold((message, packet) => isYes(message) || isFromRival(message, packet))
    await wait(() => election.voters.size > 0, 0.5)
    network.withhold((message) => isYes(message) || isRequest(message))
    const [voter = first] = election.voters
    await cluster.crash([voter])
    await cluster.restart([voter])
    network.withhold(isYes)
    await wait(() => false, 0.1)
  } else {
    network.withhold(isFromRival)
    await wait(() => hasLeader(cluster, term), 0.5)
  }
}

/** Half of the messages of the election are delayed, most of them beyond the next timeout. */
export async function delayAtRandom(contest: Contest): Promise<void> {
  const { cluster, removeLeader, timeoutMs, wait } = contest
  const { term } = await removeLeader()
  cluster.network.maxVoteDelayMs = 3 * timeoutMs()
  await wait(() => hasLeader(cluster, term), 4)
}
