import type { TracePage as TraceRoute } from '../../route'
import { readTextStart } from '../../runtime/adapters/decode-text'
import { TracePage } from '../judge/TracePage'
import { openTraceFile } from '../judge/trace-source'
import { useStores } from '../parts/stores'
import { useRequest } from '../parts/use-request'

/** Check takes a history or a trace. Any other text is read as a trace, whose reader says what is wrong with it. */
export function CheckPage({ route }: { readonly route: TraceRoute }) {
  const { viewStore } = useStores()
  const { run } = useRequest('notice')
  async function open(file: File): Promise<void> {
    const { kindOfInput, sniffLength } = await import('../../judge/input-kind')
    const start = await readTextStart(file, sniffLength).catch(() => '')
    if (kindOfInput(start) !== 'history') return openTraceFile(file, viewStore)
    const { openHistoryFile } = await import('./sharing/history-file')
    openHistoryFile(file, viewStore)
  }
  return <TracePage route={route} onOpen={(file) => run(() => open(file))} />
}
