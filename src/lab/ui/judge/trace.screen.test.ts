import { describe, expect, it } from 'vitest'

import sample from '../../judge/trace-run/sample.jsonl?raw'
import { replicated, TraceBuilder } from '../../judge/traces/testing/trace-builder'
import { replaceGlobal } from '../../../ui/app/testing/browser-outputs'
import { controls, openApp, sees, type OpenedApp } from '../../../ui/app/testing/open-app'
import {
  all,
  attributesOf,
  becomes,
  find,
  one,
  rowsOf,
  seesTexts,
  textsOf,
} from '../../../ui/app/testing/read-page'

const headline = '[data-testid=trace-verdict]'
const verdictPanel = `div:has(> ${headline})`
const notLoaded = 'a.jsonl could not be loaded from this site. If you have the file, drop it here.'
const servers = () => attributesOf('[aria-label=Servers] [role=img]', 'aria-label')
const messages = () =>
  all('[aria-label=Servers] [data-message]').map(
    (message) =>
      `${message.querySelector('button')?.getAttribute('aria-label')} (${message.dataset['mark']})`,
  )
const cells = () => rowsOf('td[data-entry]', 'aria-label', 'data-state')
const shownView = () => textsOf('[aria-label=View] [aria-pressed=true]')
const firstLines = (count: number) => `${sample.split('\n').slice(0, count).join('\n')}\n`

function seesLine(line: number): Promise<void> {
  return becomes(
    () => all('#go-to-event').map((field) => (field as HTMLInputElement).value),
    [`${line}`],
  )
}

async function goToLine({ user }: OpenedApp, line: number): Promise<void> {
  const field = await one('#go-to-event')
  await user.clear(field)
  await user.type(field, `${line}{Enter}`)
  field.blur()
  await seesLine(line)
}

async function upload({ user }: OpenedApp, text: string, name: string): Promise<void> {
  await user.upload(await one('[aria-label="File to check"]'), new File([text], name))
  await seesTexts('h1', [name])
}

async function openTrace(text: string): Promise<OpenedApp> {
  const app = await openApp('#/trace')
  await upload(app, text, 'mine.jsonl')
  return app
}

