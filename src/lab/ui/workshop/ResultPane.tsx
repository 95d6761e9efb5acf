import { useState, type ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import { lessonLink } from '../../../route'
import { defaultSeeds } from '../../workshop/protocol'
import { Icon } from '../../../ui/parts/Icon'
import traceStyles from '../judge/Trace.module.css'
import { TraceLogs } from '../judge/TraceLogs'
import { termsInTrace } from '../judge/trace-logs'
import { TermColours } from '../../../ui/parts/TermColours'
import { useIsPresenting } from '../../../ui/playground/present/use-full-screen'
import { TracePresent } from '../judge/TracePresent'
import { TraceTimeBar } from '../judge/TraceTimeBar'
import { TraceViews, type ViewName } from '../judge/TraceViews'
import { CodeLine, MoveList } from './MoveList'
import { Bullets } from './Reference'
import styles from './Workshop.module.css'
import type { MoveCursor } from './move-cursor'
import type { Pass, RunState } from './runs'
import { addressOf, tasks, type TaskCode } from './tasks'

const stateIcons = { passed: 'ok', failed: 'bad', none: 'warn' } as const

interface ResultPaneProps extends TaskCode, Pick<RunState, 'progress' | 'result'> {
  readonly cursor: MoveCursor | null
  /** Shown below the verdict. */
  readonly children?: ReactNode
}

/** Shows the progress of a search, and then its verdict with the run that failed. */
export function ResultPane({ task, text, progress, result, cursor, children }: ResultPaneProps) {
  if (progress !== null) return <Searching {...progress} />
  if (result === null)
    return (
      <p className={styles.verdict}>
        Press Run to try this code on up to {seedCount} clusters that lose and delay messages.
      </p>
    )
  const isStale = result.code !== text
  const next = tasks[tasks.indexOf(task) + 1]
  return (
    <>
      <section className={`${traceStyles.prose} ${styles.verdict}`} aria-label="Verdict">
        <h2
          className={styles.headline}
          data-state={isStale ? 'stale' : result.state}
          data-testid="workshop-verdict"
        >
          <Icon name={stateIcons[result.state]} />
          {result.title}
          {isStale && <small>Before your last edit. Run it again.</small>}
        </h2>
        {cursor === null ? (
          <p>
            {result.text} <CodeLine line={result.codeLine} />
          </p>
        ) : (
          <Mistake cursor={cursor} showsCause={task.part !== 'fix'} />
        )}
        {result.pass !== undefined && <PassDetails {...result.pass} />}
        {result.state === 'passed' && !isStale && next !== undefined && (
          <div className={traceStyles.buttons}>
            <a className="btn" href={addressOf(next.name)}>
              Next: {next.title}
            </a>
          </div>
        )}
      </section>
      {children}
      {cursor !== null && <FailedRun cursor={cursor} hasLogs={task.stage > 1} />}
    </>
  )
}

interface MistakeProps {
  readonly cursor: MoveCursor
  readonly showsCause: boolean
}

/** What went wrong and in which line, the harm that it did, and the rule. */
function Mistake({ cursor: { failure, scale, goTo }, showsCause }: MistakeProps) {
  const { text, moves, codeLine, harm, why } = failure
  const moveButton = (move: number, words: string) => (
    <button type="button" className={styles.moveLink} onClick={() => goTo(scale.eventOf(move))}>
      {words}
    </button>
  )
  return (
    <>
      <p>
        {moveButton(moves, `Move ${moves}`)}: {text} <CodeLine line={codeLine} />
      </p>
      {harm !== null && (
        <p>
          {moveButton(
            harm.move,
            harm.move === moves ? 'In the same move' : `Later, in move ${harm.move}`,
          )}
          : {harm.text}
        </p>
      )}
      {why !== null && (
        <details className={styles.why}>
          <summary>Why this is wrong</summary>
          <p>
            {why.statement} <span className="muted">({why.section})</span>
          </p>
          {showsCause && (
            <p>
              <b>Usual cause:</b> {why.cause}
            </p>
          )}
          <a href={lessonLink(why.lesson)}>See the lesson on this rule</a>
        </details>
      )}
    </>
  )
}

function PassDetails({ notes, missed, reached }: Pass) {
  return (
    <>
      {notes.length > 0 && (
        <>
          <h3>Safe, but not as in Figure 2</h3>
          <ul className={styles.bullets} aria-label="Notes">
            {notes.map(({ text, codeLine }) => (
              <li key={text}>
                {text} <CodeLine line={codeLine} />
              </li>
            ))}
          </ul>
        </>
      )}
      {missed.length > 0 && (
        <>
          <h3>Never reached, so not tested</h3>
          <Bullets items={missed} label="Never reached" />
        </>
      )}
      {reached.length > 0 && (
        <details>
          <summary>Reached {count(reached.length, 'situation')}</summary>
          <Bullets items={reached} />
        </details>
      )}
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

interface FailedRunProps {
  readonly cursor: MoveCursor
  readonly hasLogs: boolean
}

function FailedRun({ cursor, hasLogs }: FailedRunProps) {
  const [view, setView] = useState<ViewName>('ring')
  const views = <TraceViews cursor={cursor} view={view} onChoose={setView} hasRows={hasLogs} />
  const logs = hasLogs && <TraceLogs cursor={cursor} />
  const isPresenting = useIsPresenting()
  return (
    <TermColours terms={termsInTrace(cursor)}>
      {isPresenting ? (
        <TracePresent {...{ cursor, views, logs }} finding={cursor.failure.text} />
      ) : (
        <>
          <div className={styles.failure} data-view={view}>
            <div className={`${traceStyles.main} ${styles.picture}`}>{views}</div>
            <MoveList cursor={cursor} />
            {logs}
          </div>
          <TraceTimeBar cursor={cursor} />
        </>
      )}
    </TermColours>
  )
}
