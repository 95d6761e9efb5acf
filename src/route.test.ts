import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import {
  debugPage,
  ending,
  formatRoute,
  lessonPage,
  parseRoute,
  workshopPage,
  type Page,
} from './route'

const trace = { page: 'trace', id: null, file: null, mapping: null } as const

it.each<[string, Page]>([
  ['#/intro', { page: 'intro' }],
  ['#/sandbox', { page: 'sandbox' }],
  ['#/sandbox/', { page: 'sandbox' }],
  ['#/demos', { page: 'demos' }],
  ['#/lab', { page: 'lab' }],
  ['#/demo/figure-8', { page: 'link', kind: 'demo', link: '#/demo/figure-8' }],
  ['#/debug', debugPage('next')],
  ['#/debug/next', debugPage('next')],
  ['#/debug/branches/', debugPage('branches')],
  ['#/debug/scenario', debugPage('scenario')],
  ['#/learn', { page: 'lessons' }],
  ['#/learn/', { page: 'lessons' }],
  ['#/learn/figure-8/4/5', { page: 'lessons' }],
  ['#/learn//figure-8', { page: 'lessons' }],
  ['#/learn/%C3%BC', { page: 'lessons' }],
  ['#/learn/figure-8', lessonPage('figure-8', null)],
  ['#/learn/figure-8/1', lessonPage('figure-8', 1)],
  ['#/learn/figure-8/0', lessonPage('figure-8', null)],
  ['#/learn/figure-8/4/', lessonPage('figure-8', 4)],
  ['#/learn/figure-8/end', lessonPage('figure-8', ending)],
  ['#/learn/figure-8/Who-could-vote', lessonPage('figure-8', 'who-could-vote')],
  ['#/learn/all', { page: 'wholeCourse' }],
  ['#/learn/test', { page: 'exam', seed: null, step: null }],
  ['#/learn/test-42/3', { page: 'exam', seed: 42, step: 3 }],
  ['#/learn/test-b42/3', { page: 'exam', seed: 'b42', step: 3 }],
  ['#/learn/test-0/end', { page: 'exam', seed: 0, step: Infinity }],
  ['#/learn/cap/3', lessonPage('minority-leader')],
  ['#/learn/practice-commit-5', lessonPage('practice-commit-5')],
  ['#/learn/workshop', workshopPage()],
  ['#/learn/workshop/what-if/', workshopPage('what-if')],
  ['#/learn/workshop/what-if/k3f9', workshopPage('what-if', 'k3f9')],
  ['#/learn/workshop/what-if?code=a-b_c', workshopPage('what-if', null, 'a-b_c')],
  ['#/edit', { page: 'edit', name: null, step: null }],
  ['#/edit/figure-8', { page: 'edit', name: 'figure-8', step: null }],
  ['#/trace', trace],
  ['#/trace/sample', { ...trace, id: 'sample' }],
  ['#/trace?file=a/b.jsonl&mapping=%7B%7D', { ...trace, file: 'a/b.jsonl', mapping: '{}' }],
])('%s opens its page', (fragment, page) => {
  expect(parseRoute(fragment)).toEqual(page)
})

it.each([
  ['#/run?v=3&d=abc', 'run'],
  ['#/run?rule=oneVote', 'rule'],
  ['#/scenario?text=cluster+S1&step=2', 'scenario'],
  ['#/run?file=a.raftrun.json', 'file'],
  ['#/run?utm_source=x&rule=oneVote', 'rule'],
  ['#/run?file=a&rule=b', 'file'],
  ['#/run?file=a&d=1', 'file'],
  ['#/run?rule=a&d=1', 'rule'],
  ['#/run?v=3&d=abc&rule=a', 'run'],
  ['#/chaos?seed=1', 'chaos'],
])('%s is a link to a %s', (link, kind) => {
  expect(parseRoute(link)).toEqual({ page: 'link', kind, link })
})

it.each([
  '',
  '#',
  '#top',
  '#/',
  '#/lern',
  '#/debug/nothing',
  '#/run',
  '#/traces',
  '#/sandboxes',
  '#/learner',
])('“%s” names no page', (fragment) => {
  expect(parseRoute(fragment)).toBeNull()
})

const plainAddresses = [
  '#/intro',
  '#/sandbox',
  '#/debug/branches',
  '#/trace/sample',
  '#/edit/figure-8',
  '#/learn',
  '#/learn/all',
  '#/learn/figure-2/voted-for',
  '#/learn/figure-2/voted-for/run',
  '#/learn/figure-2/voted-for/run/2',
  '#/learn/workshop/what-if',
  '#/learn/test-5',
  '#/learn/figure-8',
  '#/learn/figure-8/4',
]

it.each([
  '?utm_source=x',
  '/?x=1&y=2',
  '?',
  '.',
  ').',
  ',',
  '%22',
  '/.',
  '%20',
  '.%20Then',
  '#x',
  '&utm_source=x',
])('an address opens the same page if “%s” follows it', (suffix) => {
  for (const address of plainAddresses) {
    const page = parseRoute(address + suffix)
    expect(page && formatRoute(page)).toBe(address)
  }
})

it('a full stop at the end of a query is part of its text', () => {
  const link = '#/scenario?text=say+Hello.'
  expect(parseRoute(link)).toEqual({ page: 'link', kind: 'scenario', link })
})

const lessonName = fc.stringMatching(/^[\w-]{1,12}$/)
const anyStep = fc.oneof(
  fc.integer({ min: 1, max: 999 }),
  fc.constantFrom(ending, null, 'first-vote', 'step_3'),
)
const anyPage = fc.oneof(
  fc.constantFrom<Page>({ page: 'intro' }, { page: 'sandbox' }, { page: 'lessons' }),
  fc.constantFrom('next', 'branches', 'scenario').map((tab) => debugPage(tab)),
  fc.tuple(lessonName, anyStep).map(([name, step]) => lessonPage(name, step)),
  fc.record({ page: fc.constant('edit'), name: lessonName, step: anyStep }),
  fc.record({
    page: fc.constant('trace'),
    id: fc.option(fc.stringMatching(/^\w{1,9}$/)),
    file: fc.option(fc.string({ unit: 'grapheme' })),
    mapping: fc.option(fc.string()),
  }),
)

it('the address of a page opens that page', async () => {
  await fc.assert(
    fc.property(anyPage, (page) => {
      expect(parseRoute(formatRoute(page))).toEqual(page)
    }),
    { seed: 1, numRuns: 500 },
  )
})

it('a page that a link has opened has the address of that link', () => {
  expect(formatRoute(debugPage('branches', '#/run?v=3'))).toBe('#/run?v=3')
  expect(formatRoute(lessonPage('#/scenario?text=x', ending))).toBe('#/scenario?text=x&step=end')
})
