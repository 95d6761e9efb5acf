import { expect, it } from 'vitest'

import { defaultRaftOptions } from '../../../core/raft/index'
import { lessonOf } from '../../../playground/sharing/lesson/run-lesson'
import { mixedActs, randomActs, runOf } from '../../../playground/testing/acted-run'
import { linkedRun, type ToldRun } from '../../../playground/testing/linked-run'
import { projected } from '../../player/testing/projected'
import { usualSpec } from '../../parts/picture-context'
import { commandViewOf, type CommandView } from '../../picture/commands/command-view'
import { pageCommandReader } from './page-commands'

interface Slide {
  readonly sentence: string
  readonly views: readonly CommandView[]
}

/** Makes a lesson of a run, and plays it. */
async function slidesOf(run: ToldRun): Promise<readonly Slide[]> {
  const { deck, cluster, show } = await projected((await lessonOf(run)).text)
  const commandsIn = pageCommandReader(cluster)
  const slides: Slide[] = []
  for (const step of deck.slides.keys()) {
    const sentence = await show(step)
    const { world } = cluster.state().moment ?? expect.fail('the recording is shown')
    const views = (await commandsIn(world)).map((one) => commandViewOf(one, world, usualSpec))
    slides.push({ sentence, views })
  }
  expect(slides.length).toBe(run.story.length + 1)
  return slides
}

function slideWith(slides: readonly Slide[], words: string): Slide {
  return slides.find(({ sentence }) => sentence.includes(words)) ?? expect.fail(`no “${words}”`)
}

it('keeps a refusal that a retry has crossed', async () => {
  const slides = await slidesOf(await linkedRun('retry-crosses-refusal'))
  expect(slideWith(slides, 'S3 has refused an earlier try of get x').views.at(-1)).toMatchObject({
    request: 'get x',
    outcome: 'failed',
  })
  expect(slideWith(slides, 'its own memory').views.at(-1)?.wrongWord).toBe('stale')
})

it('tells the reply on the line if a command has several', async () => {
  const slides = await slidesOf(await linkedRun('replies-out-of-order'))
  expect(slideWith(slides, '“increment x by 1” returned 4').views).toMatchObject([
    { outcome: 'x=4' },
  ])
})

it('does not call a read of the newest value stale', async () => {
  const slides = await slidesOf(await linkedRun('replies-out-of-order'))
  expect(slideWith(slides, 'read x as 5').views).toMatchObject([
    { outcome: 'x=5', wrongWord: 'wrong' },
  ])
})

it.each([
  [3, randomActs],
  [1, mixedActs],
])('has a line for each value that a sentence tells: seed %i', async (seed, actsOf) => {
  const slides = await slidesOf(await runOf(actsOf(seed), seed, defaultRaftOptions))
  const told = slides.flatMap(({ sentence, views }) => {
    const value = /(?:The reply:|has replied with) (x=\d+)/u.exec(sentence)?.[1]
    return value === undefined ? [] : [{ value, shown: views.map(({ outcome }) => outcome) }]
  })
  expect(told).not.toEqual([])
  expect(told.filter(({ value, shown }) => !shown.includes(value))).toEqual([])
})

it('numbers overlapping reads as the story does', async () => {
  const slides = await slidesOf(await linkedRun('two-reads'))
  const reads = slideWith(slides, 'S4 holds get x (no. 2)').views.filter(({ readMode }) => readMode)
  expect(reads).toMatchObject([
    { request: 'get x', server: 'S5' },
    { request: 'get x (2)', server: 'S4' },
  ])
})
