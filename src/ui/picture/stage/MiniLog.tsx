import { shortOperation } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import {
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  serverId,
  type Entry,
} from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { fitText } from '../logs/log-texts'
import { cellOf, logsView, rowView } from '../logs/log-view'
import { tintOf } from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './MiniLog.module.css'

interface MiniLogProps {
  readonly server: string
  /** The number of characters that fit into an entry. */
  readonly room: number
}

/**
 * A server's newest entries in small, above a bar that marks the committed ones. The bar is hollow where the
 * server doesn't know that they are.
 */
export function MiniLog({ server, room }: MiniLogProps) {
  const { clusterStore } = useStores()
  const cells = useFrameStore(clusterStore, (state) => newest(state.world, server))
  return (
    <span className={styles.log}>
      {cells.map((cell) => {
        const [index, term, seal, text] = cell.split(' ', 4)
        return (
          <span
            key={index}
            className={styles.cell}
            data-tint={tintOf(Number(term))}
            data-seal={seal}
          >
            {fitText(text ?? '', room)}
          </span>
        )
      })}
    </span>
  )
}

const shown = 2

/** The last entries as `index term seal text`. They are text so that equal logs compare as equal. */
function newest(world: World | null, server: string): readonly string[] {
  const id = serverId(server)
  if (world?.servers[id] === undefined) return []
  const view = logsView(world)
  const row = rowView(world, id)
  const { log } = row
  const last = lastIndex(log)
  const cells: string[] = []
  for (let index = Math.max(firstIndex(log), last - shown + 1); index <= last; index++) {
    const entry = entryAt(log, logIndex(index))
    if (entry === undefined) continue
    const seal = cellOf(row, view, index, false)?.seal ?? 'none'
    const text = cellText(entry).replaceAll(' ', '\u00a0')
    cells.push(`${index} ${entry.term} ${seal} ${text}`)
  }
  return cells
}

/** Only what a new visitor can read: a no-op or a session has no text, and setting an absent key reads as a put. */
export function cellText(entry: Entry): string {
  const command = entry.type === 'command' ? decodeCommand(entry.command) : null
  if (command?.type !== 'operation') return ''
  const { operation } = command
  const isCreate = operation.type === 'cas' && operation.expected === null
  return isCreate ? shortOperation({ ...operation, type: 'put' }) : shortOperation(operation)
}
