import { fullName } from './command-words'
import { handOverWords, isYes } from './election-words'
import type { Fact, Read, Write } from './facts/fact'
import type { Episode, EpisodeOf } from './plot/episodes'
import { isAtLeader } from './plot/plot'
import { failedVoteOf } from './plot/tell-elections'
import type { Subject, Substep } from './story-step'
import * as words from './substep-words'

/**
 * The moments that show how a step came about, and how it has gone on since. Of two at one event, the second counts.
 * A substep does not grow beyond one of the later `breaks`, or into another leader's try.
 */
export function substepsOf(episode: Episode, breaks: readonly number[]): readonly Substep[] {
  const { trail, event: moment } = episode
  const atMoment = { ...episode, trail: trail.filter(({ event }) => event <= moment) }
  const substeps = isUnderWay(episode) ? [] : [...collect(atMoment)]
  let start = isUnderWay(episode) ? -1 : moment
  const tries = trail.filter(isAtLeader).map(({ event }) => event - 1)
  const ends = [...breaks, ...tries, Infinity].filter((end) => end >= moment)
  for (const end of ends.toSorted((a, b) => a - b)) {
    const isBetween = ({ event }: Pick<Fact, 'event'>) => start < event && event <= end
    // A follower that has answered earlier may have crashed since, or have replaced the entry.
    const part = trail.filter((fact) =>
      isFromFollower(fact) ? isBetween(fact) : fact.event <= end,
    )
    if (part.some(isBetween))
      substeps.push(...collect(asUnended({ ...episode, trail: part }), start).filter(isBetween))
    start = end
  }
  return substeps
}

function isFromFollower(fact: Fact): boolean {
  const types = ['copyStored', 'copyMissed', 'roundAnswered', 'changeCopied']
  return fact.type === 'detail' && types.includes(fact.detail.type)
}

/** An episode with all that its trail knows, and without a moment. */
function asUnended(episode: Episode): Episode {
  const latest = episode.trail.findLast((fact) => fact.type === 'command')
  return { ...episode, ...(latest && { command: latest.command }), event: words.notEnded }
}

/** Only a substep that is added for the episode itself replaces the step's sentence. */
function collect(episode: Episode, toldUpTo = -1): readonly Substep[] {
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
  if (episode.type === 'election' && episode.handOver !== undefined) {
    const { title, sentence } = handOverWords(episode.handOver)
    adderFor({})(episode.handOver, title, sentence)
  }
  if (episode.type === 'election' && (isEnded || isUnderWay(episode))) {
    // Of the step's earlier terms, only the last has substeps, so that endless elections stay short.
    const overtaken = { ...episode, term: episode.term - 1, deposed: null, end: null }
    if (overtaken.term >= episode.firstTerm)
      words.addElection(overtaken, adderFor({ subject: subjectOf(overtaken) }), toldUpTo)
    words.addElection(episode, add, toldUpTo)
  }
  if (episode.type === 'members') words.addMembers(episode, add)
  if (episode.type === 'command') {
    words.addRequest(episode, add)
    if (episode.command.kind === 'write') words.addWrite(episode, episode.command, add)
    else words.addRead(episode, episode.command, add)
  }
  return substeps
}

/** Whether an election or a command goes its usual way, and has not ended. */
export function isUnderWay(episode: Episode): boolean {
  if (episode.type === 'command') {
    const { command } = episode
    if (command.obstacle !== null || command.result !== null) return false
    return command.kind === 'read' || (command.committedAt === null && command.repeat === null)
  }
  if (episode.type !== 'election') return false
  const { end, deposed, candidacies, shown } = episode
  if (end?.type === 'won' || end?.type === 'needless') return false
  // The voters' answers tell a leader's end only if it has voted.
  if (deposed !== null && !candidacies.some(({ ballots }) => isYes(ballots[deposed]))) return false
  const hasCandidate = shown.some((each) => each.term === episode.term && !each.isPreVote)
  return hasCandidate && failedVoteOf({ ...episode, candidacies: shown }).length === 0
}

export function subjectOf(episode: Episode): Subject | undefined {
  const { from } = episode
  switch (episode.type) {
    case 'election':
      return { type: 'election', term: episode.term, candidacies: episode.candidacies, from }
    case 'command': {
      const { command } = episode
      return command.kind === 'write' ? entryOf(episode, command) : readOf(episode, command)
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

function entryOf({ stage, event }: EpisodeOf<'command'>, write: Write): Subject | undefined {
  const { entry, server: leader, from, repeat } = write
  if (entry === null || leader === null) return undefined
  const isRetry = repeat === 'only' || (repeat === 'remembered' && stage === 'repeated')
  return { type: 'entry', leader, index: entry.index, from, retryAt: isRetry ? event : undefined }
}

function readOf({ event }: EpisodeOf<'command'>, command: Read): Subject {
  const { server, forwardedTo, asked, from, round, readBy, answer } = command
  const isConfirmed = answer !== null && readBy[answer.server]?.basis === 'readIndex'
  const confirmed = isConfirmed && round !== null ? { at: event, round } : null
  const leader = forwardedTo ?? server ?? asked
  return { type: 'read', leader, from, command, name: fullName(command), confirmed }
}
