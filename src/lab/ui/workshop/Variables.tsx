import type { MoveDetail } from '../../workshop/reports'
import styles from './Workshop.module.css'
import type { MoveCursor } from './move-cursor'

type Variable = MoveDetail['variables'][number]

const isChanged = ({ before, after }: Variable) => before !== after

/** The variables and timers of the server that moves. Those that the move changed come first, with both values. */
export function Variables({ cursor: { run, number, details } }: { readonly cursor: MoveCursor }) {
  const all = details?.variables ?? []
  const changed = all.filter(isChanged)
  return (
    <section key={number} className={styles.variables} aria-label="Variables" tabIndex={0}>
      <h2>
        {all.length === 0
          ? `No variables were recorded for move ${number}`
          : `${run.moves[number]?.node ?? 'Variables'} in move ${number}${changed.length === 0 ? ', unchanged' : ''}`}
      </h2>
      <ul>
        {[...changed, ...all.filter((each) => !isChanged(each))].map((each) => (
          <li key={each.name} translate="no" data-changed={isChanged(each)}>
            <span className="muted">{each.name}</span> {each.before ?? 'not set'}
            {isChanged(each) && <b> → {each.after ?? 'not set'}</b>}
          </li>
        ))}
      </ul>
    </section>
  )
}
