import { useRef, useState, useSyncExternalStore } from 'react'

import {
  breakpointText,
  type Breakpoint,
  type SetBreakpoint,
} from '../../../playground/debug/breakpoints/breakpoint'
import { breakpointCode } from '../../../playground/debug/breakpoints/breakpoint-code'
import { grouped } from '../../../core/explain/words'
import { parsePredicate } from '../../../core/world/predicate/predicate-parse'
import controls from '../../parts/Controls.module.css'
import { Icon } from '../../parts/Icon'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { StopForm } from './StopForm'
import styles from './StopWhen.module.css'
import { switched, withBreakpoint } from './stop-draft'

/** The breakpoints: a list, a form for new ones, and buttons that run until one is hit. */
export function StopWhen() {
  const { cluster, debugStore } = useStores()
  // Read without waiting for the next frame, or a ticked box would flicker.
  const breakpoints = useSyncExternalStore(
    debugStore.subscribe,
    () => debugStore.getState().breakpoints,
  )
  const isBusy = useFrameStore(debugStore, (state) => state.work !== null)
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
  const isRunning = (breakpoint: Breakpoint) => until.running === breakpointCode(breakpoint)
  const toggleRun = (breakpoint: Breakpoint) =>
    isRunning(breakpoint) ? until.stop() : until.run(breakpoint)
  return (
    <section className={styles.stops} aria-labelledby="stop-when">
      <div className={styles.head}>
        <h2 id="stop-when">Breakpoints</h2>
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
        {breakpoints.map(({ id, breakpoint, isOn }) => (
          <StopItem
            key={id}
            stop={{ id, breakpoint, isOn }}
            runs={isRunning(breakpoint) ? 'this' : isBusy ? 'other' : null}
            onSwitch={(on) => change((all) => switched(all, id, on))}
            onRun={() => toggleRun(breakpoint)}
            onRemove={() => change((all) => all.filter((other) => other.id !== id))}
          />
        ))}
      </ul>
      <StopProgress hasOwnStop={until.running === null} />
      <Problem text={until.problem} />
      {isAdding && <StopForm isRunning={isRunning} isBusy={isBusy} onRun={toggleRun} onAdd={add} />}
    </section>
  )
}

interface StopItemProps {
  readonly stop: SetBreakpoint
  /** this: the debugger runs until this breakpoint; other: it is busy with something else. */
  readonly runs: 'this' | 'other' | null
  readonly onSwitch: (isOn: boolean) => void
  readonly onRun: () => void
  readonly onRemove: () => void
}

/** One breakpoint of the list. The one for broken invariants can be switched off, but not removed. */
function StopItem({ stop, runs, onSwitch, onRun, onRemove }: StopItemProps) {
  const { breakpoint, isOn } = stop
  const words = breakpointText(breakpoint)
  const isCondition = breakpoint.type === 'predicate'
  const wrong = isCondition ? whyWrong(breakpoint.text) : null
  const run = runs === 'this' ? 'Stop' : 'Run until'
  return (
    <li>
      <label>
        <input type="checkbox" checked={isOn} onChange={({ target }) => onSwitch(target.checked)} />
        <span className={isCondition ? styles.condition : undefined}>{words}</span>
      </label>
      <button
        type="button"
        className={controls.act}
        aria-label={runs === 'this' ? `Stop running until ${words}` : `Run until ${words}`}
        disabled={runs === 'other'}
        onClick={onRun}
      >
        {run}
      </button>
      {breakpoint.type === 'violation' ? (
        <span />
      ) : (
        <button
          type="button"
          className={styles.remove}
          aria-label={`Remove: ${words}`}
          onClick={onRemove}
        >
          <Icon name="close" />
        </button>
      )}
      {wrong !== null && <p className={panel.problem}>It never holds. {wrong}</p>}
    </li>
  )
}

/** The error in a condition from a link or a file, or null. */
function whyWrong(text: string): string | null {
  const parsed = parsePredicate(text)
  return parsed.type === 'wrong' ? parsed.sentence : null
}

interface StopProgressProps {
  /** Whether to show a button that stops the work, because no other one does. */
  readonly hasOwnStop: boolean
}

/** The progress of the debugger's current work. */
function StopProgress({ hasOwnStop }: StopProgressProps) {
  const { cluster, debugStore } = useStores()
  const work = useFrameStore(debugStore, (state) => state.work, 100)
  if (work === null) return null
  return (
    <p className={styles.progress}>
      <span>
        {work.what}: {grouped(work.done)}
        {work.of === null ? '' : ` of ${grouped(work.of)}`} events
      </span>
      {hasOwnStop && (
        <button type="button" className={controls.small} onClick={() => cluster.stopRunning()}>
          Stop
        </button>
      )}
    </p>
  )
}

export interface RunUntil {
  /** The code of the breakpoint that the debugger is running to, or null. */
  readonly running: string | null
  readonly problem: string | null
  readonly run: (breakpoint: Breakpoint) => void
  readonly stop: () => void
}

/** Runs the cluster until a breakpoint is hit or the user stops it. */
function useRunUntil(): RunUntil {
  const { cluster } = useStores()
  const [running, setRunning] = useState<string | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  return {
    running,
    problem,
    run(breakpoint) {
      setProblem(null)
      setRunning(breakpointCode(breakpoint))
      cluster
        .runUntil(breakpoint)
        .catch((error: unknown) => setProblem(problemText(error)))
        .finally(() => setRunning(null))
    },
    stop: () => cluster.stopRunning(),
  }
}
