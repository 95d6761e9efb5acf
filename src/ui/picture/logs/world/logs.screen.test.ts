import { createElement, type ReactNode } from 'react'
import { describe, expect, it, onTestFinished } from 'vitest'

import { logIndex } from '../../../../core/raft/index'
import { s1, s2 } from '../../../../core/server/testing/servers'
import { storyOf } from '../../../../playground/story/story'
import { shownBranch } from '../../../../playground/store/debug-store'
import { openApp, textOf } from '../../../app/testing/open-app'
import {
  all,
  attributesOf,
  becomes,
  one,
  rowsOf,
  seesTexts,
  textsOf,
} from '../../../app/testing/read-page'
import { SlidePicture } from '../../slide/SlidePicture'
import { inLesson, lessonSpec, threeInStep, inScene } from '../../testing/pictures'
import { EntryCell } from '../EntryCell'
import { LogCells } from '../LogCells'
import { LogGrid } from '../../../playground/scene/LogGrid'
import { Logs } from './Logs'

/** S1 leads term 3. It knows that index 2 is committed, and S2 does not. S3 has a stale entry, and S5 is down. */
const diverged = `cluster S1 S2 S3 S4 S5
node S1 role=leader term=3 vote=S1 log=1:x~1,3:x~2,3:y~3,3:y~4 commit=2
node S2 term=3 vote=S1 log=1:x~1,3:x~2,3:y~3 commit=1
node S3 term=2 log=1:x~1,2:z~9 commit=1
node S4 term=3 vote=S1 log=1:x~1,3:x~2,3:y~3 commit=2 snapshot=1
node S5 term=1 log=1:x~1 down=true
ready
`

const entries = (server: string) =>
  rowsOf(`td[data-entry][data-server=${server}]`, 'aria-label', 'data-state')
const readout = '[data-testid=log-readout]'

function setWidth(value: number): void {
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { value })
}

async function openLogs(scenario: string, only: ReactNode = createElement(LogGrid)) {
  const app = await openApp('#/sandbox', { scenario, only: inScene(only) })
  await one('td[data-entry]')
  return app
}

