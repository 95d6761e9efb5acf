import { useEffect, useMemo, useRef, useState } from 'react'

import { isInPast } from '../../../playground/debug/debugger'
import { count } from '../../../core/explain/words'
import { fromMs } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import { nextEvents, type NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import type { Selection } from '../../../playground/store/selection-store'
import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import { clusterActions } from '../../actions/cluster-actions'
import { debuggerActions } from '../../actions/debugger-actions'
import { nextEventOffers } from '../../actions/next-event-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform, type Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Section'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { isDead, isQuiet } from '../../picture/layout/detail'
import { MessageShape } from '../../picture/links/MessageShape'
import styles from './NextSection.module.css'
import { eventWords, untilWords } from './next-words'
import { useForeseen } from './use-foreseen'

/** Rows shown at first, and added by each press of the button. Nine servers and a client have up to about 80. */
const page = 60

/** What can happen next at the shown moment, in the order of due times, with the actions for each event. */
export function NextSection() {
  const { clusterStore, debugStore } = useStores()
  const isPast = useFrameStore(debugStore, isInPast)
  const world = useFrameStore(clusterStore, (state) => (isTimePaused(state) ? state.world : null))
  const { perform, problem } = usePerform()
  return (
    <section aria-labelledby="next-title">
      <h2 id="next-title">Next events</h2>
      {world !== null && (
        <span className={`kicker ${styles.unit}`} aria-hidden="true">
          ms
        </span>
      )}
      {world === null ? (
        <>
          <p className={panel.why}>Pause the cluster to run its events one by one.</p>
          <ActionButton offer={offerOf(debuggerActions.pause, null)} perform={perform} />
        </>
      ) : (
        <NextList world={world} isPast={isPast} perform={perform} />
      )}
      <Problem text={problem} />
    </section>
  )
}

interface NextListProps {
  readonly world: World
  readonly isPast: boolean
  readonly perform: Perform
}

function NextList({ world, isPast, perform }: NextListProps) {
  const { viewStore } = useStores()
  const all = useMemo(() => nextEvents(world), [world])
  const [isLostShown, setLostShown] = useState(false)
  const lost = all.filter(({ flying }) => flying !== null && isDead(flying, world))
  const others = all.filter((choice) => !lost.includes(choice))
  const choices = isLostShown ? [...others, ...lost] : others
  const next = others.find(({ blocked }) => blocked === null) ?? null
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const [chosen, setChosen] = useState<string | null>(null)
  const [most, setMost] = useState(page)
  const has = (id: string | null) => choices.some((choice) => choice.id === id)
  const pointed = selection?.type === 'message' && has(selection.id) ? selection.id : null
  const opened = pointed ?? (has(chosen) ? chosen : (next?.id ?? null))
  const { list, act } = useKeptFocus(world, perform)

  const open = (choice: NextEvent) => {
    setChosen(choice.id)
    // The picture marks the event's message or server, and this list stays in front.
    const marked = selectionOf(choice)
    viewStore.setState({ selection: marked, selectionBehind: marked })
  }

  return (
    <>
      {/* Always one line, so that going back doesn't move the buttons below. */}
      <p className={`kicker ${styles.line}`}>{outlook(world, next, isPast)}</p>
      <ol ref={list} className={styles.list} aria-label="Next events">
        {choices.slice(0, most).map((choice) => (
          <NextRow
            key={choice.id}
            choice={choice}
            world={world}
            isNext={choice === next}
            isOpen={choice.id === opened}
            onOpen={() => open(choice)}
            act={act}
          />
        ))}
      </ol>
      {choices.length > most && (
        <button type="button" className={styles.quiet} onClick={() => setMost(most + page)}>
          Show {Math.min(page, choices.length - most)} more
        </button>
      )}
      {lost.length > 0 && <LostToggle lost={lost} isOpen={isLostShown} onToggle={setLostShown} />}
      <div className={styles.foot}>
        <DiskSwitch world={world} perform={perform} />
      </div>
    </>
  )
}

function outlook({ servers }: World, next: NextEvent | null, isPast: boolean): string {
  if (next !== null)
    return isPast ? 'Acting here starts a new branch.' : 'The first event happens next.'
  const isStarting = Object.values(servers).some(({ status }) => status === 'starting')
  return isStarting
    ? 'The servers are reading their disks.'
    : 'Nothing happens until you do something.'
}

interface LostToggleProps {
  readonly lost: readonly NextEvent[]
  readonly isOpen: boolean
  readonly onToggle: (isOpen: boolean) => void
}

/** Shows or hides the messages to crashed servers. The user can hold one until its receiver restarts. */
function LostToggle({ lost, isOpen, onToggle }: LostToggleProps) {
  const servers = [...new Set(lost.map(({ peer }) => peer))].toSorted().join(', ')
  return (
    <button
      type="button"
      className={styles.quiet}
      aria-expanded={isOpen}
      onClick={() => onToggle(!isOpen)}
    >
      {count(lost.length, 'message')} to crashed {servers}
    </button>
  )
}

/** An event that has happened leaves the list and takes the focus with it. Moves the focus to the next open row. */
function useKeptFocus(world: World, perform: Perform) {
  const list = useRef<HTMLOListElement>(null)
  const hasActed = useRef(false)
  useEffect(() => {
    const isLost = document.activeElement === null || document.activeElement === document.body
    if (!hasActed.current || !isLost) return
    hasActed.current = false
    const row = list.current?.querySelector('[aria-expanded="true"]')
    const first = row?.parentElement?.querySelector<HTMLElement>('.ink:not(:disabled)')
    ;(first ?? list.current?.querySelector<HTMLElement>('button'))?.focus()
  }, [world])
  const act: Perform = (offer) => {
    hasActed.current = true
    perform(offer)
  }
  return { list, act }
}

function selectionOf({ peer, flying }: NextEvent): Selection {
  if (flying !== null) return { type: 'message', id: flying.id }
  return isServer(peer) ? { type: 'server', server: peer } : { type: 'client', client: peer }
}

interface NextRowProps {
  readonly choice: NextEvent
  readonly world: World
  readonly act: Perform
  /** Whether this is the event that a step would take. */
  readonly isNext: boolean
  readonly isOpen: boolean
  readonly onOpen: () => void
}

/** One possible event. If it is selected, its actions are shown below it. */
function NextRow({ choice, world, isNext, isOpen, onOpen, act }: NextRowProps) {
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
        className="row-button"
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
function DiskSwitch({ world, perform }: { readonly world: World; readonly perform: Perform }) {
  return (
    <div className={`kicker ${styles.disks}`} role="group" aria-label="Disk writes">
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
  const { kind, peer, flying, at } = choice
  const isStarting = isServer(peer) && world.servers[peer]?.status === 'starting'
  if (kind === 'server') return <RoleGlyph role={isStarting ? 'follower' : 'down'} />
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

/** All that the user can do with one possible event, and the expected result. */
function NextActions({ choice, world, act }: Pick<NextRowProps, 'choice' | 'world' | 'act'>) {
  const foreseen = useForeseen(choice, world)
  return (
    <div className={styles.opened}>
      <div className={controls.row}>
        {nextEventOffers(choice, world).map((offer, i) => (
          <ActionButton
            key={offer.label}
            className={i === 0 ? `btn ink ${controls.small}` : `btn ${controls.small}`}
            offer={offer}
            perform={act}
          />
        ))}
      </div>
      <p className={`kicker ${styles.foreseen}`}>{foreseen ?? ' '}</p>
    </div>
  )
}
