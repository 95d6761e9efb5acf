import { entryAt, type LogIndex, type Position } from '../../core/raft/index'
import { logOf } from '../../core/world/queries'
import type { Debugger } from '../../playground/debug/debugger'
import { select } from '../../playground/store/selection-store'
import type { Action } from './action'
import type { ServerSubject } from './server-actions'

export interface EntrySubject extends ServerSubject {
  readonly index: LogIndex
  /** Opens the lane of an entry's fate. The panel supplies it, because the table can't import a view. */
  readonly showFate: (cluster: Debugger, entry: Position, heldAt: number) => Promise<void>
}

/** What the user can do with one index of a server's log. */
export const entryActions = {
  showServer: {
    label: ({ slot }) => `Show ${slot.id}`,
    run: ({ viewStore }, { slot }) => select(viewStore, { type: 'server', server: slot.id }),
  },
  askFate: {
    label: 'Will it survive?',
    whyNot: ({ slot, index }) =>
      entryAt(logOf(slot), index) === undefined ? `${slot.id} has no entry ${index}.` : null,
    run: async ({ cluster, clusterStore }, { world, slot, index, showFate }) => {
      const entry = entryAt(logOf(slot), index)
      // A panel keeps its world through heartbeats, so that world's event may be long gone.
      const { count } = clusterStore.getState().world ?? world
      if (entry !== undefined) await showFate(cluster, { index, term: entry.term }, count)
    },
  },
} satisfies Readonly<Record<string, Action<EntrySubject>>>