describe('the logs of the playground', () => {
  it('show what each server stores, knows to be committed, and has applied', async () => {
    await openLogs(diverged)
    expect(textsOf('tbody tr')).toMatchInlineSnapshot(`
      [
        "S1 leader 3 S1 2 1 x=1 3 x=2 3 y=3 3 y=4 x=2",
        "S2 follower 3 S1 1 1 x=1 3 x=2 3 y=3 x=1",
        "S3 follower 2 – 1 1 x=1 2 z=9 x=1",
        "S4 follower 3 S1 2 snap 1 3 x=2 3 y=3 x=2",
        "S5 crashed 1 – – 1 x=1 down",
      ]
    `)
    expect(attributesOf('tbody th button', 'aria-label')).toMatchInlineSnapshot(`
      [
        "S1, leader, commit 2",
        "S2, follower, commit 1",
        "S3, follower, commit 1",
        "S4, follower, commit 2",
        "S5, crashed, on disk",
      ]
    `)
    expect(['S1', 'S2', 'S3', 'S4', 'S5'].flatMap(entries)).toMatchInlineSnapshot(`
      [
        "S1, index 1, term 1, put x=1, applied | applied",
        "S1, index 2, term 3, put x=2, applied | applied",
        "S1, index 3, term 3, put y=3, stored on a majority, not committed | majority",
        "S1, index 4, term 3, put y=4, not committed | stored",
        "S2, index 1, term 1, put x=1, applied | applied",
        "S2, index 2, term 3, put x=2, committed, S2 does not know yet | committed",
        "S2, index 3, term 3, put y=3, stored on a majority, not committed | majority",
        "S3, index 1, term 1, put x=1, applied | applied",
        "S3, index 2, term 2, put z=9, not committed, differs from the leader | stored",
        "S4, snapshot to index 1, term 1 | snapshot",
        "S4, index 2, term 3, put x=2, applied | applied",
        "S4, index 3, term 3, put y=3, stored on a majority, not committed | majority",
        "S5, index 1, term 1, put x=1, committed, S5 does not know yet | committed",
      ]
    `)
    expect(attributesOf('td:has([data-committed=true])', 'data-entry').join(' ')).toBe(
      'S1:1 S1:2 S2:1 S3:1 S4:2',
    )
    expect(textsOf('[data-conflict=true]')).toEqual(['2'])
    expect(attributesOf('[data-values]', 'aria-label')).toMatchInlineSnapshot(`
      [
        "Values of S1: x=2",
        "Values of S2: x=1",
        "Values of S3: x=1",
        "Values of S4: x=2",
        "Values of S5: down",
      ]
    `)
  })

  it('select an entry by click and by keys, and describe it', async () => {
    const { user, viewStore } = await openLogs(diverged)
    await user.click(await one('#log-S2-2'))
    await becomes(() => attributesOf('td[aria-selected=true]', 'id'), ['log-S2-2'])
    const readouts = [...textsOf(readout)]
    const table = await one('table')
    table.focus()
    for (const [key, id] of [
      ['ArrowDown', 'log-S3-2'],
      ['ArrowLeft', 'log-S3-1'],
      ['ArrowDown', 'log-S4-1'],
      ['End', 'log-S4-4'],
    ]) {
      await user.keyboard(`{${key}}`)
      await becomes(() => attributesOf('table', 'aria-activedescendant'), [id])
      readouts.push(...textsOf(readout))
    }
    await user.click(await one('#log-S1-3'))
    table.focus()
    await user.keyboard('{Control>}{ArrowDown}{/Control}')
    expect(viewStore.getState().selection).toEqual({ type: 'entry', server: 'S1', index: 3 })
    await becomes(() => attributesOf('td[aria-selected=true]', 'id'), ['log-S1-3'])
    expect([...readouts, ...textsOf(readout)]).toMatchInlineSnapshot(`
      [
        "S2, index 2 term 3, put x=2, committed, S2 does not know yet; stored on 3 of 5",
        "S3, index 2 term 2, put z=9, not committed: S1 has another entry here; stored on 1 of 5",
        "S3, index 1 term 1, put x=1, committed and applied; stored on 5 of 5",
        "S4, index 1 snapshot through 1, term 1, committed; in the snapshot of S4",
        "S4, index 4 no entry, S4’s log ends at 3",
        "S1, index 3 term 3, put y=3, stored on 3 of 5, not committed: S1 does not know of the majority yet",
      ]
    `)
  })

  it('always mark matchIndex and nextIndex, and where each server’s commit index is', async () => {
    await openLogs(`${threeInStep}put A x=2 @S1\ndeliver AE S1>S2\ndeliver AER`)
    expect(attributesOf('tbody i[title]', 'title')).toEqual([
      'matchIndex: S1 knows that S2 has all entries up to 2',
      'nextIndex: the next entry that S1 sends to S2 is 3',
      'matchIndex: S1 knows that S3 has all entries up to 1',
      'nextIndex: the next entry that S1 sends to S3 is 2',
    ])
    expect(attributesOf('td:has([data-commit])', 'data-entry')).toEqual(['S1:2', 'S2:1', 'S3:1'])
  })

  it('give each follower the marks of its own leader, unless a leader is selected', async () => {
    const app = await openLogs(`cluster S1 S2 S3 S4 S5
timeout S1
settle
put A x=1 @S1
settle
part S1,S2|S3,S4,S5
timeout S4
settle`)
    const leaders = () => attributesOf('tbody i[title^=nextIndex]', 'data-row').join(' ')
    expect(leaders()).toBe('S1 S4 S4')
    await app.press(/^S1, leader/u)
    await becomes(leaders, 'S1 S1 S1 S1')
  })

  it('mark the numbers that the current step has changed', async () => {
    const { cluster, debugStore } = await openLogs(`${threeInStep}crash S1\ntimeout S2\nsettle`)
    const steps = storyOf(shownBranch(debugStore.getState()).timeline)
    await cluster.goTo(steps.at(-1)?.event ?? 0)
    await seesTexts('[data-row=S3] > [data-changed=true]', ['2', 'S2'])
    expect(all('[data-row=S1] > [data-changed=true]')).toEqual([])
  })

  it.each([
    ['twelve entries whole, with their commands', 5, 12, 'x', 848, '12 of 12, as “1 x=1”'],
    ['seven logs of twelve whole', 7, 12, 'x', 700, '12 of 12, as “1”'],
    ['the last nine or more of a long log, with commands', 5, 40, 'x', 848, '9 of 40, as “1 x=1”'],
    ['a long command shortened', 5, 12, 'abcdefghij', 1100, '12 of 12, as “1 abc…”'],
  ])('show %s', async (_, servers, length, key, width, seen) => {
    const usual = document.createElement('div').clientWidth
    onTestFinished(() => setWidth(usual))
    setWidth(width)
    const ids = Array.from({ length: servers }, (_each, i) => `S${i + 1}`)
    const log = Array.from({ length }, () => `1:${key}~1`).join(',')
    const nodes = ids.map((id) => {
      const role = id === 'S1' ? 'role=leader' : ''
      return `node ${id} ${role} term=1 vote=S1 log=${log} commit=${length}`
    })
    await openLogs([`cluster ${ids.join(' ')}`, ...nodes, 'ready'].join('\n'))
    const cells = textsOf('td[data-entry][data-server=S1]')
    expect(`${cells.length} of ${length}, as “${[...new Set(cells)].join()}”`).toBe(seen)
    expect(new Set(attributesOf('thead th[data-conflict]', 'style')).size).toBe(1)
  })

  it('call a store empty after a delete, although a later entry waits', async () => {
    await openLogs(`${threeInStep}del D x @S1\nsettle\nput E y=1 @S1`)
    expect(textsOf('tbody tr')[0]).toMatch(/y=1 empty$/u)
  })

  it('give each attempt of a command a cell of its own', async () => {
    await openLogs(`${threeInStep}incr c.a n @S1\nincr c.b n @S1 seq=1\nincr c.c n @S1 seq=1`)
    expect(textsOf('td[data-entry][data-server=S1]').join()).toBe('1 x=1,1 n+1,1 retry,1 retry')
  })

  it('mark what the current step has changed, also after a jump, and nothing before it', async () => {
    const { cluster, debugStore } = await openLogs(`${diverged}hb S1\nsettle`)
    const step = storyOf(shownBranch(debugStore.getState()).timeline).find(
      ({ kind }) => kind === 'replacement',
    )
    const ghosts = () => textsOf('[data-aside]').filter(Boolean)
    await cluster.goTo(step?.event ?? 0)
    await becomes(ghosts, ['2 z=9 was at index 2'])
    expect(attributesOf('td:has([data-mark=new])', 'data-entry')).toContain('S3:2')
    await cluster.goTo((step?.from ?? 0) - 1)
    await becomes(() => textsOf('#log-S3-2'), ['2 z=9'])
    expect(ghosts()).toEqual([])
  })

  it('light up only the values that differ from the world before', async () => {
    const { cluster, debugStore } = await openLogs(
      `${threeInStep}put B x=7 @S1\nsettle\nhb S1\nsettle\ncrash S3\nput C y=8 @S1\nsettle`,
    )
    const steps = storyOf(shownBranch(debugStore.getState()).timeline)
    await cluster.goTo(steps.at(-1)?.event ?? 0)
    await becomes(() => textsOf('[data-values] [data-new=true]'), ['y=8'])
    expect(textsOf('[data-values] [data-new=false]')).toEqual(['x=7', 'x=7'])
  })

  it('show two values whose keys are cut to the same text, and light up only the new one', async () => {
    const key = 'temperature-of-the-boiler-room'
    const { cluster, debugStore } = await openLogs(
      `${threeInStep}put B ${key}-1=7 @S1\nsettle\nhb S1\nsettle\ncrash S3\nput C ${key}-2=7 @S1\nsettle`,
    )
    const steps = storyOf(shownBranch(debugStore.getState()).timeline)
    await cluster.goTo(steps.at(-1)?.event ?? 0)
    await becomes(() => all('[data-values=S1] [data-new=true]').length, 1)
    const [cut] = textsOf('[data-values=S1] [data-new=true]')
    expect(textsOf('[data-values=S1] [data-new=false]')).toContain(cut)
  })

  it('do not light up an old value that a read brings into view', async () => {
    const puts = ['x=7', 'a=1', 'b=2', 'c=3'].map((put, i) => `put P${i} ${put} @S1\nsettle\n`)
    const { cluster, debugStore } = await openLogs(
      `${threeInStep}${puts.join('')}hb S1\nsettle\ncrash S3\nget C x @S1 mode=log\nsettle`,
    )
    const steps = storyOf(shownBranch(debugStore.getState()).timeline)
    await cluster.goTo(steps.at(-1)?.event ?? 0)
    await becomes(() => textsOf('[data-values=S1] span').includes('x=7'), true)
    expect(textsOf('[data-values] [data-new=true]')).toEqual([])
  })

  it('keep their size at a replacement', async () => {
    const usual = document.createElement('div').clientWidth
    onTestFinished(() => setWidth(usual))
    setWidth(640)
    const plain = diverged.replace(' snapshot=1', '')
    const { cluster, debugStore } = await openLogs(`${plain}hb S1\nsettle`)
    const font = () => all('[aria-label=Logs]')[0]?.getAttribute('style')?.split(';')[0]
    const step = storyOf(shownBranch(debugStore.getState()).timeline).find(
      ({ kind }) => kind === 'replacement',
    )
    await cluster.goTo((step?.from ?? 0) - 1)
    await becomes(() => textsOf('#log-S3-2'), ['2 z=9'])
    const before = font()
    await cluster.goTo(step?.event ?? 0)
    await becomes(() => textsOf('[data-aside=S3] [data-mark=gone]'), ['2 z=9'])
    expect(font()).toBe(before)
    expect(textsOf('[data-aside=S3]')).toEqual([expect.stringContaining('was at index 2')])
  })

  it('draw a snapshot over the entries that it covers, and a torn record', async () => {
    await openLogs(`${threeInStep}put A x=2 @S1\nsettle\nsnapshot S1\ncrash S2 tear`)
    expect(textsOf('tbody tr')).toMatchInlineSnapshot(`
      [
        "S1 leader 1 S1 2 snapshot 1–2 x=2",
        "S2 crashed 1 S1 – 1 x=1 1 x=2 torn record down",
        "S3 follower 1 S1 1 1 x=1 1 x=2 x=1",
      ]
    `)
    expect(attributesOf('td:has([data-mark=torn])', 'data-entry')).toEqual(['S2:2'])
  })

  it('say which entries a log still has below its snapshot', async () => {
    const kept = threeInStep.replace('ready', 'opt tail=1\nready')
    await openLogs(`${kept}put A x=2 @S1\nsettle\nsnapshot S1`)
    expect(textsOf('#log-S1-2')).toEqual(['snapshot 1–2 keeps 2'])
  })

  it('write a long command and its value whole where there is room', async () => {
    await openLogs(`${threeInStep}put A x=1234567890 @S1\nsettle`)
    expect(textsOf('#log-S1-2')).toEqual(['1 x=1234567890'])
    expect(textsOf('[data-values=S1]')).toEqual(['x=1234567890'])
  })

  it('follow the end of a long log until the user looks elsewhere', async () => {
    const log = Array.from({ length: 100 }, () => 1).join(',')
    const app = await openLogs(`cluster S1 S2 S3
node S1 role=leader term=1 vote=S1 log=${log} commit=100
node S2 term=1 vote=S1 log=${log} commit=100
node S3 term=1 log=1,1
ready`)
    const range = () => attributesOf('[role=slider]', 'aria-valuetext')[0]
    expect(textOf(await one('tbody tr:last-child'))).toMatchInlineSnapshot(
      `"S3 follower 1 – 0 to 2"`,
    )
    const ranges = [range()]
    const slider = await one('[role=slider]')
    slider.focus()
    for (const key of ['Home', 'ArrowRight', 'PageUp', 'ArrowLeft']) {
      await app.user.keyboard(`{${key}}`)
      await becomes(() => range() === ranges.at(-1), false)
      ranges.push(range())
    }
    expect(ranges).toMatchInlineSnapshot(`
      [
        "index 78 to 101 of 101",
        "index 1 to 24 of 101",
        "index 2 to 23 of 101",
        "index 24 to 45 of 101",
        "index 23 to 44 of 101",
      ]
    `)
    expect(textsOf('tbody td').filter((text) => /^[+→]/u.test(text))).toMatchInlineSnapshot(`
      [
        "+56",
        "+56",
      ]
    `)
    await app.press('Follow')
    await becomes(range, ranges[0])
  })
})

