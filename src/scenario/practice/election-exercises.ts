import type { RaftNode, ServerId } from '../../raft/index'
import { listOf, type Choice, type Exercise, type Random } from './exercise'
import { fiveServers, randomHistory, redeclare } from './random-history'
import {
  declareCluster,
  elect,
  forkCluster,
  logTerms,
  nodeOf,
  route,
  timeout,
  write,
  type ScriptedCluster,
} from './scripted-cluster'

/** How many servers grant a vote? Only terms and earlier votes matter. */
export function voteExercise(random: Random, variant: number): Exercise | null {
  const cluster = redeclare(randomElections(random))
  const candidate = random.pick(fiveServers)
  const run = forkCluster(cluster)
  timeout(run, candidate)
  const term = nodeOf(run, candidate).currentTerm
  route(run, 'deliver', 'RV')
  const granted = run.queue.flatMap((reply) =>
    reply.type === 'RequestVoteResponse' && reply.voteGranted ? [reply.from] : [],
  )
  if (granted.length !== variant + 1) return null
  const why = fiveServers
    .filter((id) => id !== candidate)
    .map(
      (id) =>
        `${id} ${granted.includes(id) ? 'grants' : 'refuses'}: ${voteReason(nodeOf(cluster, id), term)}.`,
    )
    .join(' ')
  return {
    opening: cluster.lines,
    situation: `Many messages were lost in the last elections. Look at each server’s term and vote. Now ${candidate}’s timer runs out, and its RequestVote reaches all the others.`,
    question: 'How many of the other four grant their vote?',
    right: { text: String(granted.length), why },
    wrong: [1, 2, 3, 4]
      .filter((count) => count !== granted.length)
      .map((count) => ({
        text: String(count),
        why: `${candidate} asks in term ${term}. A server refuses if it is in a later term, or has already voted in term ${term}.`,
      })),
    solution: [...run.lines, `say "${candidate} asked in term ${term}. ${why}"`],
  }
}

function randomElections(random: Random): ScriptedCluster {
  const cluster = declareCluster(fiveServers.map(() => 'term=1 vote=S1'))
  for (let elections = random.integer(4, 8); elections > 0; elections--) {
    timeout(cluster, random.pick(fiveServers))
    route(cluster, 'deliver', 'RV', random.sample(fiveServers, random.integer(1, 2)))
    route(cluster, 'deliver', 'RVR')
    route(cluster, 'deliver', 'AE', random.sample(fiveServers, 2))
    cluster.queue = []
  }
  return cluster
}

function voteReason({ currentTerm, votedFor }: RaftNode, term: number): string {
  if (currentTerm < term) return `term ${term} is new to it`
  if (currentTerm > term) return `it is in term ${currentTerm}`
  return votedFor === null ? 'its vote was still free' : `it has voted in term ${term}`
}

/** Who can win this election? In one variant of four, a server is down. */
export function electionExercise(random: Random, variant: number): Exercise | null {
  const down = variant === 0 ? random.pick(fiveServers) : null
  const cluster = redeclare(randomHistory(random), (id) => (id === down ? 'down=true' : ''))
  const running = [...cluster.nodes.keys()]
  const elections = running.map((id) => tryElection(cluster, id))
  const winners = elections.filter(({ hasWon }) => hasWon).map(({ id }) => id)
  if (winners.length === running.length) return null
  const longest = running
    .toSorted((a, b) => logTerms(cluster, b).length - logTerms(cluster, a).length)
    .slice(0, winners.length)
    .toSorted()
  // At least half of the questions catch the belief that the longest logs win.
  if (variant >= 2 && listOf(longest) === listOf(winners)) return null
  const wrong = new Map<string, Choice>()
  for (
    let set: readonly ServerId[] = longest;
    wrong.size < 3;
    set = random.sample(running, winners.length)
  ) {
    const loser = elections.find(({ id, hasWon }) => !hasWon && set.includes(id))
    if (loser !== undefined) wrong.set(listOf(set), { text: listOf(set), why: loser.result })
  }
  const votes = elections.map(({ id, voters }) => `${id} gets ${voters.length}`)
  return {
    opening: cluster.lines,
    situation: `Five servers have no leader${down === null ? '' : `, and ${down} stays down`}. One of them will time out first, and no message is lost. Each entry shows its term.`,
    question: 'Which servers would win if they were the first?',
    right: {
      text: listOf(winners),
      why: `Voters compare the last term first, then the length. It takes 3 votes: ${listOf(votes)}.`,
    },
    wrong: [...wrong.values()],
    solution: elections.flatMap(({ id, run, result }, i) => [
      i === 0 ? 'mark start' : 'fork start',
      ...run.lines,
      `say "${result}"`,
      `look ${id}`,
    ]),
  }
}

