import { createElement, Fragment, type ReactNode } from 'react'
import { expect, it } from 'vitest'

import { serverId, type ServerId } from '../../../../core/raft/index'
import { leaderOf } from '../../../../core/world/queries'
import type { Request } from '../../../../core/world/request'
import { plainHeader } from '../../../../core/world/testing/header'
import { chapters, lessonFiles, readLesson } from '../../../../course/lesson/course'
import { storyOf } from '../../../../playground/story/story'
import { shownBranch } from '../../../../playground/store/debug-store'
import { openSimulatedCluster } from '../../../../runtime/cluster/simulated/simulated-cluster'
import { showHandout } from '../../../course/lesson/Handout'
import { rehearse } from '../../../course/player/rehearsal'
import '../../../parts/base.css'
import { PictureContext, usualSpec } from '../../../parts/picture-context'
import { StoresContext, openStores, type Stores } from '../../../parts/stores'
import '../../../parts/tokens.css'
import { distance, type Point } from '../../layout/lane'
import { specOf } from '../../slide/picture-spec'
import { viewOf } from '../../slide/SlidePicture'
import { showAside, stillOf } from '../../slide/still'
import { pileUpFaults } from '../../testing/many-faults'
import { SlideStage } from './WorldStage'
import { Stage } from './Stage'

/** The boxes that the stage gets beside or above the logs, at 1280×720, 390×844 and 844×390, and in a small frame. */
const boxes = {
  laptop: { width: 640, height: 440 },
  phone: { width: 390, height: 250 },
  'flat phone': { width: 422, height: 229 },
  'lesson on a flat phone': { width: 285, height: 313 },
  frame: { width: 334, height: 214 },
}

/** The logs of many servers leave the stage less room on a phone. */
const crowdedBoxes = { ...boxes, phone: { width: 390, height: 206 } }

/** One picture in each box. */
function framed(
  name: string,
  stores: Stores,
  stage: ReactNode,
  spec = usualSpec,
  sizes = boxes,
): ReactNode[] {
  const picture = createElement(PictureContext, { value: spec }, stage)
  return Object.entries(sizes).map(([screen, size]) =>
    createElement(
      'div',
      { title: `${name}, ${screen}`, 'data-slide': true, style: { ...size, display: 'flex' } },
      createElement(StoresContext, { value: stores }, picture),
    ),
  )
}

/** Draws all pictures at once, and says what overprints in them and which words they have. */
async function draw(pictures: readonly ReactNode[]) {
  const { element, remove } = await showAside('', createElement(Fragment, null, ...pictures))
  await document.fonts.ready
  // Labels get their places in one frame, and messages theirs in the next.
  await new Promise(requestAnimationFrame)
  await new Promise(requestAnimationFrame)
  const frames = [...element.querySelectorAll<HTMLElement>('[data-slide]')]
  const faults = frames.flatMap((frame) => faultsIn(frame).map((text) => `${frame.title}: ${text}`))
  const words = frames.map((frame) => ({
    title: frame.title,
    text: frame.innerText,
    chips: [...frame.querySelectorAll('[data-fault]')].filter(isShown).length,
  }))
  const crossed = frames.filter(hasCrossingTie).map(({ title }) => title)
  const shortened = frames
    .filter((frame) => frame.querySelector('[data-omit~=lines]'))
    .map(({ title }) => title)
  remove()
  return { faults, words, crossed, shortened }
}

function faultsIn(frame: HTMLElement): readonly string[] {
  const parts = (selector: string) =>
    [...frame.querySelectorAll(selector)].filter(isShown).map((part) => ({
      name: part.textContent,
      box: part.getBoundingClientRect(),
    }))
  const [notes, discs] = [parts('[data-note]'), parts('[data-server]')]
  const messages = parts('[data-message] button > span')
  const words = [...notes, ...parts('[data-server] text')]
  const edge = frame.getBoundingClientRect()
  const isInside = ({ left, top, right, bottom }: DOMRect) =>
    left >= edge.left && top >= edge.top && right <= edge.right && bottom <= edge.bottom
  return [
    ...[...notes, ...discs, ...messages]
      .filter(({ box }) => !isInside(box))
      .map(({ name }) => `${name} is cut off`),
    ...notes.flatMap(({ name, box }, i) =>
      [
        ...notes.slice(i + 1).filter((other) => overlap(box, other.box)),
        ...discs.filter((disc) => touchesDisc(box, disc.box)),
      ].map((other) => `${name} covers ${other.name}`),
    ),
    ...strayLabelsIn(frame).map((id) => `the label of ${id} is nearer to another server`),
    ...messages.flatMap(({ name, box }) =>
      words
        .filter((word) => overlap(box, word.box))
        .map((word) => `the message ${name} covers ${word.name}`),
    ),
  ]
}

