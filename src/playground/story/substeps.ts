import type { Fact } from './facts/fact'
import type { Episode } from './plot/episodes'
import { isAtLeader } from './plot/plot'
import { failedVoteOf, termOf } from './plot/tell-elections'
import type { Subject, Substep } from './story-step'
import * as words from './substep-words'

/**
 * The moments that show how a step came about, and how it has gone on since. Of two at one event, the second counts.
 * `acts` are the events of the user's later acts. A substep does not grow beyond one, or into another leader's try.
 */
export function substepsOf(episode: Episode, acts: readonly number[]): readonly Substep[] {
  const until = (end: number) => ({
    ...episode,
    trail: episode.trail.filter(({ event }) => event <= end),
  })
  const substeps = isUnderWay(episode) ? [] : [...collect(until(episode.event))]
  let start = isUnderWay(episode) ? -1 : episode.event
  const tries = episode.trail.filter(isAtLeader).map(({ event }) => event - 1)
  const ends = [...acts, ...tries, Infinity]
    .filter((end) => end >= episode.event)
    .toSorted((a, b) => a - b)
  for (const end of ends) {
    const isBetween = ({ event }: Pick<Fact, 'event'>) => start < event && event <= end
    if (episode.trail.some(isBetween))
      substeps.push(...collect(asUnended(until(end))).filter(isBetween))
    start = end
  }
  return substeps
}

/** An episode with all that its trail knows, and without a moment. */
function asUnended(episode: Episode): Episode {
  const latest = episode.trail.findLast((fact) => fact.type === 'command')
  return { ...episode, ...(latest && { command: latest.command }), event: words.notEnded }
}

/** Only a substep that is added for the episode itself replaces the step's sentence. */
function collect(episode: Episode): readonly Substep[] {
  const substeps: Substep[] = []
  const adderFor =
    (about: Pick<Substep, 'kind' | 'subject'>): words.Add =>
    (fact, title, sentence) => {
      if (fact === undefined || fact.event === words.notEnded) return
      if (fact === episode || fact.event < episode.event)
        substeps.push({ event: fact.event, title, sentence, ...about })
    }
  const isEnded = episode.event !== words.notEnded
  const addToRepair = adderFor({ kind: 'repair' })
  words.addRepair(episode.trail, addToRepair)
  if (!isEnded) words.addAnswers(episode.trail, addToRepair)
  const add = adderFor({ subject: subjectOf(episode) })
  if (episode.type === 'election' && (isEnded || isUnderWay(episode)))
    words.addElection(episode, add)
  if (episode.type === 'members') words.addMembers(episode, add)
  if (episode.type === 'command') {
    words.addRequest(episode, add)
    words.addWrite(episode, add)
    words.addRead(episode, add)
  }
  return substeps
}

/** Whether an election or a command goes its usual way, and has not ended. */
export function isUnderWay(episode: Episode): boolean {
  if (episode.type === 'command') {
    const { obstacle, committedAt, result, repeat } = episode.command
    return [obstacle, committedAt, result, repeat].every((each) => each === null)
  }
  if (episode.type !== 'election' || (episode.end?.type ?? 'failed') !== 'failed') return false
  const { deposed, candidacies } = episode
  // The voters' answers tell a leader's end only if it has voted.
  const ballots = candidacies.map((each) => each.ballots[deposed?.server ?? '']?.type)
  if (deposed !== null && !ballots.includes('granted') && !ballots.includes('counted')) return false
  const hasCandidate = episode.shown.some(
    (each) => each.term === termOf(episode) && !each.isPreVote,
  )
  return hasCandidate && failedVoteOf(episode).length === 0
}

export function subjectOf(episode: Episode): Subject | undefined {
  const { from } = episode
  switch (episode.type) {
    case 'election':
      return { type: 'election', term: termOf(episode), from }
    case 'command': {
      const { entry, server: leader, mode, forwardedTo, asked, from: sent } = episode.command
      const { repeat } = episode.command
      const isRetry = repeat === 'only' || (repeat === 'remembered' && episode.stage === 'repeated')
      const retryAt = isRetry ? episode.event : undefined
      if (entry !== null && leader !== null)
        return { type: 'entry', leader, index: entry.index, from: sent, retryAt }
      return mode === null
        ? undefined
        : { type: 'read', leader: forwardedTo ?? leader ?? asked, from: sent }
    }
    case 'commitWaits':
      return { type: 'entry', leader: episode.server, index: episode.entry.index, from }
    case 'members': {
      const { index, trail } = episode
      const leader = trail
        .filter((fact) => fact.type === 'members')
        .find((fact) => fact.index === index && fact.stage !== 'learned')?.server
      return leader && { type: 'entry', leader, index, from }
    }
    default:
      return undefined
  }
}
