import type { Debugger } from '../../playground/debug/debugger'
import { paceOf } from '../../playground/debug/moves/step-pace'
import { storyOf } from '../../playground/story/story'
import type { EventTime } from '../../playground/story/timeline/timeline-data'

const limits = {
  /** Only the last events before a picture are played. */
  playedEvents: 300,
  /** The same for a run whose time was paused. Each of its events is a picture. */
  pausedEvents: 30,
}

/** The time between two pictures, at the usual speed. */
const pictureMs = 20

/** The moments that show the way from one event of a branch to a later one. The wait for the story's next step is left out. */
export async function timesBetween(
  cluster: Debugger,
  branch: string,
  from: number,
  to: number,
): Promise<readonly EventTime[]> {
  const timeline = cluster.state().branches.find(({ id }) => id === branch)?.timeline
  const next = timeline && storyOf(timeline).find(({ event }) => event > from)
  const begin = next !== undefined && next.from <= to ? next.from - 1 : from
  const steps = await cluster.events(Math.max(from, begin, to - limits.playedEvents), to, branch)
  const times = steps.map(({ event, applied }) => ({ event, at: applied.world.at }))
  // A single event, such as a crash, needs no time.
  if (times.length <= 2) return times.slice(0, -1)
  const timeAt = paceOf(times)
  const shown: EventTime[] = []
  for (let time = timeAt(0); time !== null; time = timeAt(shown.length * pictureMs))
    shown.push(time)
  return shown.length > 0 ? shown : times.slice(-limits.pausedEvents, -1)
}
