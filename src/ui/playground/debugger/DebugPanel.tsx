import { showDebugTab } from '../../../playground/store/navigate'
import { formatRoute, tracePage, type DebugTab } from '../../../route'
import { Region, lazy } from '../../parts/Region'
import { Tabs } from '../../parts/Tabs'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './DebugPanel.module.css'

const NextSection = lazy(async () => ({ default: (await import('./NextSection')).NextSection }))
const StopWhen = lazy(async () => ({ default: (await import('./StopWhen')).StopWhen }))
const BranchesSection = lazy(async () => ({
  default: (await import('./BranchesSection')).BranchesSection,
}))
const ScenarioPanel = lazy(async () => ({
  default: (await import('../scenarios/ScenarioPanel')).ScenarioPanel,
}))

const tabs: readonly { readonly id: DebugTab; readonly words: string }[] = [
  { id: 'next', words: 'Next' },
  { id: 'branches', words: 'Branches' },
  { id: 'scenario', words: 'Scenario' },
]

/** The Debug panel: the breakpoints and what can happen next, the branches, and the scenario editor. */
export function DebugPanel() {
  const { viewStore } = useStores()
  const tab = useFrameStore(viewStore, ({ route }) => (route.page === 'debug' ? route.tab : 'next'))
  return (
    <div className={styles.panel}>
      <h2 className="vh">Debug</h2>
      <Tabs
        name="debug"
        label="Debugger"
        className={styles.tabs}
        tabs={tabs}
        chosen={tab}
        onChoose={(chosen) => showDebugTab(viewStore, chosen)}
      />
      <div
        id="debug-panel"
        role="tabpanel"
        aria-labelledby={`debug-${tab}`}
        className={styles.body}
      >
        <Region key={tab} name="This panel">
          {tab === 'next' && (
            <>
              <StopWhen />
              <NextSection />
            </>
          )}
          {tab === 'branches' && <BranchesSection />}
          {tab === 'scenario' && <ScenarioPanel />}
        </Region>
      </div>
      <a className={styles.trace} href={formatRoute(tracePage())}>
        Open your own Raft’s trace
      </a>
    </div>
  )
}
