import { useStore } from 'zustand'

import { describeStep, shortNames } from '../../judge/trace-run/trace-words'
import { grouped } from '../../core/explain/words'
import { setPresenting } from '../../playground/store/navigate'
import { Icon } from '../parts/Icon'
import { useStores } from '../parts/stores'
import { useMedia } from '../parts/use-media'
import { MoveButton } from '../controls/time/MoveButton'
import { NumberField } from '../controls/time/NumberField'
import type { Player } from '../controls/time/player'
import { Sentence } from '../controls/time/Sentence'
import { TimelineSlider } from '../controls/time/TimelineSlider'
import styles from '../controls/time/Transport.module.css'
import { useMoveKeys } from '../controls/time/use-move-keys'
import { placeName, type Cursor, type CursorProps } from './use-cursor'

/** The steps of a file are its milestones. Those of the workshop are its moves, and it has no smaller ones. */
const buttons = {
  line: ['previousStep', 'previous', 'next', 'nextStep'],
  move: ['previousMilestone', 'previousStep', 'nextStep', 'nextMilestone'],
} as const

/** The keys, the buttons and the timeline that move through a trace. */
export function TraceTimeBar({
  cursor,
  finding,
}: CursorProps & { readonly finding?: string | undefined }) {
  const { run, timeline, step, current, scale, goTo, move } = cursor
  const { unit, numberOf } = scale
  const player = playerOf(cursor)
  const [forbidden] = timeline.violations
  const isAtError = current.some(({ event }) => event === forbidden?.event)
  const isSmall = useMedia('(max-width: 599px), (max-height: 499px)')
  const { hasKeys, route } = useStore(useStores().viewStore)
  const { isPresenting } = route
  useMoveKeys(move, hasKeys, useOtherKeys(move, isPresenting))
  return (
    <footer className={styles.bar} aria-label="Time" data-size={isPresenting ? 'present' : 'small'}>
      <div className={styles.parts}>
        <div className={styles.keys}>
          {buttons[unit].map((to) => (
            <MoveButton key={to} player={player} to={to} />
          ))}
        </div>
        <Sentence role="status" text={(isAtError && finding) || describeStep(current[0] ?? step)} />
        <div className={styles.ways}>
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
        </div>
        <div className={styles.lanes} data-lanes data-unit={unit}>
          <TimelineSlider
            player={player}
            names={shortNames(run.servers, 5)}
            marks={run.steps.filter(({ mark }) => mark !== null)}
            isTight={isSmall || isPresenting || unit === 'move'}
          />
        </div>
      </div>
    </footer>
  )
}

/** Space and a clicker's keys scroll the page, unless the user presents. */
function useOtherKeys(move: Cursor['move'], isPresenting: boolean): Record<string, () => void> {
  const { viewStore } = useStores()
  const present = () => setPresenting(viewStore, !isPresenting)
  const keys = { present, goToEvent: () => document.getElementById('go-to-event')?.focus() }
  const next = () => move('nextStep')
  const clicker = { toggle: next, remoteNext: next, remotePrevious: () => move('previousStep') }
  return isPresenting ? { ...keys, ...clicker, clear: present } : keys
}

function playerOf({ run, timeline, step, current, scale, goTo, move }: Cursor): Player {
  return {
    timeline,
    servers: run.servers,
    event: step.event,
    earliest: timeline.first.event,
    last: timeline.last.event,
    numberOf: scale.numberOf,
    description: placeName(scale, step.event),
    move,
    whyNot(to) {
      const [way, end] = to.startsWith('next')
        ? ['later', run.steps.at(-1)]
        : ['earlier', run.steps[0]]
      return current.some((each) => each === end) ? `There is no ${way} ${scale.unit}.` : null
    },
    dragTo: goTo,
    letGo: goTo,
  }
}
