import { commandName } from '../../core/explain/operation-words'
import { capital, listed } from '../../core/explain/words'
import { definitionOf } from '../../core/kv/operation'
import { isJoint } from '../../core/raft/index'
import { commandWords, fullName, gapText, overtakingText } from './command-words'
import { behindText, failedTermsText, isUp, oldLeaderText, refusalsText } from './election-words'
import { changeName, jointBeginsText } from './entry-words'
import { detailsIn, serversOf } from './facts/details'
import type { Ballot, Command, CommandStage, Detail, Fact, FactOf, Read, Write } from './facts/fact'
import type { EpisodeOf } from './plot/episodes'
import { isRefusal } from './plot/tell-elections'
import { doing } from './reach-words'

/** Adds a substep at the event of a fact, unless the trail lacks that fact. It must say nothing of what comes later. */
export type Add = (fact: Pick<Fact, 'event'> | undefined, title: string, sentence: string) => void

/** Stands for the moment of a step that is still under way. */
export const notEnded = Infinity

/** An election's term: who times out, asks, answers and wins. What happened by the event `toldUpTo` has its substeps already. */
export function addElection(election: EpisodeOf<'election'>, add: Add, toldUpTo: number): void {
  const { term, trail, deposed } = election
  const news = newsOfTerm(election)
  const sent = (type: 'requestsSent' | 'answerSent') =>
    detailsIn(trail, type).filter(
      (each) => each.detail.term === term && each.event < election.event,
    )
  // A candidate that comes after the first answer is told with the answers.
  const isBeforeFirstAnswer = ({ event }: Pick<Fact, 'event'>) =>
    event < (sent('answerSent')[0]?.event ?? Infinity)
  const tries = news.filter((each) => each.type === 'candidacy')
  const earlyTries = tries.filter(isBeforeFirstAnswer)
  const preVote = earlyTries.find(({ isPreVote }) => isPreVote)
  const first = `${preVote?.server} times out. It first asks whether it could win term ${term}.`
  add(preVote, `${preVote?.server} asks for pre-votes`, first)

  const candidates = earlyTries.filter(({ isPreVote }) => !isPreVote)
  const ids = serversOf(candidates)
  let cause = `${doing(ids, 'becomes a candidate', 'become candidates')}.`
  if (candidates.every(({ isTimeout }) => isTimeout)) cause = `${doing(ids, 'times', 'time')} out.`
  const too = preVote && !ids.includes(preVote.server) ? ' asked too, and got' : ''
  if (!candidates.some(({ isTimeout }) => isTimeout))
    cause = `${doing(ids, 'has', 'have')}${too} enough pre-votes.`
  if (candidates.length === 1 && candidates[0]?.askedBy !== null)
    cause = `${ids[0]} is asked to take over.`
  const begins = `${ids.length > 1 ? 'Each' : 'It'} begins term ${term}, and votes for itself.`
  const candidate = candidates.at(-1)
  // Answers in earlier terms may have come after this moment, so they are left out.
  const moment = candidate && { event: candidate.event, openTerms: candidate.openTerms }
  const failed = failedTermsText({ ...election, ...moment, candidacies: [] })
  const start = `${failed === null ? '' : `${failed} `}${cause} ${begins}${behindText(term, candidate?.openTerms)}`

  const requests = sent('requestsSent').filter(
    (each) => isBeforeFirstAnswer(each) && isUp(each.server, election),
  )
  const asks = doing(serversOf(requests), 'asks', 'ask')
  // If an act has interrupted the election, its earlier step has told the requests.
  const request = requests.findLast(({ event }) => event > (candidate?.event ?? election.from))
  // Next makes a timeout and its requests happen at once, so while they are the latest news, they are told together.
  const isLatest = (candidate?.event ?? -1) > toldUpTo && request && sent('answerSent').length === 0
  if (!isLatest) add(candidate, `${doing(ids, 'begins', 'begin')} term ${term}`, start)
  const reason = isLatest ? `${start} ` : ''
  add(request, `${asks} for votes`, `${reason}${asks} the other servers for their votes.`)

  const answer = sent('answerSent').at(-1)
  const answeredAt = answer?.event ?? 0
  const ballots = news
    .filter((each) => each.type === 'ballot')
    .filter((each) => !each.isPreVote && each.event <= answeredAt)
  // An election that goes on after an act lacks the earlier answers.
  const isComplete = ballots.every(({ server }) => ids.includes(server))
  const answers = answersText(ballots, isComplete)
  const hasLeaderVoted = ballots.some(
    ({ voter, ballot }) => voter === deposed && ballot.type === 'granted',
  )
  const stepDown = hasLeaderVoted
    ? ` ${deposed} steps down, because the candidate’s term is newer.`
    : ''
  const behind = behindText(term, ballots.at(-1)?.openTerms)
  const lateTries = tries.slice(earlyTries.length).filter(({ event }) => event > toldUpTo)
  const rivals = serversOf(lateTries.filter((each) => !each.isPreVote && each.event <= answeredAt))
  const rivalry = rivals.length === 0 ? '' : `${doing(rivals, 'campaigns', 'campaign')} too. `
  if (answers !== '') add(answer, 'The voters answer', `${rivalry}${answers}${stepDown}${behind}`)
  addWin(election, add)
}

