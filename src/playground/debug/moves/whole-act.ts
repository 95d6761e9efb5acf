import type { World } from '../../../core/world/world'
import type { Fact } from '../../story/facts/fact'
import { isIntervention } from '../../story/facts/faults'
import { faultWords } from '../../story/fault-words'
import { linksWords } from '../../story/links-words'
import { isSameAct, type Episode, type EpisodeOf } from '../../story/plot/episodes'
import { between } from '../../story/timeline/event-list'
import type { PlotVersions } from '../../story/timeline/plot-data'
import { plotAt } from '../../story/timeline/plot-versions'
import { linkActs } from './link-acts'

/** Everything that one click of the user has done. A replay leaves out all of its events, or none. */
export interface WholeAct {
  /** In their order. */
  readonly events: readonly number[]
  /** The story's title for several events. Null if there is only one, which has its own sentence. */
  readonly title: string | null
}

type Joined = EpisodeOf<'links' | 'crash' | 'restart'>

/**
 * The act that an event belongs to. It is at most one step of the story, which also joins separate clicks. Servers crash
 * and restart one by one, except by "Crash all" and "Restart all".
 */
export async function wholeActAt(
  plot: PlotVersions,
  event: number,
  worldAt: (event: number) => Promise<World>,
): Promise<WholeAct> {
  const alone = { events: [event], title: null }
  const episode = grownEpisode(plot, event)
  if (episode === undefined || episode.from === episode.event) return alone
  const world = await worldAt(episode.event)
  const facts = between(plot, episode.from, episode.event)
    .flatMap((version) => version.plot.facts)
    .filter((fact) => fact.type === episode.type && isIntervention(fact))
  if (episode.type !== 'links') {
    if (!isOfAllServers(episode, world)) return alone
    const words = episode.type === 'crash' ? faultWords.crash(episode) : faultWords.restart(episode)
    return { events: facts.map((fact) => fact.event), title: `${words.title}.` }
  }
  const changes = facts.filter((fact) => fact.type === 'links')
  const act = linkActs(changes, world).find((each) => each.some((fact) => fact.event === event))
  const [first, last] = [act?.[0], act?.at(-1)]
  if (act === undefined || first === undefined || last === undefined || first === last) return alone
  const { title } = linksWords({ ...episode, ...last, before: first.before })
  return { events: act.map((fact) => fact.event), title: `${title}.` }
}

/** A timeout by hand stands in for a timer that might have run out anyway, because of a fault. */
export function isTimeoutByHand({ type, isAct }: Fact): boolean {
  return isAct && (type === 'vote' || type === 'stuck')
}

/** The episode that an event has begun or joined, once it has stopped growing. */
function grownEpisode(plot: PlotVersions, event: number): Joined | undefined {
  let episode = plotAt(plot, event)
    .episodes.filter(isJoined)
    .find((each) => each.event === event)
  for (let next = event + 1; episode !== undefined && isSameAct(episode.event, next); next++) {
    const { key } = episode
    const later = plotAt(plot, next).episodes.filter(isJoined)
    episode = later.find((each) => each.key === key) ?? episode
  }
  return episode
}

function isJoined(episode: Episode): episode is Joined {
  return episode.type === 'links' || episode.type === 'crash' || episode.type === 'restart'
}

function isOfAllServers({ type }: Joined, after: World): boolean {
  const areRunning = Object.values(after.servers).map(({ server }) => server !== null)
  return areRunning.every((isRunning) => isRunning === (type === 'restart'))
}
