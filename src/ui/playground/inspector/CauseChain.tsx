import { useState, type ReactNode } from 'react'

import { capital, grouped } from '../../../core/explain/words'
import { chainOf, type Link } from '../../../playground/debug/why/chain'
import { effectOf, type Effect } from '../../../playground/debug/why/effect'
import { markMistake } from '../../../playground/debug/why/mark-mistake'
import type { Symptom } from '../../../playground/debug/why/mistake'
import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
import { lookAtEvent, type Selection } from '../../../playground/store/selection-store'
import { brokenText } from '../../../playground/story/timeline/mark'
import { factsAt, lastPlot } from '../../../playground/story/timeline/plot-versions'
import { violationReason } from '../../../playground/story/violation-words'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { mistakeActions } from '../../actions/event-actions'
import { usePerform } from '../../actions/use-perform'
import { scrollIntoView } from '../../parts/roving'
import { Problem } from '../../parts/Problem'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useWrongAnswers } from '../../controls/verdicts/use-client-verdict'
import styles from './CauseChain.module.css'
import { useReadInBranch } from './use-event'

/** How often the chain may change while time runs, in milliseconds. */
const restMs = 250

/** The chain in which the user has clicked. It stays on the screen while one of its events is shown. */
interface Visit {
  readonly version: string
  readonly effect: Effect | null
  readonly links: readonly Link[]
}

interface CauseChainProps {
  readonly selection: Selection
  /** Stands in for the chain if there is none. A chain tells its own event, so the panel does not repeat that. */
  readonly fallback?: ReactNode
  /** Follows the chain if there is one. */
  readonly children?: ReactNode
}

/** Why an event has happened, a server leads, an entry is in its log, or a client's command is where it is. */
export function CauseChain({ selection, fallback = null, children }: CauseChainProps) {
  const { cluster, clusterStore, debugStore } = useStores()
  const [visit, setVisit] = useState<Visit | null>(null)
  const effect = useFrameStore(
    debugStore,
    (state) => {
      const { timeline } = shownBranch(state)
      const { world } = clusterStore.getState()
      const at = selection.type === 'event' ? selection.event : world?.count
      const isVisiting =
        visit?.version === shownVersion(state) && visit.links.some((link) => link.event === at)
      return isVisiting ? visit.effect : effectOf(selection, timeline, world)
    },
    restMs,
  )
  const { symptom, links, mayHaveCauses } = useChain(effect)
  // Only an event's panel begins with the chain. Any other one stays where it is.
  const isRevealed = selection.type === 'event'
  if (symptom === null) {
    if (links === undefined && isRevealed && mayHaveCauses)
      return <p className={styles.waiting}>Looking for the causes…</p>
    const isTelling = links != null && (links.length > 1 || links[0]?.proof !== undefined)
    if (!isTelling) return fallback
  }
  return (
    <Section title="Causes" note="the latest first">
      {effect !== null && symptom !== null && (
        <SymptomLine event={effect.event} links={links} isRevealed={isRevealed} />
      )}
      {links === undefined && <p>Looking for the mistake…</p>}
      {links != null && (
        <ol className={styles.chain} aria-label="Causes" data-causes>
          {links.map((link) => (
            <ChainLink
              key={link.event}
              link={link}
              isRevealed={isRevealed && link.mistake !== undefined}
              onVisit={() => setVisit({ version: shownVersion(cluster.state()), effect, links })}
            />
          ))}
        </ol>
      )}
      {links === null ? fallback : children}
      {effect !== null && symptom !== null && <NextViolation after={effect.event} />}
    </Section>
  )
}

/** The links are undefined while they are searched, and null if that has failed. */
function useChain(effect: Effect | null) {
  const { cluster, debugStore } = useStores()
  const { event = 0, subject } = effect ?? {}
  const { violations, wrong } = useSymptoms(effect?.event)
  const symptom: Symptom | null = violations[0] ?? wrong ?? null
  const key = effect === null ? null : `${event} ${subject} ${symptom !== null}`
  const links = useReadInBranch(key, (signal) => {
    const branch = shownBranch(cluster.state())
    if (symptom !== null) return markMistake(cluster, branch, event, symptom, signal)
    return chainOf(cluster, branch, event, null, {
      subject,
      onSlice: () => signal.throwIfAborted(),
    })
  })
  // A routine event, such as a heartbeat, has no facts. Its panel need not wait for the search.
  const mayHaveCauses = useFrameStore(
    debugStore,
    (state) => factsAt(shownBranch(state).timeline.plot, event).length > 0,
  )
  return { symptom, links, mayHaveCauses }
}

