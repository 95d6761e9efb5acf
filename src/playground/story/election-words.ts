import { capital, listed } from '../../core/explain/words'
import { votersOf } from '../../core/raft/index'
import type { Ballot, Candidacy, Resignation, Win } from './facts/fact'
import type { EpisodeOf } from './plot/episodes'
import { failedVoteOf, isRefusal } from './plot/tell-elections'
import { asVoters, contactText, doing, isAlone, noMajority } from './reach-words'
import type { StepWords, TermVotes, VoteAnswer, Words } from './story-step'

type Election = EpisodeOf<'election'>

/** The words for each type of episode that is about who leads. */
export const leadershipWords = {
  election: electionWords,
  stuck: stuckWords,
  handOver: handOverWords,
  handOverGivenUp: handOverGivenUpWords,
  stepDown: stepDownWords,
}

/** The sentence tells what is true at the step's moment. The table of votes also has the answers that came later. */
function electionWords(election: Election): StepWords {
  const votes = election.candidacies.length === 0 ? {} : { votes: votesOf(election) }
  const atMoment = { ...election, candidacies: election.shown }
  const words = momentWords(atMoment)
  const sentence = `${outsidersText(election)}${words.sentence}`
  const end = election.deposed !== null && { leaderEnd: `${election.deposed} has stepped down.` }
  return { kind: 'election', ...words, sentence, whyEvent: whyEventOf(atMoment), ...votes, ...end }
}

/** A vote that has failed is explained by its last refusal, and a split one by the last voter that has chosen a rival. */
function whyEventOf(election: Election): number {
  const { trail, end, event } = election
  const losers = failedVoteOf(election)
  if (end?.type === 'won' || losers.length === 0) return event
  const answers = trail.filter((fact) => fact.type === 'vote').filter((fact) => fact.event <= event)
  const lastOf = (test: (ballot: Ballot) => boolean) =>
    answers.findLast(({ news }) => 'ballot' in news && test(news.ballot))?.event
  const forRival = losers.length > 1 ? lastOf(({ type }) => type === 'voted') : undefined
  return forRival ?? lastOf(isRefusal) ?? event
}

/** The candidates of the latest term that are not members, as a sentence before a space. A win is about the winner. */
function outsidersText({ term, shown, end }: Election): string {
  const outsiders = shown.filter((each) => each.term === term && each.isOutside)
  if (outsiders.length === 0 || end?.type === 'won') return ''
  const servers = outsiders.map(({ server }) => server)
  return `${doing(servers, 'is not a member', 'are not members')}. `
}

/** The running candidates of an election's term, or if there are none, the servers that ask for pre-votes. */
export function askersOf(election: Election): readonly Candidacy[] {
  const { term, candidacies } = election
  const latest = candidacies.filter((each) => each.term === term && isUp(each.server, election))
  const isPreVote = latest.every((each) => each.isPreVote)
  return latest.filter((each) => each.isPreVote === isPreVote)
}

function momentWords(election: Election): Words {
  const { term, end, deposed } = election
  const askers = askersOf(election)
  const isPreVote = askers.every((each) => each.isPreVote)
  const servers = askers.map(({ server }) => server)
  const terms = termsText(term - (askers[0]?.tries ?? 1) + 1, term)
  const wanted = `for ${isPreVote ? 'pre-votes for' : 'votes in'} ${terms}`
  const title = `${doing(servers, 'asks', 'ask')} ${wanted}`
  if (end?.type === 'won') {
    const won = `${end.server} wins term ${end.term} with ${votesText(end)}`
    const handOver = handOverTo(election, [end.server])
    return { title: `${handOver?.label ?? ''}${won}`, sentence: winSentence(election, end) }
  }
  if (end?.type === 'needless') {
    const refusal = refusalOf(askers)
    const sentence = `${title}, but ${end.leader} stays the leader.${refusal === null ? '' : ` ${refusal.text}.`}`
    return { title: `${title}, in vain`, sentence }
  }
  const [loser, ...rivals] = failedVoteOf(election)
  if (loser !== undefined) {
    const words =
      rivals.length > 0 ? splitWords([loser, ...rivals], term, deposed) : lossWords(loser, deposed)
    return withStepDown(words, deposed)
  }
  const handOver = handOverTo(election, servers)
  const cause = handOver === undefined ? failedTermsText(election) : `${handOver.text}.`
  const asking = cause === null ? timeoutText(election, servers, wanted) : `${cause} ${title}.`
  const refusal = isPreVote ? refusalOf(askers) : null
  const effect = deposed === null ? '' : ` ${deposed} steps down.`
  const sentence = `${asking}${behindText(term, election.openTerms)}${refusal === null ? '' : ` ${refusal.text}.`}${effect}`
  return { title: `${handOver?.label ?? ''}${title}`, sentence }
}

