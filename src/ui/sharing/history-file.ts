import { createStore } from 'zustand/vanilla'

import { readText } from '../../adapters/decode-text'
import { looksLikeHistory, sniffLength } from '../../check/formats/detect-history'
import type { ViewStore } from '../../store/selection-store'

/** The file whose history is shown in a dialog. */
export const historyFileStore = createStore<{ readonly file: File | null }>(() => ({ file: null }))

/** Returns false if the file is something else. */
export async function openHistoryFile(file: File, view: ViewStore): Promise<boolean> {
  const head = await readText(file.slice(0, sniffLength)).catch(() => '')
  const isHistory = looksLikeHistory(head) || /\.edn$/i.test(file.name)
  if (!isHistory) return false
  historyFileStore.setState({ file })
  view.setState({ dialog: 'history' })
  return true
}
