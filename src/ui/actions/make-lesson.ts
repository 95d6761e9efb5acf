import { grouped } from '../../core/explain/words'
import { withLinkWords } from '../../playground/sharing/lesson/lesson-lines'
import { lessonOf } from '../../playground/sharing/lesson/run-lesson'
import { tellRun } from '../../playground/sharing/lesson/told-run'
import { wordsIn, type LinkWords } from '../../playground/sharing/scenario-link'
import { shownRun } from '../../playground/sharing/written-run'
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
  const { route } = viewStore.getState()
  const words = typed ?? wordsIn(route.page === 'debug' ? (route.link ?? '') : '')
  async function breathe(part: number): Promise<void> {
    onProgress(part)
    await new Promise((resolve) => setTimeout(resolve))
  }
  const { first, steps, violations, isCut } = await shownRun(cluster, breathe, 'end')
  const { text, notes } = await lessonOf(tellRun(first, steps, violations), breathe)
  openScenario(withLinkWords(text, words), 'my-lesson')
  setPresenting(viewStore, false)
  navigate(viewStore, { page: 'edit', name: null, step: null })
  if (notes.length > 0) addNotice(clusterStore, notes.join(' '), 'info')
  if (isCut)
    addNotice(
      clusterStore,
      `The lesson has the first ${grouped(steps.length)} events of the run.`,
      'info',
    )
}
