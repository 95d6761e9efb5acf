import { Fragment, type CSSProperties } from 'react'

import { quoteIfNeeded } from '../../../core/explain/words'
import controls from '../../parts/Controls.module.css'
import { Icon } from '../../parts/Icon'
import { EntryCell } from '../../picture/logs/EntryCell'
import { Disc } from '../../picture/stage/server/ServerDisc'
import styles from './CompareView.module.css'
import { columnsOf, termsOf, cellsOf, statesWords } from './compare-words'
import type { Both } from './differences'
import type { FieldName, ServerDifference } from './differences-state'
import type { Compared } from './read-comparison'

export interface CompareProps {
  readonly compared: Compared
  readonly names: Both<string>
}

/** Each server's state in both branches: the logs entry by entry, and the fields that differ. */
export function CompareStates({ compared, names }: CompareProps) {
  const { states, ends } = compared
  return (
    <details className={`${controls.fold} ${styles.states}`} open>
      <summary>
        <h2>Servers</h2> <span className="kicker">{statesWords(states)}</span>
      </summary>
      <table aria-label="Servers">
        <thead>
          <tr>
            <th scope="col">
              <span className="vh">server</span>
            </th>
            <th scope="col" data-side="a">
              {names.a} <small className="fine-print">after event {ends.a}</small>
            </th>
            <th scope="col" data-side="b">
              {names.b} <small className="fine-print">after event {ends.b}</small>
            </th>
          </tr>
        </thead>
        <tbody>
          {states.map((state) => (
            <tr key={state.server} data-server={state.server}>
              <th scope="row">
                {!state.isSame && <Diamond />}
                <span className="vh">{state.server}</span>
              </th>
              <Side state={state} side="a" name={names.a} />
              <Side state={state} side="b" name={names.b} />
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}

/** In pixels, as in the style sheet. */
const discSize = 48

interface SideProps {
  readonly state: ServerDifference
  readonly side: 'a' | 'b'
  /** The branch's name. */
  readonly name: string
}

function Side({ state, side, name }: SideProps) {
  const { server, fields, logs, values } = state
  const log = logs[side]
  const differs = (field: FieldName) => fields.a[field] !== fields.b[field]
  const fieldText = (field: FieldName, label = '') => (
    <span data-differs={differs(field)}>{label + fields[side][field]}</span>
  )
  const view = state.views[side]
  return (
    <td data-side={side} data-log={log === null ? undefined : termsOf(log)}>
      <span className={styles.name}>{name}</span>
      {view !== null && (
        <span className={styles.disc}>
          <Disc name={server} disc={discSize} view={view} term={view.term} />
        </span>
      )}
      <div className={styles.fields}>
        {fieldText('role')}
        {fieldText('currentTerm', 'term ')}
        {differs('votedFor') && fieldText('votedFor', 'vote ')}
        {fieldText('commitIndex', 'commit ')}
        {differs('lastApplied') && fieldText('lastApplied', 'applied ')}
      </div>
      <CompareLog state={state} side={side} />
      {values.length > 0 && (
        <p className={styles.values}>
          {values.slice(0, 6).map(({ key, ...found }, i) => (
            <Fragment key={key}>
              {i > 0 && ', '}
              <span data-differs translate="no">
                {quoteIfNeeded(key)}={quoteIfNeeded(found[side] ?? '–')}
              </span>
            </Fragment>
          ))}
          {values.length > 6 && ` and ${values.length - 6} more`}
        </p>
      )}
    </td>
  )
}

/** Marks a difference, everywhere in this view. */
export function Diamond() {
  return (
    <span className={styles.diamond} role="img" aria-label="differs">
      <Icon name="differs" />
    </span>
  )
}

/** One log in small, aligned with the one beside it. A diamond marks the entries that differ. */
function CompareLog({ state, side }: Omit<SideProps, 'name'>) {
  const { server, logs, committed, views } = state
  const [mine, other] = side === 'a' ? [logs.a, logs.b] : [logs.b, logs.a]
  if (mine === null) return null
  const cells = cellsOf(server, mine, other, columnsOf(state), committed[side])
  // As in all logs, only the entries up to the server's own commit index are solid.
  const known = views[side]?.commitIndex ?? 0
  const [first] = cells
  return (
    <ol className={styles.log} aria-label={`Log of ${server}`}>
      {first !== undefined && first.index > 1 && (
        <li className={styles.more}>
          <span aria-hidden="true">…{first.index}</span>
          <span className="vh">from index {first.index}</span>
        </li>
      )}
      {cells.map(({ index, term, text, letters, isCommitted, isCut, differs, label }) => (
        <li key={index} data-differs={differs}>
          <span
            className={styles.cell}
            data-state={
              isCut ? 'cut' : term === null ? 'none' : isCommitted ? 'committed' : 'stored'
            }
            style={{ '--letters': letters } as CSSProperties}
            title={label}
          >
            <span aria-hidden="true">
              {term !== null && <EntryCell term={term} text={text} isCommitted={index <= known} />}
            </span>
            <span className="vh">{label}</span>
          </span>
          {differs && (
            <svg className={styles.differs} viewBox="0 0 2 2" aria-hidden="true">
              <path d="M1 0 2 1 1 2 0 1z" />
            </svg>
          )}
        </li>
      ))}
    </ol>
  )
}
