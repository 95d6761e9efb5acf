import { useMemo, useState } from 'react'

import { describeStep, shortNames } from '../../judge/trace-run/trace-words'
import { grouped } from '../../../core/explain/words'
import { timeActions } from '../../../ui/actions/time-actions'
import { Icon } from '../../../ui/parts/Icon'
import { useIsSmallWindow } from '../../../ui/parts/use-media'
import { MoveButton, Sentence, TimeBar } from '../../../ui/controls/time/TimeBar'
import { NumberField } from '../../../ui/controls/time/NumberField'
import { Playhead, StepSlider, TermLine } from '../../../ui/controls/time/StepSlider'
import { placeBetween, termsOn } from '../../../ui/controls/time/story-axis'
import styles from '../../../ui/controls/time/Transport.module.css'
import { useIsPresenting } from '../../../ui/playground/present/use-full-screen'
import { usePageKeys } from './Presentation'
import { TimelineSlider } from './timeline/TimelineSlider'
import type { CursorProps } from './use-cursor'
import { useTracePlayer, type TracePlayer } from './use-trace-player'

interface TraceTimeBarProps extends CursorProps {
  /** The sentence at the first error. */
  readonly finding?: string | undefined
}

/** The keys and the time bar that move through a trace. */
export function TraceTimeBar({ cursor, finding }: TraceTimeBarProps) {
  const { timeline, step, current } = cursor
  const player = useTracePlayer(cursor)
  const isPresenting = useIsPresenting()
  const [hasDetails, setHasDetails] = useState(false)
  useKeys(player)
  const isAtError = current.some(({ event }) => event === timeline.violations[0]?.event)
  const text = (isAtError && finding) || describeStep(current[0] ?? step)
  const playLabel = player.isPlaying ? 'Pause' : 'Play'
  return (
    <TimeBar
      size={isPresenting ? 'present' : 'small'}
      player={player}
      play={
        <button
          type="button"
          className={styles.play}
          aria-label={playLabel}
          title={`${playLabel} (${timeActions[isPresenting ? 'toggleMotion' : 'toggle'].key.shown})`}
          onClick={player.toggleMotion}
        >
          <Icon name={player.isPlaying ? 'pause' : 'play'} />
        </button>
      }
      sentence={<Sentence text={text} isRunning={player.isPlaying} />}
      ways={
        <>
          <Position cursor={cursor} isAtError={isAtError} />
          <button
            type="button"
            className={styles.move}
            aria-label="More time controls"
            aria-expanded={hasDetails}
            title="Single events, and a lane for each server"
            onClick={() => setHasDetails(!hasDetails)}
          >
            <Icon name="more" />
          </button>
        </>
      }
      line={<Dots cursor={cursor} player={player} />}
      details={hasDetails && <Details cursor={cursor} player={player} />}
    />
  )
}

function useKeys({ move, toggleMotion, isPlaying }: TracePlayer): void {
  const goToEvent = () => document.getElementById('go-to-event')?.focus()
  usePageKeys(move, { toggle: toggleMotion, toggleMotion, goToEvent }, isPlaying)
}

interface PartProps extends CursorProps {
  readonly player: TracePlayer
}

/** The way to the first error, and the number of the line or the move. */
function Position({ cursor, isAtError }: CursorProps & { readonly isAtError: boolean }) {
  const { timeline, step, scale, goTo } = cursor
  const { unit, numberOf } = scale
  const [forbidden] = timeline.violations
  return (
    <>
      {forbidden !== undefined && !isAtError && (
        <button
          type="button"
          className={styles.error}
          title={unit === 'line' ? 'Go to the forbidden line' : 'Go to the failure'}
          onClick={() => goTo(forbidden.event)}
        >
          <Icon name="bad" /> Go to {numberOf(forbidden.event)}
        </button>
      )}
      <span className={styles.of}>{unit}</span>
      <NumberField
        label={`Go to ${unit}`}
        value={numberOf(step.event)}
        onSubmit={(number) => goTo(scale.eventOf(number))}
      >
        <span className={styles.of}>of {grouped(scale.last)}</span>
      </NumberField>
    </>
  )
}

function Dots({ cursor: { timeline, step, current }, player }: PartProps) {
  const { steps } = player
  const ends = useMemo(() => steps.map(({ last }) => ({ event: last })), [steps])
  const place = placeBetween(steps, player.current, (current[0] ?? step).event, timeline)
  return (
    <StepSlider label="Steps of the story" player={player}>
      {(axis, width) => (
        <>
          <TermLine terms={termsOn(axis, ends, timeline)} width={width} />
          {place !== null && <Playhead axis={axis} place={place} />}
        </>
      )}
    </StepSlider>
  )
}

/** The run by single events. The steps of the workshop are as small as its events, so it has buttons for larger moves. */
function Details({ cursor: { run, scale }, player }: PartProps) {
  const isSmall = useIsSmallWindow()
  const isPresenting = useIsPresenting()
  const buttons = scale.unit === 'move' && (
    <div className={styles.moves}>
      <MoveButton player={player} to="previousMilestone" />
      <MoveButton player={player} to="nextMilestone" />
    </div>
  )
  return (
    <div className={styles.details} role="group" aria-label="Events of the run">
      <div className={styles.row}>
        <div className={styles.moves}>
          <MoveButton player={player} to="start" />
          <MoveButton player={player} to="previous" />
          <MoveButton player={player} to="next" />
          <MoveButton player={player} to="end" />
        </div>
        {buttons}
      </div>
      <div data-unit={scale.unit}>
        <TimelineSlider
          player={player}
          names={shortNames(run.servers, 5)}
          marks={run.steps.filter(({ mark }) => mark !== null)}
          isTight={isSmall || isPresenting || scale.unit === 'move'}
        />
      </div>
    </div>
  )
}
