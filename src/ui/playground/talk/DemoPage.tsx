import { useEffect, useMemo, useState } from 'react'

import type { Cast } from '../../../playground/demos/demo-text'
import type { Demo } from '../../../playground/demos/demos'
import type { Move } from '../../../playground/debug/debugger'
import { usePlayback } from '../../actions/playback/use-playback'
import { useShortcuts } from '../../actions/use-shortcuts'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import type { PositionStore } from '../../player/deck-player'
import { keysOf, usePlayerState, useStarted } from '../../player/use-player'
import { ScreenTitle } from '../screen/ScreenTitle'
import { createDemoPlayer, followDebugger, slideShown, type OpenedDemo } from './demo-player'
import { DemoBar, DemoHeading } from './DemoBar'
import { specOfTalk, stepOfSlide, TalkLayout } from './TalkLayout'
import { useToldStory } from './use-told-story'

interface DemoPageProps {
  readonly title: string
  readonly demo: Demo
  readonly cast: Cast
  readonly opened: OpenedDemo
  readonly position: PositionStore
  readonly onWhatIf: () => void
}

/** A demo, slide by slide. */
export function DemoPage({ title, demo, cast, opened, position, onWhatIf }: DemoPageProps) {
  const { cluster, debugStore } = useStores()
  const [player] = useState(() => createDemoPlayer(cluster, opened, position.getState()))
  useStarted(player, position)
  useEffect(() => followDebugger(cluster, opened, player), [cluster, opened, player])
  const { index, phase, isJump, isAuto } = usePlayerState(player)
  const { slides } = player.deck
  const isBetween = useFrameStore(
    debugStore,
    (state) => slideShown(opened, state)?.isExact !== true,
  )
  const marks = isBetween && phase === 'ready' ? undefined : opened.marks[index]
  const step = useMemo(() => marks && stepOfSlide(marks), [marks])
  const spec = useMemo(() => specOfTalk(cast), [cast])
  const story = useToldStory(spec)
  const { isReplaying } = usePlayback()
  const hasJumped = useFrameStore(
    debugStore,
    ({ moment }) => moment?.isJump === true && !isReplaying,
  )

  const keys = keysOf(player, player.next)
  function move(to: Move): void {
    player.setAuto(false)
    if (to === 'previousStep' && marks === undefined) player.cut()
    else keys.move(to)
  }
  useShortcuts({ move, toggleMotion: () => player.setAuto(!isAuto) })
  return (
    <TalkLayout
      title={title}
      heading={<DemoHeading demo={demo} />}
      spec={spec}
      step={step ?? story.step}
      sentence={marks === undefined ? story.sentence : (slides[index]?.sentence ?? '')}
      isMarked={marks !== undefined && (index === 0 || index === slides.length - 1)}
      isMoving={phase !== 'ready'}
      isJump={marks === undefined ? hasJumped : isJump}
    >
      <ScreenTitle />
      <DemoBar
        index={index}
        slides={slides.length}
        move={move}
        onWhatIf={() => void player.stop().then(onWhatIf)}
      />
    </TalkLayout>
  )
}
