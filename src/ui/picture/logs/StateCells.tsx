import type { ReactNode } from 'react'

import { rem } from '../../parts/text-scale'
import type { StateColumn } from './log-layout'
import type { RowState } from './logs-model'
import styles from './StateCells.module.css'

interface StateCellsProps {
  readonly id: string
  readonly state: RowState
  readonly columns: readonly StateColumn[]
  /** The words that are shown with the role. The tooltip has their full text. */
  readonly words: ReactNode
  readonly title: string | undefined
  /** The marks that belong before the first entry. They are drawn at the end of the last cell. */
  readonly marks: ReactNode
}

/** A server's role, term, vote and commit index. What the step has changed is marked. */
export function StateCells({ id, state, columns, words, title, marks }: StateCellsProps) {
  return columns.map(({ name }, i) => (
    <td
      key={name}
      role="gridcell"
      aria-colindex={i + 2}
      className={styles.cell}
      title={title || undefined}
      data-row={id}
      data-field={name}
    >
      <span
        data-changed={state.changed.includes(name)}
        translate={name === 'role' ? undefined : 'no'}
      >
        {state[name] ?? '–'}
      </span>
      {name === 'role' && words}
      {state.fields?.[name]}
      {i === columns.length - 1 && marks}
    </td>
  ))
}

export function StateHeads({ columns }: Pick<StateCellsProps, 'columns'>) {
  return columns.map(({ name, width }, i) => (
    <th
      key={name}
      scope="col"
      aria-colindex={i + 2}
      className={styles.head}
      data-field={name}
      style={{ width: rem(width) }}
    >
      {name}
    </th>
  ))
}
