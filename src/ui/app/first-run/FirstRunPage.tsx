import { speed } from '../../../core/explain/words'
import { serversOf } from '../../../core/world/queries'
import { sections } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { HeroStage } from '../../picture/stage/world/HeroStage'
import styles from './FirstRunPage.module.css'
import type { FirstRun } from './use-first-run'

/**
 * The first page that a new visitor sees: a running cluster where the sandbox has it, one sentence, and a button that
 * crashes the leader. `firstRun` is null while it loads.
 */
export function FirstRunPage({ firstRun }: { readonly firstRun: FirstRun | null }) {
  const { clusterStore } = useStores()
  // The first record tells the speed.
  const perMille = useFrameStore(clusterStore, ({ world }) =>
    world === null || world.count === 0 ? 50 : world.perMille,
  )
  // A returning visitor's cluster may have another size.
  const isFive = useFrameStore(
    clusterStore,
    ({ world }) => world === null || serversOf(world).length === 5,
  )
  const [subject, keep, elect] = isFive
    ? ['Five servers', 'keep', 'elect']
    : ['Your cluster', 'keeps', 'elects']
  const leader = firstRun?.state === 'leading' ? firstRun.story.leader : null
  const part = perMille === 1000 ? '' : `${speed(perMille).replace('×', '')} of `
  const atSpeed = perMille === 0 ? '' : `, at ${part}real speed`
  return (
    <main className={styles.page}>
      <div className={styles.stage}>
        <HeroStage />
      </div>
      <div className={styles.words}>
        <div className={styles.heading}>
          <p className={styles.purpose}>Raft keeps servers in agreement, even when some fail.</p>
          <h1>
            <span>
              {subject} {leader !== null && `${keep} one log.`}
            </span>{' '}
            <span>{leader === null ? `${elect} a leader…` : `${leader} leads. Crash it.`}</span>
          </h1>
        </div>
        <button
          type="button"
          className={`btn ink ${styles.crash}`}
          disabled={firstRun?.canCrash !== true}
          onClick={() => firstRun?.send({ type: 'crash' })}
        >
          Crash the leader
        </button>
        <p className={styles.ways}>
          <a href={sections.Learn}>Learn it step by step</a>
          <a href={sections.Demos}>See the demos</a>
          <a href={sections.Sandbox}>Open the sandbox</a>
        </p>
      </div>
      <div className={styles.dock} data-dock />
      <p className={styles.foot}>
        Real Raft: each server is a Web Worker with its own database{atSpeed}.
      </p>
    </main>
  )
}