/** The servers whose label has no line to them, although its middle is nearer to another server. */
function strayLabelsIn(frame: HTMLElement): readonly string[] {
  const discs = [...frame.querySelectorAll<HTMLElement>('[data-server]')]
  return [...frame.querySelectorAll<HTMLElement>('[data-label]')].flatMap((label) => {
    // All of its words have given way.
    if (label.offsetWidth === 0) return []
    const isTied = [...label.querySelectorAll('[data-tail][d]')].some(isShown)
    const away = (disc: Element) => distance(middleOf(label), middleOf(disc))
    const [nearest] = discs.toSorted((a, b) => away(a) - away(b))
    const id = label.dataset['label'] ?? ''
    return isTied || nearest?.dataset['server'] === id ? [] : [id]
  })
}

function middleOf(part: Element): Point {
  const { x, y, width, height } = part.getBoundingClientRect()
  return { x: x + width / 2, y: y + height / 2 }
}

function isShown(part: Element): boolean {
  return part.checkVisibility({ visibilityProperty: true })
}

function hasCrossingTie(frame: HTMLElement): boolean {
  const discs = [...frame.querySelectorAll('[data-server]')]
  return [...frame.querySelectorAll<SVGPathElement>('[data-tail]')]
    .filter(isShown)
    .some((tail) => discs.some((disc) => crosses(tail, disc.getBoundingClientRect())))
}

/** A tie ends at the edge of its own disc, so its last pixels don't count. */
function crosses(tail: SVGPathElement, disc: DOMRect): boolean {
  for (let at = 0; at < tail.getTotalLength() - 3; at += 3) {
    const { x, y } = tail.getPointAtLength(at).matrixTransform(tail.getScreenCTM()!)
    if (touchesDisc(new DOMRect(x, y), disc)) return true
  }
  return false
}

function overlap(a: DOMRect, b: DOMRect): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

function touchesDisc(box: DOMRect, disc: DOMRect): boolean {
  const [x, y] = [disc.x + disc.width / 2, disc.y + disc.height / 2]
  const across = Math.max(box.left - x, 0, x - box.right)
  return Math.hypot(across, Math.max(box.top - y, 0, y - box.bottom)) < disc.width / 2
}

const coreLessons = chapters.filter(({ isCore }) => isCore).flatMap(({ files }) => files)

it.each(coreLessons)('nothing overprints on the stage of the lesson $name', async (file) => {
  const lesson = readLesson(file)
  const rehearsed = rehearse(lesson)
  const pictures: ReactNode[] = []
  for (const step of lesson.steps.keys()) {
    const spec = specOf(lesson, step)
    if (viewOf(spec.parts) === 'logs' || spec.parts.has('timing')) continue
    const { stores } = await rehearsed(step)
    pictures.push(...framed(`step ${step + 1}`, stores, createElement(SlideStage), spec))
  }
  const { faults, shortened } = await draw(pictures)
  expect(faults).toEqual([])
  expect(shortened).toEqual([])
})

/** Of an A4 page, in pixels. A part that can't be split leaves at most its own height empty on the page before. */
const halfPage = 520

it.each(lessonFiles)(
  'the handout of $name neither overprints nor wastes half a page',
  async (file) => {
    const { element, remove } = await showHandout(readLesson(file))
    const faults = [...element.querySelectorAll<HTMLElement>('[data-slide]')].flatMap((frame, i) =>
      [...faultsIn(frame), ...cutOffIn(frame)].map((text) => `step ${i + 1}: ${text}`),
    )
    const wasteful = [
      ...element.querySelectorAll<HTMLElement>('ol > li, li > div, section, section > div'),
    ]
      .filter((part) => {
        const { breakInside, breakBefore } = getComputedStyle(part)
        return breakBefore === 'page' || (breakInside === 'avoid' && part.offsetHeight > halfPage)
      })
      .map((part) => part.textContent)
    remove()
    expect(faults).toEqual([])
    expect(wasteful).toEqual([])
  },
)

/** The logs and cards that would have to scroll, which paper can't. */
function cutOffIn(frame: HTMLElement): readonly string[] {
  return [...frame.querySelectorAll('section[data-form] > div, [data-ready]')]
    .filter(
      (box) => box.scrollHeight > box.clientHeight + 8 || box.scrollWidth > box.clientWidth + 8,
    )
    .map((box) => `${box.textContent.slice(0, 30)} is cut off`)
}

/** Five servers: a partition, a write on each side, the heal, and the replacement. */
async function playPartitionDemo(): Promise<Stores> {
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
  const [S1, S3] = [serverId('S1'), serverId('S3')]
  const stores = openStores(openSimulatedCluster({ ...plainHeader, servers }), {})
  const world = () => stores.clusterStore.getState().world!
  async function play(request: Request, isThere: () => boolean): Promise<void> {
    // A put is answered only when time goes on.
    stores.cluster.request(request).catch(() => {})
    do await stores.cluster.request({ type: 'step' })
    while (!isThere())
  }
  const put = (value: string, server: typeof S1): Request => ({
    type: 'put',
    key: 'x',
    value,
    server,
    mode: null,
    as: null,
  })
  const waiting = () => Object.values(world().clients).flatMap(({ pending }) => pending).length
  const second = () => world().servers[serverId('S2')]?.server?.raft
  await play({ type: 'timeout', server: S1, timer: 'election' }, () => world().committed.index > 0)
  await play(put('1', S1), () => world().committed.index > 2 && waiting() === 0)
  await play({ type: 'partition', groups: [servers.slice(0, 2), servers.slice(2)] }, () => true)
  await play({ type: 'timeout', server: S3, timer: 'election' }, () => leaderOf(world()) === S3)
  await play(put('2', S1), () => waiting() === 1)
  await play(put('3', S3), () => world().committed.index > 4 && waiting() === 1)
  await play({ type: 'heal', from: null, to: null }, () => (second()?.commitIndex ?? 0) > 4)
  await play({ type: 'step' }, () => world().servers[S1]?.server?.raft.commitIndex === 5)
  return stores
}

