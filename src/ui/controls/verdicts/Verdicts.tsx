import { count } from '../../../core/explain/words'
import { addNotice } from '../../../playground/store/cluster-store'
import { shownBranch } from '../../../playground/store/debug-store'
import { lookAtEvent } from '../../../playground/store/selection-store'
import { Icon } from '../../parts/Icon'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useClientVerdict } from './use-client-verdict'
import {
  brokenWords,
  headerWords,
  replayWords,
  safetyWords,
  type ReplayVerdict,
} from './verdict-words'
import styles from './Verdicts.module.css'

/** The header's list: warnings, safety, and a replay that doesn't give the same states as the workers. */
export function Verdicts() {
  const { clusterStore } = useStores()
  const { isKept, rulesOff } = useFrameStore(clusterStore, ({ storage, world }) => ({
    isKept: storage === 'indexedDb',
    rulesOff: world === null ? 0 : Object.values(world.rules).filter((isOn) => !isOn).length,
  }))
  const replay = useReplayWords()
  return (
    <ul className={styles.verdicts} aria-label="Verdicts" data-compact data-replay={replay.state}>
      {!isKept && (
        <li
          data-state="warn"
          title="A reload deletes the cluster, because this browser provides no storage."
        >
          <Icon name="warn" />
          <span>not saved</span>
        </li>
      )}
      {rulesOff > 0 && (
        <li data-state="warn">
          <Icon name="warn" />
          <span>{count(rulesOff, 'rule')} off</span>
        </li>
      )}
      <Safety isUpToMoment={false} />
      {replay.state === 'bad' && (
        <li data-state="bad" title={replay.detail}>
          <Icon name="bad" />
          <span>replay differs</span>
        </li>
      )}
    </ul>
  )
}

/**
 * Only whether the run is safe, for lessons, slides and frames. It covers the run up to the moment that is
 * shown, so it gives nothing away, and it is no control.
 */
export function SafetyVerdict() {
  if (!usePicture().parts.has('verdict')) return null
  return (
    <ul className={styles.verdicts} aria-label="Verdicts">
      <Safety isUpToMoment />
    </ul>
  )
}

/** Names what was broken up to the moment that is shown. */
export function BrokenRules() {
  const broken = useFrameStore(useStores().debugStore, (state) => {
    const until = state.moment?.event ?? Infinity
    return brokenWords(shownBranch(state).violations.filter(({ event }) => event <= until))
  })
  if (broken === '') return null
  return (
    <p className={styles.broken} role="alert">
      <Icon name="bad" /> {broken}
    </p>
  )
}

function Safety({ isUpToMoment }: { readonly isUpToMoment: boolean }) {
  const { cluster, clusterStore, debugStore, viewStore } = useStores()
  const { run } = useRequest('notice')
  const { violations, until } = useFrameStore(debugStore, (state) => ({
    violations: shownBranch(state).violations,
    until: state.moment?.event ?? Infinity,
  }))
  const isDiverged = useReplayWords().state === 'bad'
  const isShown = ({ event }: { readonly event: number }) => event <= until
  const { state, text, detail, event, isBusy } = useClientVerdict((clients) => {
    const wrong = clients.wrong.filter(isShown)
    const soFar = safetyWords(violations.filter(isShown), { ...clients, wrong }, isDiverged)
    const words = isUpToMoment
      ? soFar
      : headerWords(soFar, safetyWords(violations, clients, isDiverged))
    return { ...words, isBusy: clients.progress !== 'current' }
  })

  function explain(): void {
    if (event !== null) run(() => cluster.goTo(event).then(() => lookAtEvent(viewStore, event)))
    // An event's panel says what it has broken. What was wrong from the start has no event.
    const isSaid = clusterStore.getState().notices.some((notice) => notice.text === detail)
    if ((event ?? 0) === 0 && !isSaid) addNotice(clusterStore, detail)
  }

  return (
    <li data-state={state} data-busy={isBusy} data-testid="verdict-invariants" title={detail}>
      {state !== 'open' && <Icon name={state === 'unknown' ? 'help' : state} />}
      {state === 'ok' || state === 'open' ? (
        <span>{text}</span>
      ) : isUpToMoment ? (
        text
      ) : (
        <button
          type="button"
          title={event === null ? detail : 'Jump to the first error'}
          onClick={explain}
        >
          <span>{text}</span>
        </button>
      )}
    </li>
  )
}

export function useReplayWords(): ReplayVerdict {
  const { clusterStore, debugStore } = useStores()
  const branch = useFrameStore(debugStore, (state) => {
    const { id, divergence, isCompared } = shownBranch(state)
    return { isLive: id === state.live, divergence, isCompared }
  })
  return useFrameStore(clusterStore, ({ audit }) =>
    replayWords(branch, branch.isLive ? (audit ?? noAudit) : null),
  )
}

const noAudit = { divergence: null, hashesCompared: 0 }