/** A timeout is told once. A server that has asked before may be frozen by now. */
function timeoutText(election: Election, servers: readonly string[], wanted: string): string {
  const fresh = servers.filter((server) => !isTimeoutTold(election, server))
  return fresh.length === 0
    ? `${doing(servers, 'has', 'have')} asked ${wanted}.`
    : `${doing(fresh, 'times out and asks', 'time out and ask')} ${wanted}.`
}

function isTimeoutTold({ timedOut = [], term }: Election, server: string): boolean {
  return timedOut.some((each) => each.server === server && each.term === term)
}

/** Says so if a later term has a candidate, as a sentence after a space. */
export function behindText(term: number, openTerms: readonly number[] = []): string {
  const latest = Math.max(...openTerms)
  return latest > term ? ` Term ${term} is out of date, because term ${latest} has begun.` : ''
}

/** Whether a server ran when an election's latest candidacy began. A rival that has crashed asks no more. */
export function isUp(server: string, { term, shown }: Election): boolean {
  return shown.findLast((each) => each.term === term)?.ballots[server]?.type !== 'down'
}

/** A sole candidate that has every answer, with the main reasons. A deposed leader has a sentence of its own. */
function lossWords(loser: Candidacy, deposed: string | null): Words {
  const { server, term, isOutside, ballots, tries } = loser
  const score = `${tallyOf(loser) === 0 ? 'none of the' : `only ${tallyOf(loser)} of`} ${Object.keys(ballots).length}`
  const others = Object.entries(ballots).filter(
    ([voter, { type }]) => voter !== deposed || type === 'logBehind',
  )
  const named = mainReasons(others, deposed === null && !isOutside ? 2 : 1)
  const reasons = textOf(named)
  const isComplete = named.length === reasonsOf(others).length
  const because = isComplete || isDecisive(loser, named) ? ': ' : ', partly because '
  const terms = termsText(term - tries + 1, term)
  return {
    title: `${server} gets too few votes in ${terms}`,
    sentence: `${server} gets ${score} votes in ${tries > 1 ? 'each of ' : ''}${terms}${reasons === '' ? '' : `${because}${reasons}`}.`,
  }
}

/** `term 2`, `terms 2 and 3`, `terms 2 to 7` */
function termsText(first: number, last: number): string {
  if (first === last) return `term ${last}`
  return `terms ${first} ${first === last - 1 ? 'and' : 'to'} ${last}`
}

/** A term ends a leadership, even if its candidates lose. */
function withStepDown(words: Words, deposed: string | null): Words {
  if (deposed === null) return words
  return {
    title: `${words.title}; ${deposed} steps down`,
    sentence: `${words.sentence} The leader ${deposed} learns of that term, and steps down.`,
  }
}

/** Why other followers have refused these candidates, if it is for their logs or because they hear a leader. */
function refusalOf(candidacies: readonly Candidacy[]): VotersReason | null {
  const [first, ...rivals] = candidacies.map(refusalTo)
  return rivals.every((each) => each?.text === first?.text) ? (first ?? null) : null
}

