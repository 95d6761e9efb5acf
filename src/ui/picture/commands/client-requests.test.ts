import { expect, it } from 'vitest'

import type { RecordedStep } from '../../../core/world/recorded-step'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { lastRequestOf, scenarioCommands } from './client-requests'

/** Steps that have only the fields that requests are read from. */
function shownAfter(...steps: readonly (readonly [record: object, applied?: object])[]) {
  const recent = steps.map(
    ([record, applied = { sent: [] }], i) =>
      ({ record, applied: { world: { servers: {} }, ...applied }, event: i + 1 }) as RecordedStep,
  )
  return { recent }
}

function read(from: string) {
  const request = { type: 'ClientRead', from, to: 'S1', serial: 2, key: 'x', mode: 'readIndex' }
  const inputs = [{ type: 'tick' }, { type: 'ask', ask: { type: 'request', request } }]
  return [{ type: 'step', inputs }] as const
}

function answer(outcome: object, fields: object = {}) {
  const message = { type: 'ClientResponse', from: 'S1', to: 'A', serial: 2, outcome, ...fields }
  return [{ type: 'step', inputs: [] }, { sent: [{ message }] }] as const
}

const crash = (server: string) => [{ type: 'crash', server }] as const
const expired = { type: 'expired' }

it.each([
  ['its answer', [answer(expired)], expired, 2],
  [
    'a redirect',
    [answer({ type: 'redirect', leaderId: 'S2' })],
    { type: 'redirected', leaderId: 'S2' },
    2,
  ],
  ['an answer from another server', [answer(expired, { from: 'S2' })], null, 1],
  ['an answer to an older request', [answer(expired, { serial: 1 })], null, 1],
  ['a crash of its server', [crash('S1')], { type: 'unknown' }, 2],
  ['a crash of another server', [crash('S2')], null, 1],
  ['its answer, a second one and a crash', [answer(expired), answer({}), crash('S1')], expired, 2],
])('a request after %s', (_, steps, result, event) => {
  expect(lastRequestOf(shownAfter(read('A'), ...steps), 'A')).toEqual({
    client: 'A',
    serial: 2,
    operation: { type: 'get', key: 'x' },
    readMode: 'readIndex',
    server: 'S1',
    entry: null,
    result,
    event,
  })
})

it.each([
  ['still waits', []],
  ['has failed', [answer({ type: 'failed', because: 'lostLeadership' })]],
  ['went to a server that has crashed', [crash('S1')]],
])('takes the result of an earlier try at another server, while the retry %s', (_, steps) => {
  const done = { type: 'done', reply: { type: 'ok', value: '1' }, mode: 'readIndex' }
  const shown = shownAfter(read('A'), ...steps, answer(done, { from: 'S2' }))
  expect(lastRequestOf(shown, 'A')).toMatchObject({ server: 'S2', result: done })
})

it('remembers the eight clients that asked last', () => {
  const names = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I']
  const shown = shownAfter(...[...names, 'A'].map(read))
  expect(names.filter((name) => lastRequestOf(shown, name) !== null).join('')).toBe('ACDEFGHI')
})

/** Each command that has a line after these lines. */
async function commandsAfter(lines: readonly string[]): Promise<readonly string[]> {
  const parsed = parseScenario(lines.join('\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openSimulatedCluster(emptyHeader)
  const recent: RecordedStep[] = []
  cluster.subscribe((event) => {
    if (event.type === 'records') recent.push(...event.steps)
  })
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const world = recent.at(-1)?.applied.world
  return (world === undefined ? [] : scenarioCommands({ world, recent })).map(
    ({ serial, result, isReplaced }) =>
      `${serial} ${isReplaced ? 'replaced' : (result?.type ?? 'waits')}`,
  )
}

it('keeps a waiting command beside the next one of its client, until it is replaced', async () => {
  const split = [
    'cluster S1 S2 S3',
    'timeout S1',
    'settle',
    'put C x=1 @S1',
    'settle',
    'part S1|S2,S3',
    'put C.2 x=2 @S1',
    'timeout S2',
    'settle',
    'put C.3 x=3 @S2',
    'settle',
  ]
  const healed = [...split, 'heal', 'hb S2', 'settle']
  expect(await commandsAfter(split)).toEqual(['2 waits', '3 done'])
  expect(await commandsAfter(healed)).toEqual(['3 done', '2 replaced'])
  expect(await commandsAfter([...healed, 'put C.4 x=4 @S2', 'settle'])).toEqual(['4 done'])
})

it('keeps a command without an answer while its client only retries another one', async () => {
  const elected = ['cluster S1 S2 S3', 'timeout S1', 'settle']
  const waiting = [...elected, 'put C x=1 @S1', 'put C.2 y=1 @S1', 'crash S1', 'restart S1']
  expect(await commandsAfter([...waiting, 'put C.3 y=1 @S2 seq=2'])).toEqual([
    '1 unknown',
    '2 redirected',
  ])
})

it('does not call a write failed if only its retry is refused', async () => {
  const stored = ['cluster S1 S2 S3', 'timeout S1', 'settle', 'put C x=1 @S1', 'transfer S1>S2']
  expect(await commandsAfter([...stored, 'put C.2 x=1 @S1 seq=1'])).toEqual(['1 unknown'])
  expect(await commandsAfter([...stored, 'put C.2 x=2 @S1'])).toEqual(['1 waits', '2 failed'])
})
