import type { Debugger } from '../../../playground/debug/debugger'
import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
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
 * Calls `read` again for each key and each version of a branch that is shown, but not for a null key. Undefined until it
 * has answered, null if it has failed. The signal aborts once the answer is no longer wanted.
 */
export function useReadInBranch<T>(
  key: string | null,
  read: (signal: AbortSignal) => Promise<T | null>,
): T | null | undefined {
  const version = useFrameStore(useStores().debugStore, shownVersion)
  return useAsync(key === null ? null : [version, key], (signal) => read(signal).catch(() => null))
}

async function readEvent(cluster: Debugger, event: number): Promise<SeenEvent | null> {
  const { shown } = cluster.state()
  const [step] = await cluster.events(event, event, shown)
  if (step === undefined) return null
  return { step, before: await cluster.worldAt(event - 1, shown).catch(() => null) }
}
