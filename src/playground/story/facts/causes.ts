import { isInContact } from '../../../core/explain/contact'
import { hasQuorum, votersOf, type ServerId } from '../../../core/raft/index'
import { defaultLinks, isCut, ruleOf } from '../../../core/server/links'
import { configurationIn, currentLeaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { appendOf, commitOf, forwardOf, hasEntry, isRead, isWrite } from './command-kinds'
import type {
  Campaign,
  Command,
  Detail,
  ElectionNews,
  Fact,
  Happening,
  Read,
  Resignation,
  Write,
} from './fact'

/**
 * For each topic, the event of its latest fact. `status S1` is the crash, freeze or return of S1, and `link S1>S2` the
 * cut or the repair of that link. `drop S1` is the drop of a Raft message to S1. The topics of an election begin with its term.
 */
export type Latest = Readonly<Partial<Record<string, number>>>

/** What a fact's causes are looked up in: the world after its event, and what was known before the fact. */
interface Past {
  readonly world: World
  readonly latest: Latest
  readonly commands: readonly Command[]
}

/** The event of a fact, or its topic. */
type Cause = number | string | null | undefined

/** The topics of an election are forgotten this many terms later. */
const keptTerms = 4

/** The events that have caused a fact, except those from before the story. */
export function causesOf(happening: Happening, past: Past): readonly number[] {
  return eventsOf(past.latest, directCauses(happening, past))
}

function eventsOf(latest: Latest, causes: readonly Cause[]): readonly number[] {
  const events = causes.flatMap(
    (cause) => (typeof cause === 'string' ? latest[cause] : cause) ?? [],
  )
  return [...new Set(events)].toSorted((a, b) => a - b)
}

/** Makes a fact the latest of its topics. Returns `latest` itself if it has none. */
export function withLatest(latest: Latest, fact: Fact): Latest {
  const topics = topicsOf(fact)
  if (topics.length === 0) return latest
  const term = fact.type === 'vote' && fact.news.type === 'candidacy' ? fact.news.term : 0
  const isOld = (topic: string) => Number.parseInt(topic) < term - keptTerms
  const kept = Object.entries(latest).filter(([topic]) => !isOld(topic))
  return Object.fromEntries([...kept, ...topics.map((topic) => [topic, fact.event])])
}

function topicsOf(fact: Fact): readonly string[] {
  switch (fact.type) {
    case 'crash':
    case 'restart': {
      const ended = fact.type === 'crash' && fact.leader !== null ? [`deposed ${fact.leader}`] : []
      return [...fact.servers.map((id) => `status ${id}`), ...ended]
    }
    case 'record':
      return fact.record.type === 'clock' ? [] : [`status ${fact.record.server}`]
    case 'links': {
      const [before, after] = [fact.before.cuts, fact.after.cuts]
      const changed = [...before, ...after].filter(
        (link) => before.includes(link) !== after.includes(link),
      )
      return changed.length === 0 ? ['link rules'] : changed.map((link) => `link ${link}`)
    }
    case 'byHand':
      return fact.action === 'discard' && 'term' in fact.message ? [`drop ${fact.message.to}`] : []
    case 'detail':
      return fact.detail.type === 'copyStored' ? [`stored ${fact.server}`] : []
    case 'stepDown':
      return [`deposed ${fact.server}`]
    case 'stuck':
    case 'snapshot':
      return fact.servers.map((id) => `${fact.type} ${id}`)
    case 'handOver':
      return [`handover ${fact.server}`]
    case 'members':
      return fact.stage === 'appended' ? ['members'] : []
    case 'vote':
      return topicsOfVote(fact.news)
    default:
      return []
  }
}

function topicsOfVote(news: ElectionNews): readonly string[] {
  switch (news.type) {
    case 'candidacy':
      return [candidacyTopic(news), ...(news.isPreVote ? [] : [`${news.term} begun`])]
    case 'won':
      return [`win ${news.server}`]
    case 'ballot':
      if (['counted', 'requestLost', 'voteLost'].includes(news.ballot.type)) return []
      return [`answer ${news.voter}`, answerTopic(news, news.voter)]
    default:
      return []
  }
}

function candidacyTopic({ server, term, isPreVote }: Campaign): string {
  return `${term} ${isPreVote ? 'pre-vote' : 'vote'} for ${server}`
}

function answerTopic(campaign: Campaign, voter: ServerId): string {
  return `${candidacyTopic(campaign)} by ${voter}`
}

function directCauses(happening: Happening, past: Past): readonly Cause[] {
  const { world, latest } = past
  switch (happening.type) {
    case 'vote':
      return causesOfVote(happening.news, world)
    case 'stuck':
      return happening.servers.flatMap((id) => faultsAround(past, id))
    case 'stepDown':
      return causesOfStepDown(happening, past)
    case 'handOverGivenUp':
      return [`handover ${happening.server}`, ...faultsOn(world, happening.server, happening.to)]
    case 'command': {
      const { stage, command } = happening
      // A retry's entry may be executed in the same event, but the commit does not depend on it.
      if (isWrite(command) && command.committedAt === world.count)
        return causesOfCommit(command, past)
      if (stage === 'repeated') return [lastTryAt(command, command.server)]
      return causesOfStage(command, past)
    }
    case 'detail':
      return causesOfDetail(happening, past)
    case 'members':
      return ['members']
    case 'commitWaits':
      return [`win ${happening.server}`]
    case 'catchUp':
      // What has kept a server behind, or has ended that.
      return happening.servers.map((id) =>
        latestOf(latest, [`status ${id}`, `link ${happening.leader}>${id}`, `drop ${id}`]),
      )
    case 'snapshot':
      return happening.sender === null ? [] : [`snapshot ${happening.sender}`]
    case 'replacement':
      return happening.servers.map((id) => winKnownTo(world, id))
    default:
      return []
  }
}

function causesOfVote(news: ElectionNews, world: World): readonly Cause[] {
  switch (news.type) {
    case 'candidacy': {
      const { server, term, isTimeout, askedBy, lastLeader } = news
      if (askedBy !== null) return [`handover ${askedBy}`]
      if (!isTimeout) return [candidacyTopic({ server, term, isPreVote: true })]
      if (lastLeader === null) return []
      const stillLeads = world.servers[lastLeader]?.server?.raft.role.type === 'leader'
      return stillLeads ? faultsOn(world, lastLeader, server) : [`deposed ${lastLeader}`]
    }
    case 'ballot': {
      const isAnswered = news.ballot.type === 'counted' || news.ballot.type === 'voteLost'
      return [isAnswered ? answerTopic(news, news.voter) : candidacyTopic(news)]
    }
    case 'won': {
      const campaign = { server: news.server, term: news.term, isPreVote: false }
      const voters = news.electors.filter((id) => id !== news.server)
      if (voters.length === 0) return [candidacyTopic(campaign)]
      return voters.map((id) => answerTopic(campaign, id))
    }
    default:
      return []
  }
}

function causesOfStepDown(resignation: Resignation, past: Past): readonly Cause[] {
  const { world, latest } = past
  const { server, term, because, sender } = resignation
  if (because === 'quorumLost') return faultsAround(past, server)
  if (because === 'removed') return ['members']
  // A term may have several candidates. The sender is one of them, or has learned the term from the one that it follows or voted for.
  const raft = world.servers[sender]?.server?.raft
  const chosen = [
    sender,
    raft?.role.type === 'follower' ? raft.role.leaderId : null,
    raft?.votedFor,
  ]
  const candidacy = chosen
    .map((id) => (id ? latest[candidacyTopic({ server: id, term, isPreVote: false })] : undefined))
    .find((event) => event !== undefined)
  // A server that cannot win raises its term without further facts.
  const stuck = latest[`stuck ${sender}`] ?? 0
  return [
    candidacy ??
      latest[`${term} begun`] ??
      (stuck > (latest[`win ${server}`] ?? 0) ? stuck : undefined),
  ]
}

/** What an entry has had to wait for: a new leader, or the return of a follower. Otherwise its append. */
function causesOfCommit(command: Write, past: Past): readonly Cause[] {
  const repair = repairBeforeCommit(command, past)
  if (command.inherited !== null) return [`win ${command.server}`, repair]
  return repair === undefined ? causesOfStage(command, past) : [repair]
}

/** The restart, thaw or heal of the last follower to confirm an entry, unless that follower is known to have replied before. */
function repairBeforeCommit(command: Write, { world, latest }: Past): Cause {
  const { server, lastToConfirm: id, isFromRetry, from } = command
  if (server === null || id === null || !isInContact(world, server, id)) return undefined
  const copyingFrom = Math.max(command.appendedAt ?? from, latest[`win ${server}`] ?? 0)
  // A repair before this leader began to copy matters only if there is no majority without this follower.
  const isOther = (voter: ServerId) => voter !== id && isInContact(world, server, voter)
  const since = isFromRetry || hasQuorum(configurationIn(world), isOther) ? copyingFrom : from
  const storedAt = latest[`stored ${id}`] ?? 0
  const until = storedAt > copyingFrom ? storedAt : world.count
  const topics = [`status ${id}`, `link ${server}>${id}`, `link ${id}>${server}`]
  return eventsOf(latest, topics).findLast((event) => since < event && event < until)
}

/** The event of the try that has led to a command's entry or answer. */
function sentAt(command: Command): number {
  const { timeout, lostAt, from } = command
  const isFromRetry = isWrite(command) && command.isFromRetry
  const server = command.server ?? command.asked
  // A server that has only been slow answers a read's first try.
  const isReadAgain = !hasEntry(command) && (lostAt !== null || timeout?.server !== server)
  return timeout !== null && (isFromRetry || isReadAgain) ? lastTryAt(command, server) : from
}

function lastTryAt({ retriedAt, from }: Command, server: ServerId | null): number {
  return (server && retriedAt[server]) ?? from
}

/** What has gone wrong for a command. If nothing has, the cause is its previous stage. */
function causesOfStage(command: Command, past: Past): readonly Cause[] {
  const hindrances = hindrancesOf(command, past)
  if (hindrances.length > 0) return hindrances
  const later = isWrite(command) ? [command.appendedAt, command.committedAt] : stagesOf(command)
  return [[sentAt(command), ...later].findLast((at) => at !== null && at < past.world.count)]
}

function stagesOf({ confirmedAt, answer, readBy }: Read): readonly (number | null)[] {
  const read = answer && readBy[answer.server]
  return read?.basis === 'readIndex' ? [confirmedAt, read.event] : []
}

/** Why a command has missed its reply, has got a stale answer or a refusal, or waits. */
function hindrancesOf(command: Command, past: Past): readonly Cause[] {
  const { result, isResent, isReplyLost, lostAt } = command
  if (isWrite(command) && command.repeat !== null && isReplyLost && lostAt !== null) return [lostAt]
  const isUnanswered = result?.type === 'unknown' && !isResent
  const setback = isUnanswered ? causeOfMissedReply(command, past) : causeOfRefusal(command)
  if (setback !== undefined) return [setback]
  const isDone = command.answer?.result.type === 'done'
  return isDone ? faultsOfStaleRead(command, past) : causesOfWait(command, past)
}

/** Why a client has no reply when it tries again, or when it gives up after its only try. */
function causeOfMissedReply(command: Command, past: Past): Cause {
  const { world, latest } = past
  const { from, obstacle, lostAt } = command
  const [appendedAt, committedAt] = [appendOf(command), commitOf(command)]
  // A later leader may have committed the entry, but only the server that was asked replies.
  const server = committedAt === null ? (command.server ?? command.asked) : command.asked
  const since = appendedAt ?? from
  if (lostAt !== null && lostAt >= since) return lostAt
  if (obstacle !== null || server === null) return latestOf(latest, causesOfWait(command, past))
  // A leader that crashes or steps down before the commit forgets its client.
  const deposedAt = latest[`deposed ${server}`] ?? 0
  if (since < deposedAt && deposedAt < (committedAt ?? world.count)) return deposedAt
  const canCommit =
    world.servers[server]?.status === 'up' &&
    hasQuorum(configurationIn(world), (voter) => isInContact(world, server, voter))
  if (committedAt !== null || canCommit) return undefined
  return latestOf(latest, faultsAround(past, server))
}

function causeOfRefusal({ answer, refusedBy }: Command): Cause {
  if (answer?.result.type !== 'failed') return undefined
  if (answer.result.because === 'transferring') return `handover ${answer.server}`
  return refusedBy === answer.server ? `deposed ${refusedBy}` : undefined
}

function causesOfWait(command: Command, past: Past): readonly Cause[] {
  const { obstacle, asked } = command
  const forwardedTo = forwardOf(command)
  const server = command.server ?? asked
  if (obstacle === null || server === null) return []
  if (obstacle === 'ownTerm') return [`win ${forwardedTo ?? server}`]
  if (obstacle === 'noMajority') return faultsAround(past, forwardedTo ?? server)
  if (obstacle === 'notApplied') return faultsOn(past.world, forwardedTo ?? server, server)
  return faultsOn(past.world, server, forwardedTo ?? server)
}

/** The faults from before a read that keep the leader's entries from the server that has answered it. None unless the answer is stale. */
function faultsOfStaleRead(read: Command, { world, latest }: Past): readonly Cause[] {
  const { answer, from } = read
  const leader = currentLeaderOf(world)
  if (answer === null || leader === null || !isRead(read) || !isStale(read)) return []
  return faultsOn(world, leader, answer.server).filter((topic) => (latest[topic] ?? from) < from)
}

/** Whether a read's answer has missed a write that was committed before the read was sent. */
export function isStale({ result, latest, answer, readBy }: Read): boolean {
  if (result?.type !== 'done' || result.reply.type !== 'ok') return false
  if (latest === null || answer === null || latest.value === result.reply.value) return false
  return (readBy[answer.server]?.applied ?? Infinity) < latest.index
}

/** What a server does with the request that has just reached it. */
const arrivals: readonly Detail['type'][] = ['redirected', 'appendedAgain', 'appendedWhileWaiting']

function causesOfDetail(
  { subject, server, detail }: Extract<Happening, { readonly type: 'detail' }>,
  past: Past,
): readonly Cause[] {
  const { world, commands } = past
  const command = commands.find(({ id }) => id === subject)
  if (command !== undefined) {
    if (arrivals.includes(detail.type)) return [lastTryAt(command, server)]
    if (detail.type === 'askedNext') return [command.timeout?.event ?? command.from]
    if (detail.type === 'readConfirmed' && isRead(command))
      return [sentAt(command), command.confirmedAt]
    const setback = detail.type === 'resent' ? causeOfMissedReply(command, past) : undefined
    return [setback ?? appendOf(command) ?? sentAt(command)]
  }
  if (detail.type === 'changeCopied') return ['members']
  if (detail.type === 'answerSent') return [`answer ${server}`]
  if (detail.type === 'requestsSent')
    return [candidacyTopic({ server, term: detail.term, isPreVote: false })]
  return ['follower' in detail ? `win ${server}` : winKnownTo(world, server)]
}

function latestOf(latest: Latest, causes: readonly Cause[]): Cause {
  return eventsOf(latest, causes).at(-1)
}

/** The win of the leader that a server follows. */
function winKnownTo({ servers }: World, id: ServerId): Cause {
  const role = servers[id]?.server?.raft.role
  return role?.type === 'follower' && role.leaderId !== null ? `win ${role.leaderId}` : undefined
}

/** The faults that keep a server from a majority. Those that came after it had lost the majority are no cause. */
function faultsAround({ world, latest }: Past, server: ServerId): readonly Cause[] {
  const configuration = configurationIn(world)
  const faultsWith = (voter: ServerId) => [
    ...faultsOn(world, server, voter),
    ...faultsOn(world, voter, server),
  ]
  const startsOf = (topics: readonly string[]) => topics.map((topic) => latest[topic] ?? 0)
  // A lossy or slow link still lets some messages through.
  const lostAt = (voter: ServerId) =>
    Math.min(...startsOf(faultsWith(voter).filter((topic) => topic !== 'link rules')))
  const all = startsOf(votersOf(configuration).flatMap(faultsWith))
  const decisive = Math.min(
    ...all.filter((event) => !hasQuorum(configuration, (voter) => lostAt(voter) > event)),
  )
  // A fault from before the story has no event.
  return all.filter((event) => event > 0 && event <= decisive)
}

/** The faults in force that keep one server's messages from another. */
function faultsOn({ servers, links }: World, from: ServerId, to: ServerId): readonly string[] {
  const stopped = [from, to].filter((id) => servers[id]?.status !== 'up')
  const cut = isCut(links, from, to) ? [`link ${from}>${to}`] : []
  if (stopped.length + cut.length > 0) return [...stopped.map((id) => `status ${id}`), ...cut]
  const { lossPercent, delayMaxMs } = ruleOf(links, from, to)
  const isFaulty = lossPercent > 0 || delayMaxMs > defaultLinks.servers.delayMaxMs
  return isFaulty && from !== to ? ['link rules'] : []
}
