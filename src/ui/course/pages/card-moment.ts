import { courseLesson } from '../../../course/lesson/course-text'
import { emptyStore } from '../../../core/kv/store'
import { foldClients, historyOf, newClientHistory } from '../../../linearizability/client-history'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { lessonMoments } from '../../../runtime/scenario/run/lesson-moments'
import type { CardMoment } from './MomentPicture'

/** The moment of the first question, which gives no answer away. For a puzzle, its goal. */
export async function cardMoment(name: string): Promise<CardMoment> {
  const { scenario, steps } = courseLesson(name)
  const asked = steps.findIndex(({ question }) => question !== null)
  const cluster = openSimulatedCluster(scenarioHeader)
  let history = newClientHistory(emptyStore().values)
  cluster.subscribe((event) => {
    if (event.type === 'records') history = event.steps.reduce(foldClients, history)
  })
  const worlds = await lessonMoments(scenario, asked < 0 ? steps.length : asked + 1, cluster)
  const parts = steps.at(asked)?.parts
  return parts?.has('history') === true && !parts.has('ring') && !parts.has('logs')
    ? { world: null, calls: historyOf(history).operations }
    : { world: worlds.at(-1) ?? null }
}
