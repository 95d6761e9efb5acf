import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { offerOf, type Action, type Offer } from './action'
import { usePlayback } from './playback/use-playback'
import { keyStateOf, type TimeSubject } from './subjects'

/**
 * The offer of an action on time, for a control that is always on the screen. It renders only when the offer's texts
 * change, so the action's `run` must read the page, and not its subject.
 */
export function useTimeOffer(action: Action<TimeSubject>): Offer {
  const stores = useStores()
  const offerNow = () => offerOf(action, keyStateOf(stores))
  const textsNow = () => {
    const { label, hint, whyNot } = offerNow()
    return [label, hint, whyNot]
  }
  usePlayback()
  useFrameStore(stores.viewStore, textsNow)
  useFrameStore(stores.debugStore, textsNow)
  return offerNow()
}
