import { useEffect } from 'react'

import type { EntryFate } from '../../../core/outlook/what-is-safe'
import { runBoard } from '../../../playground/board/run-board'
import type { Debugger } from '../../../playground/debug/debugger'
import { saveInEntry } from '../../../playground/store/address'
import { showWhatIf } from '../../../playground/store/what-if'
import { linkOf } from '../../../route'
import { holdMoment } from '../../actions/board-actions'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { playLoss } from '../outlook/play-loss'
import { useDraft, type Draft } from './use-draft'

interface Editor {
  readonly draft: Draft
  readonly isBusy: boolean
  readonly problem: string | null
  readonly close: () => void
  /** With an entry, it goes on to the run that loses it. */
  readonly runFromHere: (lost?: EntryFate) => void
}

/** The text with which each run's editor was last closed. */
const closedTexts = new WeakMap<Debugger, string>()

/** Keeps the run paused and the draft in the browser's history while a board is edited, and has the two ways out. */
export function useEditor(text: string): Editor {
  const stores = useStores()
  const { cluster, clusterStore, viewStore } = stores
  const source = useFrameStore(clusterStore, ({ world }) => world) ?? undefined
  const draft = useDraft(text, source, closedTexts.get(cluster))
  const { run, isBusy, problem } = useRequest()

  // After a reload, or a visit to another page, the run may play again.
  useEffect(() => run(() => holdMoment(stores)), [run, stores])

  useEffect(() => {
    saveInEntry({ board: { link: linkOf(viewStore.getState().route), text } })
  }, [viewStore, text])

  function close(): void {
    closedTexts.set(cluster, text)
    saveInEntry({ board: null })
    viewStore.setState({ boardText: null })
  }

  async function runFromHere(lost?: EntryFate): Promise<void> {
    await runBoard(cluster, draft.board, source)
    // A demo goes back to its frame if it is drawn before the new branch has its address.
    if (linkOf(viewStore.getState().route) !== null) {
      await stores.place?.untilSaving()
      showWhatIf(stores)
    }
    if (lost !== undefined) await playLoss(stores, lost)
    viewStore.setState({ selection: null, stage: 'ring' })
    close()
  }

  return { draft, isBusy, problem, close, runFromHere: (lost) => run(() => runFromHere(lost)) }
}