describe('the sample, in which n1 votes twice', () => {
  it('opens at the forbidden line, with its proof', async () => {
    const app = await openApp('#/trace/sample')
    await seesLine(44)
    expect(rowsOf(headline, 'data-state')).toEqual(['bad'])
    expect(textsOf(`${verdictPanel} > :not(details)`)).toMatchInlineSnapshot(`
      [
        "Forbidden",
        "line 44: n1 votes for n3 in term 2, after voting for n2",
        "A server votes for at most one candidate in a term. (two-votes, §5.2)",
        "Proof",
        "line 39: n1 votes for n2 in term 2 line 41: n1 crashes",
        "Usual cause",
        "votedFor is cleared although the term stays the same, for example when a candidate steps down. Or it is not saved before the reply, or not set when the server stands.",
        "See the lesson on this rule",
      ]
    `)
    expect(attributesOf(`${verdictPanel} > a`, 'href')).toMatchInlineSnapshot(`
      [
        "#/learn/lost-vote",
      ]
    `)
    expect(textsOf(`${verdictPanel} > details button`)).toMatchInlineSnapshot(`
      [
        "line 48: two-leaders, 1 time",
      ]
    `)
    expect(textsOf('[aria-label=Line] :is(h2, button)')).toMatchInlineSnapshot(`
      [
        "Line 44",
        "line 36: It answers this request",
        "line 45: It is delivered here",
        "line 40: n2 gets RequestVoteReply from n1: vote granted, term 2",
        "line 41: n1 crashes",
        "line 42: n1 starts",
        "line 43: n1 gets RequestVote from n3: vote for me, term 2",
        "line 44: n1 sends RequestVoteReply to n3: vote granted, term 2",
        "line 45: n3 gets RequestVoteReply from n1: vote granted, term 2",
        "line 46: n2 sends AppendEntries to n1: heartbeat, term 2",
        "line 47: n1 gets AppendEntries from n2: heartbeat, term 2",
        "line 48: n3 sends AppendEntries to n1: heartbeat, term 2",
      ]
    `)
    expect(all('[aria-label=Line] pre').map(({ textContent }) => textContent)).toEqual(
      [44, 36].map((line) => sample.split('\n')[line - 1]),
    )
    expect(textsOf('[aria-label=Line] [aria-current=true] b')).toEqual(['line 44:'])

    expect(shownView()).toEqual(['Space-time'])
    expect(attributesOf('[role=listbox] [role=option]', 'aria-label')).toMatchInlineSnapshot(`
      [
        "Line 34: n2 sends RequestVote to n1: vote for me, term 2",
        "Line 36: n3 sends RequestVote to n1: vote for me, term 2",
        "Line 38: n1 gets RequestVote from n2: vote for me, term 2",
        "Line 39, proof: n1 sends RequestVoteReply to n2: vote granted, term 2",
        "Line 40: n2 gets RequestVoteReply from n1: vote granted, term 2",
        "Line 41, proof: n1 crashes",
        "Line 42: n1 starts",
        "Line 43: n1 gets RequestVote from n3: vote for me, term 2",
        "Line 44, forbidden: n1 sends RequestVoteReply to n3: vote granted, term 2",
        "Line 45: n3 gets RequestVoteReply from n1: vote granted, term 2",
      ]
    `)
    expect(textsOf('[aria-label="Space-time diagram"] g[pointer-events] > text'))
      .toMatchInlineSnapshot(`
      [
        "✕ 44: vote granted",
        "39: vote granted",
        "41: crashes",
        "starts",
        "vote for me",
        "vote for me",
      ]
    `)
    await app.user.selectOptions(await one('[aria-label="Messages shown"]'), 'All messages')
    const range = () => textsOf('[aria-label="Space-time diagram"] > div > p')
    const ranges = [...range()]
    for (const button of ['Zoom in', 'Earlier events', 'Later events', 'Zoom out']) {
      await app.press(button)
      ranges.push(...range())
    }
    expect(ranges).toMatchInlineSnapshot(`
      [
        "Lines 2 to 49",
        "Lines 15 to 49",
        "Lines 2 to 37",
        "Lines 15 to 49",
        "Lines 2 to 49",
      ]
    `)

    await app.press('Ring')
    expect(servers()).toMatchInlineSnapshot(`
      [
        "n1, follower, term 2",
        "n2, candidate, term 2",
        "n3, candidate, term 2",
      ]
    `)
    expect(messages()).toMatchInlineSnapshot(`
      [
        "Line 44: RequestVoteReply, vote granted, n1 to n3 (forbidden)",
        "Line 39: RequestVoteReply, vote granted, n1 to n2 (proof)",
      ]
    `)
    await app.press('line 39: n1 votes for n2 in term 2')
    await seesLine(39)
    expect(messages()).toMatchInlineSnapshot(`
      [
        "Line 39: RequestVoteReply, vote granted, n1 to n2 (proof)",
        "Line 36: RequestVote, vote for me, n3 to n1 (undefined)",
      ]
    `)
    await app.press('Go to 44')
    await seesLine(44)
    expect(controls('Go to 44')).toEqual([])
  })

  it('shows the servers and logs as far as the messages have shown them', async () => {
    const app = await openApp('#/trace/sample')
    await app.press('Ring')
    await goToLine(app, 27)
    expect(textsOf('[data-testid=sentence]')).toEqual([
      'n2 sends AppendEntriesReply to n1: accepted, term 1',
    ])
    expect(textsOf('[aria-label=Servers] [role=img]')).toEqual([
      'n1 term 1',
      'n2 term 1',
      'n3 term 1',
    ])
    expect(servers()).toEqual([
      'n1, leader, term 1',
      'n2, follower, term 1',
      'n3, follower, term 1',
    ])
    expect(textsOf('[data-words]')).toEqual(['leader', '', ''])
    expect(cells()).toMatchInlineSnapshot(`
      [
        "n1, index 1, term 1, x=1, from line 12, announced as committed | committed",
        "n1, index 2, term 1, x=2, from line 24 | stored",
        "n2, index 1, term 1, x=1, from line 12 | stored",
        "n2, index 2, term 1, x=2, from line 24 | stored",
        "n3, index 1, term 1, x=1, from line 12 | stored",
      ]
    `)
    expect(attributesOf('#log-n3-2', 'aria-label')).toEqual(['n3, index 2, unknown'])
    expect(attributesOf('td[aria-selected=true]', 'id')).toEqual(['log-n2-1'])
    await app.user.click(await one('#log-n1-2'))
    await seesLine(24)
    await goToLine(app, 41)
    expect(servers()[0]).toBe('n1, crashed, term unknown')
    await goToLine(app, 42)
    expect(servers()[0]).toBe('n1, role unknown, term unknown')
  })

  it('moves by buttons and keys, and stops at both ends', async () => {
    const app = await openApp('#/trace/sample')
    await app.press('Ring')
    await app.press('More time controls')
    const disabled = () => attributesOf('footer button[aria-disabled=true]', 'aria-label')
    for (const [button, line] of [
      ['Previous event', 43],
      ['Previous step', 42],
      ['Next step', 44],
      ['Next event', 45],
    ] as const) {
      await app.press(button)
      await seesLine(line)
    }
    for (const [keys, line] of [
      ['{Shift>}{ArrowRight}{/Shift}', 46],
      ['{Alt>}{Home}{/Alt}{Shift>}{ArrowLeft}{/Shift}', 45],
      ['{ArrowLeft}', 44],
      ['{ArrowLeft}', 42],
      ['{ArrowRight}', 44],
      ['{ArrowRight}', 46],
      ['{End}', 49],
    ] as const) {
      await app.user.keyboard(keys)
      await seesLine(line)
    }
    expect(disabled()).toEqual(['Next step', 'Next event', 'End of the run'])
    await app.user.keyboard('{Home}')
    await seesLine(1)
    expect(disabled()).toEqual(['Previous step', 'Start of the run', 'Previous event'])
    await app.user.keyboard('g')
    expect(document.activeElement?.id).toBe('go-to-event')
  })

  it('goes to the sending of a message that is chosen on the ring with the keyboard', async () => {
    const app = await openApp('#/trace/sample')
    await app.press('Ring')
    const forbidden = await one('[data-message][data-mark=forbidden] button')
    forbidden.focus()
    await app.user.keyboard('{ArrowDown}{Enter}')
    await seesLine(39)
  })

  it('has a dot for each step, at which the arrows stop', async () => {
    const app = await openApp('#/trace/sample')
    await seesLine(44)
    const slider = '[aria-label="Steps of the story"]'
    const shown = () => attributesOf(slider, 'aria-valuenow').map(Number)
    await becomes(() => attributesOf(`${slider} [data-current=true]`, 'data-kind'), ['violation'])
    const [steps = 0] = attributesOf(slider, 'aria-valuemax').map(Number)
    expect(steps).toBeGreaterThan(5)
    await app.user.keyboard('{Home}')
    for (let step = 1; step <= steps; step++) {
      await app.user.keyboard('{ArrowRight}')
      await becomes(shown, [step])
    }
  })

  it('plays line by line after Space, and stops at the end or at a move', async () => {
    const app = await openApp('#/trace/sample')
    await goToLine(app, 47)
    const button = () => attributesOf('footer [title$="(Space)"]', 'aria-label')
    await app.user.keyboard(' ')
    await seesLine(49)
    await becomes(button, ['Play'])
    await app.press('Play')
    await becomes(button, ['Pause'])
    await app.user.keyboard('{ArrowRight}')
    await becomes(button, ['Play'])
  })

  it('opens the help at ?', async () => {
    const app = await openApp('#/trace/sample')
    await seesLine(44)
    await app.user.keyboard('?')
    await seesTexts('dialog[open] h2', ['Help'])
  })

  it('is presented by P, with the finding as its sentence, and goes on from there after the next P', async () => {
    const app = await openApp('#/trace/sample')
    await seesLine(44)
    await app.user.keyboard('{PageUp}p')
    await seesTexts('[data-presenting=true] [data-testid=sentence]', [
      'n1 votes for n3 in term 2, after voting for n2',
    ])
    expect(all('[data-presenting=true] :is([aria-label=Logs], [aria-label=View])')).toHaveLength(2)
    expect(all(':is([aria-label=Logs], [aria-label=View])')).toHaveLength(2)
    expect(all('[inert] [aria-label=Site]')).toHaveLength(1)
    await app.user.keyboard('{PageUp}')
    await seesTexts('[data-presenting=true] [data-testid=sentence]', ['n1 starts'])
    await app.user.keyboard('{PageDown}')
    await seesTexts('[data-presenting=true] [data-testid=sentence]', [
      expect.stringContaining('after voting'),
    ])
    await app.user.keyboard('{PageUp}{Escape}p')
    await becomes(() => all('[data-presenting=true], [inert]'), [])
    await seesLine(42)
  })

  it('has its panels in tabs on a phone, and ignores keys that are switched off', async () => {
    const app = await openApp('#/trace/sample', { isPhone: true, view: { hasKeys: false } })
    await seesTexts('#tab-panel > :not([hidden]) h2', ['Forbidden'])
    await app.user.keyboard('{End}')
    await app.press('Line')
    expect(textsOf('#tab-panel > :not([hidden]) h2')).toEqual(['Line 44'])
    // The timeline is a slider, which has its own keys.
    find('[aria-label="Steps of the story"]').focus()
    await app.user.keyboard('{End}')
    await seesLine(49)
  })
})

