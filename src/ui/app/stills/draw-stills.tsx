import type { ReactNode } from 'react'
import { renderToString } from 'react-dom/server'
import { prerender } from 'react-dom/static'

import { lessonFiles, readLesson, type LessonFile } from '../../../course/lesson/course'
import { findStep, stepLabel, type Lesson } from '../../../course/lesson/lesson'
import { requiredPart } from '../../../course/lesson/outline'
import { demos, runOfDemo, type Demo } from '../../../playground/demos/demos'
import { recordDemo } from '../../../playground/demos/record-demo'
import { createViewStore } from '../../../playground/store/selection-store'
import { lessonLink, lessonPage, type StepLabel } from '../../../route'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { Header } from '../../controls/header/Header'
import { LessonSlidePage } from '../../course/lesson/LessonPage'
import { LessonPlayer } from '../../course/player/lesson-player'
import { positionIn } from '../../course/player/position'
import { rehearse } from '../../course/player/rehearsal'
import { openStores, StoresContext, openStoresIn, type Stores } from '../../parts/stores'
import { FirstSizeContext } from '../../parts/use-size'
import { DemoBar, DemoHeading } from '../../playground/talk/DemoBar'
import { specOfTalk, stepOfFrame, TalkLayout } from '../../playground/talk/TalkLayout'
import { showFrame } from '../../playground/talk/use-talk'
import styles from '../App.module.css'
import { createMarkup } from './markup'
import type { Drawing, StepStill, Stills } from './pager'
import type { LessonStill, LessonStills } from './show-still'

/** A kind of window, and the size of the picture's parts in it. The first one that matches counts. */
type Layout = Pick<Drawing, 'media' | 'size'>

/** A phone, and a laptop. */
const lessonLayouts = [layoutOf('(width < 37.5rem)', 390, 390, 230), layoutOf('all', 537, 711, 430)]

/** A low phone, a high one, one on its side, and a laptop. */
const talkLayouts = [
  layoutOf('(aspect-ratio < 1) and (height < 47rem)', 390, 390, 240),
  layoutOf('(aspect-ratio < 1)', 390, 390, 330),
  layoutOf('(height < 31.25rem)', 363, 477, 298),
  layoutOf('all', 550, 714, 539),
]

function layoutOf(media: string, ringWidth: number, width: number, height: number): Layout {
  return { media, size: { width, height, ring: { width: ringWidth, height } } }
}

/** The stills of all lessons and demos, by the names of their files. Only the build calls this. */
export async function drawAll(): Promise<Record<string, Stills>> {
  const stills: Record<string, Stills> = {}
  for (const demo of demos) stills[runOfDemo(demo)] = await drawDemo(demo)
  for (const file of lessonFiles) stills[file.name] = await drawLesson(file)
  return stills
}

export async function drawDemo(demo: Demo): Promise<Stills> {
  const { run, ...talk } = await recordDemo(demo)
  const { markup, add } = createMarkup()
  const stores = openStores(openSimulatedCluster(emptyHeader), {})
  await stores.cluster.open(run)
  const steps: StepStill[] = []
  const { length } = talk.frames
  for (const [index, frame] of talk.frames.entries()) {
    await showFrame(stores.cluster, frame, false)
    const page = (
      <TalkLayout
        title={demo.title}
        heading={<DemoHeading demo={demo} />}
        spec={specOfTalk(talk)}
        step={stepOfFrame(frame)}
        sentence={frame.sentence}
        isMarked={index === 0 || index === length - 1}
      >
        <DemoBar index={index} frames={length} move={() => {}} onWhatIf={() => {}} />
      </TalkLayout>
    )
    const drawings = await drawIn(talkLayouts, stores, () => page, add)
    steps.push({ drawings, needsApp: false })
  }
  return { markup, steps }
}

/** Each step's page as the app first draws it for a link, so with its question still open. */
export async function drawLesson(file: LessonFile): Promise<LessonStills> {
  const lesson = readLesson(file)
  const { markup, add } = createMarkup()
  const viewStore = createViewStore({ route: { ...lessonPage(file.name), isPresenting: false } })
  const stores = openStoresIn(openSimulatedCluster(emptyHeader), viewStore)
  const player = new LessonPlayer(
    lesson,
    positionIn(viewStore, file.name, lesson),
    rehearse(lesson),
  )
  const steps: LessonStill[] = []
  const required = requiredPart(file.name, lesson).steps.length
  // A puzzle's later steps are its solution, which is reached from the puzzle.
  const count = lesson.goal === null ? lesson.steps.length : 1
  // Backwards, because a player would play the motion to a next step.
  for (let index = count - 1; index >= 0; index--) {
    player.goTo(index + 1)
    player.playback.setState(await player.startOf(index, false))
    const { still } = player.playback.getState()
    if (still?.world == null) throw new Error(`Step ${index + 1} of ${file.name} has no picture.`)
    const pageIn = ({ media }: Layout) => (
      <>
        <Header hasCluster={false} canPresent={media === 'all'} />
        <LessonSlidePage name={file.name} player={player} />
      </>
    )
    steps.unshift({
      drawings: await drawIn(lessonLayouts, stores, pageIn, add),
      needsApp: lesson.steps[index]?.question !== null || [count, required].includes(index + 1),
      labels: labelsOf(lesson, index + 1),
      link: lessonLink(file.name, index === 0 ? null : stepLabel(lesson, index + 1)),
    })
  }
  return { ...file, markup, steps }
}

/** Draws a page for each layout. `add` takes its HTML, and returns its place in the markup. */
async function drawIn(
  layouts: readonly Layout[],
  stores: Stores,
  pageIn: (layout: Layout) => ReactNode,
  add: (html: string) => number,
): Promise<readonly Drawing[]> {
  const drawings: Drawing[] = []
  for (const layout of layouts) {
    const html = await htmlOf(
      <StoresContext value={stores}>
        <FirstSizeContext value={layout.size}>
          <div className={styles.app}>{pageIn(layout)}</div>
        </FirstSizeContext>
      </StoresContext>,
    )
    drawings.push({ ...layout, page: add(html) })
  }
  return drawings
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