function refusalTo(candidacy: Candidacy): VotersReason | null {
  const refusals = Object.entries(candidacy.ballots).filter(
    ([voter, ballot]) =>
      ballot.type === 'logBehind' || (ballot.type === 'leaderHeard' && ballot.leaderId !== voter),
  )
  return mainReasons(refusals, 1)[0] ?? null
}

/** The commonest reasons. A refusal for the log is always among them, because waiting does not end it. */
function mainReasons(ballots: readonly [string, Ballot][], most: number): readonly VotersReason[] {
  const all = reasonsOf(ballots)
  const ranked = new Set([...logReasons(ballots), ...all].map(({ text }) => text))
  const chosen = [...ranked].slice(0, most)
  return all.filter(({ text }) => chosen.includes(text))
}

/** Whether the votes that these reasons cost would have made a majority. Only then are they the cause of a loss. */
function isDecisive(candidacy: Candidacy, reasons: readonly VotersReason[]): boolean {
  const missed = reasons.flatMap(({ voters }) => voters).length
  return tallyOf(candidacy) + missed > Object.keys(candidacy.ballots).length / 2
}

function hasMajority({ ballots }: Candidacy, counts: (ballot: Ballot) => boolean): boolean {
  const all = Object.values(ballots)
  return all.filter(counts).length > all.length / 2
}

/** `S2 and S3 had newer logs; S4 had already voted for S1` */
export function refusalsText(ballots: readonly [string, Ballot][]): string {
  return textOf(reasonsOf(ballots))
}

function textOf(reasons: readonly VotersReason[]): string {
  return reasons.map(({ text }) => text).join('; ')
}

function logReasons(ballots: readonly [string, Ballot][]): readonly VotersReason[] {
  return reasonsOf(ballots.filter(([, { type }]) => type === 'logBehind'))
}

function splitWords(rivals: readonly Candidacy[], term: number, deposed: string | null): Words {
  const tallies = listed(rivals.map((each) => `${each.server} has ${tallyOf(each)}`).toSorted(), 9)
  // A deposed leader needs the room in the sentence.
  const losses = deposed === null ? lossText(rivals) : ''
  const refusals = Object.entries(rivals[0]?.ballots ?? {}).filter(
    ([voter, { type }]) =>
      voter !== deposed &&
      ['leaderHeard', 'logBehind', 'olderTerm'].includes(type) &&
      rivals.every(({ ballots }) => ballots[voter]?.type === type),
  )
  const cause = refusals.length === 0 ? '' : ` ${textOf(mainReasons(refusals, 1))}.`
  const isSplit = isSplitVote(rivals)
  const title = `${isSplit ? 'The votes split' : 'No candidate has enough votes'} in term ${term}`
  const end = isSplit ? ' None has enough to win.' : ''
  return { title, sentence: `${title}: ${tallies}.${cause}${losses}${end}` }
}

/** The votes that a crash or the network has cost these candidates, as sentences after a space. */
function lossText(rivals: readonly Candidacy[]): string {
  const voters = Object.keys(rivals[0]?.ballots ?? {})
  const answers = (voter: string) => rivals.map(({ ballots }) => ballots[voter]?.type)
  const lost = voters.filter((voter) => rivals.some(({ ballots }) => isLostVote(ballots[voter])))
  const unasked = voters.filter((voter) => answers(voter).every((type) => type === 'requestLost'))
  const votes = lost.length === 1 ? `${lost[0]}’s vote is` : `The votes of ${listed(lost, 5)} are`
  return [
    ...rivals.flatMap((each) => missedVotesText(each) ?? []).map((text) => ` ${text}.`),
    lost.length === 0 ? '' : ` ${votes} lost.`,
    unasked.length === 0 ? '' : ` No request reaches ${listed(unasked, 5)}.`,
  ].join('')
}

