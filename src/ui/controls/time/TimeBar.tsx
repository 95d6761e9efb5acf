import { useLayoutEffect, useRef, type ReactNode } from 'react'

import type { Move } from '../../../playground/debug/debugger'
import { timeActions } from '../../actions/time-actions'
import { Icon } from '../../parts/Icon'
import { rem, textScale } from '../../parts/text-scale'
import { useSpokenSentence } from '../../parts/use-spoken'
import styles from './Transport.module.css'
import type { Moves } from './player'

interface TimeBarProps {
  readonly size: 'usual' | 'small' | 'present'
  readonly player: Moves
  /** Above the bar. */
  readonly bands?: ReactNode
  readonly play: ReactNode
  /** After Next: the size of a step, and the speed. */
  readonly pace?: ReactNode
  /** Says what Back and Next are limited to. */
  readonly chip?: ReactNode
  readonly sentence: ReactNode
  /** Says where in the run the user is, and leads elsewhere. */
  readonly ways: ReactNode
  /** The slider of the steps. */
  readonly line: ReactNode
  /** Below the bar. */
  readonly details?: ReactNode
}

/** The time bar of the sandbox, the workshop and Check: Back, Play and Next, a sentence, and a dot for each step. */
export function TimeBar(props: TimeBarProps) {
  const { size, player, bands, play, pace, chip, sentence, ways, line, details } = props
  return (
    <footer className={styles.bar} aria-label="Time" data-size={size}>
      {bands}
      <div className={styles.parts}>
        <div className={styles.keys} role="group" aria-label="Move through the story">
          <MoveButton player={player} to="previousStep" />
          {play}
          <MoveButton player={player} to="nextStep" />
          {pace}
        </div>
        {sentence}
        <div className={styles.ways}>{ways}</div>
        <div className={styles.axis}>
          {line}
          {chip}
        </div>
      </div>
      {details}
    </footer>
  )
}

const actions = {
  ...timeActions,
  previousMilestone: { label: 'Previous milestone', key: null },
  nextMilestone: { label: 'Next milestone', key: null },
}

interface MoveButtonProps {
  readonly player: Moves
  readonly to: Move
}

/** At an end the button stays focusable, so that a keyboard doesn't lose its place. */
export function MoveButton({ player, to }: MoveButtonProps) {
  const { label, key } = actions[to]
  const whyNot = player.whyNot(to)
  return (
    <button
      type="button"
      className={styles.move}
      aria-label={label}
      title={whyNot ?? (key === null ? label : `${label} (${key.shown})`)}
      aria-disabled={whyNot !== null}
      onClick={() => whyNot === null && player.move(to)}
    >
      <Icon name={to} />
    </button>
  )
}

/** In pixels at the usual font size. A sentence that is too long even at this size scrolls. */
const leastFontSize = 13

interface SentenceProps {
  readonly text: string
  /** Small print after the text. */
  readonly note?: string
  /** Whether time runs or the recording plays, so that the text changes by itself. */
  readonly isRunning: boolean
}

/** The large sentence. Its box has a fixed height, so a long sentence is set smaller. */
export function Sentence({ text, note, isRunning }: SentenceProps) {
  useSpokenSentence(text, { isRunning })
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => (box.current === null ? undefined : keepFitted(box.current)), [text, note])
  return (
    <div ref={box} className={styles.sentence}>
      <p data-testid="sentence">
        {text}
        {note && <small> {note}</small>}
      </p>
    </div>
  )
}

/** An observer is first called after the frame's own layout, so none is forced. Returns a function that stops it. */
function keepFitted(box: HTMLElement): () => void {
  const observer = new ResizeObserver(() => shrinkToFit(box))
  // A scroll bar comes and goes with the font, and would change the content box.
  observer.observe(box, { box: 'border-box' })
  return () => observer.disconnect()
}

function shrinkToFit(box: HTMLElement): void {
  box.style.fontSize = ''
  let size = Number.parseFloat(getComputedStyle(box).fontSize) / textScale()
  while (box.scrollHeight > box.clientHeight + 1 && size > leastFontSize) {
    size = Math.max(leastFontSize, size - 2)
    box.style.fontSize = rem(size)
  }
  // The keyboard must reach a box that scrolls.
  if (box.scrollHeight > box.clientHeight) box.tabIndex = 0
  else box.removeAttribute('tabindex')
}