describe('a file', () => {
  it('without a mistake opens at its end, and is offered again later', async () => {
    const app = await openTrace(firstLines(33))
    await seesTexts(headline, ['Nothing forbidden'])
    await seesLine(33)
    expect(rowsOf(headline, 'data-state')).toEqual(['calm'])
    expect(textsOf(`${verdictPanel} > p, ${verdictPanel} > [open] p`)).toMatchInlineSnapshot(`
      [
        "Other runs may differ, and traffic does not show every mistake.",
        "Read: 33 lines, 12 Raft messages, 3 servers, 1 term with a leader, commits up to index 1.",
        "Skipped: clients' messages (4).",
        "Not applied (no reply has a matchIndex): acks-too-much.",
        "Not applied (the trace has no apply lines): applies-out-of-order, applies-differently, applies-uncommitted, applies-wrong-entry.",
        "Not checked: timers, progress and data races; a leader's matchIndex and a follower's commitIndex; whether a server saves before it sends.",
        "Linearizable: a single store could have given these answers.",
      ]
    `)
    expect(textsOf('[aria-label="Messages shown"] option')).toEqual([
      'Without heartbeats',
      'All messages',
    ])
    const { hash } = location
    app.close()
    await openApp('#/trace')
    await seesTexts(`main a[href="${hash}"]`, [expect.stringMatching(/^mine\.jsonl ?, /u)])
  })

  it('with a stale read opens at that answer, in the history', async () => {
    const trace = replicated()
    trace.send('c1', 'a', { type: 'write', msg_id: 1, key: 'x', value: 1 })
    trace.send('a', 'c1', { type: 'write_ok', in_reply_to: 1 })
    trace.send('c1', 'a', { type: 'write', msg_id: 2, key: 'x', value: 2 })
    trace.send('a', 'c1', { type: 'write_ok', in_reply_to: 2 })
    trace.send('c2', 'a', { type: 'read', msg_id: 1, key: 'x' })
    trace.send('a', 'c2', { type: 'read_ok', in_reply_to: 1, value: 1 })
    trace.append('a', 'c', 1)
    await openTrace(trace.text())
    await seesTexts(headline, [
      expect.stringMatching(
        /^Not linearizable ?, unless lines are missing \(the ids jump at line 4\) or out of order$/,
      ),
    ])
    expect(shownView()).toEqual(['History'])
    expect(textsOf(`${verdictPanel} > :not(details), [aria-label=Line] h2`)).toMatchInlineSnapshot(`
      [
        "Not linearizable , unless lines are missing (the ids jump at line 4) or out of order",
        "line 20: c2 read key "x" = 1 (line 20) after c1 was told that key "x" = 2 (line 16); 1 was written at line 12 and overwritten at line 16.",
        "Between the servers: nothing forbidden",
        "Other runs may differ, and traffic does not show every mistake.",
        "Remarks",
        "No entry was announced as committed.",
        "c never sent a message of Raft's.",
        "Line 20",
      ]
    `)
  })

  it('with unknown field names asks for a mapping, and is judged with it', async () => {
    const app = await openTrace(sample.replaceAll('voteGranted', 'xyz'))
    await seesTexts(headline, ['Cannot be judged'])
    await seesLine(5)
    expect(textsOf(`${verdictPanel} > [open] summary`)).toEqual(['A mapping is needed to judge it'])
    async function apply(mapping: string): Promise<void> {
      await app.user.clear(await one('textarea'))
      await app.user.paste(mapping)
      await app.press('Apply')
    }
    await apply('{voteGranted}')
    await seesTexts(`${verdictPanel} [role=alert]`, [expect.stringContaining('not valid JSON')])
    await app.press('Present')
    await app.press('Stop presenting')
    expect((await one('textarea')).textContent).toBe('{voteGranted}')
    await apply('{"voteGranted":"xyz"}')
    await seesTexts(headline, ['Forbidden'])
    await seesLine(44)
    expect(controls('Use my last mapping')).toEqual([])

    await upload(app, firstLines(33).replaceAll('voteGranted', 'xyz'), 'next.jsonl')
    await seesTexts(headline, ['Cannot be judged'])
    await app.press('Use my last mapping')
    await seesTexts(headline, ['Nothing forbidden'])
  })

  it('opens at its own error, whatever was shown of the trace before it', async () => {
    const app = await openApp('#/trace/sample')
    await app.press('line 39: n1 votes for n2 in term 2')
    await app.press('Ring')
    expect(history.state).toMatchObject({ trace: { event: 39, stage: 'ring' } })
    await upload(app, firstLines(9) + sample, 'next.jsonl')
    await seesLine(53)
    expect(shownView()).toEqual(['Space-time'])
  })

  it('with several runs says which one is drawn', async () => {
    await openTrace(firstLines(9) + sample)
    await seesLine(53)
    await sees(
      'The file has 2 runs, and the verdict covers all. The pictures show the run in lines 10 to 58.',
    )
  })

  it('with a long log shows the entries around the message, and its strip leads to the others', async () => {
    const trace = new TraceBuilder()
    trace.elect('a', 'b', 1)
    const entries = Array.from({ length: 40 }, () => 1)
    trace.accept(trace.append('a', 'b', 1, [0, 0], entries))
    trace.append('a', 'b', 1, [20, 1], [], 20)
    const app = await openTrace(trace.text())
    await seesLine(11)
    expect(attributesOf('td[data-state=committed]', 'id').at(-1)).toBe('log-a-20')
    const strip = '[aria-label="Visible part of the logs"]'
    const ranges = [...attributesOf(strip, 'aria-valuetext')]
    find(strip).focus()
    for (const key of ['PageUp', 'PageDown', 'Home', 'End']) {
      await app.user.keyboard(`{${key}}`)
      ranges.push(...attributesOf(strip, 'aria-valuetext'))
    }
    await app.press('Follow')
    ranges.push(...attributesOf(strip, 'aria-valuetext'))
    expect(ranges).toMatchInlineSnapshot(`
      [
        "index 18 to 26 of 41",
        "index 27 to 35 of 41",
        "index 18 to 26 of 41",
        "index 1 to 10 of 41",
        "index 32 to 41 of 41",
        "index 18 to 26 of 41",
      ]
    `)
    await seesLine(11)
  })

  it('with terms 1 and 9 gives each a colour of its own', async () => {
    const trace = new TraceBuilder()
    trace.elect('a', 'b', 9)
    trace.accept(trace.append('a', 'b', 9, [0, 0], [1, 9]))
    await openTrace(trace.text())
    const tints = () => attributesOf('td[data-server=a] > [data-tint]', 'data-tint').slice(0, 2)
    await becomes(tints, ['1', '2'])
  })

  it('with a billion entries before its message shows those of the message', async () => {
    const trace = new TraceBuilder()
    trace.elect('a', 'b', 1)
    trace.accept(trace.append('a', 'b', 1, [1e9, 1], [1]))
    await openTrace(trace.text())
    await becomes(() => attributesOf('td[aria-selected=true]', 'id'), ['log-b-1000000000'])
    expect(attributesOf('td[data-entry]', 'id')).toContain('log-b-1000000001')
    expect(all('[aria-label="Visible part of the logs"]')).toHaveLength(1)
  })
})

describe('an address', () => {
  it('of a trace that is no longer stored says so', async () => {
    await openApp('#/trace/gone')
    await seesTexts('main [role=alert]', [
      'This file is not stored here. A browser keeps only the last 3 that were opened in it. It keeps none over 50 MB, and none while its storage is full or blocked. Open the file or check the text again.',
    ])
  })

  it.each([
    ['opens that file', 200, 'text/plain', 'h1', 'a.jsonl'],
    ['says that it is missing', 404, 'text/plain', 'main [role=alert]', notLoaded],
    ['does not take a page for it', 200, 'text/html', 'main [role=alert]', notLoaded],
  ])('of a file on this site %s', async (_, status, type, selector, text) => {
    const headers = { 'content-type': type }
    replaceGlobal('fetch', async () => new Response(firstLines(3), { status, headers }))
    await openApp('#/trace?file=traces/a.jsonl')
    await seesTexts(selector, [text])
  })
})
