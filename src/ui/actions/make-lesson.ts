import { count } from '../../core/explain/words'
import { withLinkWords } from '../../playground/sharing/lesson/lesson-lines'
import { lessonOf } from '../../playground/sharing/lesson/run-lesson'
import { wordsIn, type LinkWords } from '../../playground/sharing/scenario-link'
import { shownRecording } from '../../playground/sharing/written-run'
import { addNotice } from '../../playground/store/cluster-store'
import { navigate, setPresenting } from '../../playground/store/navigate'
import { openScenario } from '../../playground/store/scenario-store'
import type { Stores } from '../parts/stores'

/**
 * Opens the shown branch, up to its end, as a lesson in the editor. What was typed there becomes a draft. `onProgress`
 * gets a number from 0 to 1. The lesson has the title and the note in `typed`, or else those of the open link.
 */
export async function makeLesson(
  { cluster, clusterStore, viewStore }: Stores,
  onProgress: (part: number) => void = () => {},
  typed?: LinkWords,
): Promise<void> {
  const { route, grain } = viewStore.getState()
  const words = typed ?? wordsIn(route.page === 'debug' ? (route.link ?? '') : '')
  const run = await shownRecording(cluster, 'end')
  const { text, leftOut } = await lessonOf(run, onProgress, grain === 'substep')
  openScenario(withLinkWords(text, words), 'my-lesson')
  setPresenting(viewStore, false)
  navigate(viewStore, { page: 'edit', name: null, step: null })
  if (leftOut === 0) return
  const note = `The run is too long for a lesson, which begins after its first ${count(leftOut, 'step')}.`
  addNotice(clusterStore, note, 'info')
}
