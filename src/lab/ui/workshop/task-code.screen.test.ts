import { assert, describe, expect, it } from 'vitest'

import { createViewStore } from '../../../playground/store/selection-store'
import { resultOf } from './runs'
import { sentFields } from './sent-fields'
import { completesTask, firstTab, jobOf, openedCode } from './task-code'
import { markDone, tasks, type Task, type TaskCode } from './tasks'

function taskNamed(name: string): Task {
  const task = tasks.find((each) => each.name === name)
  assert(task)
  return task
}

function codeOf(name: string, change: Partial<TaskCode> = {}): TaskCode {
  const task = taskNamed(name)
  return { task, id: null, origin: 'own', text: task.code, ...change }
}

describe('the code of a task', () => {
  const draft = (task: string, text: string) =>
    ({ task, id: null, origin: 'own', text, savedAt: 0, isSaved: true }) as const
  const drafts = { election: draft('election', 'mine 1'), commit: draft('commit', 'mine 3') }

  it.each([
    ['election', 'mine 1', true, undefined],
    ['replication', 'mine 1', undefined, 1],
    ['commit', 'mine 3', true, undefined],
    ['persistence', 'mine 3', undefined, 3],
    ['what-if', taskNamed('what-if').code, undefined, undefined],
    ['left-behind', taskNamed('left-behind').code, undefined, undefined],
  ])('%s opens with its draft, or the stage before, or ours', (name, text, isSaved, stage) => {
    expect(openedCode(taskNamed(name), null, drafts)).toEqual({
      code: codeOf(name, { text }),
      isSaved,
      inheritedStage: stage,
    })
  })

  // The drafts are listed from the oldest to the newest.
  it.each([
    ['skips a stage without code', { election: 'one' }, 'one', undefined],
    ['takes the newest code', { replication: 'two', election: 'one' }, 'one', undefined],
    [
      'skips a stored starter',
      { replication: 'two', election: taskNamed('election').code },
      'two',
      undefined,
    ],
    [
      'drops a stored copy',
      { election: 'one', commit: 'one', replication: 'two' },
      'two',
      undefined,
    ],
    [
      'drops its stored starter',
      { commit: taskNamed('commit').code, replication: 'two' },
      'two',
      undefined,
    ],
    [
      'keeps a reset',
      { replication: 'two', commit: taskNamed('commit').code },
      taskNamed('commit').code,
      undefined,
    ],
    ['keeps edits, and offers newer code', { commit: 'three', replication: 'two' }, 'three', 'two'],
  ])('stage 3 %s', (_, texts, shown, offered) => {
    const stored = Object.entries(texts).map(
      ([name, text], savedAt) => [name, { ...draft(name, text), savedAt }] as const,
    )
    const { code, newer } = openedCode(taskNamed('commit'), null, Object.fromEntries(stored))
    expect([code.text, newer?.text]).toEqual([shown, offered])
  })

  it.each([
    ['an unedited repair', codeOf('a-surprise-win'), 'result', 1, 51],
    ['an edited repair', codeOf('a-surprise-win', { text: '' }), 'code', 1, 1],
    ['a repair from a link', codeOf('a-surprise-win', { id: 'x' }), 'code', 1, 1],
    ['a stage', codeOf('commit'), 'task', 3, 1],
    ['a stage from a link', codeOf('commit', { id: 'x' }), 'code', 3, 1],
    ['the experiment', codeOf('what-if'), 'code', 4, 1],
  ])('%s has its first tab, stage and first seed', (_, code, tab, stage, from) => {
    expect([firstTab(code, false), firstTab(code, true)]).toEqual([tab, 'result'])
    expect(jobOf(code)).toEqual({ stage, seeds: { from, to: 500 } })
  })
})

describe('what is done', () => {
  it.each([
    ['own', true, true],
    ['file', true, true],
    ['link', true, false],
    ['own', false, false],
  ] as const)('%s code, passed: %s, completes its task: %s', (origin, hasPassed, isDone) => {
    expect(completesTask(codeOf('commit', { origin }), hasPassed)).toBe(isDone)
  })

  it('a part is done with its last task, and the experiment never is', () => {
    const view = createViewStore({ lessonsDone: ['terms'] })
    for (const name of ['what-if', 'commit', 'election', 'replication'])
      markDone(view, taskNamed(name))
    const before = ['terms', 'workshop/commit', 'workshop/election', 'workshop/replication']
    expect(view.getState().lessonsDone).toEqual(before)
    markDone(view, taskNamed('persistence'))
    expect(view.getState().lessonsDone).toEqual([
      ...before,
      'workshop/persistence',
      'workshop/write',
    ])
  })
})

it.each([
  [{ type: 'blocked', message: 'Why.' }, 'none', 'The code can’t be run here', null],
  [{ type: 'endless', message: 'Why.', seed: 1 }, 'failed', 'It never ends', null],
  [{ type: 'error', message: 'Why.', line: 7 }, 'none', 'The code can’t be run', 7],
] as const)('a run that ends as %j has the state %s', (ending, state, title, codeLine) => {
  const expected = { code: 'code', state, title, text: 'Why.', codeLine, failure: null }
  expect(resultOf('code', ending)).toEqual(expected)
})

it.each([
  [{ type: 'RequestVote', term: 2, candidateId: 'S1' }, 'term: 2, candidateId: "S1"'],
  [{ entries: [{ term: 1, command: 'x' }, 7], others: [7] }, 'entries: [term 1, ?], others: [7]'],
  [{ entries: null }, 'entries: null'],
  ['text', ''],
])('the message %j is listed as “%s”', (body, text) => {
  expect(sentFields(JSON.stringify({ ev: 'send', body }))).toBe(text)
})

it('a message is listed with its own fields', () => {
  expect(sentFields('{"body":{"term":1},"extra":{"hint":4}}')).toBe('term: 1, hint: 4')
})