function newsOfTerm({ trail, term }: EpisodeOf<'election'>) {
  return trail
    .filter((fact) => fact.type === 'vote')
    .map(({ news, event, openTerms }) => ({ ...news, event, openTerms }))
    .filter((each) => 'term' in each && each.term === term)
}

function addWin(election: EpisodeOf<'election'>, add: Add): void {
  const { end, term, openTerms = [] } = election
  if (end?.type !== 'won' || !end.isMajority || end.voters === 1) return
  const tally = `${end.server} has ${end.votes} of ${end.voters} votes.`
  const leads = `${tally} That is a majority, so it leads term ${term}.${oldLeaderText(election, end)}`
  const rival = openTerms.includes(term)
    ? ` A rival gives up when it hears from ${end.server}.`
    : ''
  add(election, `${end.server} has a majority`, `${leads}${rival}`)
}

/** What the voters of a term have decided. Rivals refuse each other, which is no news. */
function answersText(
  ballots: readonly { readonly server: string; readonly voter: string; readonly ballot: Ballot }[],
  isComplete: boolean,
): string {
  const { length: candidates } = serversOf(ballots)
  const granted = ballots.filter(({ ballot }) => ballot.type === 'granted')
  const why = candidates === 1 ? grantReason(ballots.map(({ ballot }) => ballot)) : ''
  const yes = serversOf(granted).map((candidate) => {
    const voters = granted.filter(({ server }) => server === candidate).map(({ voter }) => voter)
    return `${doing(voters, 'votes', 'vote')} for ${candidate}${why}.`
  })
  if (candidates > 1 && yes.length > 0)
    return `${yes.join(' ')} Each server has one vote in a term.`
  const refused = ballots
    .filter(({ ballot }) => isRefusal(ballot))
    .map(({ voter, ballot }): [string, Ballot] => [voter, ballot])
  if (candidates > 1 || refused.length === 0) return yes.join(' ')
  if (refused.every(([, { type }]) => type === 'leaderHeard'))
    return [
      ...yes,
      `${refusalsText(refused)}. Under leader stickiness, such a server ignores the request and its term.`,
    ].join(' ')
  const no =
    yes.length === 0 && isComplete
      ? `No other server has voted for ${ballots[0]?.server} so far`
      : 'Not every server gives its vote'
  return [...yes, `${no}: ${refusalsText(refused)}.`].join(' ')
}

/** Why the voters say yes to a sole candidate, as a clause. The usual reason is left out if a refusal must be explained. */
function grantReason(ballots: readonly Ballot[]): string {
  const logs = ballots.filter((ballot) => ballot.type === 'granted').map(({ log }) => log)
  if (logs.every((log) => log === 'laterTerm'))
    return ', whose log is newer because it ends in a later term'
  if (logs.includes(null) || ballots.some(isRefusal)) return ''
  return logs.length === 1
    ? ', because it has given no other vote in this term and its log is not newer'
    : ', because they have given no other vote in this term and their logs are not newer'
}

