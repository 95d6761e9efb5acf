import { select } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import styles from './CommandList.module.css'
import { useCommandRows } from './use-command-rows'

interface CommandListProps {
  readonly most: number
  /** Why the last line could not be sent. */
  readonly problem: string | null
  /** Shown until there is a command. */
  readonly hint: string
}

/** The last commands and their outcomes. `command-result` is the newest word about the command line. */
export function CommandList({ most, problem, hint }: CommandListProps) {
  const { viewStore } = useStores()
  const rows = useCommandRows(most).slice(0, problem === null ? most : most - 1)
  const hasNote = problem !== null || rows.length === 0
  return (
    <div className={styles.list} data-single={most === 1}>
      {hasNote && (
        <p id="command-result" data-state={problem === null ? 'none' : 'problem'}>
          {problem ?? hint}
        </p>
      )}
      {rows.length > 0 && (
        <ol aria-label="Commands">
          {rows.map(({ id, command, target, state, outcome, selection }, i) => (
            <li key={id}>
              <button
                type="button"
                data-state={state}
                title={selection.type === 'entry' ? `Show index ${selection.index}` : undefined}
                onClick={() => select(viewStore, selection)}
              >
                <code>{command}</code> <span>{target}</span>{' '}
                <small id={i === 0 && !hasNote ? 'command-result' : undefined}>{outcome}</small>
              </button>
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}
