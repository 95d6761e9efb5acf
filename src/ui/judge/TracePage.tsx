import { useEffect, useRef, useState } from 'react'

import { inSlices } from '../../runtime/recording/in-slices'
import { readMapping, readTrace } from '../../judge/trace-run/read-trace'
import type { TraceRun } from '../../judge/trace-run/trace-run'
import { reasonOf } from '../../core/lib/reason-of'
import { formatRoute, type TracePage as TraceRoute } from '../../route'
import { PageBar } from '../controls/header/PageBar'
import { StoresContext, useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { CheckStart } from './CheckStart'
import styles from './Trace.module.css'
import { TraceScreen } from './TraceScreen'
import { loadTrace, saveTraceView, savedTraceView } from './trace-source'

interface TracePageProps {
  readonly route: TraceRoute
  /** Opens a trace or a history. */
  readonly onOpen: (file: File) => void
}

/**
 * The page of somebody else's Raft. Nothing below it gets the stores of the user's cluster, so no component can show or do
 * more than a `TraceRun` and its `Cursor` offer: one that asks for a world, a fork or a fault throws.
 */
export function TracePage({ route, onOpen }: TracePageProps) {
  const hasKeys = useFrameStore(useStores().viewStore, (view) => view.hasKeys)
  const picker = useRef<HTMLInputElement>(null)
  return (
    <StoresContext value={null}>
      <Trace
        key={formatRoute(route)}
        route={route}
        hasKeys={hasKeys}
        onOpen={onOpen}
        onPick={() => picker.current?.click()}
      />
      <input
        ref={picker}
        type="file"
        hidden
        aria-label="File to check"
        onChange={({ target }) => {
          const file = target.files?.[0]
          if (file !== undefined) onOpen(file)
          target.value = ''
        }}
      />
    </StoresContext>
  )
}

interface TraceProps extends TracePageProps {
  readonly hasKeys: boolean
  readonly onPick: () => void
}

function Trace({ route, hasKeys, onOpen, onPick }: TraceProps) {
  const [mapping, setMapping] = useState(() => savedTraceView().mapping ?? route.mapping ?? '')
  const loaded = useTrace(route, mapping)
  function applyMapping(text: string): void {
    saveTraceView({ mapping: text, event: null, stage: null })
    setMapping(text)
  }
  if (loaded.type === 'reading')
    return (
      <main className={styles.start}>
        <label>
          Reading the trace… <progress value={loaded.done} />
        </label>
      </main>
    )
  if (loaded.type === 'none') return <CheckStart problem={loaded.problem} {...{ onOpen, onPick }} />
  const [first] = loaded.run.steps
  if (first === undefined) {
    const problem = `Cannot be judged. ${loaded.run.verdict.problems.join(' ')}`
    return <CheckStart {...{ problem, onOpen, onPick }} />
  }
  return (
    <div className={styles.page}>
      <section className={styles.title} aria-label="File">
        <PageBar title={loaded.name}>
          <button type="button" onClick={onPick}>
            Open a file…
          </button>
        </PageBar>
      </section>
      <TraceScreen
        key={loaded.mapping}
        run={loaded.run}
        first={first}
        hasKeys={hasKeys}
        mapping={mapping}
        onMapping={applyMapping}
      />
    </div>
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
