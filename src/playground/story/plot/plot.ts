import { digest } from '../../../core/lib/digest'
import type { World } from '../../../core/world/world'
import { subjects } from '../facts/details'
import type { Fact } from '../facts/fact'
import { nothingKnown, type Known, type Observer } from '../facts/observer'
import type { Episode, Episodes, Interrupted } from './episodes'
import { tell } from './tell'

/** The episodes of a run so far, and what must be remembered to continue them. Its size is bounded. */
export interface Plot {
  readonly known: Known
  readonly episodes: Episodes
  /** The latest facts that are in no episode's trail yet. */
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

/** An episode that begins or grows takes the loose facts of its subjects into its trail. */
function withFact(plot: Plot, fact: Fact): Plot {
  const episodes = tell(plot.episodes, fact)
  if (episodes === plot.episodes && !isNewDetail(plot, fact)) return plot
  const all = subjectsOf(fact).length === 0 ? plot.loose : [...plot.loose, fact].slice(-maxTrail)
  const last = episodes.at(-1)
  if (last?.event !== fact.event || plot.episodes.includes(last))
    return { ...plot, episodes, loose: all }
  const own = factsAbout(last, all)
  const trail = [...last.trail, ...own].slice(-maxTrail)
  const loose = all.filter((each) => !own.includes(each))
  const interrupted = last.act === fact.event ? interruptedIn(plot) : null
  const grown = { ...last, trail, interrupted: last.interrupted ?? interrupted }
  return { ...plot, episodes: episodes.with(-1, grown), loose }
}

function interruptedIn({ episodes, loose }: Plot): Interrupted | null {
  const last = episodes.at(-1)
  const since = loose.filter(({ event }) => event > (last?.event ?? Infinity))
  if (last === undefined || since.length === 0) return null
  return { episode: { ...last, interrupted: null }, loose: since }
}

export function factsAbout(episode: Episode, facts: readonly Fact[]): readonly Fact[] {
  return facts.filter((fact) => subjectsOf(fact).some((one) => subjectsOf(episode).includes(one)))
}

/** Whether a fact that changes no step may make a substep. A detail that is repeated, as in a retry, is kept once. */
function isNewDetail({ episodes, loose }: Plot, fact: Fact): boolean {
  if (fact.type !== 'detail') return fact.type === 'command' && fact.stage !== 'asked'
  const since = episodes.at(-1)?.event ?? 0
  const content = contentOf(fact)
  return !loose.some(
    (each) => each.event > since && each.type === 'detail' && contentOf(each) === content,
  )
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
    case 'election':
      return [subjects.election]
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
