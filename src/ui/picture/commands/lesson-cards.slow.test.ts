import { expect, it } from 'vitest'

import { defaultRaftOptions } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { exactFormOf } from '../../../playground/sharing/lesson/exact-form'
import { lessonOf } from '../../../playground/sharing/lesson/run-lesson'
import type { ToldRun } from '../../../playground/sharing/lesson/told-run'
import { mixedActs, randomActs, runOf } from '../../../playground/testing/acted-run'
import { linkedRun } from '../../../playground/testing/linked-run'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { startScenario } from '../../../runtime/scenario/run/run'
import { usualSpec } from '../../parts/picture-context'
import { scenarioCommands } from './client-requests'
import { cardOf, type CommandCard } from './command-card'

interface Slide {
  readonly sentence: string
  readonly cards: readonly CommandCard[]
}

/** Makes a lesson of a run, in the form that a user gets or in the exact one, and plays it. */
async function slidesOf(run: ToldRun, form = 'usual'): Promise<readonly Slide[]> {
  const exact = form === 'exact' ? await exactFormOf(run, async () => {}) : null
  const text = exact?.head.concat(...exact.steps).join('\n') ?? (await lessonOf(run)).text
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openSimulatedCluster(scenarioHeader)
  const recent: RecordedStep[] = []
  cluster.subscribe((event) => event.type === 'records' && recent.push(...event.steps))
  const running = startScenario(parsed.scenario, cluster)
  const slides: Slide[] = []
  for (const line of parsed.scenario.lines) {
    await running.take(line)
    const world = running.world()
    if (line.statement?.type !== 'say' || world === null) continue
    const cards = scenarioCommands({ world, recent }).map((one) => cardOf(one, world, usualSpec))
    slides.push({ sentence: line.statement.text, cards })
  }
  running.end()
  expect(slides.length).toBe(run.scenes.length + 1)
  return slides
}

function slideWith(slides: readonly Slide[], words: string): Slide {
  return slides.find(({ sentence }) => sentence.includes(words)) ?? expect.fail(`no “${words}”`)
}

it.each(['usual', 'exact'])('keeps a refusal that a retry has crossed: %s form', async (form) => {
  const slides = await slidesOf(await linkedRun('retry-crosses-refusal'), form)
  expect(slideWith(slides, 'S3 refuses get x').cards.at(-1)).toMatchObject({
    request: 'get x',
    outcome: 'failed',
  })
  expect(slideWith(slides, 'its own memory').cards.at(-1)?.wrongWord).toBe('stale')
})

it('tells the reply on the card if a command has several', async () => {
  const slides = await slidesOf(await linkedRun('replies-out-of-order'))
  expect(slideWith(slides, 'The reply: x=2.').cards).toMatchObject([{ outcome: 'x=2' }])
})

it('does not call a read of the newest value stale', async () => {
  const slides = await slidesOf(await linkedRun('replies-out-of-order'))
  expect(slideWith(slides, 'replies with x=5').cards).toMatchObject([
    { outcome: 'x=5', wrongWord: 'wrong' },
  ])
})

it.each([
  [3, randomActs],
  [1, mixedActs],
])('has a card for each value that a sentence tells: seed %i', async (seed, actsOf) => {
  const slides = await slidesOf(await runOf(actsOf(seed), seed, defaultRaftOptions))
  const told = slides.flatMap(({ sentence, cards }) => {
    const value = /(?:The reply:|replies with) (x=\d+)/u.exec(sentence)?.[1]
    return value === undefined ? [] : [{ value, shown: cards.map(({ outcome }) => outcome) }]
  })
  expect(told).not.toEqual([])
  expect(told.filter(({ value, shown }) => !shown.includes(value))).toEqual([])
})
