import { listed } from '../../core/explain/words'
import { majority, type AppendEntries } from '../../core/raft/index'
import { askLines, pickLines, type Exercise, type Random } from './exercise'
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
  write,
  type ScriptedCluster,
} from './scripted-cluster'
import { serverNames } from '../../core/world/bounds'

/** How many crashed servers must come back before a write is committed? */
export function majorityExercise(random: Random, variant: number): Exercise | null {
  const ids = serverNames.slice(0, random.integer(3, 7))
  const leader = random.pick(ids)
  const down = random.sample(
    ids.filter((id) => id !== leader),
    random.integer(1, ids.length - 1),
  )
  const withRestarted = (count: number) =>
    declareCluster(
      ids.map(
        (id) =>
          `term=1 vote=${leader}${id === leader ? ' role=leader' : ''}${down.includes(id, count) ? ' down=true' : ''}`,
      ),
    )
  const needed = [0, 1, 2, 3].find((count) => {
    const run = withRestarted(count)
    write(run, leader)
    route(run, 'deliver', 'AE')
    route(run, 'deliver', 'AER')
    return nodeOf(run, leader).commitIndex > 0
  })
  if (needed !== variant) return null
  const running = ids.length - down.length
  const restarted = down.slice(0, needed)
  return {
    opening: withRestarted(0).lines,
    situation: `${leader} leads a cluster of ${ids.length} servers. ${listed(down)} ${down.length === 1 ? 'has' : 'have'} crashed. A client wants to write x=1.`,
    ask: askLines(
      'How many servers must come back, at least, before the write is committed?',
      {
        text: String(needed),
        why: `A majority of ${ids.length} servers is ${majority(ids)}. Now ${running === 1 ? 'only the leader runs' : `${running} servers run, including the leader`}.`,
      },
      [0, 1, 2, 3]
        .filter((count) => count !== needed)
        .map((count) => ({
          text: String(count),
          why:
            count < needed
              ? `Then the write reaches ${running + count} of ${ids.length} servers, which is not more than half.`
              : 'Fewer servers are enough. A write needs more than half of all servers, and the leader counts too.',
        })),
    ),
    solution: [
      ...restarted.map((id) => `restart ${id}`),
      `put A x=1 @${leader}`,
      'deliver AE',
      `say "${needed === 0 ? 'No server' : listed(restarted)} ${needed > 1 ? 'come' : 'comes'} back, and x=1 reaches ${running + needed} of ${ids.length} servers."`,
      'show logs copies',
      'deliver AER',
      'say "That is a majority, so the write is committed, and the client gets its answer."',
    ],
  }
}

/** Stored answers depend on this order. */
export const appendOutcomes = [
  'Refuses: its log is too short',
  'Refuses: the terms don’t match',
  'Accepts: it keeps all its entries',
  'Accepts: it deletes some entries',
] as const

/** Does this follower accept this AppendEntries? */
export function appendExercise(random: Random, variant: number): Exercise | null {
  const cluster = redeclare(randomHistory(random))
  const leader = random.pick(fiveServers)
  const follower = random.pick(fiveServers.filter((id) => id !== leader))
  if (!elect(cluster, leader)) return null
  write(cluster, leader)
  route(
    cluster,
    'drop',
    'AE',
    fiveServers.filter((id) => id !== follower && id !== leader),
  )
  // After each refusal the leader tries one entry earlier.
  for (
    let [request] = cluster.queue;
    request?.type === 'AppendEntries';
    [request] = cluster.queue
  ) {
    const run = forkCluster(cluster)
    const { text, why } = deliverAppend(run, request)
    if (text === appendOutcomes[variant]) {
      const { prevLogIndex, prevLogTerm, entries, term } = request
      const objections = appendObjections(logTerms(cluster, follower), request)
      return {
        opening: cluster.lines,
        situation: `${leader} leads term ${term}. Its AppendEntries to ${follower} has prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}, and carries ${entryRange(prevLogIndex + 1, prevLogIndex + entries.length)}.`,
        ask: askLines(
          `What does ${follower} do?`,
          { text, why },
          appendOutcomes
            .map((each, i) => ({ text: each, why: objections[i] ?? '' }))
            .toSpliced(variant, 1),
        ),
        solution: [
          `say "${follower} looks in its own log for an entry ${prevLogIndex} of term ${prevLogTerm}."`,
          'show fields',
          `look AE ${leader}>${follower}`,
          ...run.lines,
          `say "${why}"`,
          'hide fields',
          `look ${follower}`,
        ],
      }
    }
    route(cluster, 'deliver', 'AE')
    route(cluster, 'deliver', 'AER')
  }
  return null
}

