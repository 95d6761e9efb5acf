import type { Debugger } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { newWorld } from '../../../core/world/new-world'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { useFrameStore } from '../../parts/use-frame-store'

/** An event of the shown branch, and the world before it. */
export interface SeenEvent {
  readonly step: RecordedStep
  /** null if that world is not stored. */
  readonly before: World | null
}

/** Undefined while the event is being read, null if there is no such event. */
export function useEvent(event: number): SeenEvent | null | undefined {
  const { cluster, debugStore } = useStores()
  // Reads again once the branch has grown to this event.
  const isThere = useFrameStore(debugStore, (state) => event <= shownBranch(state).length)
  return useReadInBranch(`${event} ${isThere}`, () => readEvent(cluster, event))
}

/**
 * Calls `read` again for each key and each branch that is shown, but not for a null key. Undefined until it has
 * answered, null if it has failed.
 */
export function useReadInBranch<T>(
  key: string | null,
  read: () => Promise<T | null>,
): T | null | undefined {
  const branch = useFrameStore(useStores().debugStore, (state) => state.shown)
  return useAsync(key === null ? null : [branch, key], () => read().catch(() => null))
}

async function readEvent(
  cluster: Pick<Debugger, 'events' | 'state'>,
  event: number,
): Promise<SeenEvent | null> {
  const steps = await cluster.events(Math.max(1, event - 1), event)
  const step = steps.find((each) => each.event === event)
  if (step === undefined) return null
  const earlier = steps.find((each) => each.event === event - 1)
  return { step, before: earlier?.applied.world ?? firstWorld(cluster, event) }
}

/** The world at the beginning of a branch, for its first event. */
function firstWorld(cluster: Pick<Debugger, 'state'>, event: number): World | null {
  const first = newWorld(shownBranch(cluster.state()).header)
  return first.count === event - 1 ? first : null
}
