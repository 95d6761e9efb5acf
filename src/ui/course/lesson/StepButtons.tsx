import { useEffect, useState, type ReactNode } from 'react'

import { addNotice } from '../../../playground/store/cluster-store'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import styles from './Lesson.module.css'
import { BackAndNext } from '../../controls/time/BackAndNext'
import { isMoving, type DeckPlayer } from '../../player/deck-player'
import { usePlayerState } from '../../player/use-player'

interface StepButtonsProps {
  readonly player: DeckPlayer
  readonly onNext: () => void
  /** The label of Next while a question is open. */
  readonly skipLabel?: string
  /** Whether the following steps explain a question's answer, so that Next need not reveal it first. */
  readonly playsAnswer?: boolean
  /** The label of Next at the last step, if it leads anywhere. */
  readonly lastLabel?: string
  /** Whether Next ends the lesson here, although optional steps follow. */
  readonly isLast?: boolean
  /** The step's address, which its number copies. */
  readonly link?: string
  /** A button that plays the whole lesson. With it, the motion's button only replays. */
  readonly play?: ReactNode
  readonly children?: ReactNode
}

/** Back, pause or replay, Next, and the number of the step. */
export function StepButtons(props: StepButtonsProps) {
  const { player, onNext, skipLabel = 'Just show me', playsAnswer = false, lastLabel } = props
  const hasOwnPause = props.play !== undefined
  const { index, phase, problem, isAsking, hasMotion, isPaused } = usePlayerState(player)
  const canPause = !hasOwnPause && hasMotion && isMoving({ phase })
  const motion = !canPause ? 'replay' : isPaused ? 'play' : 'pause'
  const { slides, goal } = player.deck
  const isLast = props.isLast === true || index === slides.length - 1
  const number =
    goal === null
      ? `${index + 1} of ${slides.length}`
      : `Solution, ${index} of ${slides.length - 1}`
  const isGuarded = useHasJustEnded(isAsking && isMoving({ phase })) && isAsking
  function label(): string | undefined {
    if (problem !== null) return 'Try again'
    if (isAsking) return isMoving({ phase }) ? 'Skip ahead' : skipLabel
    return isLast ? lastLabel : 'Next'
  }
  function revealOrGoOn(): void {
    if (playsAnswer || problem !== null || !player.reveal()) onNext()
  }
  const motionButton = (
    <button
      type="button"
      className="btn"
      aria-label={motionLabels[motion]}
      title={hasOwnPause ? motionLabels[motion] : `${motionLabels[motion]} (K)`}
      disabled={!hasMotion}
      onClick={() => (hasOwnPause ? player.replay() : player.toggleMotion())}
    >
      <Icon name={motion} />
    </button>
  )
  return (
    <>
      <BackAndNext
        onBack={index === 0 ? null : () => player.previous()}
        onNext={label() === undefined ? null : revealOrGoOn}
        label={label()}
        isAsking={isAsking}
        isGuarded={isGuarded}
        play={props.play ?? motionButton}
      />
      {hasOwnPause && motionButton}
      {props.children}
      <span>
        {props.link === undefined ? number : <StepLink link={props.link} text={number} />}
      </span>
    </>
  )
}

/** A number in an address may be one of an earlier release, so the number on the screen copies the step's own link. */
function StepLink({ link, text }: { readonly link: string; readonly text: string }) {
  const { clusterStore } = useStores()
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(location.origin + location.pathname + link)
      addNotice(clusterStore, `The link to “${text}” is copied.`, 'info')
    } catch {
      addNotice(clusterStore, 'The browser blocked copying. The link is in the address bar.')
    }
  }
  return (
    <button
      type="button"
      className={styles.link}
      title="Copy the link to this step"
      onClick={() => void copy()}
    >
      {text}
    </button>
  )
}

/** For this long after a motion, a click was meant for “Skip ahead”, and must not give the answer away. */
const lateClickMs = 1000

function useHasJustEnded(isOn: boolean): boolean {
  const [wasOn, setWasOn] = useState(isOn)
  if (isOn && !wasOn) setWasOn(true)
  useEffect(() => {
    const timer = wasOn && !isOn ? setTimeout(() => setWasOn(false), lateClickMs) : undefined
    return () => clearTimeout(timer)
  }, [isOn, wasOn])
  return wasOn && !isOn
}

/** The labels of the button that controls a motion, by its icon. */
const motionLabels = { pause: 'Pause', play: 'Continue', replay: 'Replay' } as const
