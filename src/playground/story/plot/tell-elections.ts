import type { Ballot, Candidacy, ElectionNews, Fact, FactOf, Takeover } from '../facts/fact'
import {
  begin,
  grow,
  lastTold,
  without,
  type EpisodeOf,
  type Episode,
  type Episodes,
} from './episodes'

type Election = EpisodeOf<'election'>
type Vote = FactOf<'vote'>
type Answer = Extract<ElectionNews, { readonly type: 'ballot' }>

const maxCandidacies = 12

export function tellElection(episodes: Episodes, fact: Vote): Episodes {
  const { news, event, ledTerm } = fact
  const open = openElection(episodes)
  switch (news.type) {
    case 'candidacy':
      return tellCandidacy(episodes, fact, news.candidacy)
    case 'ballot':
      return tellBallot(episodes, fact, news)
    case 'timeoutNow':
      return tellHandOver(episodes, fact, news)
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
    case 'won': {
      // If events were skipped, it is not known what became of the candidates.
      const unseen = ledTerm > (open?.ledTerm ?? ledTerm) && { ledTerm, candidacies: [] }
      return moveOn(episodes, fact, open, { ...unseen, openTerms: [], end: news }, news.term)
    }
  }
}

/** A leader's end belongs to the election of the term that it has heard of. Null if that is not under way. */
export function tellDeposition(episodes: Episodes, fact: FactOf<'stepDown'>): Episodes | null {
  const { server, term, because } = fact
  const open = openElection(episodes)
  if (open?.deposed !== null || because !== 'higherTerm') return null
  const isAsked = open.candidacies.some((each) => each.term === term && !each.isPreVote)
  if (!isAsked || latestTerm(open.candidacies) !== term) return null
  const { ledTerm } = open
  return moveOn(episodes, { ...fact, ledTerm }, open, { deposed: { server, term } })
}

/**
 * Moves an election's moment to a fact, so that its sentence may tell of all answers so far. If its episode is
 * final, it goes on in a new episode. Without an election, one begins in the fact's `term`.
 */
function moveOn(
  episodes: Episodes,
  fact: Fact & Pick<Vote, 'ledTerm' | 'successors'>,
  open: Election | undefined,
  change: Partial<Election>,
  term = 0,
): Episodes {
  const first = {
    type: 'election',
    firstTerm: term,
    ledTerm: fact.ledTerm,
    deposed: null,
    end: null,
  } as const
  const election = { ...first, candidacies: [], handOvers: [], lateAnswers: [], ...open, ...change }
  const handOvers = election.handOvers.map((each) => {
    const successor = fact.successors[each.from]
    return { ...each, isLate: successor !== undefined && successor !== each.to }
  })
  const stuckTerm = stuckTermBefore(episodes, term, fact.ledTerm)
  const next = { ...election, handOvers, stuckTerm, shown: election.candidacies }
  return open === undefined || isFinal(episodes, open)
    ? begin(episodes, fact, next)
    : grow(episodes, fact, open, next)
}

/** An election's moment and sentence stay once the user has acted, or a leader has since stepped down for its term or a later one. */
function isFinal(episodes: Episodes, { event, firstTerm }: Election): boolean {
  const isEffect = (each: Episode) =>
    each.type === 'stepDown' && each.because === 'higherTerm' && each.term >= firstTerm
  return episodes.some((each) => (each.act ?? 0) > event || (each.event > event && isEffect(each)))
}

/** Only the first try of a stuck candidate is told, so the others show as a gap in the terms. */
function stuckTermBefore(episodes: Episodes, term: number, ledTerm: number): number {
  const told = episodes.flatMap((each) => (each.type === 'election' ? each.candidacies : []))
  const hasGap = term - 1 > Math.max(ledTerm, latestTerm(told))
  const wasStuck = episodes.some((each) => each.type === 'stuck' && !each.isPreVote)
  return hasGap && wasStuck ? term - 1 : (lastElection(episodes)?.stuckTerm ?? 0)
}

/** Adds to what is known of an election, and leaves its moment. */
function amend(episodes: Episodes, election: Election, change: Partial<Election>): Episodes {
  return episodes.map((each) => (each === election ? { ...election, ...change } : each))
}

function tellCandidacy(before: Episodes, fact: Vote, candidacy: Candidacy): Episodes {
  const { server, term, isPreVote } = candidacy
  const isOwn = (each: Candidacy) => each.server === server && each.term === term
  // A server asks for the same pre-votes again and again, and their answers are all that is news.
  if (isPreVote && openElection(before)?.candidacies.some((each) => isOwn(each) && each.isPreVote))
    return before
  const episodes = closeFailedVote(before, fact, term)
  const last = lastTold(episodes)
  // Needless elections in a row are one.
  const needless = last?.type === 'election' && last.end?.type === 'needless' ? last : undefined
  const open = openElection(episodes) ?? needless
  const others = open?.candidacies.filter((each) => !isOwn(each)) ?? []
  const candidacies = [...others, candidacy].slice(-maxCandidacies)
  return moveOn(episodes, fact, open, { candidacies, openTerms: fact.openTerms, end: null }, term)
}

/** A handover and its election are one step, unless something was told between them. */
function tellHandOver(before: Episodes, fact: Vote, { from, to, term }: Takeover): Episodes {
  const last = lastTold(before)
  const isOwn = last?.type === 'handOver' && last.server === from && last.to === to
  const episodes = closeFailedVote(isOwn ? without(before, [last]) : before, fact, term)
  const open = openElection(episodes)
  const handOvers = [...(open?.handOvers ?? []), { from, to, term, isLate: false }]
  return moveOn(episodes, fact, open, { handOvers }, term)
}

