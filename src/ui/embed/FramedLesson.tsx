import { useEffect, useMemo, useState } from 'react'

import type { Lesson } from '../../scenario/lesson/lesson'
import { positionIn } from '../../store/navigate'
import { PuzzleButtons } from '../learn/Puzzle'
import { StepButtons } from '../learn/StepButtons'
import { useLessonSlide } from '../learn/use-lesson-slide'
import { usePlayer, usePlayerState } from '../learn/use-player'
import { useStores } from '../parts/stores'
import { FramePanel } from './FramePanel'
import type { EmbedOptions } from './embed-options'
import type { FramePlayer } from './use-frame'

interface FramedLessonProps {
  readonly name: string
  readonly lesson: Lesson
  readonly options: EmbedOptions
}

/** A lesson or a puzzle in a frame. It can play by itself, up to the next question. */
export function FramedLesson({ name, lesson, options }: FramedLessonProps) {
  const { viewStore } = useStores()
  const position = useMemo(() => positionIn(viewStore, name), [viewStore, name])
  const player = usePlayer(lesson, position)
  const { step: wanted, index, text, phase, isAsking } = usePlayerState(player)
  const { content, puzzle } = useLessonSlide(player)
  const steps = lesson.steps.length
  const step = text === '' ? Math.min(wanted, steps) : index + 1
  const [isAuto, setAuto] = useState(false)
  const isWaiting = isAuto && phase === 'ready' && !isAsking
  const frame: FramePlayer = {
    step,
    steps,
    text,
    isPlaying: isAuto && step < steps,
    goTo: (to) => player.goTo(to),
    next: () => player.goTo(position.getState().step + 1),
    previous: () => player.previous(),
    play: () => setAuto(true),
    pause: () => setAuto(false),
  }
  useEffect(() => {
    if (!isWaiting) return
    const timer = setTimeout(() => setAuto(player.next()), timeToRead(text))
    return () => clearTimeout(timer)
  }, [isWaiting, index, text, player])
  const common = { options, player: frame, content }
  return puzzle === null ? (
    <FramePanel {...common} pages={content.task == null ? ['Picture'] : ['Picture', 'Question']}>
      <StepButtons player={player} onNext={() => player.next() || player.reveal()} />
    </FramePanel>
  ) : (
    <FramePanel {...common} pages={['Goal', 'Moves']}>
      <PuzzleButtons player={player} puzzle={puzzle} />
    </FramePanel>
  )
}

/** In milliseconds. */
function timeToRead(text: string): number {
  return 2000 + 50 * text.length
}
