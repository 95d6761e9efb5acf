import { grouped } from '../../../core/explain/words'
import { pageLimits } from '../../judge/trace-run/read-trace'
import { formatRoute, tracePage } from '../../../route'
import { useAsync } from '../../../ui/parts/use-async'
import { usePageTitle } from '../../../ui/parts/use-page-title'
import styles from './Trace.module.css'
import { pastedFile, storedTraces } from './trace-source'

/** The ways to bring one's own trace or history. */
export interface InputProps {
  /** The text in the box. */
  readonly text: string
  readonly onText: (text: string) => void
  readonly onOpen: (file: File) => void
  readonly onPick: () => void
}

interface CheckStartProps extends InputProps {
  /** Why the last file could not be shown. */
  readonly problem: string | null
}

/** The first page of Check: what a trace and a history are, a sample of each, and the ways to bring one's own. */
export function CheckStart({ problem, ...input }: CheckStartProps) {
  usePageTitle('Check')
  return (
    <main className={styles.start}>
      <div className={styles.prose}>
        {problem !== null && (
          <p role="alert" className={styles.problem}>
            {problem}
          </p>
        )}
        <h1>Check your own Raft</h1>
        <div className={styles.kinds}>
          <section>
            <h2>A trace</h2>
            <p>
              A trace lists the messages that your servers sent. The check finds the first one that
              Raft forbids, and the earlier lines that prove it.
            </p>
            <div className={styles.buttons}>
              <a className="btn" href={formatRoute(tracePage('sample'))}>
                Try a sample trace
              </a>
            </div>
          </section>
          <section>
            <h2>A history</h2>
            <p>
              A history lists what clients asked and were told, as Jepsen writes it. The check says
              whether one correct store could have given those answers.
            </p>
            <div className={styles.buttons}>
              <a className="btn" href={formatRoute(tracePage('history'))}>
                Try a sample history
              </a>
            </div>
          </section>
        </div>
        <OwnInput {...input} />
        <OpenedBefore />
        <HowToRecord />
      </div>
    </main>
  )
}

function OwnInput({ text, onText, onOpen, onPick }: InputProps) {
  const hasText = text.trim() !== ''
  return (
    <div className={styles.paste}>
      <label htmlFor="pasted">
        <b>Paste yours here</b>, drop its file on this page, or open it.
      </label>
      <textarea
        id="pasted"
        rows={4}
        spellCheck={false}
        value={text}
        onChange={({ target }) => onText(target.value)}
      />
      <div className={styles.buttons}>
        <button type="button" className={hasText ? 'btn' : 'btn ink'} onClick={onPick}>
          Open a file…
        </button>
        <button
          type="button"
          className={hasText ? 'btn ink' : 'btn'}
          disabled={!hasText}
          onClick={() => onOpen(pastedFile(text))}
        >
          Check the text
        </button>
      </div>
      <p className="muted">
        It stays in this browser. A trace may have up to {pageLimits.megabytes} MB and{' '}
        {grouped(pageLimits.lines)} lines.
      </p>
    </div>
  )
}

function OpenedBefore() {
  const stored = useAsync([], storedTraces) ?? []
  return (
    <>
      {stored.length > 0 && <h2>Opened before</h2>}
      {stored.map(({ id, name, at }) => (
        <a key={id} href={formatRoute(tracePage(id))}>
          <span translate="no">{name}</span>, {new Date(at).toLocaleString()}
        </a>
      ))}
    </>
  )
}

const example = `{"ev":"start","nodes":["a","b","c"],"compacts":false}
{"ev":"send","id":1,"src":"a","dest":"b","body":{"term":1,"lastLogIndex":0,"lastLogTerm":0}}
{"ev":"recv","id":1}
{"ev":"send","id":2,"re":1,"src":"b","dest":"a","body":{"term":1,"voteGranted":true}}`

function HowToRecord() {
  return (
    <>
      <h2>How to get a trace</h2>
      <p>
        <b>A Maelstrom node:</b> run{' '}
        <code>raft-playground test --no-snapshots --open -- ./my-node</code>
      </p>
      <p>
        <b>A course lab in Go:</b> add the recorder, as the project’s{' '}
        <code>docs/guide/your-own-raft.md</code> shows.
      </p>
      <p>
        <b>Any other Raft:</b> print a line of JSON when a message is sent, and one before it is
        delivered. Let all processes append to one file. Other output in between is skipped. If your
        Raft takes snapshots, leave out <code>compacts</code>.
      </p>
      <pre translate="no" tabIndex={0} role="group" aria-label="Example">
        {example}
      </pre>
    </>
  )
}
