import { useState, type ReactNode } from 'react'

import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { explainInWorker } from '../../../runtime/cluster/live/checker-thread'
import { hasNoHistory, noHistory } from '../../judge/trace-run/trace-result'
import type { TraceRun, TraceStep } from '../../judge/trace-run/trace-run'
import { reasonOf } from '../../../core/lib/reason-of'
import { useAsync } from '../../../ui/parts/use-async'
import historyStyles from '../../../ui/picture/history/History.module.css'
import { HistoryPanel } from '../../../ui/picture/history/HistoryPanel'
import paneStyles from '../../../ui/parts/Panes.module.css'
import { TabPanel, Tabs } from '../../../ui/parts/Tabs'
import { TermColours } from '../../../ui/parts/TermColours'
import { useMedia } from '../../../ui/parts/use-media'
import { useIsPresenting } from '../../../ui/playground/present/use-full-screen'
import { LinePanel } from './LinePanel'
import styles from './Trace.module.css'
import { TraceLogs } from './TraceLogs'
import { TracePresent } from './TracePresent'
import { TraceTimeBar } from './TraceTimeBar'
import { TraceViews, type ViewName } from './TraceViews'
import { VerdictPanel, type MappingProps } from './VerdictPanel'
import { termsInTrace } from './trace-logs'
import { saveTraceView, savedTraceView } from './trace-source'
import { useCursor } from './use-cursor'

interface TraceScreenProps extends MappingProps {
  readonly run: TraceRun
  readonly first: TraceStep
}

/** Arranges the views of a trace. */
export function TraceScreen({ run, first, ...mapping }: TraceScreenProps) {
  const history = useExplained(run)
  const opening = openingOf(run, history)
  const { wrongAt } = opening
  const cursor = useCursor(run, opening.step ?? first)
  const isWide = useMedia('(width >= 75rem)')
  const [chosen, setChosen] = useState(() => savedTraceView().stage)
  const stage = chosen ?? opening.stage
  function choose(next: ViewName): void {
    saveTraceView({ stage: next })
    setChosen(next)
  }
  const clients = (
    <div className={historyStyles.view}>
      {history === null ? (
        'Checking the answers…'
      ) : (
        <HistoryPanel
          history={history}
          moment={cursor.step.event}
          errorAt={wrongAt}
          onJump={cursor.goTo}
        />
      )}
    </div>
  )
  const isPresenting = useIsPresenting()
  const views = (
    <TraceViews
      cursor={cursor}
      view={stage}
      onChoose={choose}
      hasRows={isWide || isPresenting}
      history={clients}
    />
  )
  const logs = run.servers.length > 0 && <TraceLogs cursor={cursor} />
  const panels = {
    verdict: <VerdictPanel cursor={cursor} history={history} wrongAt={wrongAt} {...mapping} />,
    logs: !isPresenting && logs,
    line: <LinePanel cursor={cursor} />,
  }
  return (
    <TermColours terms={termsInTrace(cursor)}>
      {isWide && (
        <aside className={styles.left} aria-label="Verdict">
          {panels.verdict}
        </aside>
      )}
      <main className={`${paneStyles.main} ${styles.main}`}>
        {!isPresenting && views}
        {isWide && panels.logs}
      </main>
      {isWide ? (
        <aside className={styles.right} aria-label="Line">
          {panels.line}
        </aside>
      ) : (
        <Tabbed panels={panels} />
      )}
      {isPresenting ? (
        <TracePresent {...{ cursor, views, logs }} finding={run.verdict.finding?.text} />
      ) : (
        <TraceTimeBar cursor={cursor} />
      )}
    </TermColours>
  )
}

/**
 * Where a trace opens: at its forbidden message, or else at a wrong answer, or else at the first line that can't be
 * read or shows a lost entry, or else at its end. `history` is null while it is checked.
 */
function openingOf({ steps, verdict }: TraceRun, history: ExplainedHistory | null) {
  const answerAt = history?.operations[history.contradiction.at(-1) ?? -1]?.response?.at
  const forbidden = steps.find(({ mark }) => mark === 'forbidden')
  const wrong = steps.find(({ event }) => event === answerAt)
  const unreadable = steps.find(({ isUnreadable }) => isUnreadable)
  const lost = steps.find(({ event }) => event === verdict.lostEntry?.line)
  const stage: ViewName = forbidden === undefined && answerAt !== undefined ? 'history' : 'space'
  const step = forbidden ?? wrong ?? unreadable ?? lost ?? steps.at(-1)
  return { step, stage, wrongAt: wrong?.event }
}

const tabs = [
  { id: 'verdict', words: 'Verdict' },
  { id: 'logs', words: 'Logs' },
  { id: 'line', words: 'Line' },
] as const

type Tab = (typeof tabs)[number]['id']

function Tabbed({ panels }: { readonly panels: Readonly<Record<Tab, ReactNode>> }) {
  const [tab, setTab] = useState<Tab>('verdict')
  return (
    <aside aria-label="Panels" style={{ display: 'contents' }}>
      <Tabs
        name="tab"
        label="Panels"
        className={paneStyles.tabs}
        tabs={tabs}
        chosen={tab}
        onChoose={setTab}
      />
      <TabPanel name="tab" chosen={tab} tabIndex={0} className={paneStyles.panel}>
        {/* Hidden and not removed, so that a half-written mapping stays. */}
        {tabs.map(({ id }) => (
          <div
            key={id}
            hidden={id !== tab}
            className={id === 'logs' ? undefined : paneStyles.padded}
          >
            {panels[id]}
          </div>
        ))}
      </TabPanel>
    </aside>
  )
}

/** Null while the check runs. */
function useExplained({ clients }: TraceRun): ExplainedHistory | null {
  const isEmpty = hasNoHistory(clients)
  const history = useAsync<ExplainedHistory>(isEmpty ? null : [clients], () =>
    explainInWorker(clients).catch((error: unknown) => ({
      ...noHistory,
      verdict: 'unknown',
      sentence: `Not known: ${reasonOf(error)}`,
    })),
  )
  return isEmpty ? noHistory : (history ?? null)
}
