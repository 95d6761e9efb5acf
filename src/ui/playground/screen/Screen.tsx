import { useEffect } from 'react'

import type { StageView } from '../../../playground/debug/recording/shared-run'
import { healthOf } from '../../../playground/store/health-store'
import { modeOf } from '../../../route'
import type { PhoneTab } from '../../../playground/store/selection-store'
import { serversOf } from '../../../core/world/queries'
import { CommandBar } from '../../controls/command-bar/CommandBar'
import { useShortcuts } from '../../actions/use-shortcuts'
import { FaultChips } from '../../picture/faults/FaultChips'
import { Feed } from '../feed/Feed'
import { HealthContext } from '../inspector/HealthSection'
import { Inspector } from '../inspector/Inspector'
import { LogGrid } from '../../picture/logs/LogGrid'
import { Region, lazy } from '../../parts/Region'
import { Tabs } from '../../parts/Tabs'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia, useFrame } from '../../parts/use-media'
import { Controls } from '../sandbox/Sandbox'
import { Stage } from '../../picture/stage/Stage'
import { Transport } from '../transport/Transport'
import { Headline } from '../../controls/header/HeaderState'
import { Pane } from './Pane'
import styles from './Screen.module.css'

const DebugPanel = lazy(async () => ({
  default: (await import('../debugger/DebugPanel')).DebugPanel,
}))
const SpaceTime = lazy(async () => ({
  default: (await import('../../picture/space-time/SpaceTime')).SpaceTime,
}))
const HistoryView = lazy(async () => ({
  default: (await import('../../picture/history/HistoryView')).HistoryView,
}))
const CompareView = lazy(async () => ({
  default: (await import('../compare/CompareView')).CompareView,
}))

/** The cluster and its panels. If there is no room for all of them, the user chooses one by tabs. */
export function Screen() {
  const { cluster, clusterStore, viewStore } = useStores()
  const stage = useFrameStore(viewStore, (state) => state.stage)
  const isDebug = useFrameStore(viewStore, (state) => modeOf(state.route) === 'debug')
  const frame = useFrame()
  useShortcuts()
  const hasManyLogs = useFrameStore(clusterStore, ({ world }) => serversOf(world).length > 5)
  const isLow = useMedia(`(max-height: ${hasManyLogs ? 959 : 759}px)`)
  // A phone in landscape: the stage gets the full height.
  const isFlat = useMedia('(max-height: 499px)') && frame === 'middle'
  const isTight = frame === 'phone' || isFlat
  const isNarrow = useMedia('(max-width: 767px)')
  const hasLogsBelow = frame === 'middle' && !isLow
  return (
    <HealthContext value={healthOf(cluster)}>
      <div className={styles.panes} data-frame={frame}>
        {frame === 'wide' && (
          <aside className={styles.contents} aria-label="Controls">
            <Pane name="controls" title="Controls" edge="left">
              <div className={styles.controls}>
                <LeftPanel />
              </div>
            </Pane>
          </aside>
        )}
        <main className={styles.main} data-view={stage}>
          <h1 className="vh">Raft playground</h1>
          {frame !== 'phone' && (
            <div className={styles.bar}>
              <div className={styles.story}>
                <Region name="The heading" isSmall>
                  <Headline />
                  {frame === 'wide' && <FaultChips />}
                </Region>
              </div>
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
          {hasLogsBelow && stage === 'ring' && <Logs />}
        </main>
        {frame === 'wide' ? (
          <Details stage={stage} />
        ) : (
          <Tabbed
            tabs={hasLogsBelow && stage === 'ring' ? tabsBesideLogs : allTabs}
            isTight={isTight}
            isNarrow={isNarrow}
          />
        )}
      </div>
      <TimeBar />
    </HealthContext>
  )
}

/** The logs above the events or the selection. Compare shows logs of its own. */
function Details({ stage }: { readonly stage: StageView }) {
  const hasLogs = stage !== 'compare'
  return (
    <aside className={styles.contents} aria-label="Details">
      <Pane
        name={stage === 'ring' ? 'details' : 'narrowDetails'}
        title={hasLogs ? 'Logs and events' : 'Events'}
        edge="right"
      >
        {hasLogs && (
          <Pane name="logs" title="Logs" edge="top">
            <Logs />
          </Pane>
        )}
        <section className={styles.inspector} aria-label="Inspector">
          <Region name="The inspector">
            <Inspector />
          </Region>
        </section>
      </Pane>
    </aside>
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

/** Switches the view in the middle. Compare needs two branches. */
function StageSwitch() {
  const { debugStore, viewStore } = useStores()
  const stage = useFrameStore(viewStore, (state) => state.stage)
  const hasBranches = useFrameStore(debugStore, (state) => state.branches.length > 1)
  const offered = views.filter(({ id }) => id !== 'compare' || id === stage || hasBranches)
  return (
    <div className={styles.switch} role="group" aria-label="View">
      {offered.map(({ id, words }) => (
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
  const mode = useFrameStore(viewStore, (state) => modeOf(state.route))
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
  /** Whether the command line moves from below the stage into the panel. */
  readonly isTight: boolean
  /** Whether the view switch moves from above the stage into the panel. */
  readonly isNarrow: boolean
}

/** One panel at a time, chosen by tabs. Selecting something on the stage opens Inspect. */
function Tabbed({ tabs, isTight, isNarrow }: TabbedProps) {
  const { viewStore } = useStores()
  const mode = useFrameStore(viewStore, (state) => modeOf(state.route))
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
    <aside aria-label="Panels" className={styles.contents}>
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
                <LeftPanel />
                {isNarrow && <StageSwitch />}
              </>
            )}
            <Region key={tab} name="This panel">
              {tab === 'events' && <Feed />}
              {tab === 'inspect' && <Inspector />}
            </Region>
            <FaultChips isInPanel />
          </div>
        )}
        {isTight && tab === 'control' && mode === 'debug' && <CommandBar />}
      </div>
    </aside>
  )
}
