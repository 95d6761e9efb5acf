import { useMemo } from 'react'

import type { Move } from '../../../playground/debug/debugger'
import { castOfDemo } from '../../../playground/demos/demo-text'
import { usePlayback } from '../../actions/playback/use-playback'
import type { Player } from '../../controls/time/player'
import type { PictureSpec } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import type { Step } from '../../picture/layout/stage-context'
import type { DeckPlayer, PositionStore } from '../../player/deck-player'
import { slideShown, useOpenedPlayer } from '../../player/opened-deck'
import { keysOf, usePlayerState } from '../../player/use-player'
import { filmOf, type OpenedDemo } from './opened-demo'
import { specOfTalk, stepOfSlide } from './TalkLayout'
import { useToldStory } from './use-told-story'

interface DemoSlide {
  readonly player: DeckPlayer
  /** What the buttons and keys do. */
  readonly keys: Player
  readonly spec: PictureSpec
  readonly step: Step
  readonly sentence: string
  /** False while a script shows a moment between two slides, which has the story's sentence. */
  readonly isSlide: boolean
  /** Whether the picture is shown without motion, as after Back. */
  readonly isJump: boolean
}

/** Plays a demo, on its own page or in a frame. */
export function useDemoSlide(opened: OpenedDemo, position: PositionStore): DemoSlide {
  const { cluster, debugStore } = useStores()
  const player = useOpenedPlayer(opened, position, {
    keyframesOf: async (slide) => filmOf(cluster, opened, slide),
  })
  const { index, phase, isJump, isAuto } = usePlayerState(player)
  const isBetween = useFrameStore(
    debugStore,
    (state) => slideShown(opened, state)?.isExact !== true,
  )
  const isSlide = !isBetween || phase !== 'ready'
  const marks = isSlide ? opened.marks[index] : undefined
  const step = useMemo(() => marks && stepOfSlide(marks), [marks])
  const spec = useMemo(() => specOfTalk(castOfDemo(opened.demo)), [opened])
  const story = useToldStory(spec)
  const { isReplaying } = usePlayback()
  const hasJumped = useFrameStore(
    debugStore,
    ({ moment }) => moment?.isJump === true && !isReplaying,
  )

  const keys = keysOf(player, player.next)
  function move(to: Move): void {
    player.setAuto(false)
    if (to === 'previousStep' && !isSlide) player.cut()
    else keys.move(to)
  }
  return {
    player,
    keys: { ...keys, move, toggleMotion: () => player.setAuto(!isAuto) },
    spec,
    step: step ?? story.step,
    sentence: isSlide ? (player.deck.slides[index]?.sentence ?? '') : story.sentence,
    isSlide,
    isJump: isSlide ? isJump : hasJumped,
  }
}
