import { createStore } from 'zustand/vanilla'

import type { ViewStore } from '../../../playground/store/selection-store'

/** The file whose history is shown in a dialog. */
export const historyFileStore = createStore<{ readonly file: File | null }>(() => ({ file: null }))

export function openHistoryFile(file: File, view: ViewStore): void {
  historyFileStore.setState({ file })
  view.setState({ dialog: 'history' })
}
