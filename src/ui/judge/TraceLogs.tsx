import { useState } from 'react'

import { observedEntry, unobserved, type ObservedServer } from '../../judge/trace-run/trace-run'
import { shortNames } from '../../judge/trace-run/trace-words'
import { LogCell } from '../picture/logs/LogCell'
import logStyles from '../picture/logs/LogGrid.module.css'
import { logLayout, widthOfCell, type LogLayout, variablesOf } from '../picture/logs/log-layout'
import { fitText } from '../picture/logs/log-texts'
import { RoleGlyph } from '../parts/server/RoleGlyph'
import { useMedia } from '../parts/use-media'
import { useSize } from '../parts/use-size'
import { MoveButton } from '../picture/space-time/SpaceTimeTools'
import styles from './Trace.module.css'
import { firstVisibleIndex, traceCell } from './trace-log-view'
import { isStated, type Cursor, type CursorProps, type Scale } from './use-cursor'

/** The letters of a command in a cell. The workshop has short commands, and little room. */
const commandLengths = { line: 7, move: 5 }
const flatRowHeights = { line: 28, move: 22 }

/** The entries that the servers have sent or acknowledged, around the index that the current message is about. */
export function TraceLogs({ cursor }: CursorProps) {
  const { run, step, goTo } = cursor
  const [box, size] = useSize<HTMLElement>()
  const { layout, names, servers, indexes, focus, onEarlier, onLater } = useColumns(
    cursor,
    size?.width ?? 0,
  )

  function goToEntry(target: EventTarget): void {
    const { server = '', column } =
      (target instanceof Element && target.closest('td')?.dataset) || {}
    const entry = observedEntry(step.servers.get(server) ?? unobserved, Number(column))
    if (entry !== null) goTo(entry.line)
  }

  return (
    <section
      ref={box}
      className={`${logStyles.logs} ${styles.logs}`}
      style={variablesOf(layout)}
      data-form={layout.form}
      data-mark={step.message?.request ? step.mark : null}
      tabIndex={0}
      aria-label="Logs"
    >
      <div className={logStyles.foot}>
        <h2>Logs</h2>
        <p className={logStyles.readout}>
          {isStated(step) ? 'solid: up to commitIndex' : 'as sent, or confirmed by a reply'}
        </p>
        <MoveButton name="Earlier entries" sign="‹" onMove={onEarlier} />
        <MoveButton name="Later entries" sign="›" onMove={onLater} />
      </div>
      <div className={logStyles.scroll}>
        <table
          className={logStyles.table}
          style={{ width: layout.head + indexes.length * layout.wide }}
          role="grid"
          aria-label="Logs of all servers, one column an index"
          onClick={({ target }) => goToEntry(target)}
        >
          <Axis indexes={indexes} />
          <tbody>
            {run.servers.map((name, i) => (
              <Row
                key={name}
                name={name}
                short={names[i] ?? ''}
                server={servers[i] ?? unobserved}
                indexes={indexes}
                scale={cursor.scale}
                form={layout.form}
                focus={name === (step.message?.request ?? step.message)?.to ? focus : null}
              />
            ))}
          </tbody>
        </table>
      </div>
      {!isStated(step) && (
        <p className={styles.legend}>
          ? unknown · solid: this leader says it is committed · dashed: not known to be · outlined:
          prevLogIndex
        </p>
      )}
    </section>
  )
}

interface RowProps {
  readonly name: string
  readonly short: string
  readonly server: ObservedServer
  readonly indexes: readonly number[]
  readonly scale: Scale
  readonly form: LogLayout['form']
  readonly focus: number | null
}

function Row({ name, short, server, indexes, scale, form, focus }: RowProps) {
  return (
    <tr data-known={server.log !== null && 'stated' in server.log}>
      <th scope="row" title={name}>
        <span>
          <RoleGlyph role={server.role ?? 'outside'} />
          {short}
        </span>
      </th>
      {indexes.map((index) => {
        const { term, command, isCommitted, description } = traceCell(server, index, scale)
        return (
          <LogCell
            key={index}
            id={name}
            index={index}
            term={term}
            state={term === null ? null : isCommitted ? 'committed' : 'stored'}
            text={fitText(command || '?', commandLengths[scale.unit])}
            form={form}
            isCommitted={isCommitted}
            isSelected={index === focus}
            label={`${name}, index ${index}, ${description}`}
          />
        )
      })}
    </tr>
  )
}

function Axis({ indexes }: Pick<RowProps, 'indexes'>) {
  return (
    <thead>
      <tr className={logStyles.indexes}>
        <th scope="col">index</th>
        {indexes.map((index) => (
          <th key={index} scope="col">
            {index}
          </th>
        ))}
      </tr>
    </thead>
  )
}

/** The columns that fit. They follow the cursor, until the user pages. */
function useColumns({ run, step, scale }: Cursor, width: number) {
  const [paged, setPaged] = useState({ step, by: 0 })
  const isFlat =
    useMedia('(max-height: 879px)') || run.servers.length > (scale.unit === 'move' ? 3 : 5)
  const servers = run.servers.map((name) => step.servers.get(name) ?? unobserved)
  const names = shortNames(run.servers, 6)
  const content = (step.message?.request ?? step.message)?.content
  const focus = content?.type === 'AppendEntries' ? content.prevLogIndex : null
  const last = Math.max(
    run.firstIndex - 1,
    focus ?? -1,
    ...servers.map(({ log }) => log?.through ?? -1),
  )
  // Without `state` lines, one more column shows that any log may be longer.
  const end = isStated(step) ? last : last + 1
  const termLength = String(Math.max(...servers.map(({ term }) => term ?? 0))).length
  const plain = logLayout(
    { rows: 0, termLength, valuesLength: 0, notesLength: 0, head: 'name' },
    13,
    isFlat ? flatRowHeights[scale.unit] : 42,
  )
  const longest = { text: ' '.repeat(commandLengths[scale.unit]), isQuiet: false }
  const head = 44 + 9 * Math.max(...names.map(({ length }) => length))
  const layout = { ...plain, head, wide: widthOfCell(longest, plain) }
  const columns = Math.max(1, Math.floor((width - 24 - head) / layout.wide))
  // A finding may be about one entry in the middle of a long request.
  const finding = step.mark === 'forbidden' ? run.verdict.finding : null
  const by = paged.step === step ? paged.by : 0
  const range = { start: run.firstIndex, end, columns }
  const first = firstVisibleIndex(range, finding?.index ?? focus ?? end, by)
  const indexes = Array.from({ length: columns }, (_, i) => first + i)
  const onEarlier = first <= run.firstIndex ? null : () => setPaged({ step, by: by - columns })
  const onLater = first + columns > end ? null : () => setPaged({ step, by: by + columns })
  return { layout, names, servers, indexes, focus, onEarlier, onLater }
}
