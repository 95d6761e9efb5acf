import { partingOf } from '../debug/branches/branch-relations'
import type { DebugState } from '../debug/debugger'
import type { World } from '../../core/world/world'
import type { ClusterStore } from './cluster-store'
import { shownVersion, type DebugStore } from './debug-store'
import { select, type Selection, type ViewStore } from './selection-store'

/** From now on, clears the selection whenever the branch that is shown does not contain it. */
export function dropForeignSelection(
  viewStore: ViewStore,
  debugStore: DebugStore,
  clusterStore: ClusterStore,
): void {
  debugStore.subscribe((now, before) => {
    const { selection } = viewStore.getState()
    if (selection === null || shownVersion(now) === shownVersion(before)) return
    const world = now.moment?.world ?? clusterStore.getState().world
    if (!isIn(selection, now, before.shown, world)) select(viewStore, null)
  })
}

/** Whether a selection made in one branch means the same thing in the branch that is shown now. */
function isIn(
  selection: Selection,
  { branches, shown }: DebugState,
  before: string,
  world: World | null,
): boolean {
  if (selection.type === 'server') return world?.servers[selection.server] !== undefined
  const parting = partingOf(branches, before, shown)
  if (parting === null) return false
  return selection.type !== 'event' || selection.event <= parting.event
}