it('nothing overprints on the stage at any step of the partition demo', async () => {
  const stores = await playPartitionDemo()
  const pictures: ReactNode[] = []
  for (const { event, title } of storyOf(shownBranch(stores.cluster.state()).timeline)) {
    await stores.cluster.goTo(event)
    pictures.push(...framed(title, stillOf(stores, null), createElement(Stage)))
  }
  const { faults, words } = await draw(pictures)
  expect(faults).toEqual([])
  for (const screen of Object.keys(boxes)) {
    const texts = words.filter(({ title }) => title.endsWith(`, ${screen}`)).map(({ text }) => text)
    const said = [
      'Partition',
      'waits: S1 reaches 2 of 5',
      'done, index 5',
      'replaced',
      'stepped down',
    ]
    for (const word of said)
      expect.soft(texts.join().includes(word), `${word}, ${screen}`).toBe(true)
  }
  expect(words.map(({ text }) => text).join()).toContain('healed')
})

it.each([6, 9])('each label of %i crashed servers can be told from the others', async (count) => {
  const servers = Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))
  const stores = openStores(openSimulatedCluster({ ...plainHeader, servers }), {})
  for (const server of servers) await stores.cluster.request({ type: 'crash', server, fault: null })
  const { faults } = await draw(framed('crashed', stillOf(stores, null), createElement(Stage)))
  expect(faults).toEqual([])
})

it.each([5, 9])('nothing overprints among %i servers with many long commands', async (count) => {
  const servers = Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))
  const stores = openStores(openSimulatedCluster({ ...plainHeader, servers }), {})
  const { cluster, clusterStore } = stores
  const world = () => clusterStore.getState().world!
  const waiting = () => Object.values(world().clients).flatMap(({ pending }) => pending).length
  async function putAt(targets: readonly (ServerId | null)[]): Promise<void> {
    const wanted = waiting() + targets.length
    for (const [i, server] of targets.entries()) {
      const put = {
        type: 'put',
        key: `size_of_the_basket_${i}`,
        value: 'twelve red apples',
      } as const
      cluster.request({ ...put, server, mode: null, as: null }).catch(() => {})
    }
    await expect.poll(waiting).toBe(wanted)
  }
  const picture = (name: string) => framed(name, stillOf(stores, null), createElement(Stage))
  await cluster.request({ type: 'timeout', server: serverId('S4'), timer: 'election' })
  while (world().committed.index === 0) await cluster.request({ type: 'step' })
  await putAt(Array.from({ length: 6 }, () => null))
  while (waiting() > 0) await cluster.request({ type: 'step' })
  const answered = picture('answered')
  await putAt([...servers, ...servers])
  const { faults, words, crossed } = await draw([...answered, ...picture('waiting')])
  // A crowd of messages has to cover something.
  expect(faults.filter((fault) => !fault.includes('the message'))).toEqual([])
  // Among five servers a single card is never left out, and the smallest box has no room for it beside every server.
  expect(crossed.filter((title) => title !== 'answered, frame')).toEqual([])
  const textOf = (name: string) => words.find(({ title }) => title === `${name}, laptop`)?.text
  expect(textOf('answered')?.match(/done/gu)).toHaveLength(3)
  expect(textOf('waiting')).toContain(`${2 * count} commands wait`)
})

it.each([
  { count: 5, stage: Stage },
  { count: 6, stage: Stage },
  { count: 7, stage: SlideStage },
  { count: 9, stage: Stage },
])('nothing overprints and no fault is lost among $count servers', async ({ count, stage }) => {
  const pictures: ReactNode[] = []
  await pileUpFaults(count, (stores, faults) => {
    if (faults % 4 === 3)
      pictures.push(
        ...framed(
          `${faults} faults`,
          stillOf(stores, null),
          createElement(stage),
          usualSpec,
          crowdedBoxes,
        ),
      )
  })
  const { faults, words } = await draw(pictures)
  expect(faults.filter((fault) => !fault.includes('the message'))).toEqual([])
  for (const { title, text, chips } of words) {
    const counted = /(\d+) faults/u.exec(text)?.[1]
    expect.soft(Number(counted ?? chips), title).toBe(Number.parseInt(title))
    expect.soft(text, title).toMatch(/put|commands wait/u)
  }
  expect(words.find(({ title }) => title === '3 faults, laptop')?.chips).toBe(3)
})
