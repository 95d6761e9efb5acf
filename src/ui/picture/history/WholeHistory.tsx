import { clientName } from '../../../linearizability/contradiction-words'
import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { chartOf, type Chart } from './history-chart'
import { drawHistory, labelOf } from './history-drawing'
import { elementOf } from './element-of'
import styles from './WholeHistory.module.css'

interface WholeHistoryProps {
  readonly history: ExplainedHistory
  /** Whether the reader is to judge it. Then nothing in the picture depends on the verdict. */
  readonly isAsking: boolean
  /** In the drawing's own units, in which letters are 12 high. It is scaled to its box. */
  readonly width: number
}

/** A short history as a picture of its own, without leaders and faults. */
export function WholeHistory({ history, isAsking, width }: WholeHistoryProps) {
  const { operations, verdict, sentence } = history
  const isRegister = operations.every(
    ({ operation: { type, key } }) =>
      (type === 'put' || type === 'get') && key === operations[0]?.operation.key,
  )
  const orders = isAsking ? [] : history.orders
  // A wrong answer often has several proofs, and the lesson's text may give another one than the checker.
  const contradiction = isAsking ? [] : history.contradiction.slice(-1)
  const shown = { operations, verdict, sentence, isRegister, orders, contradiction }
  const chart = chartOf(shown, [], 'all')
  const { shapes, height } = drawHistory(chart, { width, from: 0, columns: chart.positions.length })
  return (
    <figure className={styles.whole}>
      <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={spoken(chart)}>
        {shapes.map(elementOf)}
      </svg>
      <figcaption>
        Time runs to the right. A bar lasts from a call to its answer.
        {operations.some(({ response }) => response === null) && ' A dashed call has no answer.'}
        <span>
          {contradiction.length > 0
            ? ' The red call has the first impossible answer.'
            : orders.length > 0 && ' The dots show one legal order.'}
        </span>
      </figcaption>
    </figure>
  )
}

/** The calls and answers in their order, for a reader who can't see which bars overlap. */
function spoken({ bars, isRegister }: Chart): string {
  const sentences = bars.map(({ source, start, end }) => {
    const label = labelOf(source, { isRegister })
    const until = end === Infinity ? 'on' : `to ${end + 1}`
    return `${clientName(source.client)}: ${label}, from time ${start + 1} ${until}.`
  })
  return sentences.join(' ')
}
