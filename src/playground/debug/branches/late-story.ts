import { loadedTeller, onTeller } from '../../story/timeline/teller'
import type { Timeline } from '../../story/timeline/timeline-data'

/** Makes the next timeline of a branch from the present ones. It may be called twice, so it must have no effects. */
export type TimelineChange = (timelineOf: (branch: string) => Timeline) => Timeline

/** The changes hold their events in memory. After so many, the teller is loaded although nobody reads the story. */
const maxUntoldEvents = 5000

/** Loads the teller. It never rejects, because whatever shows a story loads the teller too, and reports its own failure. */
export async function loadTeller(): Promise<void> {
  await import('../../story/timeline/plot-versions').catch(() => {})
}

/**
 * Returns a function that notes the changes of timelines until the teller has loaded. Then it repeats them with the
 * teller, and calls `onTold` before any code that reads a story can run.
 */
export function createLateStory(
  onTold: (timelines: ReadonlyMap<string, Timeline>) => void,
): (branch: string, change: TimelineChange, events: number) => void {
  const changes: [branch: string, change: TimelineChange][] = []
  let untold = 0
  let hasGivenUp = false

  function tell(): void {
    const timelines = new Map<string, Timeline>()
    function timelineOf(branch: string): Timeline {
      const timeline = timelines.get(branch)
      if (timeline === undefined) throw new Error(`Branch ${branch} has not begun.`)
      return timeline
    }
    for (const [branch, change] of changes.splice(0)) timelines.set(branch, change(timelineOf))
    onTold(timelines)
  }

  /** If the teller hasn't come, the branches stay without a story, so that the changes don't fill the memory. */
  function giveUp(): void {
    hasGivenUp = true
    changes.length = 0
  }

  return (branch, change, events) => {
    if (hasGivenUp || loadedTeller() !== null) return
    onTeller(tell)
    changes.push([branch, change])
    if (untold < maxUntoldEvents && untold + events >= maxUntoldEvents)
      void loadTeller().then(giveUp)
    untold += events
  }
}
