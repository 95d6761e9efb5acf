import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { createStore } from 'zustand/vanilla'

import type { AnyMove } from '../../../playground/debug/debugger'
import { fillScreen, isFullScreen, leaveFullScreen } from '../../parts/full-screen'
import { useDocumentEvent } from '../../parts/use-document-event'
import {
  readCommand,
  type FrameMessage,
  type LessonStepState,
  type StoryState,
} from './frame-messages'

/** What a frame shows: a lesson, a recorded run or a cluster that runs. Steps are counted from 1. */
export interface FramePlayer {
  readonly step: number
  readonly steps: number
  readonly lessonStep?: LessonStepState
  readonly story?: StoryState
  readonly text: string
  readonly isPlaying: boolean
  /** Takes a number from 1 to `steps`. */
  goTo(step: number): void
  /** Goes to the lesson's step that has this name. Returns false if there is none. */
  goToNamed?(name: string): boolean
  /** In a run, `next` and `previous` move by events, and the other moves by the steps of its story. */
  move(to: AnyMove): void
  play(): void
  pause(): void
}

/** Lets the page around the frame control it, and tells that page what is shown. */
export function useCommands(player: FramePlayer): void {
  const { step, steps, lessonStep, story, text, isPlaying } = player
  const height = useRef(0)
  const width = useRef(0)
  const state = useEffectEvent((): FrameMessage => ({
    raft: 'state',
    step,
    steps,
    ...lessonStep,
    ...story,
    text,
    isPlaying,
    height: height.current,
  }))
  const onMessage = useEffectEvent(({ source, data }: MessageEvent<unknown>) => {
    // Other frames and windows must not control this one.
    if (source !== parent || parent === window) return
    const command = readCommand(data)
    if (command === null) return
    if (command.raft === 'problem') return tell(command)
    if (command.raft === 'goTo') {
      const problem = goTo(player, command.step)
      if (problem !== null) return tell({ raft: 'problem', text: problem })
    } else if (command.raft === 'play' || command.raft === 'pause') player[command.raft]()
    else if (command.raft !== 'ping' && command.raft !== 'state') player.move(command.raft)
    tell(state())
  })
  useEffect(() => {
    addEventListener('message', onMessage)
    tell({ raft: 'ready' })
    const observer = new ResizeObserver(() => {
      if (isFullScreen()) return
      const needed = neededHeight()
      // Until the width changes, the frame doesn't shrink, so that the text below it doesn't jump at every step.
      if (width.current === innerWidth && needed <= height.current) return
      width.current = innerWidth
      height.current = needed
      tell(state())
    })
    observer.observe(document.body)
    return () => {
      removeEventListener('message', onMessage)
      observer.disconnect()
    }
  }, [])
  useEffect(
    () => tell(state()),
    [step, steps, story?.storyStep, story?.storySteps, text, isPlaying],
  )
}

/** Returns null, or a sentence that says why the player can't go there. */
function goTo(player: FramePlayer, step: string | number): string | null {
  if (typeof step === 'string')
    return player.goToNamed?.(step) === true ? null : `There is no step “${step}”.`
  if (step > player.steps) return `There is no step ${step}, only ${player.steps}.`
  player.goTo(step)
  return null
}

/** The height of everything if the picture doesn't fill the rest of the frame. */
function neededHeight(): number {
  const main = document.querySelector('main')
  if (main === null) return 0
  main.style.minHeight = '0'
  const { height } = main.getBoundingClientRect()
  main.style.minHeight = ''
  return Math.ceil(height)
}

/** Any page may embed this one and hear this: it is only what the frame shows, and a frame stores nothing. */
export function tell(message: FrameMessage): void {
  if (parent !== window) parent.postMessage(message, '*')
}

/**
 * Pauses while the frame is scrolled out of sight or its tab is in the background. Returns a function that keeps it
 * paused after that.
 */
export function useRest({ isPlaying, play, pause }: FramePlayer): () => void {
  const isSeen = useIsSeen()
  const isResting = useRef(false)
  const restOrGoOn = useEffectEvent(() => {
    if (!isSeen && isPlaying) {
      isResting.current = true
      pause()
    } else if (isSeen && isResting.current) {
      isResting.current = false
      play()
    }
  })
  useEffect(() => restOrGoOn(), [isSeen, isPlaying])
  return () => {
    isResting.current = false
  }
}

function useIsSeen(): boolean {
  const [isInView, setInView] = useState(true)
  const [isVisible, setVisible] = useState(document.visibilityState === 'visible')
  useDocumentEvent('visibilitychange', () => setVisible(document.visibilityState === 'visible'))
  useEffect(() => {
    // Inside a frame, this also notices what the page around it scrolls away.
    const observer = new IntersectionObserver((entries) =>
      setInView(entries.at(-1)?.isIntersecting ?? true),
    )
    observer.observe(document.documentElement)
    return () => observer.disconnect()
  }, [])
  return isInView && isVisible
}

/** A frame presents exactly while it fills the screen: inside its page, it has no more room to take. */
export function useIsFullScreen(): boolean {
  const [isFull, setFull] = useState(isFullScreen)
  useDocumentEvent('fullscreenchange', () => setFull(isFullScreen()))
  return isFull
}

/** Whether the user has begun to present and has not stopped, although Esc may have ended the full screen. */
export const presentingStore = createStore<boolean>(() => false)

/** Does nothing unless the page around the frame allows full screen. */
export function toggleFullScreen(): void {
  if (!document.fullscreenEnabled) return
  presentingStore.setState(!isFullScreen())
  if (isFullScreen()) leaveFullScreen()
  else fillScreen()
}
