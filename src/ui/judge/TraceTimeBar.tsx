import { describeStep, shortNames } from '../../judge/trace-run/trace-words'
import { grouped } from '../../core/explain/words'
import { timeActions } from '../actions/time-actions'
import { Icon } from '../parts/Icon'
import { useMedia } from '../parts/use-media'
import { NumberField } from '../controls/time/NumberField'
import type { Player } from '../controls/time/player'
import { TimelineSlider } from '../controls/time/TimelineSlider'
import barStyles from '../controls/time/Transport.module.css'
import { TransportIcon } from '../controls/time/TransportIcon'
import { useMoveKeys } from '../controls/time/use-move-keys'
import styles from './Trace.module.css'
import { placeName, type Cursor, type CursorProps } from './use-cursor'

/** The steps of a file are its milestones. Those of the workshop are its moves, and it has no smaller ones. */
const buttons = {
  line: ['previousStep', 'previous', 'next', 'nextStep'],
  move: ['previousMilestone', 'previousStep', 'nextStep', 'nextMilestone'],
} as const

const actions = {
  ...timeActions,
  previousMilestone: { label: 'Previous milestone', key: null },
  nextMilestone: { label: 'Next milestone', key: null },
}

/** The keys, the buttons and the timeline that move through a trace. */
export function TraceTimeBar({ cursor, hasKeys }: CursorProps & { readonly hasKeys: boolean }) {
  const { run, timeline, step, current, scale, goTo, move } = cursor
  const { unit, numberOf } = scale
  const [forbidden] = timeline.violations
  const isSmall = useMedia('(max-width: 599px), (max-height: 499px)')
  useMoveKeys(move, hasKeys, { goToEvent: () => document.getElementById('go-to-event')?.focus() })
  return (
    <footer className={barStyles.footer}>
      <div className={styles.transport}>
        <div className={barStyles.moves}>
          {buttons[unit].map((to) => {
            const { label, key } = actions[to]
            const end = run.steps.at(to.startsWith('next') ? -1 : 0)
            return (
              <button
                key={to}
                type="button"
                className={barStyles.move}
                aria-label={label}
                title={key === null ? label : `${label} (${key.shown})`}
                aria-disabled={current.some((each) => each === end)}
                onClick={() => move(to)}
              >
                <TransportIcon name={to} />
              </button>
            )
          })}
        </div>
        <span className="muted">{unit}</span>
        <NumberField
          label={`Go to ${unit}`}
          value={numberOf(step.event)}
          onSubmit={(number) => goTo(scale.eventOf(number))}
        >
          <span className={barStyles.of}>of {grouped(scale.last)}</span>
        </NumberField>
        <p role="status">{describeStep(current[0] ?? step)}</p>
        {forbidden !== undefined && !current.some(({ event }) => event === forbidden.event) && (
          <button
            type="button"
            className={barStyles.error}
            title={unit === 'line' ? 'Go to the forbidden line' : 'Go to the failure'}
            onClick={() => goTo(forbidden.event)}
          >
            <Icon name="bad" /> Go to {numberOf(forbidden.event)}
          </button>
        )}
      </div>
      <TimelineSlider
        player={playerOf(cursor)}
        names={shortNames(run.servers, 5)}
        marks={run.steps.filter(({ mark }) => mark !== null)}
        isTight={isSmall || unit === 'move'}
      />
    </footer>
  )
}

function playerOf({ run, timeline, step: { event }, scale, goTo, move }: Cursor): Player {
  return {
    timeline,
    servers: run.servers,
    event,
    earliest: timeline.first.event,
    last: timeline.last.event,
    numberOf: scale.numberOf,
    description: placeName(scale, event),
    move,
    dragTo: goTo,
    letGo: goTo,
  }
}
