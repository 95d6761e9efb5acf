import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { offerOf, type Action, type Offer } from './action'
import { usePlayback } from './playback/use-playback'
import { debugPart, playbackPart, viewPart, type TimeSubject } from './subjects'

/** The number of the event changes with every frame, so it is read once in `restMs`. */
export function useTimeSubject(restMs: number): TimeSubject {
  const subjectOf = useSubjectOf()
  return subjectOf(useFrameStore(useStores().debugStore, debugPart, restMs))
}

/**
 * The offer of an action on time, for a control that is always on the screen. It renders only when the offer's texts
 * change, so the action's `run` must read the page, and not its subject.
 */
export function useTimeOffer(action: Action<TimeSubject>): Offer {
  const { debugStore } = useStores()
  const subjectOf = useSubjectOf()
  const offerNow = () => offerOf(action, subjectOf(debugPart(debugStore.getState())))
  useFrameStore(debugStore, () => {
    const { label, hint, whyNot } = offerNow()
    return [label, hint, whyNot]
  })
  return offerNow()
}

function useSubjectOf(): (debug: ReturnType<typeof debugPart>) => TimeSubject {
  const view = useFrameStore(useStores().viewStore, viewPart)
  const playback = usePlayback()
  return (debug) => ({ ...debug, ...view, ...playbackPart(playback, debug.isPast) })
}
