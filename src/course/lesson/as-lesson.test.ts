import { expect, it } from 'vitest'

import { parseScenario } from '../../runtime/scenario/language/parse'
import { asLesson } from './as-lesson'
import { parseLesson } from './lesson'

it('what a scenario says of itself stays above its first sentence', () => {
  const parsed = parseScenario('title "Mine"\ncluster S1 S2 S3\nseed 7\nrun 1s')
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  expect(parseLesson(asLesson(parsed.scenario))).toMatchObject({ title: 'Mine' })
})

it('a scenario becomes a lesson whose sentences are its comments', () => {
  const parsed = parseScenario(`# What was done
cluster S1 S2 S3   # three
timeout S1         # S1 becomes a "candidate" in term 1
settle             # S1 leads term 1.
expect leader=S1`)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const text = asLesson(parsed.scenario)
  expect(text.split('\n')).toEqual([
    'title "My lesson"',
    'about "What it shows."',
    'show ring logs',
    '# What was done',
    'cluster S1 S2 S3   # three',
    'say "This is how it begins."',
    'timeout S1',
    'say "S1 becomes a candidate in term 1."',
    'settle',
    'say "S1 leads term 1."',
    'expect leader=S1',
    'say "This is how it ends."',
    '',
  ])
  const lesson = parseLesson(text)
  expect('steps' in lesson && lesson.steps).toHaveLength(4)
})
