import { useRef } from 'react'

import { grouped } from '../../../core/explain/words'
import { lookAtEvent } from '../../../playground/store/selection-store'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsPhone, useMedia } from '../../parts/use-media'
import { useKeptWords } from '../../controls/time/KeptLine'
import { TermStrip } from '../../controls/time/TermStrip'
import {
  MoveButton,
  EventField,
  PlayButton,
  ReviewButtons,
  SpeedControl,
  TimePill,
} from '../../controls/time/TimeButtons'
import { Timeline } from '../../controls/time/Timeline'
import styles from '../../controls/time/Transport.module.css'
import { TransportMore } from './TransportMore'
import { useShownSentence } from '../../controls/time/shown-sentence'
import { useFollowTime } from '../../controls/time/use-follow-time'
import { usePlayback } from '../../actions/playback/use-playback'
import { useReplay } from '../../controls/time/use-replay'
import { useShown } from '../../actions/playback/use-shown'

const BranchStrip = lazy(async () => ({
  default: (await import('../debugger/BranchStrip')).BranchStrip,
}))
const RuleBand = lazy(async () => ({ default: (await import('../debugger/RuleBand')).RuleBand }))
const StopBand = lazy(async () => ({ default: (await import('../debugger/StopBand')).StopBand }))

/** The time bar: buttons that move through time, the shown event, and the timeline. */
export function Transport() {
  useReplay(usePlayback())
  useFollowTime()
  return useIsPhone() ? <PhoneTransport /> : <WideTransport />
}

function WideTransport() {
  const isLow = useMedia('(max-height: 799px)')
  return (
    <footer className={styles.footer} aria-label="Time">
      <Region name="A part of the time bar" isSmall>
        <RuleBand />
        <StopBand />
      </Region>
      <div className={styles.transport}>
        <div className={styles.moves} role="group" aria-label="Move through the run">
          <MoveButton to="previousMilestone" />
          <MoveButton to="previous" />
          <PlayButton />
          <MoveButton to="next" />
          <MoveButton to="nextMilestone" />
        </div>
        <SpeedControl />
        <EventField />
        <ShownSentence />
        <BranchName />
        <ReviewButtons />
        <TimePill />
      </div>
      {isLow ? <TermStrip /> : <Timeline />}
    </footer>
  )
}

function PhoneTransport() {
  const { isPast, isAway } = useShown()
  return (
    <footer className={styles.footer} aria-label="Time">
      <Region name="A part of the time bar" isSmall>
        <RuleBand />
        <StopBand />
      </Region>
      <TermStrip />
      {(isPast || isAway) && (
        <div className={styles.ways}>
          <ReviewButtons />
        </div>
      )}
      <div className={styles.transport}>
        <MoveButton to="previous" />
        <PlayButton />
        <MoveButton to="next" />
        <div className={styles.said}>
          <p className={styles.place}>
            <TimePill />
            <PhonePlace />
          </p>
          <ShownSentence />
        </div>
        <TransportMore />
      </div>
    </footer>
  )
}

/**
 * A click selects the event of the sentence. The sentence may change while the button is being pressed, so the
 * one at the beginning of the press counts.
 */
function ShownSentence() {
  const { viewStore } = useStores()
  const { text, event } = useShownSentence()
  const pressed = useRef(event)
  return (
    <button
      type="button"
      className={styles.sentence}
      title={text}
      disabled={event === null}
      onPointerDown={() => (pressed.current = event)}
      onClick={({ detail }) => {
        const wanted = detail === 0 ? event : pressed.current
        if (wanted !== null) lookAtEvent(viewStore, wanted)
      }}
    >
      {text}
    </button>
  )
}

/** The number of the shown event, and the branch's name if there are several branches. */
function PhonePlace() {
  const { event, last, branch, isPast } = useShown(100)
  const { debugStore } = useStores()
  const isAlone = useFrameStore(debugStore, ({ branches }) => branches.length < 2)
  const shown = grouped(event)
  const place = isPast ? `${shown} of ${grouped(last)}` : `event ${shown}`
  return <span className={styles.where}>{isAlone ? place : `${place}, ${branch}`}</span>
}

function BranchName() {
  const { branch } = useShown(100)
  const kept = useKeptWords()
  const { debugStore } = useStores()
  const isAlone = useFrameStore(debugStore, ({ branches }) => branches.length < 2)
  return (
    <span className={styles.branch} title={kept}>
      {isAlone ? (
        branch
      ) : (
        <Region name="The branch" isSmall loading={branch}>
          <BranchStrip />
        </Region>
      )}
    </span>
  )
}
