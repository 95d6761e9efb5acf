import { readdirSync, readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { searchSeeds } from '../../../core/lib/testing/search-size'
import { defaultRaftOptions, paperOptions, serverId } from '../../../core/raft/index'
import { worldHash } from '../../../core/world/hash'
import { plainHeader } from '../../../core/world/testing/header'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { lessonMoments } from '../../../runtime/scenario/testing/lesson-moments'
import {
  add,
  crashFollower,
  crashLeader,
  disk,
  handOver,
  leader,
  link,
  mixedActs,
  put,
  randomActs,
  read,
  restart,
  runOf,
  snapshot,
  tear,
} from '../../testing/acted-run'
import { inDetail } from '../../story/story'
import { drawnRecords } from '../../testing/drawn-run'
import { linkedRun, runOfLink, toldRun, type ToldRun } from '../../testing/linked-run'
import { sayLine } from './lesson-lines'
import { lessonOf } from './run-lesson'

/** Makes a lesson and plays it. After its opening, it must have the sentences and the worlds of the story's last steps. */
async function trueLessonOf(run: ToldRun): ReturnType<typeof lessonOf> {
  const lesson = await lessonOf(run)
  const parsed = parseScenario(lesson.text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const told = run.story.slice(lesson.leftOut)
  const sentences = lesson.text.match(/^say .*/gmu)?.slice(1)
  expect(sentences).toEqual(told.map(({ sentence }) => sayLine(sentence)))
  const worlds = told.map(({ event }) => run.steps[event - run.first.count - 1]?.applied.world)
  const slides = (await lessonMoments(parsed.scenario)).slice(1)
  expect(slides.map(worldHash)).toEqual(worlds.map((world) => world && worldHash(world)))
  return lesson
}

async function expectAllSteps(run: ToldRun): Promise<void> {
  expect((await trueLessonOf(run)).leftOut).toBe(0)
}

const folder = 'src/playground/testing'
const links = readdirSync(folder)
  .filter((name) => /\.links?\.txt$/u.test(name))
  // It has only heartbeats.
  .filter((name) => name !== 'cut-while-down.link.txt')
  .flatMap((file) =>
    readFileSync(`${folder}/${file}`, 'utf8')
      .trim()
      .split('\n')
      .map((text, i) => ({ name: `${file}:${i + 1}`, text })),
  )

const flipBit = { type: 'flipBit', record: 0, bit: 1 } as const

describe('a lesson that is made from a run', () => {
  it.each(links)('has all steps of $name', async ({ text }) => {
    await expectAllSteps(await runOfLink(text))
  })

  it.each([
    ['a handover that is given up', [crashFollower, handOver, put('1')]],
    ['a snapshot', [put('1'), put('2'), snapshot]],
    ['a torn write', [put('1'), tear, put('2'), restart]],
    ['a read at any server', [read]],
    ['a new member', [put('1'), add, put('2')]],
    ['a new leader', [put('1'), crashLeader, put('2'), restart]],
    ['a value that a line can’t hold', [put('two "words" {S1.term}')]],
    ['faulty links', [link(25, 10), put('1'), link(0, 0)]],
    ['a full disk', [disk(leader, 0, true), put('1'), restart]],
    [
      'a flipped bit',
      [
        put('1'),
        () => ({ type: 'crash', server: serverId('S1'), fault: flipBit }) as const,
        restart,
      ],
    ],
  ])('has all steps of a run with %s', async (_, acts) => {
    for (const options of [paperOptions, defaultRaftOptions])
      await expectAllSteps(await runOf(acts, 1, options))
  })

  it.each(searchSeeds({ usual: 3, nightly: 6 }))(
    'has all steps of random runs: seed %i',
    async (seed) => {
      const options = seed % 3 === 0 ? paperOptions : defaultRaftOptions
      for (const actsOf of [randomActs, mixedActs])
        await expectAllSteps(await runOf(actsOf(seed), seed, options))
    },
  )

  it.each([1, 2, 5])('has all steps under the simulator’s load: seed %i', async (seed) => {
    await expectAllSteps(toldRun({ ...drawnRecords(seed), stood: [] }))
  })

  it('has a slide for each substep, if it is made in detail', async () => {
    const run = await linkedRun('partition-demo')
    const { text } = await lessonOf(run, () => {}, true)
    const sentences = inDetail(run.story).map(({ sentence }) => sayLine(sentence))
    expect(sentences.length).toBeGreaterThan(run.story.length)
    expect(text.match(/^say .*/gmu)?.slice(1)).toEqual(sentences)
  })

  it('tells the partition demo in a page of text, and opens with servers that have started', async () => {
    const { text } = await lessonOf(await linkedRun('partition-demo'))
    expect(text.split('\n').length).toBeLessThan(50)
    const parsed = parseScenario(text)
    const [opening] = parsed.type === 'ok' ? await lessonMoments(parsed.scenario, 1) : []
    const servers = Object.values(opening?.servers ?? {})
    expect(servers.map(({ status }) => status).join(' ')).toBe('up up up up up')
  })

  it('declares a server that is added later, so that its author can name it', async () => {
    const { text } = await lessonOf(await runOf([add]))
    expect(parseScenario(`${text}look S6\n`).type).toBe('ok')
  })

  it('gives the reason of each violation, as the story does', async () => {
    const { text } = await lessonOf(await linkedRun('lost-entry'))
    expect(text).toMatch(/^say "Leader Completeness is broken\. S1 led term 6 without /mu)
    expect(text).toMatch(/^say "State Machine Safety is broken\. S\d and S\d applied different /mu)
  })

  it('keeps the latest steps of a run whose values are too large for a lesson', async () => {
    // Digits that don't repeat, because the recording is compressed.
    const value = (n: number) =>
      Array.from({ length: 2000 }, (_, i) =>
        Math.sin(n * 2000 + i)
          .toString(36)
          .slice(-9, -1),
      ).join('')
    const writes = Array.from({ length: 30 }, (_, n) => [put(value(n)), snapshot]).flat()
    const options = { ...defaultRaftOptions, snapshotTail: 0, snapshotThreshold: 1 }
    const run = await runOf([...writes, crashLeader], 1, options)
    const { leftOut, text } = await trueLessonOf(run)
    expect(leftOut).toBeGreaterThan(0)
    expect(leftOut).toBeLessThan(run.story.length - 2)
    expect(text).toContain(`say "This is the run after its first ${leftOut} steps."`)
  })

  it('is refused while nothing has happened', async () => {
    const run = { header: plainHeader, records: [], stood: [] }
    await expect(lessonOf(run)).rejects.toThrow('Nothing has happened')
  })
})
