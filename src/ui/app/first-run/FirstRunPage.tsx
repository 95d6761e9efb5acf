import { speed } from '../../../core/explain/words'
import { navigate } from '../../../playground/store/navigate'
import { formatRoute, sections } from '../../../route'
import { firstPerMille } from '../../../runtime/cluster/speeds'
import { useResumedLesson, useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSpoken } from '../../parts/use-spoken'
import { HeroStage } from '../../picture/stage/world/HeroStage'
import { RunScene } from '../../playground/scene/RunScene'
import { headlineAt } from './first-run-words'
import styles from './FirstRunPage.module.css'
import { useFirstRun, type FirstRun } from './use-first-run'

const firstLesson = { name: 'in-15-minutes', title: 'Raft in 15 minutes' } as const

interface FirstRunProps {
  readonly firstRun: FirstRun
}

/**
 * The first page that a new visitor sees: five servers of its own, where the sandbox has its ring, one sentence, and a button that
 * crashes the leader. Once the others have a new one, the button leads to the first lesson.
 */
export function FirstRunPage() {
  const firstRun = useFirstRun()
  return (
    <main className={styles.page}>
      <div className={styles.stage}>
        <RunScene>
          <HeroStage />
        </RunScene>
      </div>
      <div className={styles.words}>
        <div className={styles.heading}>
          <p className={styles.purpose}>Raft keeps servers in agreement, even when some fail.</p>
          <Headline firstRun={firstRun} />
        </div>
        <Ways firstRun={firstRun} />
      </div>
      <div className={styles.dock} data-dock />
      <Foot />
    </main>
  )
}

function Headline({ firstRun }: FirstRunProps) {
  const { crashed, canCrash } = firstRun
  const { first, second, isNews } = useFrameStore(useStores().clusterStore, ({ world }) =>
    headlineAt(world, { crashed, canCrash }),
  )
  useSpoken(isNews ? `${first} ${second}` : '')
  return (
    <h1>
      <span>{first}</span> <span>{second}</span>
    </h1>
  )
}

/** Both steps have the same button, and it is never `disabled`, so that it keeps the keyboard's focus. */
function Ways({ firstRun }: FirstRunProps) {
  const { viewStore } = useStores()
  const lesson = useResumedLesson()(firstLesson.name)
  const { isReplaced, canCrash, crashLeader } = firstRun
  function onClick(): void {
    if (isReplaced) navigate(viewStore, lesson)
    else crashLeader()
  }
  return (
    <>
      <button
        type="button"
        className={`btn ink ${styles.next}`}
        aria-disabled={!isReplaced && !canCrash}
        onClick={onClick}
      >
        {isReplaced ? firstLesson.title : 'Crash the leader'}
      </button>
      <p className={styles.ways}>
        <a href={isReplaced ? sections.Learn : formatRoute(lesson)}>
          {isReplaced ? 'See all the lessons' : firstLesson.title}
        </a>
        <a href={sections.Demos}>See the demos</a>
        <a href={sections.Sandbox}>Open the sandbox</a>
      </p>
    </>
  )
}

function Foot() {
  // The first record tells the speed.
  const perMille = useFrameStore(useStores().clusterStore, ({ world }) =>
    world === null || world.count === 0 ? firstPerMille : world.perMille,
  )
  const part = perMille === 1000 ? '' : `${speed(perMille).replace('×', '')} of `
  const atSpeed = perMille === 0 ? '' : `, at ${part}real speed`
  return (
    <p className={styles.foot}>
      Real Raft: each server is a Web Worker with its own database{atSpeed}.
    </p>
  )
}
