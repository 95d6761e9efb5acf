import { useEffect, useRef } from 'react'

import { useMainSteps } from '../../actions/playback/use-story'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** While an event is selected, moving through the run selects the event that is shown. */
export function useFollowTime(): void {
  const { debugStore, viewStore } = useStores()
  const { past, latest } = useMainEvents()
  const shown = past ?? latest
  const before = useRef(shown)
  useEffect(() => {
    const was = before.current
    before.current = shown
    // The user has not moved if time has only just been paused.
    if (shown === null || shown === was || (was === null && past === null)) return
    const { selection, selectionBehind } = viewStore.getState()
    const isThere = (event: number) => event === debugStore.getState().moment?.event
    if (selection?.type !== 'event' || isThere(selection.event)) return
    const followed = { type: 'event', event: shown } as const
    // A tab that the user has chosen stays in front.
    const behind = selection === selectionBehind ? followed : selectionBehind
    viewStore.setState({ selection: followed, selectionBehind: behind })
  }, [shown, past, debugStore, viewStore])
}

/** The event that led to the shown moment, not counting its write or a hash after it. Null while time runs. */
export function useShownEvent(): number | null {
  const { past, latest } = useMainEvents()
  return past ?? latest
}

function useMainEvents(): Readonly<Record<'past' | 'latest', number | null>> {
  const { past, latest } = useMainSteps()
  const moment = useFrameStore(useStores().debugStore, (state) => state.moment?.event ?? null)
  return { past: past?.event ?? moment, latest: latest?.event ?? null }
}
