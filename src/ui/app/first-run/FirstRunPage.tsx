import { counts, speed } from '../../../core/explain/words'
import { navigate } from '../../../playground/store/navigate'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { HeroStage } from '../../picture/stage/HeroStage'
import styles from './FirstRunPage.module.css'
import type { FirstRun } from './use-first-run'

/**
 * The first page that a new visitor sees: a running cluster, one sentence, and a button that crashes the
 * leader. `firstRun` is null while it loads.
 */
export function FirstRunPage({ firstRun }: { readonly firstRun: FirstRun | null }) {
  const { clusterStore, viewStore } = useStores()
  const { servers, perMille } = useFrameStore(clusterStore, ({ world }) => ({
    servers: world?.header.servers.length ?? 5,
    // The first record tells the speed.
    perMille: world === null || world.count === 0 ? 50 : world.perMille,
  }))
  const repair = firstRun?.repair ?? null
  const leader = firstRun?.state === 'leading' ? firstRun.story.leader : null
  const [first, second] = greeting(servers, leader)
  const part = perMille === 1000 ? '' : `${speed(perMille).replace('×', '')} of `
  const atSpeed = perMille === 0 ? '' : `, at ${part}real speed`
  return (
    <main className={styles.page}>
      <div className={styles.words}>
        <p className={styles.purpose}>Raft keeps servers in agreement, even when some fail.</p>
        <h1>
          <span>{first}</span> <span>{second}</span>
        </h1>
        <button
          type="button"
          className={`btn ink ${styles.crash}`}
          disabled={leader === null && repair === null}
          onClick={repair ?? firstRun?.crash}
        >
          {repair === null ? 'Crash the leader' : 'Repair the cluster first'}
        </button>
        <p className={styles.small}>
          Real Raft:{' '}
          {greeting(servers, null)[0]
            .toLowerCase()
            .replace(/ servers?$/, '')}{' '}
          Web {servers === 1 ? 'Worker' : 'Workers'}, each with its own database{atSpeed}.
        </p>
        <p className={styles.ways}>
          <button
            type="button"
            className={styles.skip}
            onClick={() => navigate(viewStore, { page: 'lessons' })}
          >
            Learn it step by step
          </button>
          <button
            type="button"
            className={styles.skip}
            onClick={() => navigate(viewStore, { page: 'sandbox' })}
          >
            Open the sandbox
          </button>
        </p>
      </div>
      <div className={styles.picture}>
        <HeroStage />
      </div>
    </main>
  )
}

/** The two lines of text on the first page. */
export function greeting(servers: number, leader: string | null): readonly [string, string] {
  const subject = servers === 1 ? 'One server keeps' : `${counts[servers] ?? servers} servers keep`
  if (leader === null) {
    return [
      servers === 1 ? 'One server' : `${counts[servers] ?? servers} servers`,
      'elect a leader…',
    ]
  }
  return [`${subject} one log.`, `${leader} leads. Crash it.`]
}
