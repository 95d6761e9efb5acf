import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { heldIn, queueOf } from '../../runtime/cluster/paused'
import { entries } from '../../core/lib/persistent-map'
import { entriesBetween, firstIndex, lastIndex } from '../../core/raft/index'
import type { ServerSlot, World } from '../../core/world/world'
import { lessonMoments } from '../../runtime/scenario/testing/lesson-moments'
import { lessonFiles, readLesson } from './course'
import { courseText } from './course-text'
import { findStep } from '../../deck/lesson'

/** One line for each released address `#/learn/NAME/STEP`. Lines may be added, but never changed. */
const published = readFileSync('src/course/testing/published-steps.txt', 'utf8').trim().split('\n')
const names = [...new Set(published.map((line) => line.slice(0, line.indexOf('/'))))]

/** The name of the step that tells each address's moment in another world. */
const retold = new Map(
  Array.from(
    readFileSync('src/course/testing/retold-steps.txt', 'utf8').matchAll(/^([^#\s]+) +(\S+)/gmu),
    ([, address = '', step = '']) => [address, step],
  ),
)

const isKept = (name: string) => lessonFiles.some((file) => file.name === name)

// `kit/stored-data.slow.test.ts` follows the addresses of the other lessons to their replacements.
it.each(names.filter(isKept))('every published address of %s opens its moment', async (name) => {
  const file = lessonFiles.find((each) => each.name === name) ?? expect.fail('the lesson is gone')
  const lesson = readLesson(file)
  const worlds = await lessonMoments(lesson.scenario)
  const lines = published.filter((line) => line.startsWith(`${name}/`))
  const claimed = lesson.steps.flatMap(({ was }) => was).toSorted((a, b) => a - b)
  if (claimed.length > 0)
    expect(claimed, 'the numbers in `was=`').toEqual(
      Array.from({ length: Math.max(claimed.length, lines.length) }, (_, i) => i + 1),
    )
  for (const [i, line] of lines.entries()) {
    const address = `${name}/${i + 1}`
    const index = (findStep(lesson, i + 1) ?? 0) - 1
    const world = worlds[index] ?? expect.fail(`${address} leads nowhere`)
    if (retold.has(address))
      expect.soft(lesson.steps[index]?.name, address).toBe(retold.get(address))
    else expect.soft(`${address} ${describeWorld(world)}`).toBe(line)
  }
})

/** The steps that the numbers from 1 lead to, in lessons that were released with more than the list has. */
// prettier-ignore
const laterSteps = {
  'figure-8': 'first-write rival-entry s1-returns tempting-rule replaced s5-refused write-lost committed-together',
  'one-server': 'server command log crash replay',
  copies: 'two-servers first-commands different-order',
  'one-order': 'leader redirect order same-values',
  majority: 'all-is-too-many committed minority minority partition healed',
  terms: 'cut-off two-leaders old-heartbeat refuse-lower-term step-down',
  timing: 'crash fast-network no-winner timing-rule',
  'consistency-check': 'unequal-logs check gap one-earlier conflict log-matching',
  'next-index': 'next-index success refusal caught-up',
  'five-properties': 'election-safety append-only log-matching leader-completeness state-machine-safety no-restriction',
  'possible-logs': 'messy terms-never-fall never-agree-again could-be-elected',
  'one-at-a-time': 'disjoint-majorities learner promote committed',
  'two-saves': 'predict promise higher-term between two-leaders one-step',
}

it.each(Object.entries(laterSteps))('each number of %s leads to its step', (name, steps) => {
  const lesson = readLesson({ name, text: courseText(name) ?? '' })
  const claimed = lesson.steps.flatMap(({ was }) => was).toSorted((a, b) => a - b)
  const reached = claimed.map((_, i) => lesson.steps[(findStep(lesson, i + 1) ?? 0) - 1]?.name)
  expect(reached).toEqual(steps.split(' '))
})

it('retells only published addresses', () => {
  const addresses = new Set(published.map((line) => line.slice(0, line.indexOf(' '))))
  expect(addresses.size).toBeGreaterThanOrEqual(429)
  expect([...retold.keys()].filter((address) => !addresses.has(address))).toEqual([])
})

function describeWorld(world: World): string {
  const messages = [...queueOf(world), ...heldIn(world)].map(
    ({ message: { type, from, to } }) => `${type.replaceAll(/[a-z]/gu, '')} ${from}>${to}`,
  )
  return [...Object.values(world.servers).map(describeServer), ...messages].join(' | ')
}

function describeServer({ id, server, disk }: ServerSlot): string {
  const { currentTerm, votedFor, log } = server?.raft ?? disk
  const terms = entriesBetween(log, firstIndex(log), lastIndex(log)).map(({ term }) => term)
  const stored = `t${currentTerm} ${votedFor ?? '-'} [${terms.join(',')}]`
  if (server === null) return `${id} down ${stored}`
  const values = [...entries(server.store.values)].map((pair) => pair.join('=')).toSorted()
  return [id, server.raft.role.type, stored, `c${server.raft.commitIndex}`, ...values].join(' ')
}
