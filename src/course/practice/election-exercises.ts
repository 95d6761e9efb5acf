import { capital, listed } from '../../core/explain/words'
import { whoCanWin, type Candidacy } from '../../core/outlook/who-can-win'
import type { RaftNode, ServerId } from '../../core/raft/index'
import { askLines, pickLines, type Choice, type Exercise, type Random } from './exercise'
import {
  declareCluster,
  elect,
  fiveServers,
  forkCluster,
  logTerms,
  nodeOf,
  randomHistory,
  redeclare,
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
  const reasonOf = (id: ServerId) => voteReason(nodeOf(cluster, id), term)
  const marks = fiveServers
    .filter((id) => id !== candidate)
    .map((id) => ({
      answer: id,
      isRight: granted.includes(id),
      why: `${capital(reasonOf(id))}.`,
    }))
  const verdicts = marks.map(
    ({ answer, isRight }) =>
      `${answer} ${isRight ? 'grants its vote' : 'refuses'}, because ${reasonOf(answer)}.`,
  )
  const rule = `${candidate} asks for votes in term ${term}. A server refuses only if it is in a later term, or if it has already voted in term ${term}.`
  return {
    opening: cluster.lines,
    situation: `Look at each server’s term and vote. ${candidate}’s election timer is about to run out, and its RequestVote will reach all other servers.`,
    ask: askLines(
      'How many of the other four grant their vote?',
      { text: String(granted.length), why: verdicts.join(' ') },
      [1, 2, 3, 4]
        .filter((count) => count !== granted.length)
        .map((count) => ({ text: String(count), why: rule })),
    ),
    pick: pickLines(`Which servers grant ${candidate} their vote?`, marks),
    solution: [
      `timeout ${candidate}`,
      `say "${candidate} raises its term to ${term}, and asks the others for their votes."`,
      ...marks.flatMap(({ answer }, i) => [
        `deliver RV *>${answer}`,
        `say "${verdicts[i]}"`,
        `look ${answer}`,
      ]),
    ],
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
  if (currentTerm < term)
    return `it has not been in term ${term} before, and so has not voted in that term`
  if (currentTerm > term) return `it is already in the later term ${currentTerm}`
  return votedFor === null
    ? `it has not voted in term ${term} before`
    : `it has already voted in term ${term}`
}

/** Who can win this election? In one variant of four, a server is down. */
export function electionExercise(random: Random, variant: number): Exercise | null {
  const down = variant === 0 ? random.pick(fiveServers) : null
  const cluster = redeclare(randomHistory(random), (id) => (id === down ? 'down=true' : ''))
  const running = [...cluster.nodes.keys()]
  const elections = electionsIn(cluster)
  const winners = elections.filter(({ hasWon }) => hasWon).map(({ id }) => id)
  if (winners.length === running.length) return null
  const longest = running
    .toSorted((a, b) => logTerms(cluster, b).length - logTerms(cluster, a).length)
    .slice(0, winners.length)
    .toSorted()
  // At least half of the questions catch the belief that the longest logs win.
  if (variant >= 2 && listed(longest) === listed(winners)) return null
  const wrong = new Map<string, Choice>()
  for (
    let set: readonly ServerId[] = longest;
    wrong.size < 3;
    set = random.sample(running, winners.length)
  ) {
    const loser = elections.find(({ id, hasWon }) => !hasWon && set.includes(id))
    if (loser !== undefined) wrong.set(listed(set), { text: listed(set), why: loser.result })
  }
  const start = `No server leads${down === null ? '' : `, and ${down} stays down`}.`
  const question = 'Which servers would win if they were the first?'
  const votes = elections.map(({ id, voters }) => `${id} gets ${voters.length}`)
  return {
    opening: cluster.lines,
    situation: `${start} One of them will time out first, and no message will be lost.`,
    pickSituation: `${start} One server will time out first, and no message will be lost.`,
    ask: askLines(
      question,
      {
        text: listed(winners),
        why: `A voter compares the terms of the last entries, and the lengths of the logs only if those terms are equal. A candidate needs 3 votes. ${listed(votes)}.`,
      },
      [...wrong.values()],
    ),
    pick: pickLines(
      question,
      elections.map(({ id, hasWon, why }) => ({ answer: id, isRight: hasWon, why })),
    ),
    solution: elections.flatMap(({ id, run, result }, i) => [
      i === 0 ? 'mark start' : 'fork start',
      ...run.lines,
      `say "${result}"`,
      ...(i === 0 ? ['show ring'] : []),
      `look ${id}`,
    ]),
  }
}

/** For each running server of a cluster that was just declared: its result in words, and a run that shows it. */
function electionsIn(cluster: ScriptedCluster) {
  return whoCanWin(cluster.first).map((candidacy) => electionOf(cluster, candidacy))
}

function electionOf(cluster: ScriptedCluster, { server: id, canWin: hasWon, ballots }: Candidacy) {
  const run = forkCluster(cluster)
  elect(run, id)
  const voters = ballots.flatMap(({ voter, isGranted }) => (isGranted ? [voter] : []))
  const log = logTerms(cluster, id)
  const votes = voters.length === 1 ? 'only its own vote' : `votes from ${listed(voters)}`
  const result = `${id}’s log ends with entry ${log.length} of term ${log.at(-1)}. With that log ${id} gets ${votes}, so it ${hasWon ? 'wins' : 'loses'}.`
  // Without the server's name, so that servers with equal logs share one reason.
  const why = `A candidate whose log ends with entry ${log.length} of term ${log.at(-1)} gets ${votes}, so it ${hasWon ? 'wins' : 'loses'}.`
  return { id, run, log, hasWon, voters, result, why }
}

/** Can these logs occur? The core makes one of them. Each of the others breaks a different rule. */
export function logsExercise(random: Random): Exercise | null {
  const cluster = redeclare(randomHistory(random))
  const elections = electionsIn(cluster)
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
  const padded = (terms: readonly number[]) => Array.from({ length }, (_, i) => terms[i] ?? term)
  run.lines.push(`say "${result}"`, `look ${id}`)
  while (logTerms(run, id).length < length) {
    write(run, id)
    route(run, 'drop', 'AE')
  }
  return {
    opening: cluster.lines,
    situation: `All five servers are followers in term ${term - 1}, and no message is on its way.`,
    ask: askLines(
      `Which log can occur in term ${term}?`,
      {
        text: logTerms(run, id),
        why: `${id} can win term ${term} and append entries of that term to its own log.`,
      },
      [
        {
          text: padded(loser.log),
          why: `A server with ${loser.id}’s log would have to lead term ${term}. It can’t, because it gets only ${loser.voters.length} of 5 votes.`,
        },
        {
          text: padded(spliced.log.with(splice, spliced.log[splice - 1] ?? 1)),
          why: `This log has the same entry ${splice + 2} as ${spliced.id}, but a different entry ${splice + 1}. By Log Matching, logs that share an entry also share all entries before it.`,
        },
        {
          text: padded(swapped.with(swap + 1, swapped[swap - 1] ?? 1)),
          why: `Entry ${swap + 2} has a lower term than entry ${swap + 1}. That can’t happen, because a leader’s term is never lower than a term in its log.`,
        },
      ],
    ),
    solution: [
      ...run.lines,
      `say "${id} appends a client’s commands as entries of term ${term}. Now its log is the log of the right answer."`,
      `look ${id}`,
    ],
  }
}