function deliverAppend(run: ScriptedCluster, { to, prevLogIndex, prevLogTerm }: AppendEntries) {
  const before = logTerms(run, to)
  route(run, 'deliver', 'AE')
  const [reply] = run.queue
  if (reply?.type === 'AppendEntriesResponse' && !reply.success)
    return reply.conflictTerm === null
      ? {
          text: appendOutcomes[0],
          why: `${to} has no entry ${prevLogIndex}, so it refuses and leaves its log as it is.`,
        }
      : {
          text: appendOutcomes[1],
          why: `${to}’s entry ${prevLogIndex} is of term ${reply.conflictTerm}, not of term ${prevLogTerm}. So ${to} refuses and leaves its log as it is.`,
        }
  const after = logTerms(run, to)
  const conflict = before.findIndex((term, i) => term !== after[i])
  const accepts = `${to} has entry ${prevLogIndex} of term ${prevLogTerm}, so it accepts.`
  return conflict < 0
    ? {
        text: appendOutcomes[2],
        why: `${accepts} It deletes nothing, because none of its entries conflicts with a new entry.`,
      }
    : {
        text: appendOutcomes[3],
        why: `${accepts} It deletes its ${entryRange(conflict + 1, before.length)} before it appends, because the leader’s entry ${conflict + 1} has a different term.`,
      }
}

/** What speaks against each of `appendOutcomes`, where it is not the true one. */
function appendObjections(
  log: readonly number[],
  { to, prevLogIndex, prevLogTerm }: AppendEntries,
): readonly string[] {
  const own = log[prevLogIndex - 1]
  const unchecked = `${to} can’t accept, because it has no entry ${prevLogIndex} of term ${prevLogTerm}.`
  return [
    `${to}’s log is long enough, because it has an entry ${prevLogIndex}.`,
    own === undefined
      ? `${to} has no entry ${prevLogIndex}, so there is no term to compare.`
      : `${to} checks only entry ${prevLogIndex}, and that entry is of term ${prevLogTerm}, as the message says.`,
    own === prevLogTerm
      ? 'A follower must delete an entry if the leader sends an entry of another term for the same index.'
      : unchecked,
    own === prevLogTerm
      ? 'A follower deletes entries only if a new entry has the same index as one of its own, but another term.'
      : unchecked,
  ]
}

function entryRange(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`
}

/** Which entries are committed? A majority always has entries of earlier terms beyond commitIndex. */
export function commitExercise(random: Random, variant: number): Exercise | null {
  const history = randomHistory(random)
  const leader = random.pick(fiveServers)
  const inherited = logTerms(history, leader).length
  if (inherited > 5 || !elect(history, leader)) return null
  const cluster = redeclare(history, (id) => `commit=1${id === leader ? ' role=leader' : ''}`)
  const own = [1, 2, 3].map((count) => inherited + count)
  const reach = new Map(fiveServers.map((id) => [id, random.integer(0, 1) * random.pick(own)]))
  for (const index of own) {
    write(cluster, leader)
    route(
      cluster,
      'deliver',
      'AE',
      fiveServers.filter((id) => id !== leader && reach.get(id) === index),
    )
    route(cluster, 'drop', 'AE')
  }
  const log = logTerms(cluster, leader)
  const copies = (index: number) =>
    fiveServers.filter((id) => logTerms(cluster, id)[index - 1] === log[index - 1]).length
  const old = log.findLastIndex((_, i) => i < inherited && copies(i + 1) >= 3) + 1
  const run = forkCluster(cluster)
  route(run, 'deliver', 'AER')
  const { commitIndex, currentTerm } = nodeOf(run, leader)
  if (old < 2 || run.lines.length === 0 || commitIndex !== [1, ...own][variant]) return null
  const why =
    commitIndex === 1
      ? `commitIndex stays 1, because no entry of term ${currentTerm} is on a majority. Entry ${old} is on a majority, but a leader counts copies only for entries of its own term.`
      : `Entry ${commitIndex} is the last entry of term ${currentTerm} that is on a majority. So the leader commits it, and with it all earlier entries.`
  const objection = (index: number) =>
    index < commitIndex
      ? `A later entry of term ${currentTerm} is on a majority. The leader’s own copy counts too.`
      : `Entry ${index} is on ${copies(index) < 3 ? `only ${copies(index)} of 5 servers` : 'a majority, but it is not of the leader’s own term'}.`
  const others = random.sample(
    [1, ...own].filter((index) => index !== commitIndex),
    2,
  )
  const question = `Which entries does ${leader} then know to be committed?`
  return {
    opening: cluster.lines,
    situation: `${leader} leads term ${currentTerm}, and its commitIndex is 1. Each follower with an entry of term ${currentTerm} has replied, and these replies now arrive.`,
    ask: askLines(
      question,
      { text: `Up to entry ${commitIndex}`, why },
      [old, ...others].map((index) => ({ text: `Up to entry ${index}`, why: objection(index) })),
    ),
    pick: pickLines(
      question,
      log.map((_, i) => ({
        answer: `${leader}.log[${i + 1}]`,
        isRight: i < commitIndex,
        why: commitReason(i + 1, commitIndex, copies(i + 1)),
      })),
    ),
    solution: [
      ...run.lines,
      `say "${why}"`,
      'show copies',
      `look ${leader}.log[${commitIndex === 1 ? old : commitIndex}]`,
    ],
  }
}

/** Why an entry is committed or not, once the leader's commitIndex has risen from 1 as far as it can. */
function commitReason(index: number, commitIndex: number, copies: number): string {
  if (index > commitIndex)
    return copies < 3
      ? 'Fewer than 3 of the 5 servers have it.'
      : 'A majority has it, but it is not of the leader’s own term.'
  if (index === 1) return 'It was committed before.'
  return index === commitIndex
    ? 'It is of the leader’s own term, and a majority has it.'
    : `When entry ${commitIndex} is committed, all earlier entries are committed with it.`
}
