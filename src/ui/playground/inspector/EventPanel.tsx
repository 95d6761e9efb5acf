import { useState } from 'react'

import { figure2 } from '../../../core/explain/figure-2/figure-2'
import { messageName } from '../../../core/explain/messages'
import { allSentencesOf } from '../../../core/explain/sentences'
import { serverOf, stateChanges } from '../../../core/explain/state-changes'
import { capital, grouped, peerName } from '../../../core/explain/words'
import type { About } from '../../../core/world/recorded-step'
import type { InFlight } from '../../../core/world/world'
import { shownBranch } from '../../../playground/store/debug-store'
import { select } from '../../../playground/store/selection-store'
import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'
import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import { eventActions, eventMessageActions } from '../../actions/event-actions'
import { usePerform } from '../../actions/use-perform'
import { PanelHead } from '../../parts/PanelHead'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Problem'
import { Fields, Section, TermChip } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { MessageBody } from '../../picture/message-card/MessageBody'
import { CauseChain } from './CauseChain'
import styles from './EventPanel.module.css'
import { WhySection } from './WhySection'
import { useEvent, type SeenEvent } from './use-event'

/** The panel shows at most this many received messages, and this many “Go to sending” buttons. */
const mostMessages = 3

interface EventPanelProps {
  readonly event: number
  /** Whether to show the rules and the changed state. */
  readonly hasRules: boolean
}

/**
 * One event: what happened, the rules that decided it, the changed state, its cause, and the messages that it
 * sent.
 */
export function EventPanel({ event, hasRules }: EventPanelProps) {
  const { debugStore } = useStores()
  const read = useEvent(event)
  const [last, setLast] = useState(read)
  if (read !== undefined && read !== last) setLast(read)
  const seen = read === undefined ? last : read
  const earliest = useFrameStore(debugStore, (state) => shownBranch(state).earliest)
  if (seen === undefined || seen === null) {
    const isForgotten = event < earliest
    return (
      <>
        <PanelHead title={`Event ${event}`} />
        <p className={panel.why}>
          {seen === undefined
            ? 'Loading…'
            : isForgotten
              ? `This event is no longer stored. The first stored one is event ${earliest}.`
              : event === 0
                ? 'This is the start, before the first event.'
                : 'This branch has no such event.'}
        </p>
      </>
    )
  }
  return <Told seen={seen} hasRules={hasRules} />
}

function Told({ seen, hasRules }: { readonly seen: SeenEvent; readonly hasRules: boolean }) {
  const { step, before } = seen
  const { event, applied } = step
  const id = serverOf(step)
  const term = id === null ? undefined : applied.world.servers[id]?.server?.raft.currentTerm
  const more = applied.taken.length - mostMessages
  return (
    <>
      <PanelHead title={`Event ${event}`}>
        <span>at {grouped(Math.round(applied.world.at / 100) / 10)} ms</span>
        {id !== null && term !== undefined && <TermChip term={term}>{id} in </TermChip>}
      </PanelHead>
      <CauseChain selection={{ type: 'event', event }} fallback={<Sentences seen={seen} />}>
        <Subjects seen={seen} />
      </CauseChain>
      <EventActions seen={seen} />
      {hasRules && <WhySection boxes={figure2(step, before)} />}
      {applied.taken.slice(0, mostMessages).map(({ id: message, message: content }) => (
        <Section
          key={message}
          title={`${capital(messageName(content))} from ${peerName(content.from)}`}
          note={content.type}
        >
          <MessageBody message={content} receiver={null} />
        </Section>
      ))}
      {more > 0 && <p className={panel.note}>And {more} more messages in the same step.</p>}
      {hasRules && <ChangesSection seen={seen} />}
      <SentSection seen={seen} />
      <Problem text={applied.divergence} />
    </>
  )
}

/** The event's sentences. A click on one selects what it is about. */
function Sentences({ seen: { step } }: { readonly seen: SeenEvent }) {
  const { viewStore } = useStores()
  return (
    <ul className={styles.sentences}>
      {allSentencesOf(step).map(({ subject, text, section, about }, i) => {
        const content = (
          <>
            <b>{subject}</b> {text}.{' '}
            {section !== null && <small className="fine-print">{section}</small>}
          </>
        )
        return (
          <li key={`${i} ${text}`}>
            {about === null ? (
              content
            ) : (
              <button type="button" onClick={() => select(viewStore, about)}>
                {content}
              </button>
            )}
          </li>
        )
      })}
    </ul>
  )
}

