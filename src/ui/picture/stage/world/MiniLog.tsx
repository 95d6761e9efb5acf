import {
  emptyLog,
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  serverId,
} from '../../../../core/raft/index'
import { logOf } from '../../../../core/world/queries'
import { EntryCell } from '../../logs/EntryCell'
import { commandText, fitText, isSession } from '../../logs/log-texts'
import { useScene } from '../../scene/SceneProvider'
import styles from './MiniLog.module.css'

/** How many commands are shown, and how many characters of each. */
const shown = 2
const room = 7

/** A server's newest commands in small. No-ops and sessions are left out, because a new visitor can't know them. */
export function MiniLog({ server }: { readonly server: string }) {
  const { log, solid } = useScene(({ world }) => {
    const slot = world?.servers[serverId(server)]
    // A crash loses the commit index.
    return { log: slot ? logOf(slot) : emptyLog, solid: slot?.server?.raft.commitIndex ?? 0 }
  })
  const cells = []
  for (let at: number = lastIndex(log); at >= firstIndex(log) && cells.length < shown; at--) {
    const entry = entryAt(log, logIndex(at))
    if (entry?.type !== 'command' || isSession(commandText(entry))) continue
    const text = fitText(commandText(entry), room)
    cells.unshift(
      <EntryCell key={at} term={entry.term} text={text} form="inline" isCommitted={at <= solid} />,
    )
  }
  return (
    <span className={styles.log} aria-hidden="true">
      {cells}
    </span>
  )
}
