import { useEffect, useRef } from 'react'

import { capital, peerName } from '../../../core/explain/words'
import { chaosStoreOf } from '../../../playground/store/chaos-store'
import { panelOf } from '../../../playground/store/navigate'
import type { Selection, ViewState } from '../../../playground/store/selection-store'
import type { DebugTab } from '../../../route'
import { showPanel } from '../../actions/page-actions'
import { Region } from '../../parts/Region'
import { TabPanel, Tabs } from '../../parts/Tabs'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { LinkTitle } from '../sharing/LinkTitle'
import { StoryList } from '../story/StoryList'
import { Panel, Selected, ShownServer, usePanelSelection } from './panel-parts'
import styles from './Panels.module.css'

interface PanelsProps {
  readonly className: string | undefined
  /** Whether it shows the title and the note of a link. */
  readonly hasTitle: boolean
}

/** The pane below the table. A new selection brings its tab to the front, until the user chooses another tab. */
export function Panels({ className, hasTitle }: PanelsProps) {
  const { cluster, viewStore } = useStores()
  const panel = useFrameStore(viewStore, ({ route }) => panelOf(route))
  const hasChaos = useFrameStore(chaosStoreOf(cluster), ({ report }) => report !== null)
  const selection = usePanelSelection()
  const hasOutlook = useFrameStore(viewStore, (state) => state.showsWinners || state.showsFates)
  const typeInFront = useFrameStore(viewStore, typeInFrontOf)
  const hasCard = typeInFront === 'message' && selection === null
  const inFront = typeInFront === undefined ? null : selection
  const front = hasCard ? 'story' : inFront === null ? panel : tabOfSelection[inFront.type]
  const tabs = useRef<HTMLDivElement>(null)
  // A phone has no room for all tabs.
  useEffect(() => {
    tabs.current
      ?.querySelector(`#tab-${front}`)
      ?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [front])
  function choose(tab: Tab['id']): void {
    if (tab !== 'selection') return showPanel(viewStore, tab)
    if (panel === 'outlook') showPanel(viewStore, 'story')
    viewStore.setState({ selectionBehind: null })
  }
  return (
    <aside className={`${className} ${styles.panels}`} aria-label="Panels" data-card={hasCard}>
      <h2 className="vh">The story and the panels</h2>
      <div ref={tabs} className={styles.bar}>
        <Tabs
          name="tab"
          label="Panels"
          className={styles.tabs}
          tabs={tabsOf(panel, selection, { hasChaos, hasOutlook })}
          chosen={front}
          onChoose={choose}
        />
      </div>
      {hasTitle && <LinkTitle className={styles.linkTitle} />}
      <TabPanel
        name="tab"
        chosen={front}
        className={styles.body}
        data-tab={front}
        data-beside={front !== 'story' || inFront !== null}
      >
        {front === 'story' && <Story />}
        <Content tab={front} selection={inFront} />
      </TabPanel>
    </aside>
  )
}

/** The kind of the selection, unless it stays behind the tab. *Outlook* tells about a server or an entry itself. */
function typeInFrontOf({
  route,
  selection,
  selectionBehind,
}: ViewState): Selection['type'] | undefined {
  const isAsked = selection?.type === 'server' || selection?.type === 'entry'
  const isBehind = selection === selectionBehind || (isAsked && panelOf(route) === 'outlook')
  return isBehind ? undefined : selection?.type
}

function Story() {
  return (
    <div className={styles.story}>
      <Region name="The story">
        <StoryList />
      </Region>
    </div>
  )
}

interface ContentProps {
  readonly tab: Tab['id']
  /** The selection, if it is in front. */
  readonly selection: Selection | null
}

/** What a tab shows, apart from the story. */
function Content({ tab, selection }: ContentProps) {
  if (tab === 'server') return <ShownServer />
  if (selection !== null) return <Selected selection={selection} />
  return tab === 'story' || tab === 'selection' ? null : <Panel name={tab} />
}

interface Tab {
  readonly id: DebugTab | 'selection'
  readonly words: string
}

const fixedTabs: readonly Tab[] = [
  { id: 'story', words: 'Story' },
  { id: 'next', words: 'Step' },
  { id: 'server', words: 'Server' },
  { id: 'breakpoints', words: 'Breakpoints' },
  { id: 'branches', words: 'Branches' },
  { id: 'scenario', words: 'Scenario' },
]

/** The tab that shows each kind of selection. The causes of an event stand beside the story. */
const tabOfSelection = {
  server: 'server',
  event: 'story',
  client: 'selection',
  entry: 'selection',
  link: 'selection',
  message: 'selection',
} as const satisfies Record<Selection['type'], Tab['id']>

/** The fixed tabs, and after them those that come when they are needed. */
function tabsOf(
  panel: DebugTab,
  selection: Selection | null,
  { hasChaos, hasOutlook }: Readonly<Record<'hasChaos' | 'hasOutlook', boolean>>,
): Tab[] {
  const tabs = [...fixedTabs]
  if (panel === 'outlook' || hasOutlook) tabs.push({ id: 'outlook', words: 'Outlook' })
  if (panel === 'commands') tabs.push({ id: 'commands', words: 'Commands' })
  if (panel === 'chaos' || hasChaos) tabs.push({ id: 'chaos', words: 'Chaos' })
  if (selection !== null && tabOfSelection[selection.type] === 'selection')
    tabs.push({ id: 'selection', words: nameOf(selection) })
  return tabs
}

function nameOf(selection: Selection): string {
  return selection.type === 'client' ? peerName(selection.client) : capital(selection.type)
}
