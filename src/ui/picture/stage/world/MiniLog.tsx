import {
  emptyLog,
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  serverId,
  type Log,
} from '../../../../core/raft/index'
import { logOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { EntryCell } from '../../logs/EntryCell'
import { cellText, fitText } from '../../logs/log-texts'
import styles from './MiniLog.module.css'

interface MiniLogProps {
  readonly server: string
  /** The number of characters that fit into an entry. */
  readonly room: number
}

const shown = 2

/** A server's newest entries in small. */
export function MiniLog({ server, room }: MiniLogProps) {
  const { log, solid } = useFrameStore(useStores().clusterStore, ({ world }) =>
    logIn(world, server),
  )
  const first = Math.max(firstIndex(log), lastIndex(log) - shown + 1)
  const cells = Array.from({ length: shown }, (_, i) => {
    const index = first + i
    const entry = entryAt(log, logIndex(index))
    if (entry === undefined) return null
    const text = fitText(cellText(entry), room)
    return <EntryCell key={index} term={entry.term} text={text} isCommitted={index <= solid} />
  })
  return <span className={styles.log}>{cells}</span>
}

/** A server's log, and its last solid entry. A crash loses the commit index. */
function logIn(world: World | null, server: string): { readonly log: Log; readonly solid: number } {
  const slot = world?.servers[serverId(server)]
  if (slot === undefined) return { log: emptyLog, solid: 0 }
  return { log: logOf(slot), solid: slot.server?.raft.commitIndex ?? 0 }
}