describe('the index axis', () => {
  const indexes = 'thead th[data-conflict] span'
  const withLog = (length: number, more = '', entry = '1') => {
    const log = Array.from({ length }, () => entry).join(',')
    const nodes = ['S1', 'S2'].map((id) => `node ${id} term=1 log=${log} commit=${length} ${more}`)
    return ['cluster S1 S2', ...nodes, 'ready'].join('\n')
  }

  it('writes every index of a short log, and numbers its columns as the rows do', async () => {
    await openLogs(diverged)
    expect(textsOf(`${indexes}:not(.vh)`)).toEqual(['1', '2', '3', '4'])
    expect(attributesOf('thead [aria-colindex]', 'aria-colindex').join(' ')).toBe(
      '1 2 3 4 5 6 7 8 9',
    )
    expect(attributesOf('td[data-server=S1]', 'aria-colindex').join(' ')).toBe('6 7 8 9')
    expect(attributesOf('tr', 'aria-rowindex').join(' ')).toBe('1 2 3 4 5 6')
  })

  it('writes only every fifth index above narrow columns, and keeps all for screen readers', async () => {
    const usual = document.createElement('div').clientWidth
    onTestFinished(() => setWidth(usual))
    setWidth(405)
    const slide = createElement(LogGrid, { size: 'slide' })
    await openLogs(
      withLog(200, 'snapshot=190', '1:x~1'),
      inLesson({ kind: 'writtenLesson' }, slide),
    )
    const named = textsOf(indexes).map(Number)
    expect(named.slice(-7)).toEqual([194, 195, 196, 197, 198, 199, 200])
    // The newest columns are wide.
    expect(textsOf(`${indexes}:not(.vh)`)).toEqual(['≤190', '195', '199', '200'])
  })

  it('has one column for the entries that all servers have compacted', async () => {
    await openLogs(withLog(11, 'snapshot=8'))
    expect(textsOf(indexes)).toEqual(['≤8', '9', '10', '11'])
  })
})

