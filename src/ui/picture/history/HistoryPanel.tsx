import { useEffect, useMemo, type MouseEvent } from 'react'

import {
  headlineOf,
  sentenceWithAdvice,
  type ExplainedHistory,
} from '../../../linearizability/explain-history'
import { showText } from '../../../linearizability/linearizability-words'
import { Icon } from '../../parts/Icon'
import { scaledSvg } from '../../parts/text-scale'
import { useScaledSize } from '../../parts/use-size'
import type { Band } from '../scene/run-reader'
import { Tool } from '../tools/Tool'
import toolStyles from '../tools/Tools.module.css'
import { elementOf } from './element-of'
import styles from './History.module.css'
import type { HistoryFilter } from './history-chart'
import { drawHistory, legendOf } from './history-drawing'
import { useViewport } from './use-viewport'

interface HistoryPanelProps {
  readonly history: ExplainedHistory
  readonly bands?: readonly Band[]
  readonly note?: string | null
  /** The event that is shown, if it is in the past. */
  readonly moment?: number | undefined
  /** The event of the wrong answer. Like `onJump`, only for histories of runs. */
  readonly errorAt?: number | undefined
  readonly onJump?: (event: number) => void
}

const noBands: readonly Band[] = []
const icons = { linearizable: 'ok', illegal: 'bad', unknown: 'help' } as const
const [minZoom, maxZoom] = [1 / 32, 4]

/** A history with its verdict, and the controls to move through it. */
export function HistoryPanel(props: HistoryPanelProps) {
  const { history, bands = noBands, note, moment, errorAt, onJump } = props
  const [plot, size] = useScaledSize<HTMLDivElement>()
  const viewport = useViewport(history, bands, size?.width ?? 600, moment)
  const { chart, width, from, isScrolled, scrollTo, choose } = viewport
  const { shapes, height } = drawHistory(chart, viewport)
  const hasContradiction = history.contradiction.length > 0

  useEffect(() => {
    if (hasContradiction && size !== null && !isScrolled) reveal(plot.current)
  }, [plot, size, hasContradiction, isScrolled])

  function showError(): void {
    choose(null)
    reveal(plot.current)
    if (errorAt !== undefined) onJump?.(errorAt)
  }

  function jumpToBar({ target }: MouseEvent): void {
    const bar = target instanceof Element ? target.closest('[data-operation]') : null
    const operation = history.operations[Number(bar?.getAttribute('data-operation') ?? -1)]
    if (operation === undefined || onJump === undefined) return
    const event = operation.response?.at ?? operation.invokedAt
    viewport.stayAt(event)
    onJump(event)
  }

  return (
    <section className="fill" aria-label="History">
      <VerdictLine history={history} onShowError={showError} />
      <div
        ref={plot}
        className={styles.plot}
        role="group"
        aria-label="Operations"
        tabIndex={0}
        onWheel={({ deltaX, deltaY }) =>
          Math.abs(deltaX) > Math.abs(deltaY) && scrollTo(from + Math.sign(deltaX))
        }
      >
        <svg
          {...scaledSvg(width, height)}
          data-clickable={onJump !== undefined}
          onClick={jumpToBar}
        >
          {shapes.map(elementOf)}
        </svg>
        <p className={styles.legend}>
          {note} {chart.bars.length > 0 && legendOf(chart)}
        </p>
        {history.notes?.map((text) => (
          <p key={text} className={styles.note}>
            {text}
          </p>
        ))}
      </div>
      {history.operations.length + (history.failed?.length ?? 0) > 0 && (
        <div className={`${toolStyles.tools} ${styles.tools}`}>
          <KeyFilter history={history} filter={viewport.filter} onChange={choose} />
          <PanAndZoom viewport={viewport} />
        </div>
      )}
    </section>
  )
}

function reveal(plot: Element | null): void {
  for (const selector of ['[data-contradicting=true]', '[data-origin]'])
    for (const bar of plot?.querySelectorAll(selector) ?? [])
      bar.scrollIntoView({ block: 'nearest' })
}

interface VerdictLineProps {
  readonly history: ExplainedHistory
  readonly onShowError: () => void
}

function VerdictLine({ history, onShowError }: VerdictLineProps) {
  const { verdict, gap } = history
  return (
    <div className={styles.verdict} data-verdict={verdict}>
      {verdict !== 'empty' && <Icon name={icons[verdict]} />}
      <p>
        {verdict === 'illegal' && <b>{headlineOf(history)}</b>}
        <span data-testid="history-verdict">{sentenceWithAdvice(history, 'page')}</span>
      </p>
      {(verdict === 'illegal' || gap !== undefined) && (
        <button type="button" className="btn" onClick={onShowError}>
          Go there
        </button>
      )}
    </div>
  )
}

function PanAndZoom({ viewport }: { readonly viewport: ReturnType<typeof useViewport> }) {
  const { from, last, zoom, setZoom, scrollTo } = viewport
  return (
    <>
      {last > 0 && (
        <input
          type="range"
          aria-label="Place in the history"
          max={last}
          value={from}
          onChange={({ target }) => scrollTo(target.valueAsNumber)}
        />
      )}
      <Tool
        name="Zoom out"
        disabled={zoom <= minZoom || last === 0}
        onClick={() => setZoom(zoom / 2)}
      >
        −
      </Tool>
      <Tool name="Zoom in" disabled={zoom >= maxZoom} onClick={() => setZoom(zoom * 2)}>
        +
      </Tool>
    </>
  )
}

interface KeyFilterProps {
  readonly history: ExplainedHistory
  readonly filter: HistoryFilter
  readonly onChange: (filter: HistoryFilter) => void
}

const maxKeys = 1000

function KeyFilter({ history: { operations, contradiction }, filter, onChange }: KeyFilterProps) {
  const keys = useMemo(() => {
    const all = new Set(filter.startsWith('key:') ? [filter.slice('key:'.length)] : [])
    for (const { operation } of operations) if (all.size < maxKeys) all.add(operation.key)
    return [...all].sort(new Intl.Collator('en', { numeric: true }).compare)
  }, [operations, filter])
  return (
    <select
      className="field"
      aria-label="Filter by key"
      value={filter}
      onChange={({ target }) => onChange(target.value as HistoryFilter)}
    >
      <option value="all">All keys</option>
      {(contradiction.length > 0 || filter === 'contradiction') && (
        <option value="contradiction">Contradiction only</option>
      )}
      {keys.map((key) => (
        <option key={key} value={`key:${key}`} translate="no">
          Key {showText(key)}
        </option>
      ))}
    </select>
  )
}
