import { useState, useMemo } from 'react'

import { lessonLink } from '../../../route'
import { reasonOf } from '../../../core/lib/reason-of'
import { judgeSolution, type SolutionVerdict } from '../../../course/lesson/puzzle-solution'
import type { World } from '../../../core/world/world'
import { Icon } from '../../parts/Icon'
import { useAsync } from '../../parts/use-async'
import { sceneOf } from '../../picture/scene/scene'
import { SceneProvider } from '../../picture/scene/SceneProvider'
import { SlidePicture } from '../../picture/slide/SlidePicture'
import type { PictureSpec } from '../../parts/picture-context'
import { overwritesIn } from '../../picture/logs/world/log-changes'
import { specOf } from '../../picture/slide/picture-spec'
import { ReadingPage } from './ReadingPage'
import styles from './SolutionPage.module.css'

/** Replays and judges the link of a solution. It uses neither the page's servers nor its progress. */
export function SolutionPage({ link }: { readonly link: string }) {
  const verdict = useAsync<SolutionVerdict>([link], () =>
    judgeSolution(link).catch((error: unknown) => ({ type: 'unreadable', why: reasonOf(error) })),
  )
  if (verdict?.type === 'replayed') return <Replayed verdict={verdict} />
  return (
    <ReadingPage title={verdict ? 'This solution can’t be checked' : 'Checking the solution…'}>
      {verdict && <p role="alert">{verdict.why}</p>}
    </ReadingPage>
  )
}

function Replayed({
  verdict,
}: {
  readonly verdict: Extract<SolutionVerdict, { type: 'replayed' }>
}) {
  const { name, lesson, goal, moments, failure, isEarlierGoal } = verdict
  const [shown, setShown] = useState(moments.length - 1)
  const world = moments[shown]?.world
  const overwrites = overwritesIn(moments.slice(0, shown + 1).map((moment) => moment.world))
  const spec = { ...specOf(lesson, 0), overwrites }
  return (
    <ReadingPage title={`Moves for “${lesson.title}”`}>
      <p className={styles.verdict} data-solved={failure === null} role="status">
        <Icon name={failure === null ? 'ok' : 'bad'} />{' '}
        {failure === null
          ? `Solved${isEarlierGoal ? ', with the goal that this puzzle had in an earlier release' : ''}.`
          : `Not solved. ${failure}`}
      </p>
      <p>
        {lesson.steps[0]?.say.text} <b>The goal: {goal.text}</b>
      </p>
      <div className={styles.replay}>
        <div className={styles.picture}>{world && <Picture world={world} spec={spec} />}</div>
        <ol start={0} aria-label="Moves">
          {moments.map(({ label }, i) => (
            <li key={i}>
              <button type="button" aria-pressed={i === shown} onClick={() => setShown(i)}>
                {label}
              </button>
            </li>
          ))}
        </ol>
      </div>
      <p className={styles.note}>
        This page has just played these moves on the real Raft code. The link doesn’t say who made
        them, or with what help. <a href={lessonLink(name)}>Try the puzzle yourself</a>
      </p>
    </ReadingPage>
  )
}

function Picture({ world, spec }: { readonly world: World; readonly spec: PictureSpec }) {
  const scene = useMemo(() => sceneOf(world, []), [world])
  // A new key keeps the messages of one moment from flying to their places in the next.
  return (
    <SceneProvider key={world.count} value={scene}>
      <SlidePicture spec={spec} />
    </SceneProvider>
  )
}
