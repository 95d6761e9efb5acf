import { useEffect, useMemo, useRef, useState, type ComponentType } from 'react'

import { get } from '../../../core/lib/persistent-map'
import { leaderOf, serversOf } from '../../../core/world/queries'
import type { Selection } from '../../../playground/store/selection-store'
import type { DebugTab } from '../../../route'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { cardStore } from '../message-card/card-store'
import { SelectionPanel } from '../inspector/Inspector'
import styles from './Panels.module.css'

type PanelName = Exclude<DebugTab, 'story' | 'server'>

const parts: Readonly<Record<PanelName, ComponentType>> = {
  next: lazy(async () => (await import('../debugger/StepPanel')).StepPanel),
  breakpoints: lazy(async () => (await import('../debugger/StopWhen')).StopWhen),
  branches: lazy(async () => (await import('../debugger/BranchesSection')).BranchesSection),
  scenario: lazy(async () => (await import('../scenarios/ScenarioPanel')).ScenarioPanel),
  commands: lazy(async () => (await import('../sandbox/CommandsPanel')).CommandsPanel),
  outlook: lazy(async () => (await import('../outlook/OutlookPanel')).OutlookPanel),
  chaos: lazy(async () => (await import('../chaos/ChaosPanel')).ChaosPanel),
}

export function Panel({ name }: { readonly name: PanelName }) {
  const Part = parts[name]
  return (
    <div key={name} className={styles.beside}>
      <Region name="This panel">
        <Part />
      </Region>
    </div>
  )
}

export function Selected({ selection }: { readonly selection: Selection }) {
  const box = useRef<HTMLElement>(null)
  // A new selection begins at the top, with its name and its buttons, unless the user is going through its causes.
  useEffect(() => {
    if (document.activeElement?.closest('[data-causes]') == null) box.current?.scrollTo(0, 0)
  }, [selection])
  return (
    <section ref={box} className={styles.beside} aria-label="Inspector">
      <SelectionPanel selection={selection} />
    </section>
  )
}

/** The selected server. Without one it shows the server that led when the tab was opened, so that it stays through a crash. */
export function ShownServer() {
  const { clusterStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) =>
    selection?.type === 'server' ? selection.server : null,
  )
  const [first] = useState(() => {
    const { world } = clusterStore.getState()
    return world && leaderOf(world)
  })
  const usual = useFrameStore(clusterStore, ({ world }) => {
    const servers = serversOf(world)
    return servers.find((id) => id === first) ?? servers[0]
  })
  const server = selected ?? usual
  const selection = useMemo(() => server && ({ type: 'server', server } as const), [server])
  return selection && <Selected selection={selection} />
}

/** The selection, unless its card shows it already. */
export function usePanelSelection(): Selection | null {
  const { clusterStore, viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const view = useFrameStore(viewStore, (state) => state.stage)
  const card = useFrameStore(cardStore, (state) => state.id)
  const hasPanel = useFrameStore(clusterStore, ({ world }) => {
    if (world === null) return false
    if (selection?.type !== 'message' || view !== 'ring') return true
    // A message in flight will have its card in the next frame.
    return selection.id !== card && get(world.inFlight, selection.id) === undefined
  })
  return hasPanel ? selection : null
}
