import { useEffect, useState } from 'react'

import {
  describeCalls,
  headlineOf,
  sentenceWithAdvice,
  type ExplainedHistory,
} from '../../../judge/linearizability/explain-history'
import type { CheckProgress } from '../../../runtime/cluster/live/checker-service'
import { explainFileInWorker } from '../../../runtime/cluster/live/checker-thread'
import { reasonOf } from '../../../core/lib/reason-of'
import { Dialog } from '../../parts/Dialog'
import { Problem } from '../../parts/Section'
import { useSpoken } from '../../parts/use-spoken'
import styles from './History.module.css'
import { HistoryPanel } from './HistoryPanel'

interface HistoryDialogProps {
  readonly file: File
  readonly onClose: () => void
}

interface Done {
  readonly file: File
  readonly initial: string
  readonly result: ExplainedHistory | string
}

/** Judges and draws a history from a file. It knows nothing of the user's cluster. */
export function HistoryDialog({ file, onClose }: HistoryDialogProps) {
  const [progress, setProgress] = useState<CheckProgress>({ activity: 'Reading', percent: 0 })
  const [done, setDone] = useState<Done | null>(null)
  const [typed, setTyped] = useState<{ file: File; initial: string } | null>(null)
  const initial = typed?.file === file ? typed.initial : ''
  useEffect(() => {
    const controller = new AbortController()
    void explainFileInWorker(file, initial || undefined, setProgress, controller.signal)
      .catch(reasonOf)
      .then((result) => controller.signal.aborted || setDone({ file, initial, result }))
    return () => controller.abort()
  }, [file, initial])
  const result = done?.file === file && done.initial === initial ? done.result : null
  const history = typeof result === 'string' ? null : result
  useSpoken(history === null ? '' : headlineOf(history) + sentenceWithAdvice(history, 'page'))
  return (
    <div className={styles.file}>
      <Dialog title={file.name} isOpen onClose={onClose}>
        {result === null ? (
          <div className={styles.progress}>
            <label>
              {progress.activity}…
              <progress max={100} value={progress.percent} />
            </label>
            <button type="button" className="btn" onClick={onClose}>
              Cancel
            </button>
          </div>
        ) : typeof result === 'string' ? (
          <Problem text={result} />
        ) : (
          <HistoryPanel
            history={result}
            note={`${describeCalls(result)}. Checked in this browser.`}
          />
        )}
        {(initial !== '' || (history !== null && history.contradiction.length > 0)) && (
          <FirstValue value={initial} onChange={(text) => setTyped({ file, initial: text })} />
        )}
      </Dialog>
    </div>
  )
}

interface FirstValueProps {
  readonly value: string
  readonly onChange: (value: string) => void
}

/** A history doesn't tell what its keys held before it began. */
function FirstValue({ value, onChange }: FirstValueProps) {
  const [draft, setDraft] = useState(value)
  return (
    <form
      className={styles.firstValue}
      onSubmit={(event) => {
        event.preventDefault()
        onChange(draft.trim())
      }}
    >
      <label>
        First value of every key
        <input
          value={draft}
          placeholder="absent"
          onChange={({ target }) => setDraft(target.value)}
        />
      </label>
      <button type="submit" className="btn">
        Check again
      </button>
    </form>
  )
}
