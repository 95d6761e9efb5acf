import { expect, it } from 'vitest'

import { parseScenario } from '../../../runtime/scenario/language/parse'
import joined from '../../../runtime/scenario/testing/pasted/two-lessons-joined.raft?raw'
import { mistakesInLesson } from './lesson-mistakes'

async function mistakesOf(text: string): Promise<readonly string[]> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') expect.fail(JSON.stringify(parsed.errors))
  const mistakes = await mistakesInLesson(parsed.scenario)
  return mistakes.map(({ line, sentence }) => `${line}: ${sentence}`)
}

const [say, right, wrong] = ['say "Look."', 'right S1 "It leads."', 'wrong S2 "It follows."']
const [ask, pick, order] = ['ask "Who?"', 'pick "Who?"', 'order "Who?"']
const lesson = (...lines: readonly string[]) => ['cluster S1 S2', ...lines].join('\n')

it.each([
  ['an `ask` with only wrong answers', lesson(say, ask, wrong), /^3: .*no right answer/u],
  ['an `order` with only wrong answers', lesson(say, order, wrong), /^3: .*no right answer/u],
  ['a `pick` without answers', lesson(say, pick, say, ask, right), /^3: .*no right answer/u],
  ['two questions in a step', lesson(say, ask, right, pick, right), /^5: .*never asked/u],
  ['a question before the first step', lesson(ask, right, say), /^2: .*never asked/u],
  ['a later line that can’t run', lesson(say, say, 'deliver RV', say), /^4: /u],
  ['an event beyond the recording', `${joined}event 9999\n${say}`, /^37: .*but not 9999/u],
  [
    'both recordings last',
    joined.replace(/^(recording .*\n)([^]*?)(?=^recording)/mu, '$2$1'),
    /^23: The event numbers start again/u,
  ],
])('names the line of %s', async (_, text, mistake) => {
  expect(await mistakesOf(text)).toEqual([expect.stringMatching(mistake)])
})

it.each([
  ['a right answer after a wrong one', lesson(say, ask, wrong, right)],
  ['a `pick` of which nothing is to be marked', lesson(say, pick, wrong)],
  ['joined lessons', joined],
])('finds no mistake in %s', async (_, text) => {
  expect(await mistakesOf(text)).toEqual([])
})