/** Whether a majority has voted, and no candidate could win even with its lost votes and the undecided voters. */
export function isSplitVote(rivals: readonly Candidacy[]): boolean {
  const byRival = rivals.map((each) => Object.entries(each.ballots))
  const half = new Set(byRival.flat().map(([voter]) => voter)).size / 2
  const cast = byRival.flat().filter(([, ballot]) => isYes(ballot) || ballot.type === 'voted')
  const decided = new Set(cast.map(([voter]) => voter))
  const isPossible = ([voter, ballot]: [string, Ballot]) =>
    isYes(ballot) || (ballot.type === 'unanswered' && !decided.has(voter))
  return decided.size > half && byRival.every((own) => own.filter(isPossible).length <= half)
}

export function isYes(ballot: Ballot | undefined): boolean {
  return ballot?.type === 'granted' || ballot?.type === 'counted' || ballot?.type === 'voteLost'
}

/** The votes that a candidate has counted, with its own. */
function tallyOf({ ballots }: Pick<Candidacy, 'ballots'>): number {
  return Object.values(ballots).filter(({ type }) => type === 'counted').length
}

function votesText({ votes, voters }: Win): string {
  return voters === 1 && votes === 1 ? 'the only vote' : `${votes} of ${voters} votes`
}

/**
 * The handover that asked one of these servers to campaign for the election's term. It `isLate` if the leader has given
 * up, or has chosen another successor, by the election's moment.
 */
export function handOverTo({ shown, term, successors }: Election, servers: readonly string[]) {
  const asked = shown.filter((each) => each.term === term && each.askedBy !== null)
  const { server, askedBy } = asked.findLast((each) => servers.includes(each.server)) ?? {}
  if (askedBy == null) return undefined
  const isLate = successors[askedBy] !== undefined && successors[askedBy] !== server
  const text = isLate
    ? `${askedBy}’s earlier request to take over still counts for ${server}`
    : `${askedBy} hands over its leadership`
  return { text, isLate, label: isLate ? 'Late handover: ' : 'Handover: ' }
}

function winSentence(election: Election, won: Win): string {
  const { server, term, isMajority } = won
  const { candidacies } = election
  const handOver = handOverTo(election, [server])
  const although = isMajority ? '' : ', although that is no majority'
  const wins = `wins term ${term} with ${votesText(won)}${although}`
  const rivals = candidacies.filter((each) => each.term === term && each.server !== server)
  const effect = `${rivalsText(rivals)}${oldLeaderText(election, won)}`
  if (handOver !== undefined)
    return `${handOver.text}${handOver.isLate ? '.' : ', and'} ${server} ${wins}.`
  const failed = failedTermsText(election)
  if (failed !== null) return `${failed} ${server} ${wins}.${effect}`
  const isSeen = candidacies.some((each) => each.server === server && each.term === term)
  return !isSeen || isTimeoutTold(election, server)
    ? `${server} ${wins}.${effect}`
    : `${server} times out, asks for votes and ${wins}.${effect}`
}

/** What a win means for the leader before, as a sentence after a space; empty if there was none. */
export function oldLeaderText({ deposed }: Election, { server, oldLeader }: Win): string {
  const ended = deposed === null || deposed === server ? '' : ` ${deposed} has stepped down.`
  if (oldLeader === null) return ended
  return `${ended} ${oldLeader.server} ${oldLeader.isFrozen ? 'is frozen, and does not know' : 'does not know, and still acts as leader'}.`
}

/** The winner's rivals, as a sentence after a space. It says so if an old log has cost one of them the election. */
function rivalsText(rivals: readonly Candidacy[]): string {
  if (rivals.length === 0) return ''
  const tried = ` ${listed(rivals.map((each) => each.server).toSorted(), 4)} also tried`
  for (const rival of rivals) {
    const reasons = logReasons(Object.entries(rival.ballots))
    const [reason] = reasons
    if (reason === undefined || !isDecisive(rival, reasons)) continue
    return `${tried}${rivals.length === 1 ? ', but' : `. ${rival.server} was refused:`} ${reason.text}.`
  }
  return `${tried}.`
}

