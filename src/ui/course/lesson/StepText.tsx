import { useEffect, useRef, type ReactNode, type RefObject } from 'react'

import { isRewind, type Lesson, type LessonStep } from '../../../deck/lesson'
import { speak } from '../../../playground/store/spoken-store'
import { keyOf } from '../../parts/pressed-key'
import styles from './Lesson.module.css'

interface StepTextProps {
  /** The children as plain text. */
  readonly text: string
  readonly isBusy: boolean
  readonly isSmall?: boolean
  readonly onEnter: (() => void) | undefined
  readonly children: ReactNode
}

/** The sentences of a step. With `onEnter`, each new text takes the focus. */
export function StepText({ text, isBusy, isSmall = false, onEnter, children }: StepTextProps) {
  const element = useReadOut(text, onEnter !== undefined)
  return (
    <p
      ref={element}
      className={styles.say}
      data-small={isSmall}
      data-testid="lesson-text"
      data-sentence
      aria-busy={isBusy}
      tabIndex={0}
      onKeyDown={(event) => {
        if (keyOf(event) !== 'Enter' || event.target !== event.currentTarget) return
        event.preventDefault()
        onEnter?.()
      }}
    >
      {children}
    </p>
  )
}

/**
 * Lets a screen reader hear each new text once. The text takes the focus, from where Tab goes on to the answers, and is
 * read there. It is announced instead if it has the focus already, if the learner types, and in a frame.
 */
function useReadOut(text: string, takesFocus: boolean): RefObject<HTMLParagraphElement | null> {
  const element = useRef<HTMLParagraphElement>(null)
  const hasBegun = useRef(false)
  useEffect(() => {
    const { current } = element
    if (text === '' || current === null) return undefined
    const focused = document.activeElement
    const comesIntoView = takesFocus && focused?.matches('input, select, textarea') !== true
    const isReadWithFocus = comesIntoView && focused !== current
    // A frame loads with its article, whose reader has not come to it yet.
    const isUnasked = !takesFocus && !hasBegun.current
    hasBegun.current = true
    if (isReadWithFocus) current.focus({ preventScroll: true })
    else if (!isUnasked) speak(current.textContent, 'sentence')
    if (comesIntoView) current.scrollIntoView({ block: 'nearest' })
    // A screen reader can still find the last announcement, so it must not outlast its step.
    return () => speak('', 'sentence')
  }, [text, takesFocus])
  return element
}

/** What happened unseen on the way to a step, counted from 0. It stands before the step's sentence. */
export function Interlude({ lesson, index }: { readonly lesson: Lesson; readonly index: number }) {
  const skip = lesson.steps[index]?.skip ?? null
  const rewind = isRewind(lesson, index) && <b className={styles.rewind}>Back in time. </b>
  if (skip === null) return rewind
  return (
    <span className={styles.skip}>
      {rewind}
      <b>Skipped:</b> {skip}{' '}
    </span>
  )
}

/** The `code` lines of a step. Their signs stay, so that a change can be read without colours. */
export function StepCode({ step }: { readonly step: LessonStep | undefined }) {
  if (step === undefined || step.code.length === 0) return null
  return (
    <pre className={styles.code} translate="no">
      {step.code.map((line, i) => {
        const Line = line.startsWith('-') ? 'del' : line.startsWith('+') ? 'ins' : 'span'
        return <Line key={i}>{line}</Line>
      })}
    </pre>
  )
}
