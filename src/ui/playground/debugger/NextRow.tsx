import { fromMs } from '../../../core/raft/index'
import type { NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import { clusterActions } from '../../actions/cluster-actions'
import { nextEventOffers } from '../../actions/next-event-actions'
import type { Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import { isQuiet } from '../../picture/layout/detail'
import { MessageShape } from '../../picture/links/MessageShape'
import styles from './NextSection.module.css'
import { eventWords, untilWords } from './next-words'
import { useForeseen } from './use-foreseen'

interface NextRowProps extends NextActionsProps {
  /** Whether this is the event that a step would take. */
  readonly isNext: boolean
  readonly isOpen: boolean
  readonly onOpen: () => void
}

/** One possible event. If it is selected, its actions are shown below it. */
export function NextRow({ choice, world, isNext, isOpen, onOpen, act }: NextRowProps) {
  const { kind, blocked, at } = choice
  const isStoppingPlace = kind === 'server'
  const words = eventWords(choice, world)
  const until = untilWords(at, world.at)
  const spoken = [words, ...(isStoppingPlace ? [] : [blocked ?? spokenUntil(until)])]
  return (
    <li
      className={styles.row}
      data-open={isOpen}
      data-blocked={blocked !== null}
      data-rest={isStoppingPlace}
    >
      <button
        type="button"
        aria-expanded={isOpen}
        aria-label={`${spoken.join(', ')}${isNext ? ', the next step' : ''}`}
        onClick={onOpen}
      >
        <NextGlyph choice={choice} world={world} />
        <span className={styles.words}>
          {words}
          {blocked !== null && !isStoppingPlace && !isOpen && <small>{blocked}</small>}
        </span>
        {isNext && <span className={styles.step}>step</span>}
        {!isStoppingPlace && <span className={styles.until}>{until}</span>}
      </button>
      {isOpen && <NextActions choice={choice} world={world} act={act} />}
    </li>
  )
}

function spokenUntil(until: string): string {
  return until === 'now' ? until : `in ${until.slice(1)} milliseconds`
}

const diskActions = [
  { disk: 'auto', action: clusterActions.automaticWrites },
  { disk: 'hand', action: clusterActions.manualWrites },
] as const

/** Chooses whether disk writes complete by themselves, or wait until the user completes them. */
export function DiskSwitch({
  world,
  perform,
}: {
  readonly world: World
  readonly perform: Perform
}) {
  return (
    <div className={styles.disks} role="group" aria-label="Disk writes">
      <span aria-hidden="true">Disk writes</span>
      {diskActions.map(({ disk, action }) => {
        const offer = offerOf(action, { world, isPaused: true })
        return (
          <button
            key={disk}
            type="button"
            aria-pressed={world.disk === disk}
            onClick={() => perform(offer)}
          >
            {offer.label}
          </button>
        )
      })}
    </div>
  )
}

/** Waits of this length or more are drawn as a full circle. */
const wholeCircle = fromMs(300)

/** A symbol for the event: the message's shape, the timer's arc, a disk, a client, or a server. */
function NextGlyph({ choice, world }: { readonly choice: NextEvent; readonly world: World }) {
  const { kind, flying, at } = choice
  if (kind === 'server') return <RoleGlyph role="down" />
  if (flying !== null) {
    return (
      <span className={styles.message} aria-hidden="true">
        <MessageShape message={flying.message} form={isQuiet(flying, world) ? 'quiet' : 'listed'} />
      </span>
    )
  }
  return (
    <svg className={styles.glyph} viewBox="-17 -12 34 24" aria-hidden="true">
      {kind === 'timer' && <Arc part={(at - world.at) / wholeCircle} />}
      {kind === 'write' && (
        <path className={styles.disk} d="M-8-6c0-4 16-4 16 0v12c0 4-16 4-16 0zm0 0c0 4 16 4 16 0" />
      )}
      {kind === 'client' && (
        <rect className={styles.disk} x="-8" y="-8" width="16" height="16" rx="3" />
      )}
    </svg>
  )
}

/** The remaining time, clockwise from the top. */
function Arc({ part }: { readonly part: number }) {
  const left = Math.min(1, Math.max(0.02, part))
  return (
    <>
      <circle className={styles.track} r="8" />
      <circle
        className={styles.arc}
        r="8"
        pathLength="1"
        strokeDasharray={`${left.toFixed(3)} 1`}
        transform="rotate(-90)"
      />
    </>
  )
}

interface NextActionsProps {
  readonly choice: NextEvent
  readonly world: World
  readonly act: Perform
}

/** All that the user can do with one possible event, and the expected result. */
function NextActions({ choice, world, act }: NextActionsProps) {
  const foreseen = useForeseen(choice, world)
  return (
    <div className={styles.opened}>
      <div className={styles.actions}>
        {nextEventOffers(choice, world).map((offer, i) => (
          <ActionButton
            key={offer.label}
            className={i === 0 ? `btn ink ${controls.small}` : `btn ${controls.small}`}
            offer={offer}
            perform={act}
          />
        ))}
      </div>
      <p className={styles.foreseen}>{foreseen ?? ' '}</p>
    </div>
  )
}