function lastAt(trail: readonly Fact[], stage: CommandStage): FactOf<'command'> | undefined {
  return trail.filter((fact) => fact.type === 'command').findLast((fact) => fact.stage === stage)
}

/** The client's part of a command. */
export function addRequest({ trail, command }: EpisodeOf<'command'>, add: Add): void {
  const [full, name] = [fullName(command), commandName(command.operation)]
  const sent = lastAt(trail, 'sent')
  const redirects = detailsIn(trail, 'redirected')
  for (const [i, redirect] of redirects.entries()) {
    if (redirect.detail.leaderId === redirects[i - 1]?.detail.leaderId) continue
    const { server, detail } = redirect
    const told = `${server} does not lead, so it tells the client to send ${full} to ${detail.leaderId}.`
    const refusal = `${server} does not lead, and knows no leader, so it refuses ${full}.`
    if (detail.leaderId === null) add(redirect, `${server} refuses ${full}`, refusal)
    else add(redirect, `${server} redirects ${full}`, told)
  }
  if (sent?.command.asked != null)
    add(sent, `The client sends ${full}`, `The client sends ${full} to ${sent.command.asked}.`)
  const [resent] = detailsIn(trail, 'resent')
  const retry = `The client has no result, so it sends ${full} again, to ${resent?.server}.`
  // A client that follows a redirect is no news.
  const isRedirected = redirects.some(
    ({ event, detail }) => detail.leaderId !== null && event < (resent?.event ?? 0),
  )
  if (!isRedirected) add(resent, `The client retries ${full}`, retry)
  const session = 'A leader does not look for repeats when it appends.'
  for (const type of ['appendedWhileWaiting', 'appendedAgain'] as const) {
    const [again] = detailsIn(trail, type)
    const gets = `${again?.server} gets ${name} once more, and appends it again.`
    add(again, `${again?.server} appends ${name} again`, `${gets} ${session}`)
  }
}

export function addWrite(episode: EpisodeOf<'command'>, command: Write, add: Add): void {
  const { trail } = episode
  const { operation, server, repeat, reply, result } = command
  const name = commandName(operation)
  const appended = lastAt(trail, 'appended')
  const lost = serversOf(
    detailsIn(trail, 'copyLost').filter(({ event }) => event === appended?.event),
  )
  const copies = lost.length === 1 ? 'copy' : 'copies'
  const loss = lost.length === 0 ? '' : ` The ${copies} for ${doing(lost, 'is', 'are')} lost.`
  const appends = `${appended?.command.server} appends ${name}`
  const isAlone = command.copies?.configuration.voters.length === 1
  const copy = isAlone ? '' : ', and begins to copy it to the followers'
  const isRetry = episode.stage === 'sent' && appended?.command.isResent === true
  const again = lastAt(trail, 'sent')?.command.isResent
    ? 'The client has sent the same command again. '
    : `The client’s latest try reaches ${appended?.command.server}. `
  const cause = appended?.command.isResent ? again : overtakingText(command)
  const why = definitionOf(operation).isRead ? 'This kind of read goes through the log. ' : ''
  add(appended, appends, `${cause || why}${appends} to its own log${copy}.${loss}`)
  if (isRetry && repeat === 'only') {
    const knows = `${server} knows ${name} from the client’s session`
    add(episode, `${server} knows the command`, `${knows}, and does not execute it again.`)
  }
  const gap = `${gapText(episode)} A log can have no gaps.`
  const missed = detailsIn(trail, 'copyMissed').findLast(({ event }) => event < episode.event)
  add(missed, `A later message arrives before ${name}`, gap)
  // A commit that does not follow from a majority of copies has its reason in its step.
  if (command.isCommitWeak || command.tooFew !== null || command.inherited !== null) return

  const stored = detailsIn(trail, 'copyStored').filter(
    ({ event }) => event > (appended?.event ?? 0) && event < episode.event,
  )
  const holders = serversOf(stored)
  const tell = holders.length === 1 ? 'tells' : 'tell'
  const has = `${doing(holders, 'has', 'have')} ${name} on disk, and ${tell} ${server} so.`
  // A step that ends before the commit counts the copies itself.
  const goesOn = command.committedAt !== null || episode.event === notEnded
  if (command.obstacle === null && goesOn) add(stored.at(-1), `The followers store ${name}`, has)

  const [committed, learned] = [lastAt(trail, 'committed'), lastAt(trail, 'learned')]
  if (committed === undefined || committed.event === episode.event) return
  const knows = `${server} now knows that a majority has stored ${name}`
  add(committed, `A majority has ${name}`, `${knows}, so it commits the entry and applies it.`)
  // Any other outcome needs the sentence of its step.
  const isPlain = repeat === null && reply?.type === 'ok' && (result?.type ?? 'done') === 'done'
  if (operation.type !== 'put' || !isPlain) return
  if (learned === undefined) {
    if (result !== null)
      add(episode, 'The client has its reply', `The client hears that ${name} is committed.`)
    return
  }
  const late = followersOf(command).filter((id) => !followersOf(committed.command).includes(id))
  const copiesSince = late.length === 0 ? '' : ` ${doing(late, 'has', 'have')} it now too.`
  const replied = result === null ? '' : ' The client has its reply.'
  const told = `The next messages tell the followers that ${name} is committed.${copiesSince}${replied}`
  add(episode, 'The followers learn of the commit', told)
}

