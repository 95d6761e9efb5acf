import { useMemo } from 'react'

import { BackAndNext } from '../../controls/time/BackAndNext'
import { StepSlider } from '../../controls/time/StepSlider'
import { useStores } from '../../parts/stores'
import { useSpokenSentence } from '../../parts/use-spoken'
import { StepContext } from '../../picture/layout/stage-context'
import { viewOf } from '../../picture/slide/SlidePicture'
import { usePlayerState } from '../../player/use-player'
import { demoPosition, openedDemos, type OpenedDemo } from '../../playground/talk/opened-demo'
import { useDemoSlide } from '../../playground/talk/use-demo-slide'
import styles from './Embed.module.css'
import { FramePanel } from './FramePanel'
import { deckCommands } from './deck-commands'
import type { EmbedOptions } from './embed-options'
import type { FramePlayer } from './use-frame'

/** A demo in a frame. It has the slides of the demo's own page. */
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
  const { player, keys, spec, step, sentence } = useDemoSlide(opened, position)
  const state = usePlayerState(player)
  const { index, phase, isAuto } = state
  const { length } = player.deck.slides
  const isLast = index === length - 1
  useSpokenSentence(sentence, { isRunning: false, skipsFirst: true })
  const commands = deckCommands(player, state)
  const frame: FramePlayer = {
    ...commands,
    // Until the last slide stands still, the button must pause, and not begin again.
    isPlaying: isAuto && (!isLast || phase !== 'ready'),
    play() {
      if (isLast) player.goTo(1)
      commands.play()
    },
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
              onBack={index === 0 ? null : () => keys.move('previousStep')}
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
