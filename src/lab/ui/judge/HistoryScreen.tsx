import { useEffect, useState } from 'react'

import {
  describeCalls,
  headlineOf,
  sentenceWithAdvice,
} from '../../../linearizability/explain-history'
import type { CheckProgress } from '../../../runtime/cluster/live/checker-service'
import { explainFileInWorker } from '../../../runtime/cluster/live/checker-thread'
import { reasonOf } from '../../../core/lib/reason-of'
import { formatRoute, tracePage } from '../../../route'
import { useAsync } from '../../../ui/parts/use-async'
import { useSpoken } from '../../../ui/parts/use-spoken'
import { HistoryPanel } from '../../../ui/picture/history/HistoryPanel'
import { useIsPresenting } from '../../../ui/playground/present/use-full-screen'
import { StopPresenting } from '../../../ui/playground/screen/StopPresenting'
import { Presentation, usePageKeys } from './Presentation'
import styles from './Trace.module.css'

interface HistoryScreenProps {
  readonly file: File
  /** Gets the reason if the file itself is refused, and not only a first value. */
  readonly onUnreadable: (problem: string) => void
}

/** Judges and draws a history from a file. */
export function HistoryScreen({ file, onUnreadable }: HistoryScreenProps) {
  const [initial, setInitial] = useState('')
  const [progress, setProgress] = useState<CheckProgress>({ activity: 'Reading', percent: 0 })
  const result = useAsync([file, initial], (signal) =>
    explainFileInWorker(file, initial || undefined, setProgress, signal).catch(reasonOf),
  )
  useEffect(() => {
    if (typeof result === 'string' && initial === '') onUnreadable(result)
  }, [result, initial, onUnreadable])
  const history = typeof result === 'object' ? result : null
  useSpoken(history === null ? '' : headlineOf(history) + sentenceWithAdvice(history, 'page'))
  usePageKeys()
  const body =
    result === undefined ? (
      <div className={styles.buttons}>
        <label>
          {progress.activity}… <progress max={100} value={progress.percent} />
        </label>
        <a className="btn" href={formatRoute(tracePage())}>
          Cancel
        </a>
      </div>
    ) : typeof result === 'string' ? (
      <p role="alert" className={styles.problem}>
        {result}
      </p>
    ) : (
      <HistoryPanel history={result} note={`${describeCalls(result)}. Checked in this browser.`} />
    )
  if (useIsPresenting())
    return (
      <Presentation>
        <main className={styles.history}>
          {body}
          <StopPresenting />
        </main>
      </Presentation>
    )
  return (
    <main className={styles.history}>
      {body}
      {(initial !== '' || (history !== null && history.contradiction.length > 0)) && (
        <FirstValue value={initial} onChange={setInitial} />
      )}
    </main>
  )
}

interface FirstValueProps {
  readonly value: string
  readonly onChange: (value: string) => void
}

/** A history doesn't tell what its keys held before it began. */
function FirstValue({ value, onChange }: FirstValueProps) {
  return (
    <form
      className={styles.firstValue}
      action={(data) => onChange((data.get('value') as string).trim())}
    >
      <label className="wrapping-row">
        First value of every key
        <input className="field" name="value" defaultValue={value} placeholder="absent" />
      </label>
      <button type="submit" className="btn">
        Check again
      </button>
    </form>
  )
}
