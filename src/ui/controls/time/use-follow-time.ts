import { useEffect, useRef } from 'react'

import { mainOf } from '../../../playground/debug/moves/stopping-places'
import { select } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** While an event is selected, moving through the run selects the event that is shown. */
export function useFollowTime(): void {
  const { clusterStore, debugStore, viewStore } = useStores()
  const past = useFrameStore(debugStore, ({ moment }) =>
    moment === null ? null : (mainOf(moment.recent)?.event ?? moment.event),
  )
  const latest = useFrameStore(clusterStore, ({ world, lately }) =>
    world?.perMille === 0 ? (mainOf(lately)?.event ?? null) : null,
  )
  const shown = past ?? latest
  const before = useRef(shown)
  useEffect(() => {
    const was = before.current
    before.current = shown
    // The user has not moved if time has only just been paused.
    if (shown === null || shown === was || (was === null && past === null)) return
    const { selection } = viewStore.getState()
    const isThere = (event: number) => event === debugStore.getState().moment?.event
    if (selection?.type !== 'event' || isThere(selection.event)) return
    select(viewStore, { type: 'event', event: shown })
  }, [shown, past, debugStore, viewStore])
}
