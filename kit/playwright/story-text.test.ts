import { expect, it } from 'vitest'

import { storyOfRun } from '../../src/playground/sharing/lesson/run-lesson'
import { firstCommits } from '../../src/playground/testing/shared-runs'
import { finish } from '../../src/runtime/recording/shared-run'
import { storyText } from './story-text'

const { story } = finish(storyOfRun(firstCommits(200)))
const write = story.at(-1) ?? expect.unreachable()
const committedAt = write.whyEvent ?? expect.unreachable()

/** The last lines of a story in which a test gets its reply at an event, without their events. */
function endWithReplyAt(event: number) {
  return storyText([write], [{ event, text: 'reply' }], 0)
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((line) => line.replace(/^\d+ |:.*/g, ''))
}

it('tells a commit before a reply that comes before the followers learn of it', () => {
  const expected = ['A majority has x=3', '> reply', `(summary) ${write.title}`]
  expect(endWithReplyAt(committedAt)).toEqual(expected)
  expect(endWithReplyAt(write.event - 1)).toEqual(expected)
})

it('tells a write in one line if the test does nothing between its commit and its end', () => {
  expect(endWithReplyAt(committedAt - 1)).toEqual(['> reply', write.title])
  expect(endWithReplyAt(write.event)).toEqual([write.title, '> reply'])
})

it('tells a commit before the moment at which the test has failed', () => {
  expect(storyText([write], [], committedAt)).toMatch(
    /^\d+ A majority has x=3.*\n=== The saved run/,
  )
})