describe('the logs of a lesson', () => {
  const slide = createElement(LogGrid, { size: 'slide' })

  it('show only what each server knows itself, and count the copies of an entry', async () => {
    const look = { type: 'entry', server: s1, index: logIndex(3) } as const
    const spec = lessonSpec({ show: ['copies', 'snapshot'], look })
    await openLogs(diverged, createElement(SlidePicture, { spec }))
    expect(entries('S2')).toMatchInlineSnapshot(`
      [
        "S2, index 1, term 1, put x=1, applied | applied",
        "S2, index 2, term 3, put x=2, not known to be committed | stored",
        "S2, index 3, term 3, put y=3, not known to be committed | stored",
      ]
    `)
    expect(textsOf('tbody tr')).toMatchInlineSnapshot(`
      [
        "S1 term 1 x=1 term 3 x=2 term 3 y=3 term 3 y=4 3 of 5 copies x=2",
        "S2 term 1 x=1 term 3 x=2 term 3 y=3 x=1",
        "S3 term 1 x=1 term 2 z=9 x=1",
        "S4 snapshot to index 1, term 1 x=1 term 3 x=2 term 3 y=3 x=2",
        "S5 term 1 x=1 down",
      ]
    `)
    expect(attributesOf('[data-counted=true]', 'id')).toEqual(['log-S1-3', 'log-S2-3', 'log-S4-3'])
    expect(attributesOf('[data-words=S1] svg', 'data-seats')).toEqual(['3/3'])
  })

  it.each([
    [[], 'S3, follower, commit 1'],
    [['ring'], 'S3, follower, term 2, commit 1'],
  ] as const)('without the parts %j, name a row “%s”', async (hide, name) => {
    await openLogs(diverged, inLesson({ hide }, slide))
    expect(attributesOf('button[data-row=S3]', 'aria-label')).toEqual([name])
  })

  it('mark a matchIndex of 0 beside the server’s name', async () => {
    const elected = `${threeInStep}timeout S2\ndeliver RV S2>S3\ndeliver RVR S3>S2`
    await openLogs(elected, inLesson({ show: ['indexes'] }, slide))
    expect(attributesOf('[data-head=S3] i', 'title')).toHaveLength(1)
    expect(attributesOf('[data-head=S3] i', 'title')).toMatchInlineSnapshot(`
      [
        "matchIndex: S2 does not know yet which entries S3 has",
      ]
    `)
  })

  it('leave out terms and commitment until they are taught', async () => {
    const only = createElement(LogGrid, { size: 'slide', only: s2 })
    await openLogs(diverged, inLesson({ hide: ['terms', 'commit', 'roles'] }, only))
    expect(textsOf('td[data-entry]')).toEqual(['x=1', 'x=2', 'y=3'])
    expect(entries('S2')).toMatchInlineSnapshot(`
      [
        "S2, index 1, put x=1 | applied",
        "S2, index 2, put x=2 | applied",
        "S2, index 3, put y=3 | applied",
      ]
    `)
    expect(attributesOf('tbody th button', 'aria-label')).toEqual(['S2'])
  })

  it.each([
    [false, ['S2:2']],
    [true, []],
  ])('with an open question (%s), mark the new entries %j', async (isAsking, marked) => {
    const { clusterStore } = await openLogs(threeInStep)
    const before = clusterStore.getState().world
    const logs = createElement(Logs, { size: 'slide', only: s2, before })
    await openLogs(`${threeInStep}put A x=2 @S1\ndeliver AE S1>S2`, inLesson({ isAsking }, logs))
    await one('#log-S2-2[data-entry]')
    expect(attributesOf('td:has([data-mark=new])', 'data-entry')).toEqual(marked)
  })

  it('show serial numbers and sessions', async () => {
    await openLogs(`${threeInStep}incr c.a n @S1\nsettle`, inLesson({ show: ['sessions'] }, slide))
    expect(textsOf('thead tr, tbody tr')).toMatchInlineSnapshot(`
      [
        "index 1 2 notes sessions values",
        "S1 term 1 x=1 term 1 n+1 c #1 c #1 → 1 n=1 x=1",
        "S2 term 1 x=1 term 1 n+1 c #1 none x=1",
        "S3 term 1 x=1 term 1 n+1 c #1 none x=1",
      ]
    `)
  })

  it('show the voters that each server goes by', async () => {
    await openLogs(`${threeInStep}conf S1 S1,S2\ndeliver AE S1>S2`, inLesson({}, slide))
    expect(textsOf('thead tr, tbody tr')).toMatchInlineSnapshot(`
      [
        "index 1 2 notes voters values",
        "S1 term 1 x=1 term 1 S3 leaves S1 S2 x=1",
        "S2 term 1 x=1 term 1 S3 leaves S1 S2 x=1",
        "S3 term 1 x=1 S1 S2 S3 x=1",
      ]
    `)
  })
})

it('a cell that has shrunk writes a “t” before its term, so that it is not read as an index', async () => {
  const cell = { term: 2, text: 'x=1', form: 'narrow', isCommitted: true } as const
  await openApp('#/sandbox', { only: createElement(EntryCell, cell) })
  expect((await one('[data-form=narrow]')).textContent).toBe('t2')
})

it.each([
  [{ terms: [1, 3] }, '1 3', 'terms 1, 3'],
  [{ terms: [] }, 'empty', 'empty log'],
])('the single log %j reads “%s”', async (props, text, label) => {
  await openApp('#/sandbox', { only: createElement(LogCells, props) })
  await seesTexts('[role=img]', [text])
  expect(attributesOf('[role=img]', 'aria-label')).toEqual([label])
})
