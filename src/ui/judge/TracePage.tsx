import { useEffect, useRef, useState } from 'react'

import type { KeptBranch } from '../../runtime/adapters/branches-indexeddb'
import { inSlices } from '../../playground/debug/recording/in-slices'
import { pageLimits, readMapping, readTrace } from '../../judge/trace-run/read-trace'
import type { TraceRun } from '../../judge/trace-run/trace-run'
import { grouped } from '../../core/explain/words'
import { reasonOf } from '../../core/lib/reason-of'
import { debugPage, formatRoute, tracePage, type TracePage as TraceRoute } from '../../route'
import headerStyles from '../controls/header/Header.module.css'
import { Logo } from '../parts/Icon'
import { StoresContext, useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRequest } from '../parts/use-request'
import styles from './Trace.module.css'
import { TraceScreen } from './TraceScreen'
import {
  loadTrace,
  openTraceFile,
  saveTraceView,
  savedTraceView,
  storedTraces,
} from './trace-source'

/**
 * The page of somebody else's Raft. Nothing below it gets the stores of the user's cluster, so no component can show or do
 * more than a `TraceRun` and its `Cursor` offer: one that asks for a world, a fork or a fault throws.
 */
export function TracePage({ route }: { readonly route: TraceRoute }) {
  const { viewStore } = useStores()
  const { run } = useRequest('notice')
  const hasKeys = useFrameStore(viewStore, (view) => view.hasKeys)
  const picker = useRef<HTMLInputElement>(null)
  return (
    <StoresContext value={null}>
      <Trace
        key={formatRoute(route)}
        route={route}
        hasKeys={hasKeys}
        onPick={() => picker.current?.click()}
      />
      <input
        ref={picker}
        type="file"
        hidden
        aria-label="Trace to open"
        onChange={({ target }) => {
          const file = target.files?.[0]
          if (file !== undefined) run(() => openTraceFile(file, viewStore))
          target.value = ''
        }}
      />
    </StoresContext>
  )
}

interface TraceProps {
  readonly route: TraceRoute
  readonly hasKeys: boolean
  readonly onPick: () => void
}

function Trace({ route, hasKeys, onPick }: TraceProps) {
  const [mapping, setMapping] = useState(() => savedTraceView().mapping ?? route.mapping ?? '')
  const loaded = useTrace(route, mapping)
  const [first] = loaded.type === 'open' ? loaded.run.steps : []
  function applyMapping(text: string): void {
    saveTraceView({ mapping: text, event: null, stage: null })
    setMapping(text)
  }
  return (
    <>
      <header className={`${headerStyles.header} ${styles.header}`}>
        <Logo />
        <h1>{loaded.type === 'open' ? loaded.name : 'Raft playground'}</h1>
        {first !== undefined && (
          <button type="button" className="btn" onClick={onPick}>
            Open a trace…
          </button>
        )}
        <a className="btn" href={formatRoute(debugPage())} title="Back to your cluster">
          Close
        </a>
      </header>
      {loaded.type === 'open' && first !== undefined ? (
        <TraceScreen
          key={loaded.mapping}
          run={loaded.run}
          first={first}
          hasKeys={hasKeys}
          mapping={mapping}
          onMapping={applyMapping}
        />
      ) : (
        <main className={styles.start}>
          {loaded.type === 'reading' ? (
            <label>
              Reading the trace… <progress value={loaded.done} />
            </label>
          ) : (
            <Invitation
              onPick={onPick}
              problem={
                loaded.type === 'open'
                  ? `Cannot be judged. ${loaded.run.verdict.problems.join(' ')}`
                  : loaded.problem
              }
            />
          )}
        </main>
      )}
    </>
  )
}

type Loaded =
  | { readonly type: 'reading'; readonly done: number }
  | { readonly type: 'none'; readonly problem: string | null }
  | {
      readonly type: 'open'
      readonly name: string
      readonly run: TraceRun
      readonly mapping: string
    }

function useTrace({ id, file }: TraceRoute, mapping: string): Loaded {
  const [loaded, setLoaded] = useState<Loaded>({ type: 'reading', done: 0 })
  useEffect(() => {
    const controller = new AbortController()
    function onProgress(done: number): void {
      controller.signal.throwIfAborted()
      setLoaded({ type: 'reading', done })
    }
    async function load(): Promise<Loaded> {
      const source = await loadTrace({ id, file })
      if (source === null) return { type: 'none', problem: null }
      const run = await inSlices(readTrace(source.text, readMapping(mapping)), onProgress)
      return { type: 'open', name: source.name, run, mapping }
    }
    void load()
      .catch((error: unknown): Loaded => ({ type: 'none', problem: reasonOf(error) }))
      .then((result) => controller.signal.aborted || setLoaded(result))
    return () => controller.abort()
  }, [id, file, mapping])
  return loaded
}

const example = `{"ev":"start","nodes":["a","b","c"]}
{"ev":"send","id":1,"src":"a","dest":"b","body":{"term":1,"lastLogIndex":0,"lastLogTerm":0}}
{"ev":"recv","id":1}
{"ev":"send","id":2,"re":1,"src":"b","dest":"a","body":{"term":1,"voteGranted":true}}`

function Invitation({
  problem,
  onPick,
}: {
  readonly problem: string | null
  readonly onPick: () => void
}) {
  const [stored, setStored] = useState<readonly KeptBranch[]>([])
  useEffect(() => void storedTraces().then(setStored), [])
  return (
    <div className={styles.prose}>
      {problem !== null && (
        <p role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
      <h2 className={styles.headline}>Open your own Raft’s trace</h2>
      <p>
        A trace lists the messages that your servers sent. This page looks for the first one that
        the rules of Raft forbid, and shows the earlier lines that prove it.
      </p>
      <div className={styles.buttons}>
        <button type="button" className="btn ink" onClick={onPick}>
          Open a trace…
        </button>
        <a className="btn" href={formatRoute(tracePage('sample'))}>
          Try the sample
        </a>
      </div>
      <p className="muted">
        Or drop the file here: up to {pageLimits.megabytes} MB and {grouped(pageLimits.lines)}{' '}
        lines. It stays in this browser.
      </p>
      {stored.length > 0 && <h3>Opened before</h3>}
      {stored.map(({ id, name, at }) => (
        <a key={id} href={formatRoute(tracePage(id))}>
          {name}, {new Date(at).toLocaleString()}
        </a>
      ))}
      <h3>How to get a trace</h3>
      <p>
        <b>A Maelstrom node:</b> run <code>raft-playground test --open -- ./my-node</code>
      </p>
      <p>
        <b>A course lab in Go:</b> add the recorder, as the project’s{' '}
        <code>docs/guide/your-own-raft.md</code> shows.
      </p>
      <p>
        <b>Any other Raft:</b> print a line of JSON when a message is sent, and one before it is
        delivered. Other output in between is skipped.
      </p>
      <pre tabIndex={0} role="group" aria-label="Example">
        {example}
      </pre>
    </div>
  )
}
