import { useEffect, useMemo, useRef, useState } from 'react'

import { count } from '../../../core/explain/words'
import { isServer } from '../../../core/server/links'
import type { Selection } from '../../../playground/store/selection-store'
import { nextEvents, type NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { debuggerActions } from '../../actions/debugger-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform, type Perform } from '../../actions/use-perform'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { isPast as isPastShown } from '../../actions/playback/use-shown'
import { NextRow, DiskSwitch } from './NextRow'
import styles from './NextSection.module.css'

/** Rows shown at first, and added by each press of the button. Nine servers and a client have up to about 80. */
const page = 60

/** What can happen next at the shown moment, in the order of due times, with the actions for each event. */
export function NextSection() {
  const { clusterStore, debugStore } = useStores()
  const isPast = useFrameStore(debugStore, isPastShown)
  const world = useFrameStore(clusterStore, (state) => (isTimePaused(state) ? state.world : null))
  const { perform, problem } = usePerform()
  return (
    <section className={styles.next} aria-labelledby="next-title">
      <h2 id="next-title" className="vh">
        Next events
      </h2>
      {world !== null && (
        <span className={styles.unit} aria-hidden="true">
          ms
        </span>
      )}
      {world === null ? (
        <>
          <p className={styles.say}>Pause the cluster to run its events one by one.</p>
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
  // An automatic write completes with the event that began it, and is no choice.
  const all = useMemo(
    () => nextEvents(world).filter(({ kind }) => kind !== 'write' || world.disk === 'hand'),
    [world],
  )
  const [isLostShown, setLostShown] = useState(false)
  const lost = all.filter((choice) => isToCrashedServer(choice, world))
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
      <p className={styles.line}>
        {next === null
          ? 'Nothing happens until you do something.'
          : isPast
            ? 'Acting here starts a new branch.'
            : 'The first event happens next.'}
      </p>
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

function isToCrashedServer({ flying }: NextEvent, { servers }: World): boolean {
  return flying !== null && isServer(flying.to) && servers[flying.to]?.server === null
}

function selectionOf({ peer, flying }: NextEvent): Selection {
  if (flying !== null) return { type: 'message', id: flying.id }
  return isServer(peer) ? { type: 'server', server: peer } : { type: 'client', client: peer }
}
