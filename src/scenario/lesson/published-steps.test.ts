import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { heldIn, queueOf } from '../../cluster/paused'
import { entries } from '../../lib/persistent-map'
import { entriesBetween, firstIndex, lastIndex } from '../../raft/index'
import type { ServerSlot, World } from '../../world/world'
import { lessonMoments } from '../run/lesson-moments'
import { lessonFiles, readLesson } from './course'

/** One line for each released address `#/learn/NAME/STEP`. Lines may be added, but never changed. */
const published = readFileSync('src/scenario/testing/published-steps.txt', 'utf8')
  .trim()
  .split('\n')
const names = [...new Set(published.map((line) => line.slice(0, line.indexOf('/'))))]

// Stored progress is a list of these names, so it depends on them too.
it.each(names)('every published address of %s opens the same moment', async (name) => {
  const file = lessonFiles.find((each) => each.name === name) ?? expect.fail('the lesson is gone')
  const expected = published.filter((line) => line.startsWith(`${name}/`))
  const worlds = await lessonMoments(readLesson(file).scenario, expected.length)
  expect(worlds.map((world, i) => `${name}/${i + 1} ${describeWorld(world)}`)).toEqual(expected)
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
