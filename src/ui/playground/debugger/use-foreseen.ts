import type { NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { problemText } from '../../parts/problem-text'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { foreseenWords } from './next-words'

/** At most one simulation every 50 ms. Each takes some milliseconds, and a replay shows a new world every frame. */
const restMs = 50

/** Describes what would happen if this event came next, or why it can't. Null until that is known. */
export function useForeseen(choice: NextEvent, world: World): string | null {
  const { cluster } = useStores()
  const { blocked, loss } = choice
  const known = blocked ?? (loss === null ? null : `If delivered: it is lost, because ${loss}.`)
  // The world and the event's id identify the event.
  const foreseen = useAsync(known === null ? [world, choice.id] : null, async (signal) => {
    await afterMs(restMs)
    if (signal.aborted) return null
    return cluster
      .foresee(choice.request)
      .then((steps) => foreseenWords(choice, steps), problemText)
  })
  return known ?? foreseen ?? null
}
