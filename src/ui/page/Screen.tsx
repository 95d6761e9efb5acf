import { useEffect } from 'react'

import type { StageView } from '../../debug/recording/shared-run'
import { healthOf } from '../../store/health-store'
import type { PhoneTab } from '../../store/selection-store'
import { CommandBar } from '../actions/CommandBar'
import { useShortcuts } from '../actions/use-shortcuts'
import { Feed } from '../feed/Feed'
import { HealthContext } from '../inspector/HealthSection'
import { Inspector } from '../inspector/Inspector'
import { LogGrid } from '../logs/LogGrid'
import { Region, lazy } from '../parts/Region'
import { Tabs } from '../parts/Tabs'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useMedia, useFrame } from '../parts/use-media'
import type { Frame } from '../parts/use-media'
import { Controls } from '../sandbox/Sandbox'
import { Stage } from '../stage/Stage'
import { Transport } from '../time/Transport'
import { Headline, ModeSwitch } from './HeaderState'
import styles from './Screen.module.css'

const DebugPanel = lazy(async () => ({
  default: (await import('../debugger/DebugPanel')).DebugPanel,
}))
const SpaceTime = lazy(async () => ({
  default: (await import('../space-time/SpaceTime')).SpaceTime,
}))
const HistoryView = lazy(async () => ({
  default: (await import('../history/HistoryView')).HistoryView,
}))
const CompareView = lazy(async () => ({
  default: (await import('../compare/CompareView')).CompareView,
}))

/** The cluster and its panels. If there is no room for all of them, the user chooses one by tabs. */
export function Screen() {
  const { cluster, viewStore } = useStores()
  const stage = useFrameStore(viewStore, (state) => state.stage)
  const isDebug = useFrameStore(viewStore, (state) => state.mode === 'debug')
  const frame = useFrame()
  useShortcuts()
  const isLow = useMedia('(max-height: 799px)')
  // A phone in landscape: the stage gets the full height.
  const isFlat = useMedia('(max-height: 499px)') && frame === 'middle'
  const isTight = frame === 'phone' || isFlat
  const isNarrow = useMedia('(max-width: 767px)')
  const hasRoom = frame === 'wide' || (frame === 'middle' && !isLow)
  return (
    <HealthContext value={healthOf(cluster)}>
      {frame === 'wide' && (
        <aside className={styles.left} aria-label="Controls">
          <LeftPanel />
        </aside>
      )}
      <main className={styles.main} data-frame={frame} data-shows="servers">
        <h1 className="vh">Raft playground</h1>
        {frame !== 'phone' && (
          <div className={styles.bar}>
            <Region name="The heading" isSmall>
              <Headline />
            </Region>
            {!isNarrow && <StageSwitch />}
          </div>
        )}
        <Region key={stage} name="This view">
          {stage === 'ring' && <Stage />}
          {stage === 'space' && <SpaceTime />}
          {stage === 'history' && <HistoryView />}
          {stage === 'compare' && <CompareView />}
        </Region>
        {isDebug && !isTight && stage !== 'compare' && (
          <Region name="The command line" isSmall>
            <CommandBar />
          </Region>
        )}
        {hasRoom && stage !== 'compare' && <Logs />}
      </main>
      {frame === 'wide' ? (
        <aside className={styles.right} aria-label="Inspector" data-shows="servers">
          <Region name="The inspector">
            <Inspector />
          </Region>
        </aside>
      ) : (
        <Tabbed
          tabs={hasRoom ? tabsBesideLogs : allTabs}
          frame={frame}
          isTight={isTight}
          isNarrow={isNarrow}
        />
      )}
      <TimeBar />
    </HealthContext>
  )
}

function Logs() {
  return (
    <div className={styles.logs}>
      <Region name="The logs">
        <LogGrid />
      </Region>
    </div>
  )
}

function TimeBar() {
  return (
    <Region name="The time bar" area="foot">
      <Transport />
    </Region>
  )
}

const views: readonly { readonly id: StageView; readonly words: string }[] = [
  { id: 'ring', words: 'Ring' },
  { id: 'space', words: 'Space-time' },
  { id: 'history', words: 'History' },
  { id: 'compare', words: 'Compare' },
]

/** Switches the view in the middle. */
function StageSwitch() {
  const { viewStore } = useStores()
  const stage = useFrameStore(viewStore, (state) => state.stage)
  return (
    <div className={styles.switch} role="group" aria-label="View">
      {views.map(({ id, words }) => (
        <button
          key={id}
          type="button"
          aria-pressed={id === stage}
          onClick={() => viewStore.setState({ stage: id })}
        >
          {words}
        </button>
      ))}
    </div>
  )
}

/** The controls of the current mode. */
function LeftPanel() {
  const { viewStore } = useStores()
  const mode = useFrameStore(viewStore, (state) => state.mode)
  return (
    <Region key={mode} name="This panel">
      {mode === 'sandbox' ? <Controls /> : <DebugPanel />}
    </Region>
  )
}

const tabWords: Readonly<Record<Exclude<PhoneTab, 'control'>, string>> = {
  logs: 'Logs',
  events: 'Events',
  inspect: 'Inspect',
}
const allTabs: readonly PhoneTab[] = ['control', 'logs', 'events', 'inspect']
const tabsBesideLogs: readonly PhoneTab[] = ['control', 'events', 'inspect']

interface TabbedProps {
  readonly tabs: readonly PhoneTab[]
  readonly frame: Frame
  /** Whether the command line moves from below the stage into the panel. */
  readonly isTight: boolean
  /** Whether the view switch moves from above the stage into the panel. */
  readonly isNarrow: boolean
}

/** One panel at a time, chosen by tabs. Selecting something on the stage opens Inspect. */
function Tabbed({ tabs, frame, isTight, isNarrow }: TabbedProps) {
  const { viewStore } = useStores()
  const mode = useFrameStore(viewStore, (state) => state.mode)
  const chosen = useFrameStore(viewStore, (state) => state.phoneTab)
  const tab = tabs.includes(chosen) ? chosen : 'control'
  useEffect(
    () =>
      viewStore.subscribe((state, before) => {
        const { selection, phoneTab } = state
        if (selection === null || selection === before.selection) return
        if (phoneTab === 'control') viewStore.setState({ phoneTab: 'inspect' })
      }),
    [viewStore],
  )
  return (
    <aside aria-label="Panels" style={{ display: 'contents' }}>
      <Tabs
        name="tab"
        label="Panels"
        className={styles.tabs}
        tabs={tabs.map((id) => ({
          id,
          words: id === 'control' ? (mode === 'debug' ? 'Debug' : 'Control') : tabWords[id],
        }))}
        chosen={tab}
        onChoose={(phoneTab) => viewStore.setState({ phoneTab })}
      />
      <div
        id="tab-panel"
        role="tabpanel"
        aria-labelledby={`tab-${tab}`}
        className={styles.panel}
        data-tab={tab}
      >
        {tab === 'logs' ? (
          <Region name="The logs">
            <LogGrid />
          </Region>
        ) : (
          <div className={styles.padded}>
            {tab === 'control' && (
              <>
                {frame === 'phone' && <ModeSwitch />}
                <LeftPanel />
                {isNarrow && <StageSwitch />}
              </>
            )}
            <Region key={tab} name="This panel">
              {tab === 'events' && <Feed />}
              {tab === 'inspect' && <Inspector />}
            </Region>
          </div>
        )}
        {isTight && tab === 'control' && mode === 'debug' && <CommandBar />}
      </div>
    </aside>
  )
}
