import type { CSSProperties } from 'react'

import { serversOf } from '../../../core/world/queries'
import { chaosStoreOf } from '../../../playground/store/chaos-store'
import { healthOf } from '../../../playground/store/health-store'
import { usePlayback } from '../../actions/playback/use-playback'
import { useShortcuts } from '../../actions/use-shortcuts'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { ClientLines } from '../../picture/commands/ClientLines'
import { ShownCommands } from '../../picture/commands/ShownCommands'
import { WorldColours } from '../../picture/scene/WorldColours'
import { RunScene } from '../scene/RunScene'
import { Rows } from './Rows'
import { Stage } from '../stage/Stage'
import { headlineOf } from '../../picture/stage/world/stage-words'
import { StepMarks } from '../scene/StepMarks'
import { SafetyVerdict } from '../../controls/verdicts/Verdicts'
import { Tools } from '../sandbox/Tools'
import { DemoLesson, LinkTitle } from '../sharing/LinkTitle'
import { Transport } from '../transport/Transport'
import { LazySpaceTime } from '../views/lazy-space-time'
import { Panels } from './Panels'
import styles from './Screen.module.css'
import { ScreenTitle } from './ScreenTitle'
import { StageBar } from './StageBar'
import { StopPresenting } from './StopPresenting'
import { useSheet } from './use-sheet'

const HistoryView = lazy(async () => (await import('../views/HistoryView')).HistoryView)
const CompareView = lazy(async () => (await import('../compare/CompareView')).CompareView)
const ChaosSummary = lazy(async () => (await import('../chaos/ChaosReport')).ChaosSummary)

/**
 * The sandbox: the ring with its tools, the table with one pane below it, and the time bar. Present is the same screen
 * without the pane. The style sheet arranges the parts for each size of window.
 */
export function Screen() {
  return (
    <RunScene>
      <WorldColours>
        <ScreenTitle />
        <StepMarks>
          <ShownCommands>
            <Parts />
          </ShownCommands>
        </StepMarks>
      </WorldColours>
    </RunScene>
  )
}

function Parts() {
  const { cluster, clusterStore, debugStore, viewStore } = useStores()
  const view = useFrameStore(viewStore, (state) => state.stage)
  const isPresenting = useFrameStore(viewStore, ({ route }) => route.isPresenting)
  const showsFates = useFrameStore(viewStore, (state) => state.showsFates)
  const { isReplaying } = usePlayback()
  const isJump = useFrameStore(debugStore, ({ moment }) => moment?.isJump === true && !isReplaying)
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world).length)
  const variables: CSSProperties & Record<'--servers', number> = { '--servers': servers }
  const sheet = useSheet()
  const hasPane = !isPresenting && (sheet === null || sheet.isOpen)
  const isLarge = useMedia('(width >= 68.75rem) and (height >= 50rem)')
  const clientLines = sheet === null ? (isLarge ? 3 : 2) : 1
  useShortcuts()
  // The servers' health is counted from now on, and not only once a server is selected.
  healthOf(cluster)
  return (
    <div className={styles.screen} data-presenting={isPresenting} data-jump={isJump}>
      {/* First in the page, so that Pause is a few presses of Tab away. */}
      <Region name="The time bar" area="foot">
        <Transport size={isPresenting ? 'present' : 'usual'} />
      </Region>
      <main className={styles.main} style={variables} data-view={view} data-fates={showsFates}>
        <h1 className="vh">Raft playground</h1>
        <Summary />
        {sheet !== null && !isPresenting && <LinkTitle className={styles.title} />}
        <StageBar isPresenting={isPresenting} sheet={sheet} />
        <div className={styles.stage} data-shown-view>
          <Region key={view} name="This view">
            {view === 'ring' && <Stage />}
            {view === 'space' && <LazySpaceTime />}
            {view === 'history' && <HistoryView />}
            {view === 'compare' && <CompareView />}
          </Region>
        </div>
        {view === 'ring' && (
          <div className={styles.clients} data-clients>
            <ClientLines lines={clientLines} />
          </div>
        )}
        <div className={styles.tools}>
          <Region name="The tools" isSmall>
            <Tools />
          </Region>
        </div>
        {/* Compare shows logs of its own. */}
        {view !== 'compare' && (
          <div className={styles.logs} data-table>
            <Region name="The logs">
              <Rows />
            </Region>
          </div>
        )}
        {isPresenting && <PresentCorner />}
        {hasPane && <Panels className={styles.panels} hasTitle={sheet === null} />}
        <div className={styles.dock} data-dock />
      </main>
    </div>
  )
}

/** Tells a screen reader what others see at a glance: who leads, and what is broken. */
function Summary() {
  const { sentence, detail } = useFrameStore(useStores().clusterStore, ({ world }) =>
    headlineOf(world),
  )
  return (
    <p className="vh" data-testid="headline">
      {sentence} {detail}
    </p>
  )
}

/** What Present keeps of the header and the panels: a link's title, the verdicts, and the way out. */
function PresentCorner() {
  const { cluster } = useStores()
  const hasChaos = useFrameStore(chaosStoreOf(cluster), ({ report }) => report !== null)
  return (
    <div className={styles.corner}>
      <div className={styles.about}>
        <LinkTitle />
        <DemoLesson />
        {hasChaos && (
          <Region name="The verdict of chaos" isSmall>
            <ChaosSummary />
          </Region>
        )}
      </div>
      <SafetyVerdict />
      <StopPresenting />
    </div>
  )
}