/** What became of the election's earlier terms; null if there were none. */
export function failedTermsText(election: Election): string | null {
  const { term, candidacies, ledTerm, stuckTerm, openTerms = [] } = election
  if (stuckTerm > ledTerm && stuckTerm === term - 1)
    return `Tries without a majority have raised the term to ${stuckTerm}.`
  const firstTerm = Math.max(election.firstTerm, ledTerm + 1, stuckTerm + 1)
  if (firstTerm >= term) return null
  const yet = openTerms.some((each) => firstTerm <= each && each < term) ? ' yet' : ''
  if (firstTerm < term - 1)
    return `${capital(termsText(firstTerm, term - 1))} have no winner${yet}.${troubleText(election, firstTerm, term - 1)}`
  const noWinner = `term ${firstTerm} has no winner${yet}`
  const earlier = candidacies.filter((each) => each.term === firstTerm)
  const rivals = earlier.filter((each) => !each.isPreVote)
  const chosen = rivals.find((each) => hasMajority(each, isYes))
  const isKept = ({ type }: Ballot) => type === 'counted' || type === 'granted'
  const crashText = ({ server }: Candidacy) =>
    isUp(server, election) ? null : `${server} has crashed, and ${noWinner}.`
  if (yet === '' && chosen && !hasMajority(chosen, isKept))
    return crashText(chosen) ?? `${missedVotesText(chosen) ?? 'A vote is lost'}, and ${noWinner}.`
  if (yet === '' && isSplitVote(rivals)) return `The votes split, so ${noWinner}.`
  const refusal = refusalOf(earlier)
  const loser = earlier.length === 1 && chosen === undefined ? earlier[0] : undefined
  if (loser !== undefined && refusal !== null && isDecisive(loser, [refusal]))
    return `${loser.server} ${yet === '' ? 'does not win' : 'has not won'} term ${firstTerm}${yet}: ${refusal.text}.`
  const trouble = troubleText(election, firstTerm, firstTerm)
  return (loser && crashText(loser)) ?? `${capital(noWinner)}.${trouble}`
}

/** Null unless a candidate has missed a vote because of its own crash. */
function missedVotesText({ server, ballots }: Candidacy): string | null {
  const hasCrashed = Object.values(ballots).some(
    (each) => each.type === 'voteLost' && each.isCandidateDown,
  )
  return hasCrashed ? `${server} was down when its votes came` : null
}

function isLostVote(ballot: Ballot | undefined): boolean {
  return ballot?.type === 'voteLost' && !ballot.isCandidateDown
}

/** What the network has done to the elections of some terms, as a sentence after a space. */
function troubleText(election: Election, firstTerm: number, lastTerm: number): string {
  const { lateAnswers, candidacies, event } = election
  const isInRange = ({ term }: Pick<Candidacy, 'term'>) => firstTerm <= term && term <= lastTerm
  const [first, ...others] = lateAnswers.filter((each) => isInRange(each) && each.event <= event)
  // One term's late answers do not explain several terms.
  if (others.some(({ term }) => firstTerm === lastTerm || term !== first?.term))
    return ' Answers arrive too late, when their term is over.'
  const lost = candidacies
    .filter(isInRange)
    .flatMap(({ ballots }) => Object.values(ballots))
    .filter((ballot) => ballot.type === 'requestLost' || isLostVote(ballot))
  return lost.length > 1 ? ' Requests or votes are lost.' : ''
}

