import { describe, expect, it } from 'vitest'

import { replicated } from '../../judge/traces/testing/trace-builder'
import { slice } from '../../../core/lib/persistent-list'
import { inSlices } from '../../../runtime/recording/in-slices'
import { checkTraceSize, readMapping, readTrace } from '../../judge/trace-run/read-trace'
import sample from '../../judge/trace-run/sample.jsonl?raw'
import {
  observedEntry,
  stepIndexAt,
  unobserved,
  type TraceRun,
} from '../../judge/trace-run/trace-run'
import { traceTimeline } from './trace-timeline'
import {
  commandText,
  describeStep,
  headlineOf,
  shortNames,
} from '../../judge/trace-run/trace-words'

const read = (text: string) => inSlices(readTrace(text))
const head = (lines: number) => `${sample.split('\n').slice(0, lines).join('\n')}\n`
const serverAt = ({ steps }: TraceRun, line: number, name: string) =>
  steps[stepIndexAt(steps, line)]?.servers.get(name) ?? unobserved
const forbidden = ({ steps }: TraceRun) => steps.filter(({ mark }) => mark === 'forbidden')
const run = await read(sample)

describe('a trace in the page', () => {
  it('marks the forbidden message and its proof', () => {
    expect(forbidden(run).map(describeStep)).toEqual([
      'n1 sends RequestVoteReply to n3: vote granted, term 2',
    ])
    expect(run.steps.find(({ mark }) => mark === 'proof')?.event).toBe(39)
    expect(traceTimeline(run).violations).toMatchObject([{ event: 44 }])
  })

  it.each([
    ['a delivery shows nothing of the receiver', 4, 'n2', unobserved],
    ['votes alone show no leader', 9, 'n1', { role: 'candidate', term: 1 }],
    ['a leader shows its commit index', 33, 'n1', { role: 'leader', commit: 1 }],
    ['a follower does not', 33, 'n2', { role: 'follower', commit: null }],
    ['a crash shows no disk', 41, 'n1', { role: 'down', term: null, log: null }],
    ['nor does a restart', 42, 'n1', unobserved],
  ])('%s', (_, line, name, expected) => {
    expect(serverAt(run, line, name)).toMatchObject(expected)
  })

  it('shows an entry once it is acknowledged, not when it is delivered', () => {
    expect(observedEntry(serverAt(run, 26, 'n2'), 2)).toBeNull()
    expect(observedEntry(serverAt(run, 27, 'n2'), 2)).toMatchObject({ term: 1, command: '"x=2"' })
  })

  it.each([
    ['a late RequestVote', { body: { term: 1, lastLogIndex: 0, lastLogTerm: 0 } }],
    ['a killed instance', { zombie: true, body: { term: 5, lastLogIndex: 0, lastLogTerm: 0 } }],
  ])('%s does not depose a leader', async (_, fields) => {
    const late = await read(
      head(33) + JSON.stringify({ ev: 'send', src: 'n1', dest: 'n2', ...fields }),
    )
    expect(serverAt(late, 34, 'n1')).toMatchObject({ role: 'leader', term: 1 })
  })

  it('keeps the line numbers of a file with other output', async () => {
    const noisy = await read(`go test\r\n${sample.replaceAll('\n', '\r\nDEBUG\r\n')}`)
    expect(forbidden(noisy)).toMatchObject([{ event: 88 }])
    expect(noisy.lines[87]).toBe(run.lines[43])
  })

  it('steps through several events on one line', async () => {
    const { steps } = await read(head(3).replaceAll('\n', ''))
    expect(steps.map(({ event }) => [Math.floor(event), stepIndexAt(steps, event)])).toEqual([
      [1, 0],
      [1, 1],
      [1, 2],
    ])
  })

  it('shows the run with the finding, with its own entries, and checks the clients of all runs', async () => {
    const other = head(33).replaceAll('x=', 'y=')
    const three = await read(other + sample + other)
    expect(three.steps[0]?.event).toBe(34)
    expect(forbidden(three)).toMatchObject([{ event: 77 }])
    expect(observedEntry(serverAt(three, 66, 'n2'), 1)?.command).toBe('"x=1"')
    expect(new Set(three.clients.operations.map(({ operation }) => operation.key)).size).toBe(3)
  })

  it('does not judge the clients if a write may be missing', async () => {
    expect(run.clients.operations).toHaveLength(2)
    expect((await read(sample.replace('"value":1,', '"val'))).clients.operations).toEqual([])
    expect(
      (await read(sample.replace('"compacts":false', '"late":true'))).clients.operations,
    ).toEqual([])
  })

  it("does not judge the clients in a follower's own log", async () => {
    const t = replicated()
    t.send('c1', 'b', { type: 'read', msg_id: 1, key: 0 })
    t.send('b', 'c1', { type: 'read_ok', in_reply_to: 1, value: 7 })
    expect((await read(t.text())).clients.operations).toEqual([])
    t.append('a', 'c', 1)
    expect((await read(t.text())).clients.operations).toHaveLength(1)
  })

  it('takes any name for a server', async () => {
    const { lanes } = traceTimeline(await read(sample.replaceAll('"n1"', '"__proto__"')))
    const lane = new Map(Object.entries(lanes)).get('__proto__')
    expect(lane && slice(lane, 1, 3).map(({ role }) => role)).toEqual(['candidate', 'leader'])
  })

  it('refuses what is too large, and names the command line', async () => {
    expect(() => checkTraceSize(50_000_001)).toThrow(/50 MB.*raft-playground judge/)
    await expect(read('\n'.repeat(500_001))).rejects.toThrow('500,000 lines')
    await expect(
      read(JSON.stringify({ ev: 'start', nodes: [...Array(16).keys()] })),
    ).rejects.toThrow('15 servers')
  })

  it('says what is wrong with a mapping', () => {
    expect(() => readMapping('{success}')).toThrow('not valid JSON')
  })
})

describe('the words of a trace', () => {
  it.each([
    ['nothing forbidden', 'linearizable', 'calm'],
    ['nothing forbidden', 'illegal', 'bad'],
    ['nothing forbidden', 'unknown', 'unknown'],
    ['nothing forbidden', 'checking', 'unknown'],
    ['cannot be judged', 'illegal', 'bad'],
    ['cannot be judged', 'linearizable', 'unknown'],
    ['forbidden', 'linearizable', 'bad'],
  ] as const)('%s, with a history that is %s, has a %s headline', (result, history, state) => {
    expect(headlineOf({ result, finding: null, lostEntry: null }, history).state).toBe(state)
  })

  it('a pass that needs a compaction is not calm', () => {
    const t = replicated()
    t.accept(t.append('a', 'b', 1, [2, 1], [], 2))
    t.refuse(t.append('a', 'b', 1, [2, 1], [], 2))
    expect(headlineOf(t.verdict(), 'empty')).toEqual({
      state: 'unknown',
      text: 'Nothing forbidden only if b has compacted its log',
    })
  })

  it.each([
    ['n1 n2', 'n1 n2'],
    ['localhost:8001 localhost:8002', '8001 8002'],
    ['raft-0.svc raft-1.svc', '0 1'],
    ['alpha bravo', 'alp… bra…'],
    ['serverA serverB', '…erA …erB'],
  ])('shortens %s to %s', (names, short) => {
    expect(shortNames(names.split(' '), 4).join(' ')).toBe(short)
  })

  it('shortens commands', () => {
    expect(['"x=1"', '99', '{"key":1,"type":"cas"}'].map(commandText)).toEqual(['x=1', '99', 'cas'])
  })
})
