import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { usePicture } from '../../parts/picture-context'
import { useSize } from '../../parts/use-size'
import { useHistory } from './use-history'
import styles from './History.module.css'
import { elementOf } from './element-of'
import { chartOf, firstColumn } from './history-chart'
import { drawHistory } from './history-drawing'
import { WholeHistory } from './WholeHistory'

const columns = 12
/** In a lower box, leaders and faults would make the letters too small. */
const minHeightForBands = 260
/** Alone, a history is drawn within these widths, and then scaled to its box. */
const wholeWidth = { min: 350, paper: 440, max: 520 }

/** The history up to the moment that a lesson shows. It has no controls, and fills its box. */
export function SlideHistory() {
  const [box, size] = useSize<HTMLDivElement>()
  const { parts, isAsking } = usePicture()
  const isAlone = !parts.has('ring') && !parts.has('logs')
  const shown = useHistory(isAlone ? 'asDrawn' : 'upToMoment')
  if (shown !== null && size !== null && isAlone) {
    const width = Math.min(wholeWidth.max, Math.max(wholeWidth.min, size.width / 1.5))
    return (
      <div ref={box} className={styles.slide} data-history data-ready>
        <WholeHistory history={shown.history} isAsking={isAsking} width={width} />
      </div>
    )
  }
  const chart =
    shown &&
    chartOf(shown.history, (size?.height ?? 0) < minHeightForBands ? [] : shown.bands, 'all')
  if (shown === null || chart === null || size === null || chart.bars.length === 0)
    return <div ref={box} className={styles.slide} data-ready={shown === null ? undefined : true} />
  const { verdict, sentence } = shown.history
  const from = firstColumn(chart, columns, chart.focus)
  const natural = drawHistory(chart, { width: size.width, from, columns }).height
  const scale = Math.min(Math.max(1, size.width / 460), Math.max(0.5, (size.height - 28) / natural))
  const width = size.width / scale
  const { shapes, height } = drawHistory(chart, { width, from, columns })
  return (
    <div ref={box} className={styles.slide} role="group" aria-label="History" data-ready>
      <p data-verdict={verdict} data-testid="history-verdict">
        {verdict === 'illegal'
          ? sentence
          : 'A client’s bar is a call. It may take effect at its dot.'}
      </p>
      <svg viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="xMinYMin">
        {shapes.map(elementOf)}
      </svg>
    </div>
  )
}

/** A history for a printed question about it. */
export function HistoryOnPaper({ history }: { readonly history: ExplainedHistory }) {
  return <WholeHistory history={history} isAsking width={wholeWidth.paper} />
}
