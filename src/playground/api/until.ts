import { RequestError } from '../../core/lib/request-error'
import { whyNoCommit } from '../../core/explain/why-no-commit'
import { unknownName } from '../../core/lib/near-word'
import type { PagePorts } from '../../runtime/cluster/page-ports'
import type { RunStores } from '../store/shown-run-store'
import { snapshotOf, type RaftState } from './snapshot'

export function stateOf({ cluster, clusterStore }: RunStores): RaftState {
  return snapshotOf(clusterStore.getState(), cluster.worldNow())
}

export function isAnyServerUp({ servers }: RaftState): boolean {
  return servers.some(({ isUp }) => isUp)
}

/** `raft.until`: waits for a state. */
export type Until = (
  predicate: (state: RaftState) => boolean,
  options?: { readonly timeoutMs?: number },
) => Promise<RaftState>

/** `subscribe` calls its listener whenever the state of the shown run may have changed. */
export function createUntil(
  shown: () => RunStores,
  subscribe: (look: () => void) => () => void,
  { after }: PagePorts,
): Until {
  return async (predicate, options = {}) => {
    const unknown = Object.keys(options).find((name) => name !== 'timeoutMs')
    if (unknown !== undefined) throw new RequestError(unknownName('option', unknown, ['timeoutMs']))
    if (typeof predicate !== 'function')
      throw new RequestError(
        'until needs a function that takes the state and returns true or false.',
      )
    const { timeoutMs = 60_000 } = options
    return new Promise((resolve, reject) => {
      const end = (finish: () => void) => {
        cancel()
        unsubscribe()
        finish()
      }
      const look = () => {
        try {
          const now = stateOf(shown())
          const result: unknown = predicate(now)
          // A promise is truthy, whatever it resolves with.
          if (result instanceof Promise)
            throw new RequestError('The predicate of until must not be async.')
          if (result) end(() => resolve(now))
        } catch (error) {
          end(() => reject(error instanceof Error ? error : new Error(String(error))))
        }
      }
      const late = () => {
        const missed = `The condition was not met within ${timeoutMs} ms.`
        end(() => reject(new Error(missed + whyNot(shown()))))
      }
      const cancel = after(timeoutMs, late)
      const unsubscribe = subscribe(look)
      look()
    })
  }
}

/** A hint on why the state was not reached. */
function whyNot(run: RunStores): string {
  const { mode } = stateOf(run)
  const { stop } = run.cluster.state()
  if (stop !== null) return ` Time is paused, because ${stop.sentence}.`
  if (mode === 'paused') return ' Time is paused.'
  if (mode === 'review') return ' The page shows the past.'
  const { world } = run.clusterStore.getState()
  const cause = world === null ? null : whyNoCommit(world, null)
  return cause === null ? '' : ` Nothing can be committed – ${cause}.`
}
