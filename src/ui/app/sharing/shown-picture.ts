import { RequestError } from '../../../core/lib/request-error'
import { sentenceOf } from '../../controls/time/shown-sentence'
import { usualSpec } from '../../parts/picture-context'
import type { Stores } from '../../parts/stores'
import { followsStory } from '../../picture/slide/SlidePicture'
import { readStoryStep } from '../../playground/scene/read-story-step'
import { heldScene } from '../../playground/scene/scene-source'
import { svgOfSlide, svgOfSandbox, svgOfView } from './saved-picture'
import { shownSlideStore, type ShownSlide } from '../../playground/present/shown-slide'
import { copyOfView, type ViewCopy } from '../../picture/slide/view-copy'

/**
 * Holds the picture that is on the screen now, because the cluster may run on. Returns a function that draws it with its
 * sentence as an SVG file.
 */
export function holdPicture(stores: Stores): () => Promise<string> {
  const { selection, stage, grain } = stores.viewStore.getState()
  const state = stores.debugStore.getState()
  const held = { ...heldScene(stores), selection }
  const slide = shownSlideStore.getState()
  // The rows of a slide have no columns of state, and follow the newest entries, which the user may have scrolled away from.
  const logs = copyOf(':is([data-size=table], [data-scrolled=true])')
  async function drawSlide(slide: ShownSlide): Promise<string> {
    if (slide.still != null) return svgOfSlide(slide.still, slide, logs)
    const { spec = usualSpec } = slide
    const hasStory = spec.kind === 'run' || followsStory(spec)
    const subjectGrain = spec.kind === 'recordedLesson' ? 'substep' : grain
    const story = hasStory
      ? await readStoryStep(stores.cluster, state, grain, subjectGrain)
      : undefined
    return svgOfSlide({ ...held, story }, slide, logs)
  }
  if (slide !== null) return () => drawSlide(slide)
  const { text } = sentenceOf(state, stores.clusterStore.getState(), false, grain)
  if (stage === 'ring') {
    const copies = Array.from(document.querySelectorAll(sandboxParts), copyOfView)
    if (copies.length > 0) return () => svgOfSandbox(copies, text)
    // A page without the sandbox's screen saves its cluster as a slide.
    return () => drawSlide({ sentence: text })
  }
  const drawn = copyOf(drawnView)
  return async () => {
    const copy = drawn ?? copyOf(drawnView)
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
