import { expect, it } from 'vitest'

import { chapters, lessonFiles, readLesson } from './course'
import { figure2Lines } from './figure-2'

it('every line keeps its published id', () => {
  const published = `current-term voted-for log commit-index last-applied next-index match-index vote-term candidate-id
    last-log vote-older-term vote-once vote-up-to-date vote-reply-term vote-granted append-term leader-id prev-log entries
    leader-commit append-older-term append-check append-conflict append-new append-commit append-reply-term success apply
    higher-term follower-replies follower-timeout candidate-term candidate-own-vote candidate-timer candidate-asks
    candidate-wins candidate-yields candidate-again heartbeats client-command send-entries on-success on-refusal commit-rule`
  expect(figure2Lines.map(({ id }) => id)).toEqual(published.split(/\s+/u))
})

it('every line links to a step of the course', () => {
  const addresses = lessonFiles.flatMap((file) => [
    file.name,
    ...readLesson(file).steps.map(({ name }) => `${file.name}/${name}`),
  ])
  expect(figure2Lines.filter(({ lesson }) => !addresses.includes(lesson))).toEqual([])
})

it('a folded answer links to an exercise of the course', () => {
  const names = chapters.flatMap(({ files, extras }) =>
    [...files, ...extras].map(({ name }) => name),
  )
  const exercises = figure2Lines.flatMap(({ claim }) => claim.askedIn ?? [])
  expect(exercises.filter((name) => names.includes(name))).toEqual([
    'forget-vote',
    'old-votes',
    'one-by-one',
    'no-refusal',
    'whole-log',
  ])
})
