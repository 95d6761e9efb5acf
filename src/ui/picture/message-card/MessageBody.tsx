import { messageFields, messagePurpose } from '../../../core/explain/message-fields'
import { describeEntry } from '../../../core/explain/operation-words'
import { grouped } from '../../../core/explain/words'
import type { Entry } from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import { Fields } from '../../parts/Section'
import { EntryCell } from '../logs/EntryCell'
import { cellText, isQuiet } from '../logs/log-texts'
import { Icon } from '../../parts/Icon'
import { usePicture, usualSpec } from '../../parts/picture-context'
import styles from './MessageBody.module.css'
import { compareLogs, outcomeOf, type Cell, type Comparison, type Receiver } from './comparison'

interface MessageBodyProps {
  readonly message: Message
  /** Null for a message that is no longer in flight, or goes to a client. */
  readonly receiver: Receiver | null
  /** A lesson leaves out what Figure 2 doesn't have, and conclusions while it asks. */
  readonly inLesson?: { readonly isAsking: boolean; readonly isPast: boolean }
}

/** A message's fields as Figure 2 names them, and how they compare with its receiver. It reads no store. */
export function MessageBody({ message, receiver, inLesson }: MessageBodyProps) {
  const { isAsking = false, isPast = false } = inLesson ?? {}
  const compared = compareLogs(message, receiver?.log ?? null, isPast)
  const stale = isPast ? staleTerm(message, receiver) : null
  const comparison =
    compared && (isAsking || stale !== null) ? { ...compared, result: null } : compared
  const result = comparison?.result
  const outcome = isAsking ? null : isPast ? stale : receiver && outcomeOf(message, receiver)
  const fields = messageFields(message).filter(
    ([name]) => inLesson === undefined || isTaught(name, receiver),
  )
  return (
    <div className={styles.body} data-lesson={inLesson !== undefined}>
      {compared?.result == null && !isAsking && <p>{messagePurpose(message)}</p>}
      <Fields untranslated="all" className={styles.fields} of={fields} />
      {comparison !== null && comparison.columns.length > 0 && (
        <Cells message={message} receiver={receiver} comparison={comparison} isPast={isPast} />
      )}
      {result != null && (
        <p className={styles.result} data-good={result.isGood}>
          <Icon name={result.isGood ? 'ok' : 'bad'} />
          {result.text}
        </p>
      )}
      {outcome !== null && <b>{outcome}</b>}
    </div>
  )
}

/** The receiver of such a message has not looked at its log. */
function staleTerm(message: Message, receiver: Receiver | null): string | null {
  const term = receiver?.node?.currentTerm ?? 0
  return 'term' in message && message.term < term
    ? `Old term: ${message.to} was in term ${term}.`
    : null
}

function isTaught(field: string, receiver: Receiver | null): boolean {
  const isHint = field === 'conflictTerm' || field === 'conflictIndex'
  if (isHint) return receiver?.node?.options.backtrack === 'fast'
  return !['round', 'checksum', 'configuration'].includes(field)
}

interface CellsProps extends MessageBodyProps {
  readonly comparison: Comparison
  readonly isPast: boolean
}

function Cells(props: CellsProps) {
  const { message, receiver } = props
  const { columns, omitted, result } = props.comparison
  const isAppend = message.type === 'AppendEntries'
  const stored = !isAppend ? 'last entry' : receiver?.node === null ? 'disk' : 'log'
  const row = (side: 'sent' | 'stored') =>
    columns.map((column) => (
      <td key={column.index} data-good={column.isCompared ? result?.isGood : undefined}>
        <ComparedCell cell={column[side]} isPrevious={isAppend && side === 'sent'} />
      </td>
    ))
  return (
    <div className={styles.cells} role="group" aria-label="Entries" tabIndex={0}>
      <table>
        <tbody>
          <tr>
            <th scope="row">index</th>
            {columns.map(({ index }) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
          </tr>
          <tr>
            <th scope="row">{isAppend ? 'message' : `${message.from}’s last entry`}</th>
            {row('sent')}
            {omitted > 0 && <td>{grouped(omitted)} more</td>}
          </tr>
          {receiver !== null && (
            <tr>
              <th scope="row">
                {message.to}
                {props.isPast && isAppend ? ' before' : `’s ${stored}`}
              </th>
              {row('stored')}
            </tr>
          )}
        </tbody>
      </table>
    </div>
  )
}

interface ComparedCellProps {
  readonly cell: Cell | null
  /** Whether a term without an entry is prevLogTerm. */
  readonly isPrevious: boolean
}

/** Every entry is pale here, because the card compares entries and says nothing about their commitment. */
function ComparedCell({ cell, isPrevious }: ComparedCellProps) {
  const spec = usePicture()
  const textOf = (entry: Entry) =>
    entry.type === 'configuration' && spec !== usualSpec ? 'members' : cellText(entry)
  if (cell === null) return null
  if (typeof cell === 'string') return <span className={styles.missing}>{cell}</span>
  const { term, entry } = cell
  const text = entry === undefined ? (isPrevious ? 'prev' : '') : textOf(entry)
  return (
    <span title={entry && describeEntry(entry)}>
      <EntryCell
        term={term}
        text={text}
        isQuiet={entry === undefined || isQuiet(text)}
        isCommitted={false}
      />
    </span>
  )
}