function stuckWords(episode: EpisodeOf<'stuck'>): StepWords {
  const { servers, minority, isPreVote, reach, isOutdated } = episode
  const wanted = isPreVote ? 'pre-votes' : 'votes'
  // The sentence stays on the screen while other servers try.
  const asked = `${doing(servers, 'has', 'have')} asked for ${wanted}`
  const keepsTerm =
    servers.length === 1 ? 'it does not raise its term' : 'they do not raise their terms'
  const outdated = isOutdated
    ? ` ${doing(servers, 'still counts', 'still count')} ${asVoters(votersOf(reach.configuration))}.`
    : ''
  const anyTry =
    minority.length > servers.length ? `new try by ${listed(minority.toSorted(), 9)}` : 'try'
  const reaches = `${servers.length === 1 ? '' : 'each '}${contactText(reach, servers)}`
  const lack = isAlone(reach, servers) ? 'Without a majority,' : `That is ${noMajority(reach)}, so`
  const so = episode.isQuorumWeak ? 'That is too few even with the rule off, so' : lack
  return {
    kind: 'election',
    title: `${doing(servers, 'asks', 'ask')} for ${wanted}, but cannot win`,
    sentence: `${asked}, but ${reaches}. ${so} ${isPreVote ? keepsTerm : `every ${anyTry} fails`}.${outdated}`,
  }
}

export function handOverWords({
  server,
  to,
}: Pick<EpisodeOf<'handOver'>, 'server' | 'to'>): StepWords {
  return {
    kind: 'election',
    title: `${server} begins a handover to ${to}`,
    sentence: `${server} begins to hand over its leadership to ${to}. It accepts no new writes meanwhile.`,
  }
}

function handOverGivenUpWords(episode: EpisodeOf<'handOverGivenUp'>): StepWords {
  const { server, to, isTimeout, acceptsWrites } = episode
  const title = `${server} gives up the handover to ${to}`
  const why = isTimeout ? 'its time has run out' : `it no longer counts ${to} as a voter`
  const effect = acceptsWrites ? ` ${server} accepts writes again.` : ''
  return { kind: 'election', title, sentence: `${title}, because ${why}.${effect}` }
}

function stepDownWords(resignation: Resignation): StepWords {
  const title = `${resignation.server} steps down`
  const sentence = resignationSentence(resignation)
  const shortSentence = reasonSentence(resignation)
  return { kind: 'stepDown', title, sentence, shortSentence, leaderEnd: `${title}.` }
}

export function resignationSentence(resignation: Resignation): string {
  const effect = resignation.isOverwritten ? ' At once, the end of its log is replaced.' : ''
  return `${reasonSentence(resignation)}${effect}`
}

function reasonSentence({ server, term, because, sender }: Resignation): string {
  switch (because) {
    case 'higherTerm':
      return `${server} hears of term ${term} from ${sender}, and steps down.`
    case 'leaderOfTerm':
      return `${server} steps down, because ${sender} leads term ${term}.`
    case 'quorumLost':
      return `${server} steps down, because no majority has replied for an election timeout.`
    case 'removed':
      return `${server} steps down, because it is no longer a voter.`
  }
}

function votesOf({ candidacies, end }: Election): readonly TermVotes[] {
  const terms = [...new Set(candidacies.map(({ term }) => term))].toSorted((a, b) => a - b)
  return terms.map((term) => {
    const own = candidacies
      .filter((each) => each.term === term)
      .toSorted((a, b) => a.server.localeCompare(b.server))
    const voters = [...new Set(own.flatMap(({ ballots }) => Object.keys(ballots)))].toSorted()
    const isOver = (end !== null && end.type !== 'continued') || term !== terms.at(-1)
    return {
      term,
      candidates: own.map(({ server, isPreVote }) => (isPreVote ? `${server} (pre-vote)` : server)),
      rows: voters.map((voter) => ({
        voter,
        answers: own.map(({ ballots }) => ballotWords(ballots[voter], voter, isOver).answer),
      })),
      losers: own.filter(({ hasWon }) => !hasWon).map((each) => loserSentence(each, isOver)),
    }
  })
}

/** What a voter did instead of adding its vote, said of one voter and of several. */
type Reason = readonly [one?: string, many?: string]