function followersOf(command: Command): readonly string[] {
  const copies = command.kind === 'write' ? command.copies : null
  return copies?.voters.filter((id) => id !== command.server) ?? []
}

export function addRead(episode: EpisodeOf<'command'>, command: Read, add: Add): void {
  const { trail } = episode
  const read = fullName(command)
  if (command.mode === 'local' && command.result !== null && command.from === episode.event) {
    const { title, sentence } = commandWords(episode)
    add(episode, title, `A client sends ${read}. ${sentence}`)
  }
  function addLatest(type: Detail['type'], title: string, sentence: string): void {
    const fact = detailsIn(trail, type).at(-1)
    add(fact, `${fact?.server} ${title}`, `${fact?.server} ${sentence}`)
  }
  const noted = detailsIn(trail, 'readNoted').at(-1)
  const reads = `reads its store for ${read}`
  addLatest('readAlone', 'reads its store', `${reads}, without asking another server.`)
  // A follower's reading is told with its reply.
  if (command.forwardedTo === null)
    addLatest(
      'readConfirmed',
      'reads its store',
      `${reads}: a majority has confirmed the leader, and what was committed is applied.`,
    )
  const answers = detailsIn(trail, 'roundAnswered').filter(
    ({ event, detail }) => detail.leader === noted?.server && event > noted.event,
  )
  const answer = `${doing(serversOf(answers), 'answers', 'answer')} that ${noted?.server} still leads.`
  add(answers.at(-1), 'The followers confirm the leader', `${answer} This round is for ${read}.`)
  addLatest(
    'readForwarded',
    'asks the leader',
    `has ${read}, but does not lead, so it asks the leader what is committed.`,
  )
  const release =
    noted?.event === command.releasedAt ? 'has committed an entry of its term. It now ' : ''
  addLatest(
    'readNoted',
    'checks that it leads',
    `${release}notes its commit index for ${read}, and asks the followers whether it still leads.`,
  )
}

export function addMembers(episode: EpisodeOf<'members'>, add: Add): void {
  const { trail, index } = episode
  const change = changeName(episode)
  const own = trail.filter((fact) => fact.type === 'members').filter((fact) => fact.index === index)
  const appended = own.find(({ stage }) => stage === 'appended')
  const committed = own.find(({ stage }) => stage === 'committed')
  if (appended === undefined) return
  const appends = `${appended.server} appends ${change}`
  const effect = isJoint(appended.after)
    ? jointBeginsText(appended)
    : 'It uses the new members at once.'
  add(appended, appends, `${appends} to its log. ${effect}`)
  const copies = detailsIn(trail, 'changeCopied').filter(
    ({ detail, event }) => detail.index === index && event < (committed?.event ?? Infinity),
  )
  const copy = `${doing(serversOf(copies), 'has', 'have')} appended the change.`
  add(
    copies.at(-1),
    'The followers copy the change',
    `${copy} A server always uses the latest members in its log.`,
  )
  if (committed === undefined) return
  const commits = `${capital(change)} is on a majority, so ${committed.server} commits it.`
  if (committed.event < episode.event && !committed.isQuorumWeak)
    add(committed, 'The change is committed', commits)
}

