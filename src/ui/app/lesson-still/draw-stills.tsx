import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { prerender } from 'react-dom/static'

import { entries } from '../../../core/lib/persistent-map'
import { partitionOf } from '../../../core/world/partition'
import { serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { lessonFiles, readLesson, type LessonFile } from '../../../course/lesson/course'
import { findStep, type Lesson } from '../../../course/lesson/lesson'
import { createViewStore } from '../../../playground/store/selection-store'
import { lessonPage, type StepLabel } from '../../../route'
import { Header } from '../../controls/header/Header'
import { LessonSlidePage } from '../../course/lesson/LessonPage'
import { LessonPlayer } from '../../course/lesson/lesson-player'
import { positionIn } from '../../course/lesson/position'
import { DialogContext } from '../../parts/Dialog'
import { PictureContext, type PictureSpec } from '../../parts/picture-context'
import { StoresContext, type Stores } from '../../parts/stores'
import { FirstSizeContext } from '../../parts/use-size'
import { isLateReply, isQuiet, isSwallowed, partGone } from '../../picture/layout/detail'
import { headingOf } from '../../picture/layout/lane'
import { MessageShape } from '../../picture/links/MessageShape'
import type { LogContent } from '../../picture/logs/log-layout'
import { logsView } from '../../picture/logs/log-view'
import { logContent } from '../../picture/logs/slide-texts'
import { specOf } from '../../picture/slide/picture-spec'
import styles from '../App.module.css'
import { layoutOf, type StageFacts } from './fit-stage'
import { createMarkup } from './markup'
import type { Drawing, LessonStills, StepStill } from './show-still'

/** Low logs, a phone on its side and upright, and half and all of a laptop. `valuesRoom` is in characters, as in `useGrid`. */
const boxes = [
  { size: { width: 390, height: 120 }, minWidth: 0, valuesRoom: 11 },
  { size: { width: 270, height: 310 }, minWidth: 0, valuesRoom: 11 },
  { size: { width: 390, height: 240 }, minWidth: 356, valuesRoom: 11 },
  { size: { width: 640, height: 440 }, minWidth: 440, valuesRoom: 11 },
  { size: { width: 1240, height: 440 }, minWidth: 716, valuesRoom: 16 },
] as const

/** A ring without logs has their room too, so its messages show their names. */
const loneRingHeight = 400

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
  const player = new LessonPlayer(lesson, positionIn(viewStore, file.name, lesson))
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
    const spec = specOf(lesson, index)
    const drawings: Drawing[] = []
    for (const { size: box, minWidth, valuesRoom } of boxes.slice(
      spec.parts.has('logs') ? 0 : 1,
      spec.parts.has('ring') ? 4 : 5,
    )) {
      const size = spec.parts.has('logs')
        ? box
        : { ...box, height: Math.max(box.height, loneRingHeight) }
      // The first drawing loads the lazy parts. The others can take the faster way.
      const render = drawings.length === 0 ? htmlOf : renderToStaticMarkup
      const html = await render(
        inApp(
          stores,
          <FirstSizeContext value={size}>
            <LessonSlidePage name={file.name} player={player} />
          </FirstSizeContext>,
        ),
      )
      const head = html.includes('data-names="term"') ? 'term' : 'name'
      const page = add(`<div class="${styles.app}">${html}</div>`)
      drawings.push({ size, minWidth, page, logs: logsOf(world, spec, head, valuesRoom) })
    }
    const facts = factsOf(world, still.cluster.worldNow(), spec, add)
    steps.unshift({ ...facts, headers, drawings, labels: labelsOf(lesson, index + 1) })
  }
  return { ...file, markup, steps }
}

function inApp(stores: Stores, part: ReactNode): ReactNode {
  return (
    <StoresContext value={stores}>
      <DialogContext value={() => {}}>{part}</DialogContext>
    </StoresContext>
  )
}

/** Waits for lazy parts, and fails if a part can't be drawn without a browser. */
async function htmlOf(page: ReactNode): Promise<string> {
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

function logsOf(
  world: World,
  spec: PictureSpec,
  head: LogContent['head'],
  valuesRoom: number,
): LogContent {
  const view = logsView(world, {
    only: undefined,
    showsProgress: false,
    isLocal: true,
    keepsCompacted: false,
  })
  return logContent(world, view, spec, head, valuesRoom)
}

function factsOf(
  world: World,
  now: number,
  spec: PictureSpec,
  add: (html: string) => number,
): StageFacts {
  const ring = { servers: serversOf(world), sides: partitionOf(world) }
  const layout = layoutOf(ring, boxes[2].size)
  const flights = [...entries(world.inFlight)].flatMap(([, flight]) => {
    const { id, from, to, place, message } = flight
    const lane = layout.lane(from, to)
    if (lane === null) return []
    const form = isQuiet(flight, world) || isLateReply(flight, world) ? 'quiet' : 'brief'
    const shape = <MessageShape message={message} heading={headingOf(lane)} form={form} />
    const brief = add(renderToStaticMarkup(<PictureContext value={spec}>{shape}</PictureContext>))
    const gone = partGone(flight, now)
    return { id, from, to, place, gone, brief, isSwallowed: isSwallowed(flight, world, gone) }
  })
  return { ...ring, flights }
}