/** Selects what the event's sentences are about, where a link stands for them. A click on a link goes to its event. */
function Subjects({ seen: { step } }: { readonly seen: SeenEvent }) {
  const { viewStore } = useStores()
  const subjects = allSentencesOf(step).flatMap(({ about }) => about ?? [])
  const byName = new Map(subjects.map((about) => [subjectName(about), about]))
  return (
    <p className={styles.subjects}>
      {[...byName].map(([name, about]) => (
        <button
          key={name}
          type="button"
          className={styles.go}
          onClick={() => select(viewStore, about)}
        >
          Show {name}
        </button>
      ))}
    </p>
  )
}

function subjectName(about: About): string {
  switch (about.type) {
    case 'server':
      return about.server
    case 'client':
      return peerName(about.client)
    case 'entry':
      return `${about.server}’s entry ${about.index}`
    case 'link':
      return `the link between ${peerName(about.a)} and ${peerName(about.b)}`
  }
}

/** The fields of the server that the event changed, as before → after. */
function ChangesSection({ seen: { step, before: world } }: { readonly seen: SeenEvent }) {
  const server = serverOf(step)
  if (server === null) return null
  const changes = stateChanges(step, world)
  return (
    <Section title="Changes" note={`at ${server}`}>
      {changes.length === 0 ? (
        <p className={panel.note}>
          {world !== null
            ? 'No change in the state of Figure 2.'
            : 'The state before this event is no longer stored.'}
        </p>
      ) : (
        <Fields
          className={`${panel.fields} ${styles.changes}`}
          of={changes.map(({ name, before, after }) => [
            name,
            <>
              <del>{before}</del> <span aria-label="becomes">→</span> <ins>{after}</ins>
            </>,
          ])}
        />
      )}
    </Section>
  )
}

/** The messages that the event sent. Each can be selected, or followed to its arrival. */
function SentSection({ seen: { step } }: { readonly seen: SeenEvent }) {
  const { sent, lost } = step.applied
  const { viewStore } = useStores()
  const { perform, problem } = usePerform()
  if (sent.length + lost.length === 0) return null
  const arrivals = sent.map((flying) => ({
    flying,
    offer: offerOf(eventMessageActions.goToArrival, { event: step.event, flying }),
  }))
  return (
    <Section title="Sent" note={`${sent.length + lost.length}`}>
      {arrivals.map(({ flying, offer }) => (
        <div key={flying.id} className={styles.row}>
          <button
            type="button"
            onClick={() => select(viewStore, { type: 'message', id: flying.id })}
          >
            {nameOf(flying)}
          </button>
          <ActionButton
            className={styles.go}
            aria-label={offer.searchLabel ?? undefined}
            offer={offer}
            perform={perform}
          />
        </div>
      ))}
      {lost.map((flying) => (
        <p key={flying.id} className={styles.row}>
          {nameOf(flying)} <span>lost on its link</span>
        </p>
      ))}
      <Problem text={problem} />
    </Section>
  )
}

function nameOf({ message, to }: InFlight): string {
  return `${messageName(message)} to ${peerName(to)}`
}

/** The actions for an event: go there, begin a branch there, replay the run without it, or go to its cause. */
function EventActions({ seen: { step, before } }: { readonly seen: SeenEvent }) {
  const { event } = step
  const { debugStore } = useStores()
  const { perform, isBusy, problem } = usePerform()
  const isShown = useFrameStore(debugStore, ({ moment }) => moment?.event === event)
  const isRequested = before !== null && requestsIn(step, before).length > 0
  const subject = { event, isShown, isRequested }
  const replayWithout = offerOf(eventActions.replayWithout, subject)
  const lastBySender = new Map(step.applied.taken.map((flying) => [flying.from, flying]))
  const sends = [...lastBySender.values()].slice(0, mostMessages)
  const hasOthers = sends.length > 1
  // No second move may begin while one is under way.
  const shared = isBusy ? { perform, disabled: true } : { perform }
  return (
    <>
      <div className={panel.actions}>
        <ActionButton offer={offerOf(eventActions.goTo, subject)} {...shared} />
        <ActionButton offer={offerOf(eventActions.fork, subject)} {...shared} />
        {sends.map((flying) => {
          const offer = offerOf(eventMessageActions.goToSending, { event, flying, hasOthers })
          return (
            <ActionButton
              key={flying.id}
              aria-label={offer.searchLabel ?? undefined}
              offer={offer}
              {...shared}
            />
          )
        })}
        {replayWithout.whyNot === null && <ActionButton offer={replayWithout} {...shared} />}
      </div>
      <Problem text={problem} />
    </>
  )
}
