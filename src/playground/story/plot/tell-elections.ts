import type { Ballot, Campaign, Candidacy, Fact, FactOf, Win } from '../facts/fact'
import {
  begin,
  grow,
  isSameAct,
  lastTold,
  without,
  type EpisodeOf,
  type Episode,
  type Episodes,
} from './episodes'

type Election = EpisodeOf<'election'>
type Vote = FactOf<'vote'>
type Answer = Extract<Vote['news'], { readonly type: 'ballot' }>

const maxCandidacies = 12

export function tellElection(episodes: Episodes, fact: Vote): Episodes {
  const { news, event } = fact
  const open = openElection(episodes)
  switch (news.type) {
    case 'candidacy':
      return tellHandOver(episodes, fact, news) ?? tellCandidacy(episodes, fact, news)
    case 'ballot':
      return tellBallot(episodes, fact, news)
    case 'lateAnswer': {
      const known = open?.lateAnswers ?? []
      const isNews = known.length < 4 && known.filter(({ term }) => term === news.term).length < 2
      if (open === undefined || news.term < open.firstTerm || !isNews) return episodes
      return amend(episodes, open, { lateAnswers: [...known, { event, term: news.term }] })
    }
    case 'needless':
      if (open === undefined) return episodes
      // The crash of the last candidate says enough.
      if (episodes.at(-1)?.act === event) return amend(episodes, open, { end: { type: 'failed' } })
      return isFinal(episodes, open)
        ? moveOn(episodes, fact, open, { end: news })
        : amend(episodes, open, { end: news })
    case 'won':
      return tellWin(episodes, fact, news)
  }
}

function tellWin(before: Episodes, fact: Vote, win: Win): Episodes {
  const campaign = { ...win, isPreVote: false }
  const episodes = amendCandidacy(before, candidacyOf(before, campaign), { hasWon: true })
  const own = electionOf(episodes, campaign) ?? openElection(episodes)
  // If events were skipped, it is not known what became of the candidates.
  const unseen = fact.ledTerm >= win.term && fact.ledTerm !== own?.ledTerm && { candidacies: [] }
  const openTerms = fact.openTerms.filter((term) => term === win.term)
  return moveOn(episodes, fact, own, { ...unseen, term: win.term, openTerms, end: win })
}

/**
 * A leader's end belongs to the election of the term that it has heard of. Null if that is not under way, or if its
 * step can't grow.
 */
export function tellDeposition(episodes: Episodes, fact: FactOf<'stepDown'>): Episodes | null {
  const { server, term, because } = fact
  const open = openElection(episodes)
  if (open?.term !== term || open.deposed !== null || because !== 'higherTerm') return null
  if (!open.candidacies.some((each) => each.term === term && !each.isPreVote)) return null
  if (!mayGrow(episodes, open, term, fact)) return null
  return moveOn(episodes, { ...fact, ledTerm: open.ledTerm }, open, { deposed: server })
}

/**
 * Moves an election's moment to a fact, so that its sentence may tell of all answers so far. If its episode may not
 * grow, it goes on in a new one. Without an election, one begins in the term of the `change`.
 */
function moveOn(
  episodes: Episodes,
  fact: Fact & Pick<Vote, 'ledTerm' | 'successors'>,
  own: Election | undefined,
  change: Partial<Election>,
): Episodes {
  const term = change.term ?? own?.term ?? 0
  const first = { type: 'election', firstTerm: term, deposed: null, end: null } as const
  const election = { ...first, candidacies: [], lateAnswers: [], ...own, ...change }
  const candidacies = election.candidacies.filter((each) => each.term <= term)
  const { ledTerm, successors } = fact
  const terms = { term, ledTerm, stuckTerm: stuckTermBefore(episodes, term, ledTerm) }
  const next = { ...election, ...terms, successors, candidacies, shown: candidacies }
  const isGrowing = own !== undefined && mayGrow(episodes, own, term, fact)
  const closed = episodes.map((each): Episode => {
    if (each.type !== 'election' || each.end !== null || (each === own && isGrowing)) return each
    // The try of a server that is behind does not end the election of a later term.
    if (each.term > term && next.end === null) return each
    return { ...each, end: { type: each === own && each.term === term ? 'continued' : 'failed' } }
  })
  return isGrowing
    ? grow(closed, fact, own, next)
    : begin(closed, fact, { ...next, handOver: undefined, timedOut: toldTimeouts(own, fact) })
}

/** The campaigns that an election's step has told, except one that a new timeout begins again. */
function toldTimeouts(told: Election | undefined, fact: Fact): readonly Campaign[] {
  const news = fact.type === 'vote' ? fact.news : null
  const again = news?.type === 'candidacy' && news.isTimeout ? news.server : null
  return told?.shown.filter(({ server }) => server !== again) ?? []
}

