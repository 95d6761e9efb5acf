import { logIndex, serverId } from '../../../core/raft/index'
import { observedEntry, unobserved } from '../../judge/trace-run/trace-run'
import type { Selection } from '../../../playground/store/selection-store'
import { LogFoot } from '../../../ui/picture/logs/LogFoot'
import { LogTable } from '../../../ui/picture/logs/LogTable'
import styles from './Trace.module.css'
import { traceLogs } from './trace-logs'
import { isStated, type CursorProps } from './use-cursor'

const legends = {
  stated: 'solid: up to commitIndex',
  observed:
    'as sent or confirmed · ? unknown · solid: this leader says it is committed · outlined: prevLogIndex',
}

/** The logs of a trace. The current message's prevLogIndex is outlined, and a click on an entry goes to its line. */
export function TraceLogs({ cursor }: CursorProps) {
  const { run, step, goTo } = cursor
  const request = step.message?.request ?? step.message
  const index = request?.content.type === 'AppendEntries' ? request.content.prevLogIndex : null
  const text = isStated(step) ? legends.stated : legends.observed
  const server = serverId(request?.to ?? '')

  function goToEntry(picked: Selection): void {
    if (picked.type !== 'entry') return
    const entry = observedEntry(step.servers.get(picked.server) ?? unobserved, picked.index)
    if (entry !== null) goTo(entry.line)
  }

  return (
    <div
      className={styles.logs}
      style={{ height: `calc(${run.servers.length} * var(--row, 3rem) + 3.5rem)` }}
      data-mark={step.message?.request ? step.mark : null}
      data-logs
    >
      <LogTable
        modelIn={({ width }) => traceLogs(cursor, index, width)}
        foot={(grid) => <LogFoot grid={grid} words={{ name: 'Logs', text }} />}
        selection={null}
        marked={index === null ? [] : [{ type: 'entry', server, index: logIndex(index) }]}
        onPick={goToEntry}
      />
    </div>
  )
}
