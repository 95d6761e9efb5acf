import { digest } from '../../../core/lib/digest'
import type { World } from '../../../core/world/world'
import { isOfLog, subjects } from '../facts/details'
import type { Fact } from '../facts/fact'
import { nothingKnown, type Known, type Observer } from '../facts/observer'
import type { Episode, Episodes } from './episodes'
import { tell } from './tell'

/** The episodes of a run so far, and what must be remembered to continue them. Its size is bounded. */
export interface Plot {
  readonly known: Known
  readonly episodes: Episodes
  /** The latest facts whose episode may still come: those of a repair before the follower's log changes. */
  readonly loose: readonly Fact[]
  /** The facts of the event that has made this plot. */
  readonly facts: readonly Fact[]
}

export const emptyPlot: Plot = { known: nothingKnown, episodes: [], loose: [], facts: [] }

/** Enough for one term in which nine servers have three candidates. */
const maxTrail = 80

/** Lets `look` find the facts of an event, and tells them. For a heartbeat and other routine, it returns the same plot. */
export function extendPlot(plot: Plot, world: World, look: (observer: Observer) => void): Plot {
  const observer: Observer = { world, known: plot.known, facts: [] }
  look(observer)
  const { known, facts } = observer
  const next = facts.reduce(withFact, known === plot.known ? plot : { ...plot, known })
  return next === plot ? plot : { ...next, facts }
}

/** A fact joins the trail of the latest episode about its subject, or waits among the loose ones. */
function withFact(plot: Plot, fact: Fact): Plot {
  const episodes = tell(plot.episodes, fact)
  const told = episodes === plot.episodes ? plot : withLooseTaken(plot, episodes, fact)
  // `tell` has given a follower's answer to its repair. A client's further tries appear in Why, but not as substeps.
  if (fact.type === 'detail' && ['matchSent', 'askedNext'].includes(fact.detail.type)) return told
  const owner = told.episodes.findLast((each) => haveSameSubject(each, fact))
  const isLoose = fact.type === 'detail' && isOfLog(fact.subject)
  const kept = isLoose ? told.loose : (owner?.trail ?? [])
  const recent = kept.filter(({ event }) => event > (episodes.at(-1)?.event ?? 0))
  const isRetry = fact.type === 'detail' && fact.detail.type === 'appendedWhileWaiting'
  if (told === plot && !isNew(fact, isRetry ? kept : recent)) return plot
  if (isLoose) return { ...told, loose: [...told.loose, fact].slice(-maxTrail) }
  return owner ? { ...told, episodes: withTrail(told.episodes, owner, [fact]) } : told
}

/** An episode takes its loose facts. An act gets a copy of the latest ones, since their repair may now never end. */
function withLooseTaken(before: Plot, episodes: Episodes, fact: Fact): Plot {
  const last = episodes.at(-1)
  if (last?.event !== fact.event || before.loose.length === 0) return { ...before, episodes }
  if (fact.isAct) {
    const since = (start: number) => before.loose.filter(({ event }) => event >= start)
    const latest = since((before.episodes.at(-1)?.event ?? 0) + 1)
    // Details that have led to no step between two acts are forgotten, so that no later repair tells them.
    const loose = since(Math.max(0, ...before.episodes.map(({ act }) => act ?? 0)))
    return { ...before, episodes: withTrail(episodes, last, latest), loose }
  }
  const own = before.loose.filter((each) => haveSameSubject(each, last))
  const loose = before.loose.filter((each) => !own.includes(each))
  return { ...before, episodes: withTrail(episodes, last, own), loose }
}

function withTrail(episodes: Episodes, owner: Episode, facts: readonly Fact[]): Episodes {
  const trail = [...owner.trail, ...facts].slice(-maxTrail)
  return episodes.with(episodes.lastIndexOf(owner), { ...owner, trail })
}

/** Whether a fact that changes no step may make a substep. A detail that is repeated, as in a retry, is not new. */
function isNew(fact: Fact, trail: readonly Fact[]): boolean {
  if (fact.type !== 'detail') return isAtLeader(fact)
  const content = contentOf(fact)
  return !trail
    .slice(trail.findLastIndex(isAtLeader) + 1)
    .some((each) => each.type === 'detail' && contentOf(each) === content)
}

/** Whether a leader has taken a command, so that its copies or confirmations begin anew. */
export function isAtLeader(fact: Fact): boolean {
  return fact.type === 'command' && (fact.stage === 'appended' || fact.stage === 'noted')
}

function haveSameSubject(one: Fact | Episode, other: Fact | Episode): boolean {
  return subjectsOf(other).some((subject) => subjectsOf(one).includes(subject))
}

function contentOf(fact: Fact): number {
  return digest({ ...fact, event: 0, causes: [] })
}

function subjectsOf(part: Fact | Episode): readonly string[] {
  switch (part.type) {
    case 'detail':
      return [part.subject]
    case 'command':
      return [part.command.id]
    case 'vote':
      return 'term' in part.news ? [subjects.electionOf(part.news.term)] : []
    case 'election':
      return [subjects.electionOf(part.term)]
    case 'members':
      return [subjects.members]
    case 'replacement':
    case 'catchUp':
      return part.servers.map(subjects.logOf)
    case 'snapshot':
      return part.sender === null ? [] : part.servers.map(subjects.logOf)
    default:
      return []
  }
}
