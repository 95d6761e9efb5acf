import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'

import { entries } from '../../../core/lib/persistent-map'
import { lastIndex, serverId } from '../../../core/raft/index'
import { examQuestions } from '../../../course/lesson/exam'
import { parseLesson } from '../../../deck/lesson'
import { logOf } from '../../../core/world/queries'
import { slideScenes } from '../../course/lesson/paper/slide-scenes'
import { tagOf } from '../links/tag'
import { copiesOf } from '../logs/copies'
import { cellOf, logsView, rowView } from '../logs/log-view'
import { notesColumn, entryText, snapshotTexts } from '../logs/world/slide-texts'
import { MessageBody } from '../message-card/MessageBody'
import { compareLogs } from '../message-card/comparison'
import { lookedAt } from '../message-card/looked-at'
import { legendOf, marksIn } from '../stage/world/PictureKey'
import { serverWords } from '../stage/world/server-words'
import { spokenOnSlide } from '../stage/world/server-notes'
import { specOf } from './picture-spec'

const led = `cluster S1 S2 S3; spare S4; node S1 role=leader term=1 vote=S1 log=1:x~1 commit=1
node S2 term=1 vote=S1 log=1:x~1 commit=1; node S3 term=1 vote=S1 log=1:x~1 commit=1; ready`

/** The picture of a lesson's only step. `after` are the lines below its sentence. */
async function pictureOf(before: string, after = '', sentence = 'Look.') {
  // Without a `show` line, the text would get the default parts.
  const text = `show ring logs; ${before}; say "${sentence}"; ${after}`
  const lesson = parseLesson(text.replaceAll('; ', '\n'))
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const state = (await slideScenes(lesson)(0)).scene
  const world = state.world ?? expect.fail('no world')
  const spec = specOf(lesson, 0)
  const slot = (id: string) => world.servers[serverId(id)] ?? expect.fail(`no ${id}`)
  const cells = (id: string) =>
    Array.from({ length: lastIndex(logOf(slot(id))) }, (_, i) =>
      entryText(Object.values(world.servers), slot(id), i + 1),
    )
  const name = (id: string) =>
    spokenOnSlide(world, serverId(id), spec, { from: 0, before: null }).replaceAll('\u00a0', ' ')
  return { state, world, spec, slot, cells, name }
}

it.each([1, 'b1'] as const)('marks the leader in the first question of test %s', (seed) => {
  const { lesson } = examQuestions(seed)[0] ?? expect.fail('no question')
  expect(specOf(lesson, 0).parts).toContain('roles')
})

it('lets no word of a sentence switch a part on', async () => {
  const [plain, wordy] = await Promise.all([
    pictureOf(led),
    pictureOf(led, '', 'nextIndex, matchIndex and random futures.'),
  ])
  expect(wordy.spec).toEqual(plain.spec)
})

describe('a server’s label and name', () => {
  const lease = `${led.replace('ready', 'opt sticky=true; ready')}; hb S1; settle`
  it.each([
    [led, '', 'S1', 'S1, leader, term 1'],
    [led, 'show tally', 'S1', 'S1, leader, term 1, 3 of 3 votes'],
    [led, '', 'S2', 'S2, follower, term 1'],
    [led, 'show tally', 'S2', 'S2, follower, term 1, voted for S1'],
    [`${led}; timeout S2`, '', 'S2', 'S2, candidate, term 2, 1 of 3 votes'],
    [`${led}; timeout S2`, 'hide roles terms', 'S2', 'S2'],
    [`${led}; crash S1`, '', 'S1', 'S1, crashed, term 1 on disk'],
    [`${led}; crash S1`, 'hide roles terms', 'S1', 'S1, crashed'],
    [`${lease}; wait 10`, 'show lease', 'S1', 'S1, leader, term 1, lease 140 ms'],
    [`${lease}; wait 10`, 'show lease', 'S2', 'S2, follower, term 1, no vote for 140 ms'],
    [`${lease}; wait 150`, 'show lease', 'S1', 'S1, leader, term 1, lease over'],
    [
      `${led}; put A x=2 @S1`,
      'show copies; hide logs roles terms',
      'S1',
      'S1, entry 2: 1 of 3 copies',
    ],
  ])('case %#', async (before, after, id, name) => {
    expect((await pictureOf(before, after)).name(id)).toBe(name)
  })
})

it.each([
  ['', ['election timer', 'committed']],
  ['hide ring terms', ['committed']],
  ['hide timers terms commit', []],
])('lists in the legend only what is drawn: %s', async (after, words) => {
  const { world, spec } = await pictureOf(led, after)
  const marks = marksIn(world, logsView(world, { isLocal: true, showsProgress: false }))
  expect(legendOf(marks, spec.parts).map((item) => item.words)).toEqual(words)
})

