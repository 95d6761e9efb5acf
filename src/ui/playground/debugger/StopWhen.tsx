import { useRef, useState } from 'react'

import { useStore } from 'zustand'
import {
  breakpointText,
  type Breakpoint,
  type SetBreakpoint,
} from '../../../runtime/recording/breakpoint'
import { breakpointCode } from '../../../runtime/recording/breakpoint-code'
import { grouped } from '../../../core/explain/words'
import { whyNever } from '../../../playground/debug/moves/run-until'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { breakpointActions } from '../../actions/debugger-actions'
import { timeActions } from '../../actions/time-actions'
import { usePerform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { CloseButton } from '../../parts/Icon'
import { Region, lazy } from '../../parts/Region'
import { Problem } from '../../parts/Problem'
import { useStores, type Stores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './StopWhen.module.css'
import { switched, withBreakpoint } from './stop-draft'

const StopForm = lazy(async () => (await import('./StopForm')).StopForm)

/** The breakpoints: a list, a form for new ones, and buttons that run until one is hit. */
export function StopWhen() {
  const { cluster, debugStore } = useStores()
  // Read without waiting for the next frame, or a ticked box would flicker.
  const breakpoints = useStore(debugStore, (state) => state.breakpoints)
  const [isAdding, setAdding] = useState(false)
  const until = useRunUntil()
  /** Edits the current list of the store, which may be newer than what is drawn. */
  const change = (edit: (before: readonly SetBreakpoint[]) => readonly SetBreakpoint[]) =>
    cluster.setBreakpoints(edit(debugStore.getState().breakpoints))
  const opener = useRef<HTMLButtonElement>(null)
  const add = (breakpoint: Breakpoint) => {
    change((all) => withBreakpoint(all, breakpoint))
    setAdding(false)
    opener.current?.focus()
  }
  return (
    <section className={styles.stops} aria-labelledby="stop-when">
      <div className={styles.head}>
        <h2 id="stop-when" className="vh">
          Breakpoints
        </h2>
        <p className={controls.say}>Time pauses when</p>
        <button
          ref={opener}
          type="button"
          className={controls.small}
          aria-expanded={isAdding}
          aria-controls="stop-form"
          onClick={() => setAdding(!isAdding)}
        >
          Add…
        </button>
      </div>
      <ul>
        {breakpoints.map((stop) => (
          <StopItem
            key={stop.id}
            stop={stop}
            until={until}
            onSwitch={(on) => change((all) => switched(all, stop.id, on))}
            onRemove={() => change((all) => all.filter(({ id }) => id !== stop.id))}
          />
        ))}
      </ul>
      <StopProgress hasOwnStop={until.running === null} />
      {isAdding && (
        <Region name="The form">
          <StopForm until={until} onAdd={add} />
        </Region>
      )}
      <Problem text={until.problem} />
    </section>
  )
}

interface StopItemProps {
  readonly stop: SetBreakpoint
  readonly until: RunUntil
  readonly onSwitch: (isOn: boolean) => void
  readonly onRemove: () => void
}

/** One breakpoint of the list. The one for broken safety rules can be switched off, but not removed. */
function StopItem({ stop, until, onSwitch, onRemove }: StopItemProps) {
  const { breakpoint, isOn } = stop
  const words = breakpointText(breakpoint)
  const isCondition = breakpoint.type === 'predicate'
  const wrong = whyNever(breakpoint)
  const runs = until.isRunningTo(breakpoint) ? 'this' : until.isBusy ? 'other' : null
  const run = offerOf(breakpointActions.runOrStop, { breakpoint, runs })
  const runBack = offerOf(breakpointActions.runBack, { breakpoint, runs })
  return (
    <li>
      <label>
        <input type="checkbox" checked={isOn} onChange={({ target }) => onSwitch(target.checked)} />
        <span
          className={isCondition ? styles.condition : undefined}
          translate={isCondition ? 'no' : undefined}
        >
          {words}
        </span>
      </label>
      <ActionButton
        className={controls.act}
        aria-label={runBack.searchLabel ?? undefined}
        offer={{ ...runBack, label: 'Run back' }}
        perform={() => until.runBack(breakpoint)}
      />
      <ActionButton
        className={controls.act}
        aria-label={run.searchLabel ?? undefined}
        offer={run}
        perform={() => until.toggle(breakpoint)}
      />
      {breakpoint.type === 'violation' ? (
        <span />
      ) : (
        <CloseButton className={styles.remove} label={`Remove: ${words}`} onClick={onRemove} />
      )}
      {wrong !== null && <Problem text={`It never holds. ${wrong}`} />}
    </li>
  )
}

interface StopProgressProps {
  /** Whether to show a button that stops the work, because no other one does. */
  readonly hasOwnStop: boolean
}

/** The progress of the debugger's current work. */
function StopProgress({ hasOwnStop }: StopProgressProps) {
  const { debugStore } = useStores()
  const { perform } = usePerform('notice')
  const work = useFrameStore(debugStore, (state) => state.work, 100)
  if (work === null) return null
  return (
    <p className={`kicker ${controls.row} ${styles.progress}`}>
      <span>
        {work.what}: {grouped(work.done)}
        {work.of === null ? '' : ` of ${grouped(work.of)}`} events
      </span>
      {hasOwnStop && (
        <ActionButton
          className={controls.small}
          offer={offerOf(timeActions.stopRunning, { isBusy: true })}
          perform={perform}
        />
      )}
    </p>
  )
}

export interface RunUntil {
  /** The code of the breakpoint that the debugger is running to, or null. */
  readonly running: string | null
  readonly isRunningTo: (breakpoint: Breakpoint) => boolean
  /** Whether the debugger has any work. */
  readonly isBusy: boolean
  readonly problem: string | null
  readonly toggle: (breakpoint: Breakpoint) => void
  readonly runBack: (breakpoint: Breakpoint) => void
}

/** Runs the cluster until a breakpoint is hit or the user stops it. */
function useRunUntil(): RunUntil {
  const { perform, problem } = usePerform()
  const [running, setRunning] = useState<string | null>(null)
  const isBusy = useFrameStore(useStores().debugStore, (state) => state.work !== null)
  const isRunningTo = (breakpoint: Breakpoint) => running === breakpointCode(breakpoint)
  const runBack = (breakpoint: Breakpoint) =>
    perform(offerOf(breakpointActions.runBack, { breakpoint, runs: null }))
  function toggle(breakpoint: Breakpoint): void {
    const runs = isRunningTo(breakpoint) ? 'this' : null
    const offer = offerOf(breakpointActions.runOrStop, { breakpoint, runs })
    if (runs === 'this') return perform(offer)
    const run = async (page: Stores) => {
      setRunning(breakpointCode(breakpoint))
      try {
        await offer.run?.(page)
      } finally {
        setRunning(null)
      }
    }
    perform({ ...offer, run })
  }
  return { running, isRunningTo, isBusy, problem, runBack, toggle }
}
