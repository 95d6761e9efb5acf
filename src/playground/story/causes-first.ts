import type { Episode, Episodes } from './plot/episodes'
import { stageOf } from './stages'
import type { PlotVersions } from './timeline/plot-data'
import { lastPlot, plotAt } from './timeline/plot-versions'

/**
 * The latest episodes, each cut at the first violation or wrong answer that it has grown past. Such a symptom is found
 * only after its event. By then the step that caused it may have grown, and would be listed below the symptom.
 */
export function causesFirst(
  versions: PlotVersions,
  symptoms: readonly { readonly event: number }[],
): Episodes {
  const { episodes } = lastPlot(versions)
  if (symptoms.length === 0) return episodes
  const events = symptoms.map(({ event }) => event)
  return episodes
    .flatMap((episode) => {
      const passed = events.filter((event) => episode.from <= event && event < episode.event)
      // A summary doesn't say in which order things happened, so it needs no cut.
      if (passed.length === 0 || episode.type === 'sum') return episode
      return cutAt(versions, Math.min(...passed), episode)
    })
    .toSorted((a, b) => a.event - b.event)
}

/** An episode as it was after an earlier event. If it has reached another stage since, a second episode tells the rest. */
function cutAt(versions: PlotVersions, event: number, episode: Episode): Episodes {
  const earlier = plotAt(versions, event).episodes.find(({ key }) => key === episode.key)
  if (earlier === undefined) return [episode]
  if (stageOf(earlier) === stageOf(episode)) return [{ ...earlier, trail: episode.trail }]
  const trail = episode.trail.filter((fact) => fact.event > event)
  const span = { key: `${episode.key} after ${event}`, from: event + 1, act: null, trail }
  return [earlier, { ...restOf(episode, earlier), ...span }]
}

/** An episode without what an earlier state of it tells. */
function restOf(episode: Episode, earlier: Episode): Episode {
  if (episode.type === 'command') return { ...episode, stage: 'appended' }
  if (episode.type === 'election' && earlier.type === 'election')
    return { ...episode, timedOut: earlier.shown, handOver: undefined }
  if ('servers' in episode && 'servers' in earlier && episode.type !== 'crash')
    return { ...episode, servers: episode.servers.filter((id) => !earlier.servers.includes(id)) }
  return episode
}
