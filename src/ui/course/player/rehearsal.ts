import type { Debugger } from '../../../playground/debug/debugger'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Lesson } from '../../../course/lesson/lesson'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { openStores, type Stores } from '../../parts/stores'
import type { Scene } from '../../picture/scene/scene'
import { specOf } from '../../picture/slide/picture-spec'
import { followsStory } from '../../picture/slide/SlidePicture'
import { heldScene } from '../../playground/scene/scene-source'
import { isRewind, startLessonRun, type LessonRun } from './lesson-run'
import { selectionOf } from './targets'

/** The sentences of a step, and its picture. */
export interface RehearsedStep {
  readonly text: string
  readonly scene: Scene
  /** The simulated cluster that has played the lesson. */
  readonly cluster: Debugger
  /** How many events are played on the way to it. */
  readonly events: number
  /** The words that cover the picture while the way to it is taken unseen; null if all of it is played. */
  readonly banner: string | null
}

export type Rehearsal = (step: number) => Promise<RehearsedStep>

/**
 * Plays a lesson on a simulated cluster, as far as it is asked for. So a step's sentences, whose values such as
 * `{S1.term}` are those after its motion, are known before the page's servers move. Steps are counted from 0.
 */
export function rehearse(lesson: Lesson): Rehearsal {
  // No cluster is opened until a step is asked for.
  let stores: Stores | undefined
  let run: LessonRun | undefined
  const cache: Promise<RehearsedStep>[] = []
  const stepAt = (step: number): Promise<RehearsedStep> => (cache[step] ??= play(step))
  async function play(step: number): Promise<RehearsedStep> {
    stores ??= openStores(openSimulatedCluster(emptyHeader), {})
    run ??= startLessonRun(lesson, stores.cluster)
    if (step > 0) await stepAt(step - 1)
    const text = await run.show(step)
    const { question = null, look = null } = lesson.steps[step] ?? {}
    const { world } = stores.clusterStore.getState()
    const events = run.picture(step)?.keyframes.length ?? 0
    const { cluster } = stores
    const selection = selectionOf(question === null ? look : null, world)
    const held = { ...heldScene(stores), selection, before: run.picture(step)?.before ?? null }
    const story = followsStory(specOf(lesson, step))
      ? await (
          await import('../../playground/scene/read-story-step')
        ).readStoryStep(cluster, cluster.state(), 'step', 'substep')
      : undefined
    return {
      text,
      events,
      banner: bannerOf(lesson, step),
      scene: { ...held, story },
      cluster,
    }
  }
  return stepAt
}

function bannerOf(lesson: Lesson, step: number): string | null {
  const skip = lesson.steps[step]?.skip ?? null
  if (!isRewind(lesson, step)) return skip && `Skipped: ${skip}`
  return skip === null ? '↺ Back in time' : `↺ Back in time. ${skip}`
}
