import { addNotice } from '../../../playground/store/cluster-store'
import { hasLesson } from '../../../playground/store/navigate'
import { select } from '../../../playground/store/selection-store'
import type { Stores } from '../../parts/stores'
import { problemText } from '../../parts/use-request'
import { lessonQueue } from './lesson-player'

let unsubscribe = (): void => {}

/**
 * Brings the user's own cluster back once no lesson is open. This outlives the lesson's page, because the learner may
 * take its servers to the sandbox or the debugger first.
 */
export function returnToOwnAfterLessons({ cluster, clusterStore, viewStore }: Stores): void {
  unsubscribe()
  unsubscribe = viewStore.subscribe((view) => {
    if (hasLesson(view)) return
    unsubscribe()
    select(viewStore, null)
    lessonQueue(cluster)
      .run(() => cluster.backToOwn())
      .catch((error: unknown) => addNotice(clusterStore, problemText(error)))
  })
}
