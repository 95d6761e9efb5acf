import { useStores } from '../../parts/stores'
import { useSize } from '../../parts/use-size'
import styles from './History.module.css'
import { elementOf } from './HistoryPanel'
import { chartOf, firstColumn } from './history-chart'
import { drawHistory } from './history-drawing'
import { useHistory } from './use-history'

const columns = 12
/** In a lower box, leaders and faults would make the letters too small. */
const minHeightForBands = 260

/** The history up to the moment that a lesson shows. It has no controls, and fills its box. */
export function SlideHistory({ isLive }: { readonly isLive: boolean }) {
  const { clusterStore } = useStores()
  const [box, size] = useSize<HTMLDivElement>()
  const shown = useHistory('upToMoment', isLive ? null : clusterStore.getState().world)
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
          : 'From call to answer. At a dot, it may have taken effect.'}
      </p>
      <svg viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="xMinYMin">
        {shapes.map(elementOf)}
      </svg>
    </div>
  )
}
