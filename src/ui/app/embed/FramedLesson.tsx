import { useEffect, useState } from 'react'

import { findStep, type Lesson } from '../../../course/lesson/lesson'
import { PuzzleButtons } from '../../course/lesson/Puzzle'
import { StepButtons } from '../../course/lesson/StepButtons'
import { isMoving } from '../../course/lesson/lesson-player'
import { usePosition } from '../../course/lesson/position'
import { useLessonSlide } from '../../course/lesson/use-lesson-slide'
import { usePlayer, usePlayerState } from '../../course/lesson/use-player'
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
  const position = usePosition(name, lesson)
  const player = usePlayer(lesson, position)
  const { step: wanted, index, text, phase, isAsking, isPaused, hasMotion } = usePlayerState(player)
  const { content, puzzle } = useLessonSlide(player)
  const steps = lesson.steps.length
  const step = text === '' ? Math.min(wanted, steps) : index + 1
  const [isAuto, setAuto] = useState(false)
  const isWaiting = isAuto && phase === 'ready' && !isAsking
  const frame: FramePlayer = {
    step,
    steps,
    name: lesson.steps[step - 1]?.name ?? null,
    text,
    isPlaying: isAuto && step < steps,
    findStep: (label) => findStep(lesson, label),
    goTo: (to) => player.goTo(to),
    next: () => player.goTo(position.getState().step + 1),
    previous: () => player.previous(),
    play() {
      setAuto(true)
      player.setPaused(false)
    },
    pause() {
      setAuto(false)
      // A page that sends `goTo` and then `pause` expects to see that step's picture.
      if (isAuto) player.setPaused(true)
    },
  }
  // During a step that the reader has asked for, the button is for that step alone.
  const isOwnStep = !isAuto && hasMotion && isMoving({ phase })
  const button = isOwnStep
    ? { isPlaying: !isPaused, toggle: () => player.toggleMotion() }
    : isAuto
      ? { isPlaying: frame.isPlaying || isMoving({ phase }), toggle: () => frame.pause() }
      : undefined
  useEffect(() => {
    if (!isWaiting) return
    const timer = setTimeout(() => setAuto(player.next()), timeToRead(text))
    return () => clearTimeout(timer)
  }, [isWaiting, index, text, player])
  const common = { options, player: frame, content, button }
  return puzzle === null ? (
    <FramePanel {...common} pages={content.task == null ? ['Picture'] : ['Picture', 'Question']}>
      <StepButtons player={player} hasOwnPause onNext={() => player.next() || player.reveal()} />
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