function useSymptoms(event: number | undefined) {
  const all = useFrameStore(useStores().debugStore, (state) => shownBranch(state).violations)
  return {
    violations: all.filter((each) => each.event === event),
    wrong: useWrongAnswers().find((each) => each.event === event),
  }
}

interface SymptomLineProps {
  readonly event: number
  readonly links: readonly Link[] | null | undefined
  readonly isRevealed: boolean
}

/** The rules that an event has broken, with the reasons that its link turns out not to give, or else its wrong answer. */
function SymptomLine({ event, links, isRevealed }: SymptomLineProps) {
  const { violations, wrong } = useSymptoms(event)
  const first = links?.[0]
  const explained = first?.mistake?.explains ?? first?.explains
  const broken = useFrameStore(useStores().debugStore, (state) => {
    const { episodes } = lastPlot(shownBranch(state).timeline.plot)
    return violations.map((each) =>
      links === undefined || each.invariant === explained
        ? `${brokenText([each.invariant])}.`
        : `${each.invariant}: ${violationReason(each, episodes)}`,
    )
  })
  return (
    <p ref={isRevealed ? revealSymptom : null} className={styles.symptom} tabIndex={-1}>
      {broken.length > 0 ? broken.join('\n') : wrong?.sentence}
    </p>
  )
}

/** The header counts all broken rules, but leads only to the first. This leads on to the next. */
function NextViolation({ after }: { readonly after: number }) {
  const { cluster, debugStore, viewStore } = useStores()
  const { run } = useRequest('notice')
  const next = useFrameStore(debugStore, (state) => {
    const { violations } = shownBranch(state)
    const known = violations.filter(({ event }) => event <= after).map(({ invariant }) => invariant)
    return violations.find((each) => !known.includes(each.invariant))
  })
  if (next === undefined) return null
  const show = () => cluster.goTo(next.event).then(() => lookAtEvent(viewStore, next.event))
  return (
    <button type="button" className="btn" onClick={() => run(show)}>
      Broken later: {next.invariant}
    </button>
  )
}

/** The verdict in the header opens the chain, which is many presses of Tab away, and out of sight on a phone. */
function revealSymptom(symptom: HTMLElement | null): void {
  scrollIntoView(symptom)
  if (document.activeElement?.closest('header')) symptom?.focus({ preventScroll: true })
}

interface ChainLinkProps {
  readonly link: Link
  /** Whether it scrolls into view. */
  readonly isRevealed: boolean
  readonly onVisit: () => void
}

function ChainLink({
  link: { event, sentence, proof, mistake },
  isRevealed,
  onVisit,
}: ChainLinkProps) {
  const { debugStore } = useStores()
  const { goTo } = useRequest('notice')
  const { perform, problem } = usePerform()
  const isShown = useFrameStore(debugStore, ({ moment }) => moment?.event === event)
  function goThere(): void {
    onVisit()
    goTo(event)
  }
  return (
    <li
      ref={isRevealed ? scrollIntoView : null}
      data-mistake={mistake !== undefined}
      aria-current={isShown ? 'step' : undefined}
    >
      <button type="button" onClick={goThere}>
        {mistake !== undefined && <b>The mistake: </b>}
        {capital(sentence)}
        <small>
          Event {grouped(event)}. {mistake?.reason ?? proof}
        </small>
      </button>
      {mistake !== undefined && (
        <>
          <ActionButton offer={offerOf(mistakeActions.replayMended, mistake)} perform={perform} />
          <small>The replay changes nothing before event {grouped(mistake.from)}.</small>
        </>
      )}
      <Problem text={problem} />
    </li>
  )
}