export function latestTerm(candidacies: readonly Candidacy[]): number {
  return Math.max(...candidacies.map(({ term }) => term))
}

/** The term that an election's step is about. */
export function termOf({ end, shown }: Election): number {
  return end?.type === 'won' ? end.term : latestTerm(shown)
}

/** The candidacies of an election's last term if voters have refused them and no answer is still to come, else none. */
export function failedVoteOf(election: Election): readonly Candidacy[] {
  const { candidacies, ledTerm } = election
  const term = latestTerm(candidacies)
  const rivals = candidacies.filter((each) => each.term === term && !each.isPreVote)
  const ballots = new Set(
    rivals.flatMap((each) => Object.values(each.ballots).map(({ type }) => type)),
  )
  const isAnswered = !ballots.has('unanswered') && !ballots.has('granted')
  const isRefused = ballots.has('voted') || ballots.has('leaderHeard') || ballots.has('logBehind')
  // In a term that has had a leader, the votes did not split.
  return (term > ledTerm || rivals.length === 1) && isAnswered && isRefused ? rivals : []
}

/**
 * A split vote, a leader's end or a try in an outdated term stays a step of its own when a later term begins, and a
 * sole candidate's loss at any next try.
 */
function closeFailedVote(episodes: Episodes, { openTerms }: Vote, term: number): Episodes {
  const election = openElection(episodes)
  if (election === undefined) return episodes
  const failed = failedVoteOf(election)
  const hasDeposed = election.deposed !== null && election.deposed.term < term
  const isOutdated = election.candidacies.every(
    (each) => !each.isPreVote && each.term < term - 1 && !openTerms.includes(each.term),
  )
  const hasFailed = failed.length === 1 || failed.some((each) => each.term < term)
  const isOver = hasDeposed || hasFailed || (isOutdated && election.candidacies.length > 0)
  return isOver ? amend(episodes, election, { end: { type: 'failed' } }) : episodes
}

/** Which ballots replace which: a copy of a message may be lost, or refused, after another has counted. */
function rankOf({ type }: Ballot): number {
  const order = ['unanswered', 'down', 'requestLost', 'refused', 'granted', 'voteLost', 'counted']
  return order.indexOf(order.includes(type) ? type : 'refused')
}

function tellBallot(episodes: Episodes, fact: Vote, news: Answer): Episodes {
  const { server, term, isPreVote, voter, ballot } = news
  const isOwn = (each: Candidacy) =>
    each.server === server && each.term === term && each.isPreVote === isPreVote
  // A candidate may still count votes when the step of a later term has begun.
  const election = episodes
    .filter((each) => each.type === 'election')
    .filter((each, i, all) => i === all.length - 1 || each.end?.type === 'failed')
    .findLast(({ candidacies }) => candidacies.some(isOwn))
  const own = election?.candidacies.find(isOwn)
  const before = own?.ballots[voter]
  if (election === undefined || own === undefined || before === undefined) return episodes
  const isKnownDown = before.type === 'down' && ballot.type === 'requestLost'
  if (isKnownDown || rankOf(ballot) <= rankOf(before)) return episodes
  const changed = { ...own, ballots: { ...own.ballots, [voter]: ballot } }
  const candidacies = election.candidacies.map((each) => (each === own ? changed : each))
  // The moment of a failed vote is that of its last answer, so that the picture shows the tallies.
  if (election.end === null && failedVoteOf({ ...election, candidacies }).includes(changed))
    return foldRepeatedLoss(moveOn(episodes, fact, election, { candidacies }), fact)
  // A pre-vote has no end of its own, so its moment is that of its latest refusal.
  const isRefusal = isPreVote && (ballot.type === 'leaderHeard' || ballot.type === 'logBehind')
  return isRefusal && election.end === null && election === lastTold(episodes)
    ? moveOn(episodes, fact, election, { candidacies })
    : amend(episodes, election, { candidacies })
}

/** Makes one episode of the last two if a sole candidate has lost both with the same answers. */
function foldRepeatedLoss(episodes: Episodes, fact: Vote): Episodes {
  const [before, last] = episodes.slice(-2)
  if (before?.type !== 'election' || last?.type !== 'election') return episodes
  const [earlier, loss] = [soleLossOf(before), soleLossOf(last)]
  if (earlier === undefined || loss === undefined) return episodes
  const isNextTry = earlier.server === loss.server && earlier.term === loss.term - 1
  if (!isNextTry || answersOf(earlier) !== answersOf(loss)) return episodes
  const candidacies = [{ ...loss, tries: earlier.tries + 1 }]
  return grow(episodes.slice(0, -1), fact, before, { ...last, candidacies, shown: candidacies })
}

/** The candidacy of an election that has had no other, and no effect. */
function soleLossOf(election: Election): Candidacy | undefined {
  const { candidacies, deposed, handOvers } = election
  const isAlone = candidacies.length === 1 && deposed === null && handOvers.length === 0
  return isAlone ? failedVoteOf(election)[0] : undefined
}

function answersOf({ ballots }: Candidacy): string {
  return Object.values(ballots)
    .map((ballot) => (ballot.type === 'leaderHeard' ? ballot.leaderId : ballot.type))
    .join()
}

function lastElection(episodes: Episodes): Election | undefined {
  return episodes.findLast((each) => each.type === 'election')
}

function openElection(episodes: Episodes): Election | undefined {
  const last = lastElection(episodes)
  return last?.end === null ? last : undefined
}
