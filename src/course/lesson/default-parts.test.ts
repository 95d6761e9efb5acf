import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { usualParts } from '../../runtime/scenario/language/picture-parts'
import { lessonFiles, readLesson } from './course'
import { choosesOwnParts } from '../../deck/default-parts'

/** A lesson exactly as 0.2.0 had it. Teachers began their own from these. */
const textIn020 = (name: string) =>
  readFileSync(`src/course/testing/lessons-0.2.0/${name}.raft`, 'utf8')

/** The different sets of parts that a lesson's steps draw besides the usual ones. */
function extraParts(text: string): string[] {
  const { steps } = readLesson({ name: 'the lesson', text })
  const extras = steps.map(({ parts }) => [...parts].filter((part) => !usualParts.has(part)))
  return [...new Set(extras.map((parts) => parts.join(' ')))]
}

it.each([
  { name: 'next-index', parts: 'tally indexes' },
  { name: 'readindex', parts: 'tally history' },
  { name: 'sessions', parts: 'tally history' },
  { name: 'figure-8', parts: 'tally futures' },
  // Its clients read, but five servers leave no room for their history.
  { name: 'cap', parts: 'tally' },
  { name: 'one-server', parts: '' },
])('every step of $name from 0.2.0 draws "$parts"', ({ name, parts }) => {
  expect(extraParts(textIn020(name))).toEqual([parts])
})

const start = 'cluster S1 S2 S3\nnode S1 role=leader term=1 vote=S1 log=1\nready\n'

it.each([
  {
    when: 'only a question says matchIndex',
    lines: 'say "A."\nask "Its matchIndex?"\nright "0" "Yes."\nwrong "1" "No."',
    parts: 'tally indexes',
  },
  {
    when: 'only an answer says nextIndex',
    lines: 'say "A."\nask "What?"\nright "nextIndex" "Yes."\nwrong "1" "No."',
    parts: 'tally',
  },
  { when: 'a client only writes', lines: 'say "A."\nput A x=1 @S1', parts: 'tally' },
  {
    when: 'a client reads in a puzzle',
    lines: 'goal "S2 leads." S2.role == leader\nsay "A."\nget A x @S1',
    parts: 'tally',
  },
  {
    when: 'only a later step looks at the entry of the futures',
    lines: 'say "A."\nsay "See the random futures."\nlook S1.log[1]',
    parts: 'tally',
  },
  {
    when: 'both the history and the futures are called for',
    lines: 'say "See the random futures."\nlook S1.log[1]\nget A x @S1',
    parts: 'tally history',
  },
])('a lesson draws "$parts" if $when', ({ lines, parts }) => {
  expect(extraParts(start + lines)).toEqual([parts])
})

it.each([
  'show ring',
  'hide verdict',
  'step first',
  'timeout S2\nskip "Later."\nsay "B."',
  'pick "Who?"\nright S1 "Yes."\nwrong S2 "No."',
])('the words choose no picture in a lesson with %j', (lines) => {
  expect(extraParts(`${start}say "See nextIndex."\n${lines}`)).toEqual([''])
})

it('every lesson of the course chooses its own parts', () => {
  const others = lessonFiles.filter((file) => !choosesOwnParts(readLesson(file).scenario))
  expect(others.map(({ name }) => name)).toEqual([])
})
