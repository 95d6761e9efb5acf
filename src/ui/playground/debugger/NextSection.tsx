import { useEffect, useMemo, useRef, useState } from 'react'

import { isInPast } from '../../../playground/debug/debugger'
import { isServer } from '../../../core/server/links'
import type { NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { conversationOf, type Selection } from '../../../playground/store/selection-store'
import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import { clusterActions } from '../../actions/cluster-actions'
import { debuggerActions } from '../../actions/debugger-actions'
import { nextEventOffers } from '../../actions/next-event-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform, type Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './NextSection.module.css'
import { nextRows, type Fold } from './next-rows'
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
      <h2 id="next-title">Next {isPast && <span>acting here starts a new branch</span>}</h2>
      {world === null ? (
        <>
          <p className={panel.why}>Pause the cluster to run its events one by one.</p>
          <ActionButton offer={offerOf(debuggerActions.pause, null)} perform={perform} />
        </>
      ) : (
        <NextList world={world} perform={perform} />
      )}
      <Problem text={problem} />
    </section>
  )
}

interface NextListProps {
  readonly world: World
  readonly perform: Perform
}

function NextList({ world, perform }: NextListProps) {
  const { viewStore } = useStores()
  const conversation = useFrameStore(viewStore, conversationOf)
  const { next, rows, folds } = useMemo(() => nextRows(world, conversation), [world, conversation])
  const [unfolded, setUnfolded] = useState<readonly Fold['id'][]>([])
  const choices = [
    ...rows,
    ...folds.flatMap(({ id, events }) => (unfolded.includes(id) ? events : [])),
  ]
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const [chosen, setChosen] = useState<string | null>(null)
  const [most, setMost] = useState(page)
  const has = (id: string | null) => choices.some((choice) => choice.id === id)
  const pointed = selection?.type === 'message' && has(selection.id) ? selection.id : null
  const opened =
    pointed ?? (has(chosen) ? chosen : (rows.find(({ blocked }) => blocked === null)?.id ?? null))
  const { list, act } = useKeptFocus(world, perform)

  const open = (choice: NextEvent) => {
    setChosen(choice.id)
    // Another selection would end the conversation.
    if (conversation !== null) return
    // The picture marks the event's message or server, and this list stays in front.
    const marked = selectionOf(choice)
    viewStore.setState({ selection: marked, selectionBehind: marked })
  }

  return (
    <>
      {next === null && <p className="kicker">{whyNothing(world)}</p>}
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
      {folds.map(({ id, words }) => (
        <button
          key={id}
          type="button"
          className={styles.quiet}
          aria-expanded={unfolded.includes(id)}
          onClick={() => setUnfolded(toggled(unfolded, id))}
        >
          {words}
        </button>
      ))}
      <div className={styles.foot}>
        <DiskSwitch world={world} perform={perform} />
      </div>
    </>
  )
}

function whyNothing({ servers }: World): string {
  const isStarting = Object.values(servers).some(({ status }) => status === 'starting')
  return isStarting
    ? 'The servers are reading their disks.'
    : 'Nothing happens until you do something.'
}

function toggled<T>(all: readonly T[], one: T): readonly T[] {
  return all.includes(one) ? all.filter((each) => each !== one) : [...all, one]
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
    <li className={styles.row} data-open={isOpen} data-blocked={blocked !== null}>
      <button
        type="button"
        className="row-button"
        aria-expanded={isOpen}
        aria-label={`${spoken.join(', ')}${isNext ? ', the next step' : ''}`}
        title={spoken.join(', ')}
        onClick={onOpen}
      >
        {words}
        {blocked !== null && !isStoppingPlace && !isOpen && <small>{blocked}</small>}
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
