import * as v from 'valibot'
import { createStore } from 'zustand/vanilla'

import { createLocalSettings } from '../../../runtime/adapters/settings-localstorage'

/** The pane on the right has two widths: one beside the ring, and one beside the views that need more room. */
export type PaneName = 'controls' | 'details' | 'narrowDetails' | 'logs'

const paneSchema = v.object({
  /** In pixels. Null: the size that the style sheet gives it. */
  size: v.nullable(v.pipe(v.number(), v.minValue(0), v.maxValue(10_000))),
  isFolded: v.boolean(),
})

export type Pane = v.InferOutput<typeof paneSchema>

export const defaultPane: Pane = { size: null, isFolded: false }

const settings = createLocalSettings('raft-panes', '')

/** The panes as the user left them in this browser. */
export const panesStore = createStore<Readonly<Record<PaneName, Pane>>>(() => ({
  controls: loadPane('controls'),
  details: loadPane('details'),
  narrowDetails: loadPane('narrowDetails'),
  logs: loadPane('logs'),
}))

export function setPane(name: PaneName, pane: Pane): void {
  panesStore.setState({ [name]: pane })
  settings.save(name, pane)
}

function loadPane(name: PaneName): Pane {
  return v.parse(v.fallback(paneSchema, defaultPane), settings.load(name))
}
