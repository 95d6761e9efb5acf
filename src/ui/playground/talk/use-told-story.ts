import { useShownSentence } from '../../controls/time/shown-sentence'
import type { PictureSpec } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import type { Step } from '../../picture/layout/stage-context'
import { useStoryStep } from '../scene/StepMarks'
import { plainSentence } from './plain-sentence'

export const unmarked: Step = { from: Infinity, before: null }

/** The story's step at the shown moment, and its sentence. A picture without terms gets plain words. */
export function useToldStory({ parts }: PictureSpec): {
  readonly step: Step
  readonly sentence: string
} {
  const plain = useFrameStore(useStores().clusterStore, ({ world }) =>
    world === null || parts.has('terms') ? null : plainSentence(world, parts),
  )
  const step = useStoryStep()
  const { text } = useShownSentence()
  return plain === null ? { step, sentence: text } : { step: unmarked, sentence: plain }
}
