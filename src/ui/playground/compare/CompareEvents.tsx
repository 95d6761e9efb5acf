import { memo, useCallback, useState } from 'react'

import { describeStep } from '../../../core/explain/sentences'
import { grouped } from '../../../core/explain/words'
import type { RecordedStep } from '../../../core/world/recorded-step'
import controls from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { TableHead } from '../../parts/TableHead'
import { Diamond, type CompareProps } from './CompareStates'
import styles from './CompareView.module.css'
import { countWords, sideOf } from './compare-words'
import { maxCompared, type Both, type ComparedRow, type Side } from './differences'
import { describeContent } from './differences-content'
import type { Compared } from './read-comparison'

interface CompareEventsProps extends CompareProps {
  readonly side: 'a' | 'b' | 'both'
}

/** Rows drawn at first, and added by each press of the button below them. */
const page = 150

/** Every event since the two branches parted. Events that are not in both are marked. */
export function CompareEvents({ compared, names, side }: CompareEventsProps) {
  const { viewStore, debugStore } = useStores()
  const { goTo } = useRequest('notice')
  const [isFiltered, setFiltered] = useState(false)
  const [most, setMost] = useState(page)
  const here = useFrameStore(debugStore, ({ moment }) => moment)
  const { a, b, parting, comparison } = compared
  const rows = comparison.rows.filter((row) => !isFiltered || row.type !== 'both')
  /** Fixes the compared pair first, because showing another branch would change it. */
  const go = useCallback(
    (event: number, branch: string) => {
      viewStore.setState({ compared: { a, b }, selection: { type: 'event', event } })
      goTo(event, branch)
    },
    [viewStore, goTo, a, b],
  )
  function cellOf(row: ComparedRow, column: Side) {
    const step = sideOf(row, column)
    const branch = compared[column]
    const isHere = here?.branch === branch && here.event === step?.event
    const props = { step, branch, isHere, side: column, name: names[column] }
    return <Cell {...props} type={row.type} onGo={go} />
  }
  return (
    <section className={styles.events} aria-labelledby="compared-events">
      <div className={styles.top}>
        <h2 id="compared-events">Events of both branches</h2>
        <button
          type="button"
          className={controls.small}
          aria-pressed={isFiltered}
          onClick={() => setFiltered(!isFiltered)}
        >
          Differences only
        </button>
      </div>
      <p className={styles.note} role="note">
        {noteOf(compared, names)}
      </p>
      {parting !== null && (
        <button
          type="button"
          className={styles.parting}
          data-event={parting.event}
          onClick={() => go(parting.event, a)}
        >
          <span className={styles.number}>{parting.event}</span>
          <span>{describeStep(parting)} Here they part.</span>
        </button>
      )}
      <table data-side={side} aria-labelledby="compared-events">
        <TableHead columns={[names.a, names.b]} />
        <tbody>
          {rows.slice(0, most).map((row) => (
            <tr key={keyOf(row)} data-row={row.type}>
              {cellOf(row, 'a')}
              {cellOf(row, 'b')}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > most && (
        <button type="button" className={controls.small} onClick={() => setMost(most + page)}>
          Show {Math.min(page, rows.length - most)} more
        </button>
      )}
    </section>
  )
}

function noteOf({ partedAt, comparison }: Compared, names: Both<string>): string {
  const start =
    partedAt === null
      ? 'Each is listed from its first stored event.'
      : `They split after event ${partedAt}.`
  const note = `${start} ${countWords(comparison, names.a, names.b)}`
  const cut = (['a', 'b'] as const)
    .filter((side) => comparison.isCut[side])
    .map((side) => names[side])
  if (cut.length === 0) return note
  return `${note} Only the first ${grouped(maxCompared)} events of ${cut.join(' and ')} are compared.`
}

interface CellProps {
  /** Null if the event is not in this branch. */
  readonly step: RecordedStep | null
  readonly type: ComparedRow['type']
  readonly side: Side
  readonly branch: string
  /** The branch's name, shown where the columns are stacked. */
  readonly name: string
  readonly isHere: boolean
  readonly onGo: (event: number, branch: string) => void
}

/** Memoized, because a growing branch has hundreds of these. */
const Cell = memo(function Cell({ step, type, side, branch, name, isHere, onGo }: CellProps) {
  return (
    <td data-side={side} data-empty={step === null}>
      {step === null ? (
        <span className={styles.none}>not in {name}</span>
      ) : (
        <button
          type="button"
          className="row-button"
          data-event={step.event}
          aria-current={isHere ? 'step' : undefined}
          onClick={() => onGo(step.event, branch)}
        >
          <span className={styles.number}>
            {step.event}
            <small className={`fine-print ${styles.whose}`}>
              {type === 'both' ? 'both' : name}
            </small>
          </span>
          <span>
            {type !== 'both' && <Diamond />}
            {type === 'both' ? describeContent(step) : describeStep(step)}
            {type === 'differs' && <small className="fine-print"> different result</small>}
            {(type === 'onlyA' || type === 'onlyB') && (
              <small className="fine-print"> only here</small>
            )}
          </span>
        </button>
      )}
    </td>
  )
})

function keyOf(row: ComparedRow): string {
  return `${sideOf(row, 'a')?.event ?? ''} ${sideOf(row, 'b')?.event ?? ''}`
}
