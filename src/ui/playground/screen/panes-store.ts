import { createStore } from 'zustand/vanilla'

import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'

/** The pane on the right has two widths: one beside the ring, and one beside the views that need more room. */
export type PaneName = 'controls' | 'details' | 'narrowDetails' | 'logs'

export interface Pane {
  /** In pixels. Null: the size that the style sheet gives it. */
  readonly size: number | null
  readonly isFolded: boolean
}

export const defaultPane: Pane = { size: null, isFolded: false }

const stored = openStored(storageKeys.panes)

/** The panes as the user left them in this browser. An open tab keeps its own, since its window may have another size. */
export const panesStore = createStore<Readonly<Record<PaneName, Pane>>>(() => ({
  controls: loadPane('controls'),
  details: loadPane('details'),
  narrowDetails: loadPane('narrowDetails'),
  logs: loadPane('logs'),
}))

export function setPane(name: PaneName, change: Partial<Pane>): void {
  panesStore.setState((panes) => ({ [name]: { ...panes[name], ...change } }))
  stored.write(name, change)
}

function loadPane(name: PaneName): Pane {
  const { size = defaultPane.size, isFolded = defaultPane.isFolded } = stored.read(name) ?? {}
  return { size, isFolded }
}
