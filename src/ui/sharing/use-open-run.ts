import { useCallback, useState } from 'react'

import { readText } from '../../adapters/decode-text'
import type { Opened } from '../../debug/recording/shared-run'
import { addNotice } from '../../store/cluster-store'
import { useStores } from '../parts/stores'
import type { Stores } from '../parts/stores'
import { problemText } from '../parts/use-request'
import { openHistoryFile } from './history-file'
import { openScenarioLink } from './open-scenario'

/** A file, or the fragment of an address. */
type Source = File | string

interface Opening {
  /** The name of what is being opened, and the progress from 0 to 1. Null while nothing is. */
  readonly opening: { readonly name: string; readonly done: number } | null
  /** Returns whether the run was opened. If not, a notice says why. */
  readonly open: (source: Source) => Promise<boolean>
}

/** Opens shared runs at the moment at which they were shared. Scenario files open in the editor. */
export function useOpenRun(): Opening {
  const stores = useStores()
  const [opening, setOpening] = useState<Opening['opening']>(null)
  const open = useCallback(
    async (source: Source) => {
      const name = typeof source === 'string' ? 'the link' : source.name
      const onProgress = (done: number) => setOpening({ name, done })
      onProgress(0)
      try {
        if (typeof source !== 'string' && (await openScenarioIn(source, stores))) return true
        if (typeof source !== 'string' && (await openTraceIn(source))) return true
        if (typeof source !== 'string' && (await openHistoryFile(source))) return true
        const opened = await openAny(source, onProgress)
        return opened !== null && (await show(opened, stores))
      } catch (error) {
        addNotice(stores.clusterStore, problemText(error))
        return false
      } finally {
        setOpening(null)
      }
    },
    [stores],
  )
  return { opening, open }
}

/** Loads the code that reads runs only when it is needed. */
async function openAny(source: Source, onProgress: (done: number) => void): Promise<Opened | null> {
  const { openFile, openLink } = await import('../../debug/sharing/share-run')
  return typeof source === 'string' ? openLink(source, onProgress) : openFile(source, onProgress)
}

async function show(
  opened: Opened,
  { cluster, clusterStore, viewStore }: Stores,
): Promise<boolean> {
  if (opened.type === 'refused') {
    addNotice(clusterStore, opened.refusal)
    return false
  }
  const { run, complaints } = opened
  const { branch, beside } = await cluster.open(run)
  const compared = beside === null ? null : { a: branch, b: beside }
  // Compare needs a second branch, which this run doesn't have.
  const stage = run.stage === 'compare' && compared === null ? 'ring' : run.stage
  viewStore.setState({
    selection: run.selection,
    stage,
    mode: 'debug',
    trace: null,
    hasStarted: true,
  })
  if (compared !== null)
    viewStore.setState({ compared: run.beside?.isFirst ? swapped(compared) : compared })
  for (const complaint of complaints.concat(run.failure ?? [])) addNotice(clusterStore, complaint)
  return true
}

function swapped({ a, b }: { readonly a: string; readonly b: string }) {
  return { a: b, b: a }
}

/** Opens the file of a scenario, or a picture that contains one. Returns false if the file is something else. */
async function openScenarioIn(file: File, stores: Stores): Promise<boolean> {
  if (/\.raft(\.txt)?$/i.test(file.name)) {
    const { openScenarioFile } = await import('../../store/scenario-store')
    await openScenarioFile(file)
    stores.viewStore.setState({
      mode: 'debug',
      debugTab: 'scenario',
      trace: null,
      hasStarted: true,
    })
    return true
  }
  const { linkInPicture } = await import('../../debug/sharing/share-run')
  const link = await linkInPicture(file)
  if (link === null) return false
  stores.viewStore.setState({ trace: null })
  await openScenarioLink(link, stores)
  return true
}

/** Opens the trace of a foreign Raft, which may begin with other output. Returns false if the file is something else. */
async function openTraceIn(file: File): Promise<boolean> {
  const { looksLikeTrace } = await import('../../judge/reader')
  const ends = [file.slice(0, 1_000_000), file.slice(-1_000_000)]
  const texts = await Promise.all(ends.map((end) => readText(end).catch(() => '')))
  if (!texts.some(looksLikeTrace)) return false
  await (await import('../trace/trace-source')).openTraceFile(file)
  return true
}
