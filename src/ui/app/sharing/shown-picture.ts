import { RequestError } from '../../../core/lib/request-error'
import { sentenceOf } from '../../controls/time/shown-sentence'
import type { Stores } from '../../parts/stores'
import { svgOfFrame, svgOfSandbox, svgOfView } from '../../picture/slide/saved-frame'
import { shownSlideStore } from '../../picture/slide/shown-slide'
import { stillOf } from '../../picture/slide/still'
import { copyOfView, type ViewCopy } from '../../picture/slide/view-copy'

/**
 * Holds the picture that is on the screen now, because the cluster may run on. Returns a function that draws it with its
 * sentence as an SVG file.
 */
export function holdPicture(stores: Stores): () => Promise<string> {
  const { selection, stage, grain } = stores.viewStore.getState()
  const still = stillOf(stores, selection)
  const slide = shownSlideStore.getState()
  // The rows of a slide have no columns of state, and follow the newest entries, which the user may have scrolled away from.
  const logs = copyOf(':is([data-size=table], [data-scrolled=true])')
  if (slide !== null) return () => svgOfFrame(still, slide, logs)
  const { debugStore, clusterStore } = still
  const { text } = sentenceOf(debugStore.getState(), clusterStore.getState(), false, grain)
  if (stage === 'ring') {
    const copies = Array.from(document.querySelectorAll(sandboxParts), copyOfView)
    if (copies.length > 0) return () => svgOfSandbox(copies, text)
    // A page without the sandbox's screen saves its cluster as a slide.
    return () => svgOfFrame(still, { sentence: text }, logs)
  }
  const held = copyOf(drawnView)
  return async () => {
    const copy = held ?? copyOf(drawnView)
    if (copy === null) throw new RequestError('This view shows no picture yet.')
    return svgOfView(copy, text)
  }
}

/** The parts of the sandbox's screen that belong to its picture. */
const sandboxParts = 'main :is([data-faults], [data-shown-view], [data-clients], [data-table] > *)'

/** Doesn't match while the view has no drawing, for example because it is still reading the run. */
const drawnView = '[data-shown-view]:has(svg)'

function copyOf(selector: string): ViewCopy | null {
  const view = document.querySelector(`main ${selector}`)
  return view && copyOfView(view)
}
