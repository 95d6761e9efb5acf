import { useEffect } from 'react'

import { modeOf, type LinkPage } from '../../../route'
import { useLesson } from '../../course/lesson/LessonPage'
import { Notices } from '../Notices'
import { useTheme } from '../../parts/use-theme'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { StepMarks } from '../../picture/stage/StepMarks'
import { lessonText } from '../../playground/sharing/lesson-text'
import { useLink } from '../sharing/LinkPage'
import { OpenRun } from '../sharing/OpenRun'
import styles from './Embed.module.css'
import { FramedLesson } from './FramedLesson'
import { FramedRun } from './FramedRun'
import type { EmbedOptions } from './embed-options'
import { tell, useCommands } from './use-frame'

/** The page inside other people's pages: a picture, sentences about it, and a few buttons. */
export function Embed(options: EmbedOptions) {
  const { clusterStore, viewStore } = useStores()
  const route = useFrameStore(viewStore, (state) => state.route)
  const mode = modeOf(route)
  const name = 'name' in route ? route.name : null
  const lesson = useLesson(name, lessonText)
  const notice = useFrameStore(
    clusterStore,
    ({ notices }) => notices.findLast(({ kind }) => kind === 'problem')?.text ?? null,
  )
  const problem = name === null ? notice : `There is no lesson “${name}”.`
  useTheme()
  return (
    <>
      <main className={styles.frame}>
        {route.page !== 'link' && (mode !== 'learn' || lesson !== null) && <Notices />}
        {route.page === 'link' ? (
          <FramedLink key={route.link} link={route} />
        ) : mode !== 'learn' ? (
          <StepMarks>
            <FramedRun options={options} />
          </StepMarks>
        ) : name !== null && lesson !== null ? (
          <FramedLesson key={name} name={name} lesson={lesson} options={options} />
        ) : (
          problem !== null && <FramedProblem text={problem} />
        )}
      </main>
      <OpenRun />
    </>
  )
}

function FramedLink({ link }: { readonly link: LinkPage }) {
  const { problem } = useLink(link)
  if (problem !== null) return <FramedProblem text={problem} />
  return <p className={styles.problem}>Opening the link…</p>
}

/** Says why the link could not be opened, to the reader and to the page around the frame. */
function FramedProblem({ text }: { readonly text: string }) {
  const fail = () => tell({ raft: 'problem', text })
  const moves = { goTo: fail, next: fail, previous: fail, play: fail, pause: fail }
  useCommands({
    step: 0,
    steps: 0,
    text,
    isPlaying: false,
    ...moves,
    nextStep: fail,
    previousStep: fail,
  })
  useEffect(() => tell({ raft: 'problem', text }), [text])
  return (
    <section className={styles.problem} aria-label="What happens" data-panel="narration">
      {text}
    </section>
  )
}
