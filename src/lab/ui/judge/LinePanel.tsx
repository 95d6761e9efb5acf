import type { ReactNode } from 'react'

import { lineOf, type Mark } from '../../judge/trace-run/trace-run'
import { clip, describeStep } from '../../judge/trace-run/trace-words'
import { closeBraces } from '../../judge/traces/importer/json-lines'
import styles from './Trace.module.css'
import type { CursorProps } from './use-cursor'

const maxLineLength = 20_000

/** The current line as the file has it, the lines that belong to it, and its neighbours. */
export function LinePanel({ cursor }: CursorProps) {
  const { run, step, index } = cursor
  const { event, message } = step
  const text = (at: number) => (
    <pre translate="no" tabIndex={0} role="group" aria-label={`Text of line ${lineOf(at)}`}>
      {clip(textFrom(run.lines, lineOf(at)), maxLineLength)
        .split(/(?<=[,{])(?=")/u)
        .flatMap((field, i) => [field, <wbr key={i} />])}
    </pre>
  )
  return (
    <div className={styles.prose}>
      <h2>Line {lineOf(event)}</h2>
      {text(event)}
      {step.codeLine !== null && <p>From line {step.codeLine} of the code.</p>}
      {message !== null && message.sent !== event && (
        <>
          <LineButton cursor={cursor} event={message.sent}>
            The message was sent here
          </LineButton>
          {text(message.sent)}
        </>
      )}
      {message?.request != null && (
        <>
          <LineButton cursor={cursor} event={message.request.sent}>
            It answers this request
          </LineButton>
          {text(message.request.sent)}
        </>
      )}
      {message?.received
        .slice(0, 5)
        .filter((at) => lineOf(at) !== lineOf(event))
        .map((at) => (
          <LineButton key={at} cursor={cursor} event={at}>
            It is delivered here
          </LineButton>
        ))}
      <h3>Before and after</h3>
      <ol>
        {run.steps.slice(Math.max(0, index - 4), index + 5).map((each) => (
          <li key={each.event}>
            <LineButton cursor={cursor} event={each.event} mark={each.mark}>
              {describeStep(each)}
            </LineButton>
          </li>
        ))}
      </ol>
    </div>
  )
}

/** A line, with the rest of a pretty-printed event that begins there. */
function textFrom(lines: readonly string[], line: number): string {
  let text = lines[line - 1] ?? ''
  let open = text.trimEnd().endsWith('{') ? 1 : 0
  for (let at = line; open > 0 && at < lines.length && text.length < maxLineLength; at++) {
    const next = lines[at] ?? ''
    open = closeBraces(next, 0, open).open
    text += ` ${next.trim()}`
  }
  return text
}

interface LineButtonProps extends CursorProps {
  readonly event: number
  readonly mark?: Mark | null
  readonly children: ReactNode
}

/** Goes to a place in the trace. */
export function LineButton({ cursor, event, mark, children }: LineButtonProps) {
  return (
    <button
      type="button"
      className={styles.line}
      data-mark={mark}
      aria-current={cursor.current.some((step) => step.event === event)}
      onClick={() => cursor.goTo(event)}
    >
      <b>
        {cursor.scale.unit} {cursor.scale.numberOf(event)}:
      </b>{' '}
      <span>{children}</span>
    </button>
  )
}