describe('the logs', () => {
  it('name a no-op, but not an entry that was declared as a term', async () => {
    const { cells } = await pictureOf(
      'cluster S1; opt noop=true; node S1 term=1 log=1,1; ready; timeout S1',
    )
    expect(cells('S1')).toEqual(['', '', 'no-op'])
  })

  it('say what an entry changes about the members, also on the server that joins', async () => {
    const { cells } = await pictureOf(
      `${led}; demote S4; settle; promote S4; settle; remove S2; settle`,
    )
    expect(cells('S1')).toEqual(['x=1', '+S4 learner', 'S4 voter', 'S2 leaves'])
    expect(cells('S4')).toEqual(cells('S1'))
  })

  it('show no entry of a crashed server as committed, because its commit index is lost', async () => {
    const { world } = await pictureOf(`${led}; put A x=2 @S1; crash S1`)
    const [row, view] = [rowView(world, serverId('S1')), logsView(world, { isLocal: true })]
    expect([1, 2].map((i) => cellOf(row, view, i, false)?.state)).toEqual(['stored', 'stored'])
  })

  it.each([
    ['', '2 of 3 copies'],
    ['look S1.log[1]', '3 of 3 copies'],
    ['look S3.log[2]', undefined],
  ])('count copies: %s', async (after, text) => {
    const { world, spec } = await pictureOf(`${led}; put A x=2 @S1; deliver AE S1>S2`, after)
    expect(copiesOf(world, spec.look)?.text).toBe(text)
  })

  it.each([
    ['true', ['c1 #1 → 2']],
    ['false', ['not used']],
  ])('show the session table after a retry with sessions=%s', async (isOn, lines) => {
    const { world, spec, slot } = await pictureOf(
      `${led}; opt sessions=${isOn}; incr c1.a x @S1 seq=1; settle; incr c1.b x @S1 seq=1; settle`,
      'show sessions',
    )
    expect(notesColumn(world, spec.parts).linesOf(slot('S1'))).toEqual(lines)
  })

  it('show the same session alike, also where a snapshot has replaced its entry', async () => {
    const { world, spec, slot } = await pictureOf(
      `${led}; put c1.a x=2 @S1 seq=1; settle; hb S1; settle; snapshot S1`,
      'show sessions',
    )
    const { linesOf } = notesColumn(world, spec.parts)
    expect(['S1', 'S2'].flatMap((id) => linesOf(slot(id)))).toEqual([
      'c1 #1 → done',
      'c1 #1 → done',
    ])
  })

  it('show the votes and refusals of the newest term only', async () => {
    const { world, spec } = await pictureOf(
      `${led}; put A x=2 @S1; drop AE; timeout S2; deliver RV S2>S1; deliver RVR`,
      'hide ring',
    )
    const votes = ['S1', 'S2', 'S3'].map((id) => {
      const step = { from: 0, before: null }
      const { counts, phrases } = serverWords(serverId(id), { world, spec, step })
      return [...counts, ...phrases].map(({ text }) => text)
    })
    expect(votes).toEqual([['refused'], ['1 of 3 votes'], []])
  })

  it('show what a snapshot holds, not the newer values', async () => {
    const { slot } = await pictureOf(`${led}; snapshot S1; put A x=2 @S1; settle`)
    expect(snapshotTexts(slot('S1'), new Set(['snapshot', 'terms']))).toEqual([
      'snapshot to index 1, term 1',
      'x=1',
    ])
  })
})

describe('a message', () => {
  it.each([
    ['put A x=2 @S1', '', 'AppendEntries', 'term 1', ['x=2']],
    ['put A x=2 @S1', 'hide terms', '', '', ['x=2']],
    ['timeout S2; deliver RV', '', 'vote', 'term 2', []],
  ])('after %s; %s reads %s', async (before, after, title, detail, texts) => {
    const { world, spec } = await pictureOf(`${led}; ${before}`, after)
    const tags = [...entries(world.inFlight)].map(([, { message }]) => tagOf(message, spec.parts))
    const tag = { title, detail, cells: texts.map((text) => ({ term: 1, text })) }
    expect(tags).toMatchObject([tag, tag])
  })

  it.each([
    ['', 'in flight', 'none'],
    ['; deliver AE', 'delivered', 'none'],
    ['; drop AE', 'no longer in flight', null],
  ])('keeps its card%s', async (more, expected, stored) => {
    const { state, spec } = await pictureOf(`${led}; put A x=2 @S1${more}`, 'look AE S1>S2')
    const found = lookedAt(state, spec.look) ?? expect.fail('no card')
    const comparison = compareLogs(found.flight.message, found.receiver?.log ?? null)
    expect(found.state).toBe(expected)
    expect(comparison?.columns.at(-1)).toMatchObject({ index: 2, stored })
  })

  it('gives the stale term as the reason of a refusal, and no match of the logs', async () => {
    const lines = `${led}; put A x=2 @S1; timeout S2; deliver AE S1>S2`
    const { state, spec } = await pictureOf(lines, 'look AE S1>S2')
    const { flight, receiver } = lookedAt(state, spec.look) ?? expect.fail('no card')
    const inLesson = { isAsking: false, isPast: true }
    const card = renderToStaticMarkup(
      createElement(MessageBody, { message: flight.message, receiver, inLesson }),
    )
    expect(card).toMatch(/Old term: S2 was in term \d/)
    expect(card).not.toContain('Match')
  })
})
