import { useLayoutEffect } from 'react'

import {
  lineOf,
  type TraceMessage,
  type TraceRun,
  type TraceStep,
} from '../../judge/trace-run/trace-run'
import { clip, describeStep } from '../../judge/trace-run/trace-words'
import { isObject } from '../../judge/traces/trace'
import { useSize } from '../parts/use-size'
import type { CursorProps } from '../judge/use-cursor'
import styles from './Workshop.module.css'
import { followLine } from './follow-line'

export interface CodeLines {
  /** The code that ran, and that in the editor. */
  readonly ran: string
  readonly edited: string
  readonly onLine: (line: number) => void
}

/** How many moves are listed to each side of the current one. */
const reach = 100

/** The moves of a run. The current one tells all that its server did; the others show only their output. */
export function MoveList({ cursor, lines }: CursorProps & { readonly lines: CodeLines }) {
  const { run, timeline, step, current, scale, goTo } = cursor
  const number = scale.numberOf(step.event)
  const from = Math.max(0, number - reach)
  const printed = run.steps.filter(({ type }) => type === 'console')
  const [list, size] = useSize<HTMLOListElement>()
  // Not `scrollIntoView`, which would take the verdict out of sight.
  useLayoutEffect(() => {
    const [box, item] = [list.current, list.current?.children[number - from]]
    if (box === null || !(item instanceof HTMLElement)) return
    const least = item.offsetTop + item.offsetHeight - box.clientHeight
    box.scrollTo({ top: Math.min(item.offsetTop, Math.max(least, box.scrollTop)) })
  }, [list, size, number, from])
  return (
    <ol ref={list} className={styles.moves} aria-label="Moves">
      {run.moves.slice(from, number + reach).map(({ text, first, last }, i) => {
        const isCurrent = from + i === number
        const shown = isCurrent
          ? current.filter(({ type }) => type !== 'move')
          : printed.filter(({ move }) => move === from + i)
        return (
          <li
            key={first}
            aria-current={isCurrent}
            data-mark={
              timeline.violations.some(({ event }) => first <= event && event <= last)
                ? 'forbidden'
                : null
            }
          >
            <button type="button" tabIndex={isCurrent ? 0 : -1} onClick={() => goTo(first)}>
              <b>{from + i}</b> {text}
            </button>
            {shown.length > 0 && (
              <ul>
                {shown.map((each) => (
                  <Step key={each.event} run={run} step={each} lines={lines} />
                ))}
              </ul>
            )}
          </li>
        )
      })}
    </ol>
  )
}

function Step({
  run,
  step,
  lines,
}: {
  readonly run: TraceRun
  readonly step: TraceStep
  readonly lines: CodeLines
}) {
  const { type, message, mark, note, codeLine } = step
  if (type === 'console')
    return (
      <li>
        <samp>› {note}</samp>
      </li>
    )
  return (
    <li data-mark={mark}>
      {message === null && describeStep(step)}
      {type === 'send' && `${message?.from} sends ${message?.name} to ${message?.to}`}{' '}
      {codeLine !== null && <CodeLine {...lines} line={codeLine} />}
      {message !== null && <code>{fieldsOf(run, message)}</code>}
    </li>
  )
}

/** A message's fields as its sender wrote them, with only the terms of its entries. */
function fieldsOf({ lines }: TraceRun, { sent }: TraceMessage): string {
  const { body } = JSON.parse(lines[lineOf(sent) - 1] ?? '{}') as { readonly body?: unknown }
  const fields = Object.entries(isObject(body) ? body : {}).map(([name, value]) => {
    if (name !== 'entries' || !Array.isArray(value)) return `${name}: ${JSON.stringify(value)}`
    return `entries: [${value.map((entry) => (isObject(entry) ? `term ${JSON.stringify(entry.term)}` : '?')).join(', ')}]`
  })
  return clip(fields.filter((field) => !field.startsWith('type:')).join(', '), 300)
}

/** Goes to a line of the code that ran, wherever edits have moved it. A line that was changed is quoted instead. */
export function CodeLine({ ran, edited, line, onLine }: CodeLines & { readonly line: number }) {
  const now = followLine(ran, edited, line)
  if (now === null)
    return (
      <span className="muted">
        from a line that has changed since:{' '}
        <code>{clip(ran.split('\n')[line - 1]?.trim() ?? '', 120)}</code>
      </span>
    )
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
