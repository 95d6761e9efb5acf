import { useMemo, useState } from 'react'

import { figure2 } from '../../../core/explain/figure-2/figure-2'
import { messageFields } from '../../../core/explain/message-fields'
import { describeStep } from '../../../core/explain/sentences'
import { serverOf, stateChanges, type Change } from '../../../core/explain/state-changes'
import { grouped, peerName } from '../../../core/explain/words'
import { useShownEvent } from '../../controls/time/use-follow-time'
import { Fields } from '../../parts/Section'
import { useEvent, type SeenEvent } from '../inspector/use-event'
import { DecidingRules } from '../inspector/WhySection'
import { departuresIn } from './departures'
import { NextSection } from './NextSection'
import styles from './StepPanel.module.css'

/** The rows of fields and changes that fit into the pane of a laptop, also below a heading of two lines. Further changes are folded. */
const mostRows = 10
/** The characters that surely fit into a row, besides the arrow. */
const rowLength = 26

/** The tab *Step*: the shown event's message and changes, the rules that decided it, and what can happen next. */
export function StepPanel() {
  const event = useShownEvent()
  return (
    <div className={styles.step}>
      {event !== null && <ShownEvent event={event} />}
      <div className={styles.next}>
        <NextSection />
      </div>
    </div>
  )
}

function ShownEvent({ event }: { readonly event: number }) {
  const read = useEvent(event)
  // The last event stays until the next one has been read, which avoids flicker.
  const [last, setLast] = useState(read)
  if (read !== undefined && read !== last) setLast(read)
  const seen = read === undefined ? last : read
  if (seen === undefined) return null
  if (seen === null)
    return <p className={styles.note}>No event is stored for this moment of the run.</p>
  return (
    <>
      <Facts seen={seen} />
      <Rules seen={seen} />
    </>
  )
}

function Facts({ seen: { step, before } }: { readonly seen: SeenEvent }) {
  const { taken } = step.applied
  const [first] = taken
  const fields = first === undefined ? [] : messageFields(first.message)
  const server = serverOf(step)
  const changes = stateChanges(step, before)
  const shown = changesThatFit(changes, mostRows - fields.length)
  return (
    <section className={styles.column} aria-label="Message and changes" tabIndex={0}>
      {first === undefined ? (
        <h2>Event {grouped(step.event)}</h2>
      ) : (
        <h2>
          {first.message.type}{' '}
          <span>
            {peerName(first.from)} to {peerName(first.to)}
            {taken.length > 1 && `, first of ${taken.length}`}
          </span>
        </h2>
      )}
      <Fields untranslated="all" className={styles.fields} of={fields} />
      {server !== null && before !== null && (
        <>
          <h3>What changed in {server}</h3>
          {changes.length === 0 && <p className={styles.note}>Nothing.</p>}
          <Changes changes={shown} />
          {changes.length > shown.length && (
            <details>
              <summary>{changes.length - shown.length} more</summary>
              <Changes changes={changes.slice(shown.length)} />
            </details>
          )}
        </>
      )}
    </section>
  )
}

/** All changes if they fit into these rows. Otherwise the first ones, which leave a row for the fold. */
function changesThatFit(changes: readonly Change[], rows: number): readonly Change[] {
  if (rowsOf(changes) <= rows) return changes
  return changes.filter((_, i) => i === 0 || rowsOf(changes.slice(0, i + 1)) < rows)
}

function rowsOf(changes: readonly Change[]): number {
  return changes.reduce((rows, { name, before, after }) => {
    const values = before.length + after.length
    // Values that don't fit beside their name stand below it.
    return rows + 1 + (name.length + values > rowLength ? Math.ceil(values / rowLength) : 0)
  }, 0)
}

function Changes({ changes }: { readonly changes: readonly Change[] }) {
  const rows = changes.map(({ name, before, after }) => [name, `${before} → ${after}`] as const)
  return <Fields untranslated="names" className={styles.fields} of={rows} />
}

function Rules({ seen: { step, before } }: { readonly seen: SeenEvent }) {
  const boxes = useMemo(() => figure2(step, before), [step, before])
  const departures = departuresIn(step)
  return (
    <section className={styles.column} aria-label="Rules" tabIndex={0}>
      <h3 className="vh">Rules</h3>
      {boxes.length === 0 ? (
        <p className={styles.note}>{describeStep(step)}</p>
      ) : (
        <DecidingRules key={step.event} boxes={boxes} />
      )}
      {departures.length > 0 && (
        <p className={styles.note}>
          <b>Unlike Figure 2,</b> {departures.join(', and ')}.
        </p>
      )}
    </section>
  )
}
