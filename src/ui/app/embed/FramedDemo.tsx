import { useEffect, useMemo } from 'react'

import { shownBranch } from '../../../playground/store/debug-store'
import { BackAndNext } from '../../controls/time/BackAndNext'
import { StepSlider } from '../../controls/time/StepSlider'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useSpokenSentence } from '../../parts/use-spoken'
import { StepContext } from '../../picture/layout/stage-context'
import { viewOf } from '../../picture/slide/SlidePicture'
import { usePlayerState } from '../../player/use-player'
import { demoPosition, openedDemos, type OpenedDemo } from '../../playground/talk/opened-demo'
import { useDemoSlide } from '../../playground/talk/use-demo-slide'
import styles from './Embed.module.css'
import { FramePanel } from './FramePanel'
import type { EmbedOptions } from './embed-options'
import type { FramePlayer } from './use-frame'
import { useRunCommands } from './use-run-commands'

/** A demo in a frame. Its reader moves by slides. The page around it moves through its run, and the player follows. */
export function FramedDemo({ options }: { readonly options: EmbedOptions }) {
  const opened = openedDemos.get(useStores().cluster)
  return opened && <DemoPanel opened={opened} options={options} />
}

interface DemoPanelProps {
  readonly opened: OpenedDemo
  readonly options: EmbedOptions
}

function DemoPanel({ opened, options }: DemoPanelProps) {
  const { viewStore } = useStores()
  const position = useMemo(() => demoPosition(viewStore, opened), [viewStore, opened])
  const { player, keys, spec, step, isSlide, ...slide } = useDemoSlide(opened, position)
  const { index, phase, isAuto } = usePlayerState(player)
  const { length } = player.deck.slides
  const isLast = index === length - 1
  const { ofEvent, ...commands } = useRunCommands()
  const sentence = (isSlide ? null : ofEvent) ?? slide.sentence
  useSpokenSentence(sentence, { isRunning: false, skipsFirst: true })
  useFirstEnding(opened, phase === 'ready')
  const frame: FramePlayer = {
    ...commands,
    text: sentence,
    isPlaying: isAuto && (!isLast || phase !== 'ready'),
    goTo: (event) => void player.stop().then(() => commands.goTo(event)),
    move: (to) => void player.stop().then(() => commands.move(to)),
    play() {
      if (isLast) player.goTo(1)
      player.setAuto(true)
    },
    pause: () => player.setAuto(false),
  }
  const toggleMotion = () => (frame.isPlaying ? frame.pause() : frame.play())
  const slidePlayer = { ...keys, toggleMotion }
  const content = {
    text: (
      <p className={styles.demoSentence} data-sentence aria-busy={phase !== 'ready'}>
        {sentence}
      </p>
    ),
    view: viewOf(spec.parts),
    spec,
    timeline: <StepSlider player={keys} />,
  }
  return (
    <StepContext value={step}>
      <FramePanel {...{ options, content, slidePlayer }} player={frame} pages={['Picture']}>
        {(play) => (
          <>
            <BackAndNext
              onBack={index === 0 && isSlide ? null : () => keys.move('previousStep')}
              onNext={isLast ? null : () => keys.move('nextStep')}
              play={play}
            />
            <span>{`${index + 1} of ${length}`}</span>
          </>
        )}
      </FramePanel>
    </StepContext>
  )
}

/** Another ending shares its earlier events with the first one, whose slides tell them. A move to such an event returns there. */
function useFirstEnding({ branches: [first] }: OpenedDemo, isResting: boolean): void {
  const { cluster, debugStore } = useStores()
  const { run } = useRequest('notice')
  const shared = useFrameStore(debugStore, (state) => {
    const event = state.moment?.event ?? Infinity
    return state.shown !== first && event < shownBranch(state).base ? event : null
  })
  useEffect(() => {
    if (isResting && shared !== null) run(() => cluster.goTo(shared, first))
  }, [cluster, run, isResting, shared, first])
}
