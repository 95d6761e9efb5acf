import { useRef, useState } from 'react'

import { readText } from '../../../runtime/adapters/decode-text'
import { inSlices } from '../../../runtime/recording/in-slices'
import {
  checkTraceSize,
  pageLimits,
  readMapping,
  readTrace,
} from '../../judge/trace-run/read-trace'
import type { TraceRun, TraceStep } from '../../judge/trace-run/trace-run'
import { reasonOf } from '../../../core/lib/reason-of'
import { formatRoute, type TracePage } from '../../../route'
import { PresentButton } from '../../../ui/controls/header/Header'
import { PageBar } from '../../../ui/controls/header/PageBar'
import { FilePicker } from '../../../ui/parts/files/FilePicker'
import { useStores, type Stores } from '../../../ui/parts/stores'
import { useLastLoaded } from '../../../ui/parts/use-async'
import { useRequest } from '../../../ui/parts/use-request'
import { CheckStart, type InputProps } from './CheckStart'
import { HistoryScreen } from './HistoryScreen'
import styles from './Trace.module.css'
import { TraceScreen } from './TraceScreen'
import {
  drafts,
  isHistory,
  isRunOrScenario,
  loadFile,
  openInCheck,
  pastedText,
  saveTraceView,
  savedTraceView,
} from './trace-source'

interface CheckPageProps {
  readonly route: TracePage
  /** Opens a run or a scenario, which belong to another page. */
  readonly openElsewhere: (file: File, stores: Stores) => Promise<void>
}

/** The page of somebody else's Raft, from a trace or a history. */
export function CheckPage({ route, openElsewhere }: CheckPageProps) {
  const stores = useStores()
  const { run } = useRequest('notice')
  const onOpen = (file: File) =>
    run(async () => {
      // The draft of a run or a scenario stays, because the other page may store it later or fail to.
      if (await isRunOrScenario(file)) await openElsewhere(file, stores)
      else await openInCheck(file, stores.viewStore)
    })
  // The text outlives the box, so that it is still there after an error and after Back.
  const [text, setText] = useState(() => drafts.read('pasted') ?? '')
  function onText(typed: string): void {
    drafts.write('pasted', typed)
    setText(typed)
  }
  const picker = useRef<HTMLInputElement>(null)
  return (
    <>
      <CheckedFile
        key={formatRoute(route)}
        route={route}
        text={text}
        onText={onText}
        onPasted={(pasted) => setText((typed) => (typed === '' ? pasted : typed))}
        onOpen={onOpen}
        onPick={() => picker.current?.click()}
      />
      <FilePicker ref={picker} aria-label="File to check" onPick={onOpen} />
    </>
  )
}

interface CheckedFileProps extends InputProps {
  readonly route: TracePage
  readonly onPasted: (text: string) => void
}

function CheckedFile({ route, onPasted, ...input }: CheckedFileProps) {
  const [mapping, setMapping] = useState(() => savedTraceView().mapping ?? route.mapping ?? '')
  const loaded = useLoaded(route, mapping, onPasted)
  const [historyProblem, setHistoryProblem] = useState<string | null>(null)
  function applyMapping(text: string): void {
    saveTraceView({ mapping: text, event: null, stage: null })
    setMapping(text)
  }
  if (loaded.type === 'reading')
    return (
      <main className={styles.start}>
        <label>
          Reading the file… <progress value={loaded.done} />
        </label>
      </main>
    )
  if (loaded.type === 'none') return <CheckStart problem={loaded.problem} {...input} />
  if (historyProblem !== null) return <CheckStart problem={historyProblem} {...input} />
  return (
    <div className={styles.page} data-file={loaded.type}>
      <section
        className={styles.title}
        aria-label="File"
        data-untranslated={JSON.stringify([loaded.file.name])}
      >
        <PageBar title={loaded.file.name}>
          <button type="button" onClick={input.onPick}>
            Open a file…
          </button>
          <PresentButton />
        </PageBar>
      </section>
      {loaded.type === 'history' ? (
        <HistoryScreen file={loaded.file} onUnreadable={setHistoryProblem} />
      ) : (
        <TraceScreen
          key={loaded.mapping}
          run={loaded.run}
          first={loaded.first}
          address={formatRoute(route)}
          mapping={mapping}
          onMapping={applyMapping}
        />
      )}
    </div>
  )
}

type Loaded =
  | { readonly type: 'reading'; readonly done: number }
  | { readonly type: 'none'; readonly problem: string | null }
  | { readonly type: 'history'; readonly file: File }
  | {
      readonly type: 'trace'
      readonly file: File
      readonly run: TraceRun
      readonly first: TraceStep
      readonly mapping: string
    }

/** `onPasted` gets the text of a file that was pasted, to fill a box that a reload has emptied. */
function useLoaded(
  { id, file: address }: TracePage,
  mapping: string,
  onPasted: (text: string) => void,
): Loaded {
  async function load(onProgress: (done: number) => void): Promise<Loaded> {
    const file = await loadFile({ id, file: address })
    if (file === null) return { type: 'none', problem: null }
    const pasted = await pastedText(file)
    if (pasted !== null) onPasted(pasted)
    if (await isHistory(file)) return { type: 'history', file }
    checkTraceSize(file.size)
    const text = await readText(file, pageLimits.megabytes)
    const run = await inSlices(readTrace(text, readMapping(mapping)), onProgress)
    const [first] = run.steps
    if (first === undefined) throw new Error(`Cannot be judged. ${run.verdict.problems.join(' ')}`)
    return { type: 'trace', file, run, first, mapping }
  }
  const fail = (error: unknown): Loaded => ({ type: 'none', problem: reasonOf(error) })
  const loaded = useLastLoaded<Loaded>([id, address, mapping], (_, report) =>
    load((done) => report({ type: 'reading', done })).catch(fail),
  )
  return loaded?.value ?? { type: 'reading', done: 0 }
}
