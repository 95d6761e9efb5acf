import { RequestError } from '../../../../core/lib/request-error'
import type { Deck } from '../../../../deck/deck'
import type { Lesson } from '../../../../deck/lesson'
import { makeDeck } from '../../../../deck/make-deck'
import type { Debugger } from '../../../../playground/debug/debugger'
import { openSimulatedCluster } from '../../../../runtime/cluster/simulated/simulated-cluster'
import { createTaskQueue, loadOnce } from '../../../../runtime/cluster/task-queue'
import { emptyHeader } from '../../../../runtime/scenario/run/first-world'
import { openStores, type Stores } from '../../../parts/stores'
import type { Scene } from '../../../picture/scene/scene'
import { specOf } from '../../../picture/slide/picture-spec'
import { followsStory } from '../../../picture/slide/SlidePicture'
import { projectOnDebugger } from '../../../player/debugger-projector'
import type { Projector } from '../../../player/show-slide'
import { heldScene } from '../../../playground/scene/scene-source'
import { selectionOf } from '../targets'

/** The sentences of a slide, and its picture. */
export interface SlideScene {
  readonly text: string
  readonly scene: Scene
  /** Has the deck's recordings, for what takes the whole run to know. */
  readonly cluster: Debugger
}

/** Slides are counted from 0. */
export type SlideScenes = (index: number) => Promise<SlideScene>

interface Projection {
  readonly deck: Deck
  readonly stores: Stores
  readonly projector: Projector
}

/** The slides of a lesson for a page that has no player, such as a handout. The deck is made when the first one is asked for. */
export function slideScenes(lesson: Lesson): SlideScenes {
  const project = loadOnce(async (): Promise<Projection> => {
    const deck = await makeDeck(lesson)
    const stores = openStores(openSimulatedCluster(emptyHeader), {})
    return { deck, stores, projector: projectOnDebugger(stores.cluster, deck) }
  })
  // The debugger shows one moment at a time.
  const queue = createTaskQueue()
  const scenes: Promise<SlideScene>[] = []
  return (index) =>
    (scenes[index] ??= queue.run(async () => sceneAt(lesson, await project(), index)))
}

async function sceneAt(
  lesson: Lesson,
  { deck, stores, projector }: Projection,
  index: number,
): Promise<SlideScene> {
  const slide = deck.slides[index]
  if (slide?.point == null) throw new RequestError(deck.problem ?? 'The lesson has no such step.')
  await projector.show(slide.point)
  const { cluster } = stores
  const held = heldScene(stores)
  const look = slide.question === null ? (lesson.steps[index]?.look ?? null) : null
  const before = slide.before && (await projector.worldAt(slide.before))
  const story = followsStory(specOf(lesson, index)) ? await storyStepIn(cluster) : undefined
  return {
    text: slide.sentence,
    scene: { ...held, selection: selectionOf(look, held.world), before, story },
    cluster,
  }
}

async function storyStepIn(cluster: Debugger): Promise<Scene['story']> {
  const { readStoryStep } = await import('../../../playground/scene/read-story-step')
  return readStoryStep(cluster, cluster.state(), 'step', 'substep')
}
