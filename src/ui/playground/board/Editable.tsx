import { useEffect, useState, type ReactNode } from 'react'
import { useStore } from 'zustand'

import { savedInEntry } from '../../../playground/store/address'
import { linkOf } from '../../../route'
import { lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'

const BoardEditor = lazy(async () => (await import('./BoardEditor')).BoardEditor)

/** Shows the editor in the place of a run's screen while a board is edited. */
export function Editable({ children }: { readonly children: ReactNode }) {
  const { viewStore } = useStores()
  // Read at once, because the fields show this text.
  const text = useStore(viewStore, (state) => state.boardText)
  // The editor keeps its text in the history entry, where a reload and the browser's Back find it. That is read before
  // any effect, because an address may open the editor with another text, which would then replace it.
  const [saved] = useState(() => savedInEntry().board)
  useEffect(() => {
    if (saved?.link === linkOf(viewStore.getState().route))
      viewStore.setState({ boardText: saved.text })
  }, [viewStore, saved])
  return text === null ? children : <BoardEditor text={text} />
}