/** A ballot as a cell in the table of votes, and as the reason why a candidate lacks that vote, if it is one. */
function ballotWords(ballot: Ballot | undefined, voter: string, isOver: boolean) {
  const words = (type: VoteAnswer['type'], text: string, ...reason: Reason) => ({
    answer: { type, text },
    reason,
  })
  const saidYes = (fate: string, fates: string) =>
    [`said yes, but its vote ${fate}`, `said yes, but their votes ${fates}`] as const
  switch (ballot?.type) {
    case 'counted':
      return words('yes', 'yes')
    case 'granted':
      return isOver
        ? words('yes', 'yes, not counted', ...saidYes('is not counted', 'are not counted'))
        : words('yes', 'yes, on its way')
    case 'voted':
      return ballot.votedFor === voter
        ? words('no', 'voted for itself', 'had voted for itself', 'had voted for themselves')
        : words('no', `voted for ${ballot.votedFor}`, `had already voted for ${ballot.votedFor}`)
    case 'logBehind': {
      const [one, many] = comparedLog(ballot)
      return words('no', `has ${one}`, `had ${one}`, `had ${many}`)
    }
    case 'olderTerm': {
      const cell = `is in term ${ballot.currentTerm}`
      return words('no', cell, 'was in a later term', 'were in a later term')
    }
    case 'leaderHeard': {
      const { leaderId } = ballot
      if (leaderId === voter) return words('no', 'leads', 'still led')
      const heard =
        leaderId === null ? 'restarted or heard from a leader' : `heard from ${leaderId}`
      const cell = leaderId === null ? 'had just restarted or heard a leader' : `had ${heard}`
      return words('no', cell, `had ${heard} too recently to vote`)
    }
    case 'voteLost':
      return ballot.isCandidateDown
        ? words(
            'missing',
            'yes, but the candidate was down',
            'said yes, but the candidate was down',
          )
        : words('missing', 'yes, but lost', ...saidYes('was lost', 'were lost'))
    case 'requestLost':
      return words('missing', 'request lost', 'never got the request')
    case 'down':
      return words('missing', 'down', 'was down', 'were down')
    case 'unanswered':
      return isOver ? words('missing', 'no reply', 'did not reply') : words('missing', 'no reply')
    case undefined:
      return words('missing', 'not asked')
  }
}

/** The log of a voter that refused, and those of several. Without some rules, it refuses although its log is not newer. */
function comparedLog({ mine, theirs }: Extract<Ballot, { type: 'logBehind' }>) {
  if (mine.term < theirs.term) return ['a longer log', 'longer logs']
  const isEqual = mine.term === theirs.term && mine.index === theirs.index
  return isEqual ? ['an equal log', 'equal logs'] : ['a newer log', 'newer logs']
}

/** `In term 1, S4 got 1 of 5: S2 and S3 had already voted for S1.` */
function loserSentence({ server, term, isPreVote, ballots }: Candidacy, isOver: boolean): string {
  const all = Object.entries(ballots)
  const got = tallyOf({ ballots })
  const reasons = reasonsOf(all, isOver)
  const score = `In term ${term}, ${server} ${isOver ? 'got' : 'has'} ${got} of ${all.length}${isPreVote ? ' pre-votes' : ''}`
  return reasons.length === 0 ? `${score}.` : `${score}: ${textOf(reasons)}.`
}

/** Voters that had the same reason. Its text is, for example, `S2 and S3 had already voted for S1`. */
interface VotersReason {
  readonly voters: readonly string[]
  readonly text: string
}

/** The reason of the most voters comes first. */
function reasonsOf(ballots: readonly [string, Ballot][], isOver = true): readonly VotersReason[] {
  const byReason = new Map<string, { many: string; voters: string[] }>()
  for (const [voter, ballot] of ballots) {
    const [one, many] = ballotWords(ballot, voter, isOver).reason
    if (one === undefined) continue
    byReason.set(one, { many: many ?? one, voters: [...(byReason.get(one)?.voters ?? []), voter] })
  }
  return [...byReason]
    .map(([one, { many, voters }]) => ({ voters, text: doing(voters, one, many) }))
    .toSorted((a, b) => b.voters.length - a.voters.length)
}
