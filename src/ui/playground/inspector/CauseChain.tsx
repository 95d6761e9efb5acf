import { useState } from 'react'

import { capital, grouped } from '../../../core/explain/words'
import { chainOf, type Link } from '../../../playground/debug/why/chain'
import { effectOf } from '../../../playground/debug/why/effect'
import type { Symptom } from '../../../playground/debug/why/mistake'
import { shownBranch } from '../../../playground/store/debug-store'
import type { Selection } from '../../../playground/store/selection-store'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { mistakeActions } from '../../actions/event-actions'
import { usePerform } from '../../actions/use-perform'
import { Problem, Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useWrongAnswers } from '../../picture/verdicts/use-client-verdict'
import styles from './CauseChain.module.css'
import { useReadInBranch } from './use-event'

/** How often the chain may change while time runs, in milliseconds. */
const restMs = 250

/** Why an event has happened, a server leads, an entry is in its log, or a client's command is where it is. */
export function CauseChain({ selection }: { readonly selection: Selection }) {
  const { cluster, clusterStore, debugStore } = useStores()
  const effect = useFrameStore(
    debugStore,
    (state) => effectOf(selection, shownBranch(state).timeline, clusterStore.getState().world),
    restMs,
  )
  const [event, setEvent] = useState(effect)
  const violation = useFrameStore(debugStore, (state) =>
    shownBranch(state).violations.find((each) => each.event === event),
  )
  const wrong = useWrongAnswers().find((each) => each.event === event)
  const symptom: Symptom | null = violation ?? wrong ?? null
  const links = useReadInBranch(event === null ? null : `${event} ${symptom !== null}`, () =>
    chainOf(cluster, shownBranch(cluster.state()), event ?? 0, symptom),
  )
  // A click on a cause selects its event, and the chain stays.
  const isInChain = selection.type === 'event' && links?.some((link) => link.event === effect)
  if (effect !== event && isInChain !== true) setEvent(effect)
  if (symptom === null && (links == null || links.length < 2)) return null
  return (
    <Section title="Causes" note="the latest first">
      {symptom !== null && <p className={styles.symptom}>{violation?.detail ?? wrong?.sentence}</p>}
      {links === undefined && <p>Looking for the mistake…</p>}
      {links != null && (
        <ol className={styles.chain} aria-label="Causes">
          {links.map((link) => (
            <ChainLink key={link.event} link={link} />
          ))}
        </ol>
      )}
    </Section>
  )
}

function ChainLink({ link: { event, sentence, mistake } }: { readonly link: Link }) {
  const { cluster, debugStore } = useStores()
  const { run } = useRequest('notice')
  const { perform, problem } = usePerform()
  const isShown = useFrameStore(debugStore, ({ moment }) => moment?.event === event)
  return (
    <li data-mistake={mistake !== undefined} aria-current={isShown ? 'step' : undefined}>
      <button type="button" onClick={() => run(() => cluster.goTo(event))}>
        {mistake !== undefined && <b>The mistake: </b>}
        {capital(sentence)}
        <small>
          Event {grouped(event)}. {mistake?.note}
        </small>
      </button>
      {mistake !== undefined && (
        <ActionButton offer={offerOf(mistakeActions.replayMended, mistake)} perform={perform} />
      )}
      <Problem text={problem} />
    </li>
  )
}
