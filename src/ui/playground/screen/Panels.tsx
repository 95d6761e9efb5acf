import { useEffect, useRef, type ComponentType } from 'react'

import { peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import type { World } from '../../../core/world/world'
import { listedBranches } from '../../../playground/debug/branches/branch-list'
import { chaosStoreOf } from '../../../playground/store/chaos-store'
import { panelOf } from '../../../playground/store/navigate'
import type { Selection } from '../../../playground/store/selection-store'
import type { DebugTab } from '../../../route'
import type { StageView } from '../../../runtime/recording/shared-run'
import { showPanel } from '../../actions/page-actions'
import { Region, lazy } from '../../parts/Region'
import { Tabs } from '../../parts/Tabs'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { cardStore } from '../../picture/message-card/card-store'
import { SelectionPanel } from '../inspector/Inspector'
import { LinkTitle } from '../sharing/LinkTitle'
import { StoryList } from '../story/StoryList'
import styles from './Panels.module.css'

const parts: Readonly<Record<Exclude<DebugTab, 'story'>, ComponentType>> = {
  next: lazy(async () => (await import('../debugger/NextSection')).NextSection),
  breakpoints: lazy(async () => (await import('../debugger/StopWhen')).StopWhen),
  branches: lazy(async () => (await import('../debugger/BranchesSection')).BranchesSection),
  scenario: lazy(async () => (await import('../scenarios/ScenarioPanel')).ScenarioPanel),
  commands: lazy(async () => (await import('../sandbox/CommandsPanel')).CommandsPanel),
  chaos: lazy(async () => (await import('../chaos/ChaosPanel')).ChaosPanel),
}

/** The story, and beside it one more panel: the selection, or the one whose tab the user chose. */
export function Panels({ className }: { readonly className: string | undefined }) {
  const { cluster, viewStore } = useStores()
  const panel = useFrameStore(viewStore, ({ route }) => panelOf(route))
  const hasChaos = useFrameStore(chaosStoreOf(cluster), ({ report }) => report !== null)
  const selection = usePanelSelection()
  const behind = useFrameStore(viewStore, (state) => state.selectionBehind)
  const inFront = selection === behind ? null : selection
  const front = inFront === null ? panel : 'selection'
  const Part = front === 'story' || front === 'selection' ? null : parts[front]
  const tabs = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const list = tabs.current?.querySelector('[role=tablist]')
    // A tap on a server must not scroll the logs under the ring.
    if (front === 'story' || front === 'selection')
      list?.scrollTo({ left: front === 'story' ? 0 : list.scrollWidth })
    else
      list?.querySelector(`#tab-${front}`)?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [front])
  function choose(tab: Tab['id']): void {
    if (tab === 'selection') viewStore.setState({ selectionBehind: null })
    else showPanel(viewStore, tab)
    // On a phone, only the tabs are in view at first.
    tabs.current?.parentElement?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <aside className={`${className} ${styles.panels}`} aria-label="Panels">
      <h2 className="vh">The story and the panels</h2>
      <div ref={tabs} className={styles.bar}>
        <Tabs
          name="tab"
          label="Panels"
          className={styles.tabs}
          tabs={tabsOf(panel, selection, hasChaos)}
          chosen={front}
          onChoose={choose}
        />
        <ViewMenu />
      </div>
      <div
        id="tab-panel"
        role="tabpanel"
        aria-labelledby={`tab-${front}`}
        className={styles.body}
        data-tab={front}
        data-beside={front !== 'story'}
      >
        <div className={styles.story}>
          <LinkTitle className={styles.linkTitle} />
          <Region name="The story">
            <StoryList />
          </Region>
        </div>
        {inFront !== null && <Selected selection={inFront} />}
        {Part !== null && (
          <div key={front} className={styles.beside}>
            <Region name="This panel">
              <Part />
            </Region>
          </div>
        )}
      </div>
    </aside>
  )
}

function Selected({ selection }: { readonly selection: Selection }) {
  const box = useRef<HTMLElement>(null)
  // A new selection begins at the top, with its name and its buttons.
  useEffect(() => {
    box.current?.scrollTo(0, 0)
  }, [selection])
  return (
    <section
      ref={box}
      className={styles.beside}
      aria-label="Inspector"
      data-selection={selection.type}
    >
      <SelectionPanel selection={selection} />
    </section>
  )
}

/** The selection, unless its card on the stage shows it already. */
function usePanelSelection(): Selection | null {
  const { clusterStore, viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const view = useFrameStore(viewStore, (state) => state.stage)
  const card = useFrameStore(cardStore, (state) => state.id)
  const hasPanel = useFrameStore(
    clusterStore,
    ({ world }) => world !== null && !hasOwnCard(selection, { world, view, card }),
  )
  return hasPanel ? selection : null
}

const viewWords: Readonly<Record<StageView, string>> = {
  ring: 'Ring',
  space: 'Space-time',
  history: 'History',
  compare: 'Compare',
}
const views: readonly StageView[] = ['ring', 'space', 'history', 'compare']

/** Chooses what the stage shows. */
function ViewMenu() {
  const { debugStore, viewStore } = useStores()
  const shown = useFrameStore(viewStore, (state) => state.stage)
  const hasBranches = useFrameStore(debugStore, (state) => listedBranches(state).length > 1)
  return (
    <MenuButton name="View" text={viewWords[shown]}>
      {views.map((view) => (
        <MenuItem
          key={view}
          label={viewWords[view]}
          isChosen={view === shown}
          whyNot={view === 'compare' && !hasBranches ? 'Compare needs two branches.' : null}
          onChoose={() => viewStore.setState({ stage: view })}
        />
      ))}
    </MenuButton>
  )
}

interface Tab {
  readonly id: DebugTab | 'selection'
  readonly words: string
}

/** The tabs above the panels. Those of the commands, of chaos and of the selection come when they are needed. */
function tabsOf(panel: DebugTab, selection: Selection | null, hasChaos: boolean): Tab[] {
  const tabs: Tab[] = [
    { id: 'story', words: 'Story' },
    { id: 'next', words: 'Next events' },
    { id: 'breakpoints', words: 'Breakpoints' },
    { id: 'branches', words: 'Branches' },
    { id: 'scenario', words: 'Scenario' },
  ]
  if (panel === 'commands') tabs.push({ id: 'commands', words: 'Commands' })
  if (panel === 'chaos' || hasChaos) tabs.push({ id: 'chaos', words: 'Chaos' })
  if (selection !== null) tabs.push({ id: 'selection', words: nameOf(selection) })
  return tabs
}

function nameOf(selection: Selection): string {
  switch (selection.type) {
    case 'server':
      return selection.server
    case 'client':
      return peerName(selection.client)
    case 'link':
      return 'Link'
    case 'message':
      return 'Message'
    case 'entry':
      return 'Entry'
    case 'event':
      return 'Event'
  }
}

interface Picture {
  readonly world: World
  readonly view: StageView
  /** The message whose card is open. */
  readonly card: MessageId | null
}

/** Whether the selection is a message that has its card on the ring, or will have it in the next frame. */
function hasOwnCard(selection: Selection | null, { world, view, card }: Picture): boolean {
  if (selection?.type !== 'message' || view !== 'ring') return false
  return selection.id === card || get(world.inFlight, selection.id) !== undefined
}
