import type { EditorView } from '@codemirror/view'

import { count } from '../../../core/explain/words'
import type { ScenarioError } from '../../../runtime/scenario/language/reading'
import type { SteppedState } from '../../../runtime/scenario/run/stepped-scenario'
import { goToPlace } from '../../parts/editor/text-editor'
import styles from './Scenario.module.css'

/** The most lines of a transcript that are shown. */
const mostLines = 200
/** The most mistakes that are shown. */
const mostComplaints = 50

export interface ComplaintsProps {
  readonly title: string
  readonly complaints: readonly ScenarioError[]
  readonly editor: EditorView | null
}

/** The mistakes by line. A click on one goes to its place in the text. */
export function Complaints({ title, complaints, editor }: ComplaintsProps) {
  if (complaints.length === 0) return null
  return (
    <section className={styles.complaints} aria-label={title}>
      <ul>
        {complaints.slice(0, mostComplaints).map(({ line, column, sentence }) => (
          <li key={`${line}:${column}`}>
            <button type="button" onClick={() => editor && goToPlace(editor, line, column)}>
              Line {line}
            </button>
            <span>{sentence}</span>
          </li>
        ))}
      </ul>
      {complaints.length > mostComplaints && (
        <p className="kicker">And {complaints.length - mostComplaints} more.</p>
      )}
    </section>
  )
}

/** What each line of the scenario led to, the latest first. */
export function Transcript({ run }: { readonly run: SteppedState }) {
  const { lines } = run
  const hidden = Math.max(0, lines.length - mostLines)
  return (
    <section className={styles.transcript} aria-label="Results">
      <ol tabIndex={0} aria-label="Results by line, newest first">
        {lines
          .slice(hidden)
          .toReversed()
          .map(({ number, text, says }) => (
            <li key={number}>
              <code>{text}</code>
              {says.map((sentence, i) => (
                <p key={i}>{sentence}</p>
              ))}
            </li>
          ))}
      </ol>
      {hidden > 0 && <p>{count(hidden, 'line')} before these.</p>}
    </section>
  )
}