function tryElection(cluster: ScriptedCluster, id: ServerId) {
  const run = forkCluster(cluster)
  const { hasWon, voters } = elect(run, id)
  const log = logTerms(cluster, id)
  const votes = voters.length === 1 ? 'only its own vote' : `the votes of ${listOf(voters)}`
  const result = `${id}’s log ends with entry ${log.length} of term ${log.at(-1)}. It gets ${votes}, so it ${hasWon ? 'wins' : 'can’t win'}.`
  return { id, run, log, hasWon, voters, result }
}

/** Can these logs occur? The core makes one of them. Each of the others breaks a different rule. */
export function logsExercise(random: Random): Exercise | null {
  const cluster = redeclare(randomHistory(random))
  const elections = fiveServers.map((id) => tryElection(cluster, id))
  const losers = elections.filter(({ hasWon }) => !hasWon)
  if (losers.length === 0) return null
  const loser = random.pick(losers)
  const { id, run, log, result } = random.pick(elections.filter(({ hasWon }) => hasWon))
  const [spliced, swapped] = [random.pick(elections), random.pick(elections).log]
  const [splice, swap] = [spliced.log, swapped].map((terms) =>
    terms.findLastIndex((term, i) => i < terms.length - 1 && term > (terms[i - 1] ?? term)),
  )
  if (splice === undefined || swap === undefined || splice < 0 || swap < 0) return null
  const term = nodeOf(run, id).currentTerm
  const length = Math.max(log.length, loser.log.length, spliced.log.length, swapped.length) + 1
  if (length - log.length > 3) return null
  const padded = (terms: readonly number[]) =>
    Array.from({ length }, (_, i) => terms[i] ?? term).join(' ')
  run.lines.push(`say "${result}"`)
  while (logTerms(run, id).length < length) write(run, id)
  route(run, 'drop', 'AE')
  const text = logTerms(run, id).join(' ')
  return {
    opening: cluster.lines,
    situation: `All five servers are followers in term ${term - 1}, and no message is on its way. Each answer is a log, written as the terms of its entries.`,
    question: `Which log can occur in term ${term}?`,
    right: {
      text,
      why: `${id} can win term ${term} and append entries of that term to its own log.`,
    },
    wrong: [
      {
        text: padded(loser.log),
        why: `The leader of term ${term} would have begun with ${loser.id}’s log. ${loser.result}`,
      },
      {
        text: padded(spliced.log.with(splice, spliced.log[splice - 1] ?? 1)),
        why: `It shares entry ${splice + 2} with ${spliced.id}’s log, but differs in entry ${splice + 1}. Log Matching rules that out.`,
      },
      {
        text: padded(swapped.with(swap + 1, swapped[swap - 1] ?? 1)),
        why: `Entry ${swap + 2} has a lower term than entry ${swap + 1}. Terms never go down along a log.`,
      },
    ],
    solution: [
      ...run.lines,
      `say "${id} appended what a client sent. The terms in its log are ${text}."`,
      `look ${id}`,
    ],
  }
}
