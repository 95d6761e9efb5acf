import { createContext, useContext, useLayoutEffect } from 'react'

import {
  lineOf,
  type TraceMessage,
  type TraceRun,
  type TraceStep,
} from '../../judge/trace-run/trace-run'
import { describeStep } from '../../judge/trace-run/trace-words'
import type { JsonObject } from '../../judge/traces/trace'
import { useSize } from '../../../ui/parts/use-size'
import styles from './Workshop.module.css'
import { followLine } from './code-marks'
import type { MoveCursor } from './move-cursor'
import { sentFields } from './sent-fields'

/** How many moves are listed to each side of the current one. */
const reach = 100

/** The moves of a run. The current move lists all that its server did. The others list only what it printed. */
export function MoveList({ cursor }: { readonly cursor: MoveCursor }) {
  const { run, failure, number, current, goTo } = cursor
  const from = Math.max(0, number - reach)
  const printed = run.steps.filter(({ type }) => type === 'console')
  const [list, size] = useSize<HTMLOListElement>()
  // Scrolls the list alone. `scrollIntoView` would scroll the page too, and take the verdict out of view.
  useLayoutEffect(() => {
    const box = list.current
    const item = box?.children[number - from]
    if (box === null || !(item instanceof HTMLElement)) return
    const topToShowEnd = item.offsetTop + item.offsetHeight - box.clientHeight
    box.scrollTo({ top: Math.min(item.offsetTop, Math.max(topToShowEnd, box.scrollTop)) })
  }, [list, size, number, from])
  return (
    <ol ref={list} className={styles.moves} aria-label="Moves">
      {run.moves.slice(from, number + reach).map(({ text, first }, i) => {
        const isCurrent = from + i === number
        const shown = isCurrent
          ? current.filter((each) => isListed(each, first) && !isShownElsewhere(each, cursor))
          : printed.filter(({ move }) => move === from + i)
        const isHarm = from + i === failure.harm?.move
        const tag =
          from + i === failure.moves && failure.isLocated ? 'mistake' : isHarm ? 'harm' : null
        return (
          <li key={first} aria-current={isCurrent} data-mark={tag && 'forbidden'}>
            <button
              type="button"
              className="row-button"
              tabIndex={isCurrent ? 0 : -1}
              onClick={() => goTo(first)}
            >
              <b>{from + i}</b>{' '}
              <span>
                {text} {tag !== null && <strong>{tag}</strong>}
              </span>
            </button>
            {shown.length > 0 && (
              <ul>
                {shown.map((each) => (
                  <Step key={each.event} run={run} step={each} />
                ))}
              </ul>
            )}
          </li>
        )
      })}
    </ol>
  )
}

/** A client gets its answer within the move that sends it. That answer is listed once, where it is sent. */
function isListed({ type, message }: TraceStep, moveStart: number): boolean {
  const isOwnAnswer = type === 'recv' && message !== null && message.sent >= moveStart
  return type !== 'move' && !isOwnAnswer
}

/** The verdict says what is wrong, and the variables show the server's state, though not its disk. */
function isShownElsewhere({ event }: TraceStep, { run, details }: MoveCursor): boolean {
  const { ev, saved } = JSON.parse(run.lines[lineOf(event) - 1] ?? '{}') as JsonObject
  return (
    ev === 'start' ||
    ev === 'finding' ||
    (ev === 'state' && saved !== true && details !== undefined)
  )
}

function Step({ run, step }: { readonly run: TraceRun; readonly step: TraceStep }) {
  const { type, message, mark, note, codeLine } = step
  const fieldsOf = ({ sent }: TraceMessage) => sentFields(run.lines[lineOf(sent) - 1] ?? '{}')
  if (type === 'console')
    return (
      <li>
        <samp translate="no">› {note}</samp>
      </li>
    )
  return (
    <li data-mark={mark}>
      {message === null && describeStep(step)}
      {type === 'send' && `${message?.from} sends ${message?.name} to ${message?.to}`}{' '}
      <CodeLine line={codeLine} />
      {message !== null && <code>{fieldsOf(message)}</code>}
      {type === 'recv' && message?.request != null && (
        <code>request: {`{ ${fieldsOf(message.request)} }`}</code>
      )}
    </li>
  )
}

/** The code that ran, the code that is in the editor now, and the way to a line of the editor. */
export const CodeContext = createContext({ ran: '', edited: '', onLine: (_line: number) => {} })

/** Goes to a line of the code that ran, wherever edits have moved it. A line that was changed has no link. */
export function CodeLine({ line }: { readonly line: number | null }) {
  const { ran, edited, onLine } = useContext(CodeContext)
  const now = line === null ? null : followLine(ran, edited, line)
  if (now === null) return null
  return (
    <button
      type="button"
      className={styles.codeLine}
      title="Go to this line of the code"
      onClick={() => onLine(now)}
    >
      line {now}
    </button>
  )
}
