import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { usePlayback } from './playback/use-playback'
import { debugPart, playbackPart, viewPart, type TimeSubject } from './subjects'

/** The number of the event changes with every frame, so it is read once in `restMs`. */
export function useTimeSubject(restMs = 100): TimeSubject {
  const { debugStore, viewStore } = useStores()
  const debug = useFrameStore(debugStore, debugPart, restMs)
  const view = useFrameStore(viewStore, viewPart)
  return { ...debug, ...view, ...playbackPart(usePlayback(), debug.isPast) }
}
