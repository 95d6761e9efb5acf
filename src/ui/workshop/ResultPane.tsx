import { useState } from 'react'
import { useStore } from 'zustand'

import { defaultSeeds } from '../../workshop/protocol'
import paneStyles from '../parts/Panes.module.css'
import { Icon } from '../parts/Icon'
import { Region } from '../parts/Region'
import { useStores } from '../parts/stores'
import traceStyles from '../judge/Trace.module.css'
import { TraceLogs } from '../judge/TraceLogs'
import { TraceRing } from '../judge/TraceRing'
import { TraceSpaceTime } from '../judge/TraceSpaceTime'
import { TraceTimeBar } from '../judge/TraceTimeBar'
import { Reasons } from '../judge/VerdictPanel'
import { useCursorKeys, type Cursor } from '../judge/use-cursor'
import { CodeLine, MoveList, type CodeLines } from './MoveList'
import styles from './Workshop.module.css'
import type { Result, RunState } from './runs'
import { addressOf, tasks, type TaskCode } from './tasks'

interface ResultPaneProps extends TaskCode, Pick<RunState, 'progress' | 'result'> {
  readonly cursor: Cursor | null
  readonly onLine: (line: number) => void
}

/** Shows the progress of a search, and then its verdict with the run that failed. */
export function ResultPane({ task, text, progress, result, cursor, onLine }: ResultPaneProps) {
  if (progress !== null) return <Searching {...progress} />
  if (result === null)
    return (
      <p className={styles.verdict}>
        Press Run to try this code on up to {seedCount} clusters that lose and delay messages.
      </p>
    )
  const lines = { ran: result.code, edited: text, onLine }
  const isStale = result.code !== text
  const finding = cursor?.run.verdict.finding ?? null
  const next = tasks[tasks.indexOf(task) + 1]
  return (
    <>
      <section className={`${traceStyles.prose} ${styles.verdict}`} aria-label="Verdict">
        <Headline result={result} isStale={isStale} />
        <p>
          {result.text} {result.codeLine !== null && <CodeLine {...lines} line={result.codeLine} />}
        </p>

        {cursor !== null && finding !== null && (
          <details>
            <summary>Why this is wrong</summary>
            <Reasons cursor={cursor} finding={finding} showsCause={task.part !== 'fix'} />
          </details>
        )}
        {result.state === 'passed' && !isStale && next !== undefined && (
          <div className={traceStyles.buttons}>
            <a className="btn" href={addressOf(next.name)}>
              Next: {next.title}
            </a>
          </div>
        )}
      </section>
      {cursor !== null && <FailedRun cursor={cursor} lines={lines} hasLogs={task.stage > 1} />}
    </>
  )
}

const seedCount = defaultSeeds.to - defaultSeeds.from + 1

function Searching({ phase, passed, isReplay }: NonNullable<RunState['progress']>) {
  const searching = isReplay
    ? 'Replaying the last failure…'
    : `Searching: ${passed} of ${seedCount} runs without a failure`
  return (
    <label className={styles.verdict}>
      {phase === 'shrinking' ? 'A run has failed. Making it shorter…' : searching}
      <progress max={seedCount} value={phase === 'shrinking' ? undefined : passed} />
    </label>
  )
}

const stateIcons = { passed: 'ok', failed: 'bad', none: 'warn' } as const

function Headline({
  result: { state, title },
  isStale,
}: {
  readonly result: Result
  readonly isStale: boolean
}) {
  return (
    <h2
      className={styles.headline}
      data-state={isStale ? 'stale' : state}
      data-testid="workshop-verdict"
    >
      <Icon name={stateIcons[state]} />
      {title}
      {isStale && <small>Before your last edit. Run it again.</small>}
    </h2>
  )
}

const views = [
  ['ring', 'Ring'],
  ['space', 'Space-time'],
] as const

interface FailedRunProps {
  readonly cursor: Cursor
  readonly lines: CodeLines
  readonly hasLogs: boolean
}

function FailedRun({ cursor, lines, hasLogs }: FailedRunProps) {
  const [view, setView] = useState<(typeof views)[number][0]>('ring')
  const hasKeys = useStore(useStores().viewStore, (state) => state.hasKeys)
  useCursorKeys(cursor, hasKeys)
  return (
    <>
      <div className={styles.failure} data-view={view}>
        <div className={`${traceStyles.main} ${styles.picture}`}>
          <div className={paneStyles.switch} role="group" aria-label="View">
            {views.map(([id, words]) => (
              <button key={id} type="button" aria-pressed={id === view} onClick={() => setView(id)}>
                {words}
              </button>
            ))}
          </div>
          <Region key={view} name="This view">
            {view === 'ring' ? <TraceRing cursor={cursor} /> : <TraceSpaceTime cursor={cursor} />}
          </Region>
        </div>
        <MoveList cursor={cursor} lines={lines} />
        {hasLogs && <TraceLogs cursor={cursor} />}
      </div>
      <TraceTimeBar cursor={cursor} />
    </>
  )
}
