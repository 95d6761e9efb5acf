import type { ReactNode } from 'react'
import { renderToString } from 'react-dom/server'
import { prerender } from 'react-dom/static'

import { lessonFiles, readLesson, type LessonFile } from '../../../course/lesson/course'
import { findStep, stepLabel, type Lesson } from '../../../deck/lesson'
import { makeDeck } from '../../../deck/make-deck'
import { requiredPart } from '../../../course/lesson/outline'
import { demos, runOfDemo, type Demo } from '../../../playground/demos/demos'
import { makeDemoDeck } from '../../../playground/demos/demo-deck'
import { castOfDemo } from '../../../playground/demos/demo-text'
import { createViewStore } from '../../../playground/store/selection-store'
import { firstPosition, lessonLink, lessonPage, type StepLabel } from '../../../route'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { Header } from '../../controls/header/Header'
import { LessonSlidePage } from '../../course/lesson/LessonPage'
import { createLessonPlayer } from '../../course/lesson/use-lesson-player'
import { openStores, StoresContext, openStoresIn, type Stores } from '../../parts/stores'
import { FirstSizeContext } from '../../parts/use-size'
import { projectOnDebugger } from '../../player/debugger-projector'
import { DemoBar, DemoHeading } from '../../playground/talk/DemoBar'
import { specOfTalk, stepOfSlide, TalkLayout } from '../../playground/talk/TalkLayout'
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
  const { deck, marks, run } = await makeDemoDeck(demo)
  const { markup, add } = createMarkup()
  const stores = openStores(openSimulatedCluster(emptyHeader), {})
  const { branch, beside } = await stores.cluster.open(run)
  const steps: StepStill[] = []
  const { length } = deck.slides
  for (const [index, { point, sentence }] of deck.slides.entries()) {
    const marked = marks[index]
    if (point === null || marked === undefined)
      throw new Error(`Step ${index + 1} of ${demo.name} has no picture.`)
    await stores.cluster.goTo(point.event, [branch, beside][point.run] ?? branch)
    const page = (
      <TalkLayout
        title={demo.title}
        heading={<DemoHeading demo={demo} />}
        spec={specOfTalk(castOfDemo(demo))}
        step={stepOfSlide(marked)}
        sentence={sentence}
        isMarked={index === 0 || index === length - 1}
      >
        <DemoBar index={index} slides={length} move={() => {}} onWhatIf={() => {}} />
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
  const deck = await makeDeck(lesson)
  const steps: LessonStill[] = []
  const required = requiredPart(file.name, lesson).steps.length
  // A puzzle's later steps are its solution, which is reached from the puzzle.
  const count = lesson.goal === null ? lesson.steps.length : 1
  const projector = projectOnDebugger(stores.cluster, deck)
  for (const [index, { point, before, sentence }] of deck.slides.slice(0, count).entries()) {
    if (point === null) throw new Error(`Step ${index + 1} of ${file.name} has no picture.`)
    await projector.show(point)
    // The player is not started, so the page says that it is still busy.
    const unstarted = createLessonPlayer(lesson, deck, stores.cluster, {
      ...firstPosition,
      step: index + 1,
    })
    const state = {
      ...unstarted.state(),
      text: sentence,
      before: before && (await projector.worldAt(before)),
    }
    const player = { ...unstarted, state: () => state }
    const pageIn = ({ media }: Layout) => (
      <>
        <Header hasCluster={false} canPresent={media === 'all'} />
        <LessonSlidePage name={file.name} player={player} onWhatIf={() => {}} />
      </>
    )
    steps.push({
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
