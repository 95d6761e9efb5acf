import { entryAt, firstIndex, lastIndex, logIndex, serverId } from '../../../core/raft/index'
import { EntryCell } from '../logs/EntryCell'
import { cellText, fitText } from '../logs/log-texts'
import { cellOf, isSolid, logsView, rowView } from '../logs/log-view'
import { useLogsWorld } from '../logs/use-logs'
import styles from './MiniLog.module.css'

interface MiniLogProps {
  readonly server: string
  /** The number of characters that fit into an entry. */
  readonly room: number
}

const shown = 2

/** A server's newest entries in small. */
export function MiniLog({ server, room }: MiniLogProps) {
  const { world } = useLogsWorld()
  const view = logsView(world)
  const row = rowView(world, serverId(server))
  const first = Math.max(firstIndex(row.log), lastIndex(row.log) - shown + 1)
  const cells = Array.from({ length: shown }, (_, i) => {
    const index = first + i
    const entry = entryAt(row.log, logIndex(index))
    const cell = cellOf(row, view, index, false)
    if (entry === undefined || cell === null) return null
    const text = fitText(cellText(entry), room)
    return <EntryCell key={index} term={entry.term} text={text} isCommitted={isSolid(row, cell)} />
  })
  return <span className={styles.log}>{cells}</span>
}
