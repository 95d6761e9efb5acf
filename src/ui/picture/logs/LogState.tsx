import { get } from '../../../core/lib/persistent-map'
import { lastIndex } from '../../../core/raft/index'
import type { ServerSlot } from '../../../core/world/world'
import styles from './LogGrid.module.css'
import { shownValues } from './state-texts'

export interface LogValuesProps {
  readonly slot: ServerSlot
  /** The server before the step. If it is undefined, no value counts as new. */
  readonly before: ServerSlot['server'] | undefined
  /** In characters. */
  readonly room: number
  /** Whether the row is high enough for two lines, and how many the values may fill. */
  readonly hasTwoLines: boolean
  readonly lines: number
}

/** The state machine at the end of a server's log. A value that the step has changed lights up. */
export function LogValues({ slot, before, room, hasTwoLines, lines }: LogValuesProps) {
  const { id, server } = slot
  const values = server === null ? [] : shownValues(server, room, lines)
  const texts = values.map(({ text }) => text)
  const none = whyNoValues(slot, hasTwoLines)
  return (
    <td
      role="gridcell"
      className={styles.values}
      aria-label={`Values of ${id}: ${texts.join(', ') || none}`}
      data-row={id}
      data-values={id}
    >
      <div>
        {values.length > 0 ? (
          values.map(({ key, text }) => (
            <span key={`${key} ${text}`} translate="no" data-new={hasChanged(key, server, before)}>
              {text}
            </span>
          ))
        ) : (
          <small>{none}</small>
        )}
      </div>
    </td>
  )
}

/** Whether a key had another value before. A server that did not run had none. */
function hasChanged(
  key: string | null,
  server: ServerSlot['server'],
  before: LogValuesProps['before'],
): boolean {
  if (key === null || server === null || before === undefined) return false
  return before === null || get(before.store.values, key) !== get(server.store.values, key)
}

function whyNoValues({ server, status }: ServerSlot, hasTwoLines: boolean): string {
  if (server === null) return status === 'starting' ? status : 'down'
  if (server.lastApplied > 0 || lastIndex(server.raft.log) === 0) return 'empty'
  return hasTwoLines ? 'not yet \napplied' : 'none yet'
}
