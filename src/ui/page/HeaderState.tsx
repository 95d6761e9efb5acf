import { count } from '../../explain/words'
import { shownBranch } from '../../store/debug-store'
import { lessonStore } from '../../store/lesson-store'
import type { Mode } from '../../store/selection-store'
import { Icon } from '../parts/Icon'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRun } from '../parts/use-request'
import styles from './HeaderState.module.css'
import { headlineOf } from './stage-words'

/** The middle of the header: the state of the cluster, and on a large screen the mode. */
export function HeaderState({ isPhone }: { readonly isPhone: boolean }) {
  return (
    <>
      {isPhone ? <Headline /> : <ModeSwitch />}
      <div className={styles.push} />
      <Verdicts />
    </>
  )
}

/** Says in one sentence who leads. Problems of the cluster follow beside it. */
export function Headline() {
  const { clusterStore } = useStores()
  const { sentence, detail } = useFrameStore(clusterStore, (state) => headlineOf(state.world))
  const isAsking = useFrameStore(lessonStore, (state) => state.isAsking)
  return (
    <p className={styles.headline} data-testid="headline">
      <b>{isAsking ? 'What do you expect?' : sentence}</b>{' '}
      <span className={styles.detail}>{detail}</span>
    </p>
  )
}

const modes: readonly { readonly id: Mode; readonly words: string }[] = [
  { id: 'learn', words: 'Learn' },
  { id: 'sandbox', words: 'Sandbox' },
  { id: 'debug', words: 'Debug' },
]

/** Switches the left panel between Sandbox and Debug. */
export function ModeSwitch() {
  const { viewStore } = useStores()
  const mode = useFrameStore(viewStore, (state) => state.mode)
  return (
    <nav className={styles.modes} aria-label="Mode">
      {modes.map(({ id, words }) => (
        <button
          key={id}
          type="button"
          aria-current={id === mode ? 'page' : undefined}
          onClick={() => viewStore.setState({ mode: id })}
        >
          {words}
        </button>
      ))}
    </nav>
  )
}

/** Whether the invariants hold, and whether replaying the recording gives the same states as in the workers. */
export function Verdicts() {
  const { cluster, clusterStore, debugStore } = useStores()
  const run = useRun()
  const branch = useFrameStore(debugStore, (state) => {
    const { id, violations, divergence } = shownBranch(state)
    return { isLive: id === state.live, violations, divergence }
  })
  const found = useFrameStore(clusterStore, ({ audit, storage, world }) => ({
    hashes: audit?.hashesCompared ?? 0,
    isParted: audit !== null && audit.divergence !== null,
    isKept: storage === 'indexedDb',
    rulesOff: world === null ? 0 : Object.values(world.rules).filter((isOn) => !isOn).length,
  }))
  const isParted = branch.divergence !== null || (branch.isLive && found.isParted)
  const hasHashes = !branch.isLive || found.hashes > 0
  const [firstBroken] = branch.violations
  return (
    <ul className={styles.verdicts} aria-label="Verdicts">
      {!found.isKept && (
        <li
          data-state="warn"
          title="A reload deletes the cluster, because this browser provides no storage."
        >
          <Icon name="warn" />
          <span>not saved</span>
        </li>
      )}
      {found.rulesOff > 0 && (
        <li data-state="warn">
          <Icon name="warn" />
          <span>Unsafe: {count(found.rulesOff, 'rule')} off</span>
        </li>
      )}
      <li data-state={firstBroken === undefined ? 'ok' : 'bad'} data-testid="verdict-invariants">
        <Icon name={firstBroken === undefined ? 'ok' : 'bad'} />
        {firstBroken === undefined ? (
          <span>invariants hold</span>
        ) : (
          <button
            type="button"
            title="Jump to the first error"
            onClick={() => run(() => cluster.goTo(firstBroken.event))}
          >
            {count(branch.violations.length, 'invariant')} broken
          </button>
        )}
      </li>
      <li
        data-state={isParted ? 'bad' : hasHashes ? 'ok' : 'open'}
        data-testid="verdict-replay"
        title="Replaying the recording gives the same states as the running servers have."
      >
        {hasHashes && <Icon name={isParted ? 'bad' : 'ok'} />}
        <span>{branch.isLive ? replayText(isParted, found.hashes) : otherText(isParted)}</span>
      </li>
    </ul>
  )
}

/** For a branch whose servers don't run. Its recording was checked while it was replayed. */
function otherText(isParted: boolean): string {
  return isParted ? 'replay differs' : 'replay matches'
}

function replayText(isParted: boolean, hashes: number): string {
  if (isParted) return 'replay differs'
  return hashes === 0
    ? 'replay not checked yet'
    : `replay matches: ${count(hashes, 'hash', 'hashes')}`
}
