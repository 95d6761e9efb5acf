import { useEffect, useState } from 'react'

import type { ExplainedHistory } from '../../check/linearizability/explain-history'
import type { CheckProgress } from '../../cluster/live/checker-service'
import { explainFileInWorker } from '../../cluster/live/checker-thread'
import { count } from '../../explain/words'
import { reasonOf } from '../../lib/reason-of'
import { Dialog } from '../parts/Dialog'
import { Problem } from '../parts/Section'
import { useSpoken } from '../parts/use-spoken'
import styles from './History.module.css'
import { HistoryPanel } from './HistoryPanel'

interface HistoryDialogProps {
  readonly file: File
  readonly onClose: () => void
}

/** Judges and draws a history from a file. It knows nothing of the user's cluster. */
export function HistoryDialog({ file, onClose }: HistoryDialogProps) {
  const [progress, setProgress] = useState<CheckProgress>({ activity: 'Reading', percent: 0 })
  const [done, setDone] = useState<{ file: File; result: ExplainedHistory | string } | null>(null)
  useEffect(() => {
    const controller = new AbortController()
    void explainFileInWorker(file, setProgress, controller.signal)
      .catch(reasonOf)
      .then((result) => controller.signal.aborted || setDone({ file, result }))
    return () => controller.abort()
  }, [file])
  const result = done?.file === file ? done.result : null
  useSpoken(typeof result === 'string' ? '' : (result?.sentence ?? ''))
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
            note={`${count(result.operations.length, 'operation')}, checked in this browser.`}
          />
        )}
      </Dialog>
    </div>
  )
}