/**
 * Only the latest election grows, and into a later term only if it began by itself. Timeouts by hand are one act if they
 * begin a term before any answer.
 */
function mayGrow(episodes: Episodes, election: Election, term: number, fact: Fact): boolean {
  if (election !== lastElection(episodes) || isFinal(episodes, election)) return false
  if (term !== election.term) return term > election.term && election.act === null && !fact.isAct
  if (!fact.isAct) return election.end?.type !== 'won'
  const isAnswered = election.trail.some((each) => each.type === 'vote' && 'ballot' in each.news)
  return !isAnswered && isSameAct(election.from, fact.event)
}

/** An election's moment and sentence stay once the user has acted, or a leader has since stepped down for its term or a later one. */
function isFinal(episodes: Episodes, { event, firstTerm }: Election): boolean {
  const isEffect = (each: Episode) =>
    each.type === 'stepDown' && each.because === 'higherTerm' && each.term >= firstTerm
  return episodes.some((each) => (each.act ?? 0) > event || (each.event > event && isEffect(each)))
}

/** Only the first try of a stuck candidate is told, so the others show as a gap in the terms. */
function stuckTermBefore(episodes: Episodes, term: number, ledTerm: number): number {
  const told = episodes.map((each) => (each.type === 'election' ? each.term : 0))
  const hasGap = term - 1 > Math.max(ledTerm, ...told)
  const wasStuck = episodes.some((each) => each.type === 'stuck' && !each.isPreVote)
  return hasGap && wasStuck ? term - 1 : (lastElection(episodes)?.stuckTerm ?? 0)
}

/** Adds to what is known of an election, and leaves its moment. */
function amend(episodes: Episodes, election: Election, change: Partial<Election>): Episodes {
  return episodes.map((each) => (each === election ? { ...election, ...change } : each))
}

/** A handover and its election are one step, unless something was told between them. Then it returns null. */
function tellHandOver(before: Episodes, fact: Vote, candidacy: Candidacy): Episodes | null {
  const last = lastTold(before)
  if (last?.type !== 'handOver') return null
  const { event, server, to } = last
  if (server !== candidacy.askedBy || to !== candidacy.server) return null
  const episodes = tellCandidacy(without(before, [last]), fact, candidacy)
  const election = electionOf(episodes, candidacy)
  return election ? amend(episodes, election, { handOver: { event, server, to } }) : episodes
}

function tellCandidacy(episodes: Episodes, fact: Vote, candidacy: Candidacy): Episodes {
  const { server, term, isPreVote } = candidacy
  const isOwn = (each: Candidacy) => each.server === server && each.term === term
  // A server asks for the same pre-votes again and again, and their answers are all that is news.
  const known = openElection(episodes, term)?.candidacies.find(isOwn)
  if (isPreVote && known?.isPreVote === true && !fact.isAct) return episodes
  const last = lastTold(episodes)
  // Needless elections in a row are one.
  const isAgain = last?.type === 'election' && last.end?.type === 'needless' && !fact.isAct
  const own = isAgain ? last : electionToJoin(episodes, term)
  const others = own?.candidacies.filter((each) => !isOwn(each)) ?? []
  const candidacies = [...others, candidacy].slice(-maxCandidacies)
  return moveOn(episodes, fact, own, { term, candidacies, openTerms: fact.openTerms, end: null })
}

/**
 * The election that a try in this term continues: that of its term, unless a sole candidate has lost it, or else that
 * of the term before, unless a failed vote or a leader's end has given it a result of its own.
 */
function electionToJoin(episodes: Episodes, term: number): Election | undefined {
  const same = openElection(episodes, term)
  if (same !== undefined) return failedVoteOf(same).length === 1 ? undefined : same
  const before = openElection(episodes, term - 1)
  return before?.deposed === null && failedVoteOf(before).length === 0 ? before : undefined
}

/** The candidacies of an election's term if voters have refused them and no answer is still to come, else none. */
export function failedVoteOf({ term, candidacies, ledTerm }: Election): readonly Candidacy[] {
  const rivals = candidacies.filter((each) => each.term === term && !each.isPreVote)
  const ballots = new Set(
    rivals.flatMap((each) => Object.values(each.ballots).map(({ type }) => type)),
  )
  const isAnswered = !ballots.has('unanswered') && !ballots.has('granted')
  const isRefused = ballots.has('voted') || ballots.has('leaderHeard') || ballots.has('logBehind')
  // In a term that has had a leader, the votes did not split.
  return (term > ledTerm || rivals.length === 1) && isAnswered && isRefused ? rivals : []
}

