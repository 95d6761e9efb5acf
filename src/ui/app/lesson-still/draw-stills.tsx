import type { ReactNode } from 'react'
import { renderToStaticMarkup, renderToString } from 'react-dom/server'
import { prerender } from 'react-dom/static'

import { lessonFiles, readLesson, type LessonFile } from '../../../course/lesson/course'
import { findStep, type Lesson } from '../../../course/lesson/lesson'
import { createViewStore } from '../../../playground/store/selection-store'
import { lessonPage, type StepLabel } from '../../../route'
import { Header } from '../../controls/header/Header'
import { LessonSlidePage } from '../../course/lesson/LessonPage'
import { LessonPlayer } from '../../course/player/lesson-player'
import { positionIn } from '../../course/player/position'
import { rehearse } from '../../course/player/rehearsal'
import { StoresContext, type Stores } from '../../parts/stores'
import { FirstSizeContext, type Size } from '../../parts/use-size'
import { specOf } from '../../picture/slide/picture-spec'
import { viewOf } from '../../picture/slide/SlidePicture'
import styles from '../App.module.css'
import { createMarkup } from './markup'
import type { LessonStills, StepStill } from './show-still'

/** The size of the stage and of the logs in a still. It lies between their sizes on a phone and on a laptop. */
const sizes = {
  both: { width: 450, height: 320 },
  ring: { width: 450, height: 320 },
  logs: { width: 620, height: 340 },
} satisfies Record<string, Size>

/** The stills of all lessons, by their names. Only the build calls this. */
export async function drawCourse(): Promise<Record<string, LessonStills>> {
  const stills: Record<string, LessonStills> = {}
  for (const file of lessonFiles) stills[file.name] = await drawStills(file)
  return stills
}

/** Each step's page as the app first draws it for a link, so with its question still open. */
export async function drawStills(file: LessonFile): Promise<LessonStills> {
  const lesson = readLesson(file)
  const { markup, add } = createMarkup()
  const viewStore = createViewStore({ route: { ...lessonPage(file.name), isPresenting: false } })
  const player = new LessonPlayer(
    lesson,
    positionIn(viewStore, file.name, lesson),
    rehearse(lesson),
  )
  const steps: StepStill[] = []
  // A puzzle's later steps are its solution, which is reached from the puzzle.
  const count = lesson.goal === null ? lesson.steps.length : 1
  // Backwards, because a player would play the motion to a next step.
  for (let index = count - 1; index >= 0; index--) {
    player.goTo(index + 1)
    player.playback.setState(await player.startOf(index, false))
    const { still } = player.playback.getState()
    const world = still?.clusterStore.getState().world
    if (still === null || world == null)
      throw new Error(`Step ${index + 1} of ${file.name} has no picture.`)
    const stores = { ...still, viewStore }
    const headerOf = (canPresent: boolean) =>
      add(
        renderToStaticMarkup(inApp(stores, <Header hasCluster={false} canPresent={canPresent} />)),
      )
    const headers = steps[0]?.headers ?? { phone: headerOf(false), wide: headerOf(true) }
    const size = sizes[viewOf(specOf(lesson, index).parts)]
    const slide = (
      <FirstSizeContext value={size}>
        <LessonSlidePage name={file.name} player={player} />
      </FirstSizeContext>
    )
    const page = add(`<div class="${styles.app}">${await htmlOf(inApp(stores, slide))}</div>`)
    steps.unshift({ size, headers, page, labels: labelsOf(lesson, index + 1) })
  }
  return { ...file, markup, steps }
}

function inApp(stores: Stores, part: ReactNode): ReactNode {
  return <StoresContext value={stores}>{part}</StoresContext>
}

/** Waits for lazy parts, and fails if a part can't be drawn without a browser. */
async function htmlOf(page: ReactNode): Promise<string> {
  // This is faster, and is enough once the lazy parts have loaded. React marks a part that it had to leave out.
  const html = renderToString(page)
  if (!html.includes('<!--$!-->')) return html
  const errors: unknown[] = []
  const { prelude } = await prerender(page, {
    progressiveChunkSize: Infinity,
    onError: (error) => void errors.push(error),
  })
  if (errors.length > 0) throw errors[0]
  return new Response(prelude).text()
}

function labelsOf(lesson: Lesson, step: number): readonly StepLabel[] {
  const { name, was = [] } = lesson.steps[step - 1] ?? {}
  return [...new Set([name ?? step, ...was, step])].filter(
    (label) => findStep(lesson, label) === step,
  )
}
