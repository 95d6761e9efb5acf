import { select } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import styles from './CommandList.module.css'
import { useCommandRows } from './use-command-rows'

interface CommandListProps {
  readonly most: number
  /** Shown until there is a command. */
  readonly hint: string
}

/** The last commands and their outcomes. */
export function CommandList({ most, hint }: CommandListProps) {
  const { viewStore } = useStores()
  const rows = useCommandRows(most)
  return (
    <div className={styles.list}>
      {rows.length === 0 ? (
        <p>{hint}</p>
      ) : (
        <ol aria-label="Commands">
          {rows.map(({ id, command, target, state, outcome, selection }) => (
            <li key={id}>
              <button
                type="button"
                data-state={state}
                title={selection.type === 'entry' ? `Show index ${selection.index}` : undefined}
                onClick={() => select(viewStore, selection)}
              >
                <code>{command}</code> <span>{target}</span> <small>{outcome}</small>
              </button>
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}