export function isRefusal({ type }: Ballot): boolean {
  return ['logBehind', 'leaderHeard', 'voted', 'olderTerm'].includes(type)
}

/** Which ballots replace which: a copy of a message may be lost, or refused, after another has counted. */
function rankOf({ type }: Ballot): number {
  const order = ['unanswered', 'down', 'requestLost', 'refused', 'granted', 'voteLost', 'counted']
  return order.indexOf(order.includes(type) ? type : 'refused')
}

function tellBallot(before: Episodes, fact: Vote, news: Answer): Episodes {
  const { isPreVote, voter, ballot } = news
  const own = candidacyOf(before, news)
  const known = own?.ballots[voter]
  if (own === undefined || known === undefined) return before
  const isKnownDown = known.type === 'down' && ballot.type === 'requestLost'
  if (isKnownDown || rankOf(ballot) <= rankOf(known)) return before
  const episodes = amendCandidacy(before, own, { ballots: { ...own.ballots, [voter]: ballot } })
  const election = electionOf(episodes, news)
  if (election?.end !== null) return episodes
  // The moment of a failed vote is that of its last answer, so that the picture shows the tallies.
  if (failedVoteOf(election).some((each) => isSameCampaign(each, news)))
    return foldRepeatedLoss(moveOn(episodes, fact, election, {}), fact)
  // A pre-vote has no end of its own, so its moment is that of its latest refusal.
  const isRefusal = isPreVote && (ballot.type === 'leaderHeard' || ballot.type === 'logBehind')
  return isRefusal && election === lastTold(episodes)
    ? moveOn(episodes, fact, election, {})
    : episodes
}

/** Adds to a candidacy in all steps of its election, so that their tables of votes agree. */
function amendCandidacy(
  episodes: Episodes,
  own: Candidacy | undefined,
  change: Partial<Candidacy>,
): Episodes {
  if (own === undefined) return episodes
  const changed = { ...own, ...change }
  return episodes.map((each) =>
    each.type === 'election' && each.candidacies.includes(own)
      ? { ...each, candidacies: each.candidacies.with(each.candidacies.indexOf(own), changed) }
      : each,
  )
}

/** Makes one episode of the last two if a sole candidate has lost both with the same answers. */
function foldRepeatedLoss(episodes: Episodes, fact: Vote): Episodes {
  const [before, last] = episodes.slice(-2)
  if (before?.type !== 'election' || last?.type !== 'election' || last.act !== null) return episodes
  const [earlier, loss] = [soleLossOf(before), soleLossOf(last)]
  if (earlier === undefined || loss === undefined) return episodes
  const isNextTry = earlier.server === loss.server && earlier.term === loss.term - 1
  if (!isNextTry || answersOf(earlier) !== answersOf(loss)) return episodes
  const candidacies = [{ ...loss, tries: earlier.tries + 1 }]
  return grow(episodes.slice(0, -1), fact, before, { ...last, candidacies, shown: candidacies })
}

/** The candidacy of an election that has had no other, and no effect. */
function soleLossOf(election: Election): Candidacy | undefined {
  const { candidacies, deposed } = election
  const isAlone = candidacies.length === 1 && deposed === null && candidacies[0]?.askedBy === null
  return isAlone ? failedVoteOf(election)[0] : undefined
}

function answersOf({ ballots }: Candidacy): string {
  return Object.values(ballots)
    .map((ballot) => (ballot.type === 'leaderHeard' ? ballot.leaderId : ballot.type))
    .join()
}

/** A candidate may still count votes, and win, when the step of another term has begun. */
function electionOf(episodes: Episodes, campaign: Campaign): Election | undefined {
  return episodes
    .filter((each) => each.type === 'election')
    .findLast(({ candidacies }) => candidacies.some((each) => isSameCampaign(each, campaign)))
}

function candidacyOf(episodes: Episodes, campaign: Campaign): Candidacy | undefined {
  return electionOf(episodes, campaign)?.candidacies.find((each) => isSameCampaign(each, campaign))
}

function isSameCampaign(one: Campaign, other: Campaign): boolean {
  return one.server === other.server && one.term === other.term && one.isPreVote === other.isPreVote
}

function lastElection(episodes: Episodes): Election | undefined {
  return episodes.findLast((each) => each.type === 'election')
}

/** A term has at most one open election. Without a term, it is that of the latest election. */
function openElection(
  episodes: Episodes,
  term = lastElection(episodes)?.term,
): Election | undefined {
  return episodes
    .filter((each) => each.type === 'election')
    .findLast((each) => each.term === term && each.end === null)
}