/** How a leader finds where a follower's log parts from its own. Of several tries, the first and the last are told. */
export function addRepair(facts: readonly Fact[], add: Add): void {
  const trail = latestRepair(facts)
  const [refused] = detailsIn(trail, 'refused')
  if (refused !== undefined) {
    const { server } = refused
    const { leader, because } = refused.detail
    const why =
      because.type === 'tooShort'
        ? `its log ends at index ${because.lastIndex}, and the message continues after index ${because.prevLogIndex}`
        : `its entry at index ${because.prevLogIndex} has term ${because.mine}, and the leader’s has term ${because.theirs}`
    const sent = detailsIn(trail, 'refusalSent').find(
      (each) => each.server === server && each.event >= refused.event,
    )
    const refuses = `${server} refuses ${leader}’s message`
    add(sent ?? refused, refuses, `${refuses}, because ${why}.`)
  }
  const back = detailsIn(trail, 'backtracked').findLast(
    ({ detail }) => refused === undefined || detail.follower === refused.server,
  )
  const begins = `It now sends ${back?.detail.follower} the entries from index ${back?.detail.nextIndex} on.`
  const goesBack = `${back?.server} goes back in its log`
  add(back, goesBack, `${goesBack}. ${begins}`)
  if (back === undefined) addEntriesSent(facts, add)
  const sent = detailsIn(trail, 'snapshotSent').at(-1)
  const lacks = `${sent?.server} no longer has the entries that it would send to ${sent?.detail.follower}`
  add(sent, `${sent?.server} sends its snapshot`, `${lacks}, so it sends its snapshot.`)
}

/** The messages that are on their way before the first follower's log changes. */
function addEntriesSent(facts: readonly Fact[], add: Add): void {
  const changedAt = facts.find(({ type }) => type === 'replacement' || type === 'catchUp')?.event
  const all = detailsIn(latestRepair(facts), 'entriesSent').filter(
    ({ event }) => event < (changedAt ?? Infinity),
  )
  const sent = all.at(-1)
  if (sent === undefined) return
  const { index, isConflict } = sent.detail
  const receivers = all
    .filter(({ event }) => isConflict || event === sent.event)
    .filter(({ detail }) => detail.index === index && detail.isConflict === isConflict)
    .map(({ detail }) => detail.follower)
  const followers = [...new Set(receivers)].toSorted()
  const title = `${sent.server} sends its entries`
  const has = followers.length === 1 ? 'has' : 'have'
  const sentence = isConflict
    ? `${title} to ${listed(followers, 5)}, which ${has} a different entry at index ${index}.`
    : `${sent.server} has no confirmation of index ${index} from ${listed(followers, 5)}, so it sends its entries from there on.`
  add(sent, title, sentence)
}

/** The followers' answers after a repair. They are not told if a refusal has shown how a follower answers. */
export function addAnswers(trail: readonly Fact[], add: Add): void {
  const all = detailsIn(trail, 'matchSent')
  const last = all.at(-1)
  if (last === undefined || detailsIn(latestRepair(trail), 'refused').length > 0) return
  const { leader, matchIndex } = last.detail
  const servers = serversOf(
    all.filter(({ detail }) => detail.leader === leader && detail.matchIndex === matchIndex),
  )
  const match = servers.length === 1 ? 'its log now matches' : 'their logs now match'
  add(
    last,
    `${doing(servers, 'confirms', 'confirm')} the repair`,
    `${doing(servers, 'tells', 'tell')} ${leader} that ${match} the leader’s up to index ${matchIndex}.`,
  )
}

/** The details of the latest leader's repair. An earlier leader may have begun one too. */
function latestRepair(trail: readonly Fact[]): readonly Fact[] {
  const leaderOf = ({ server, detail }: FactOf<'detail'>) =>
    'follower' in detail ? server : detail.type === 'refused' ? detail.leader : null
  const details = trail.filter((fact) => fact.type === 'detail')
  const latest = details.map(leaderOf).findLast((id) => id !== null)
  return details.filter((fact) => (leaderOf(fact) ?? latest) === latest)
}
