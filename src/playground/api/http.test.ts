import parseMetrics from 'parse-prometheus-text-format'
import { beforeAll, describe, expect, it } from 'vitest'

import type { ClientResult } from '../../core/client/client'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import type { Cluster } from '../../runtime/cluster/cluster'
import { openRunningCluster } from '../../runtime/cluster/simulated/running-cluster'
import { openDebugger } from '../debug/open-debugger'
import { isOperationType } from '../../core/kv/operation'
import { fromMs, serverId } from '../../core/raft/index'
import { pagePorts } from '../../runtime/cluster/page-ports'
import { createClusterStore } from '../store/cluster-store'
import { newHealth } from '../store/health'
import { noLatencies, withLatency } from '../store/latencies'
import { continueWorld } from '../../runtime/cluster/testing/continue-world'
import { sampleWorld } from '../../core/world/testing/sample-world'
import { plainHeader } from '../../core/world/testing/header'
import { createHttp, type Http } from './http'
import { metricsText } from './metrics'
import { createRaftApi, type RaftApi } from './window-raft'

interface Page {
  readonly raft: RaftApi
  readonly http: Http
}

function open(cluster: Cluster): Page {
  const debug = openDebugger(cluster)
  const store = createClusterStore(debug)
  return { raft: createRaftApi(debug, store, pagePorts), http: createHttp(debug, store, pagePorts) }
}

/** A cluster whose time passes until each command is answered. */
async function openAnsweringCluster(): Promise<Cluster> {
  const cluster = openRunningCluster({ ...plainHeader, servers: plainHeader.servers.length })
  await cluster.request({ type: 'play' })
  return {
    ...cluster,
    async request(asked) {
      const answer = cluster.request(asked)
      let isPending = isOperationType(asked.type)
      const end = () => (isPending = false)
      answer.then(end, end)
      while (isPending && cluster.tick(fromMs(1000))) await Promise.resolve()
      return answer
    },
  }
}

/** A request such as `PUT kv/x`, and its answer: the status, the headers that matter, and the body. */
interface Exchange {
  readonly ask: string
  readonly body?: string | Uint8Array<ArrayBuffer>
  readonly headers?: Readonly<Record<string, string>>
  readonly says: string
}

/** The endpoints with the statuses that they have answered in these tests. */
const seen = new Set<string>()

async function answerTo(http: Http, { ask, body, headers = {} }: Omit<Exchange, 'says'>) {
  const [method = '', path = ''] = ask.split(' ')
  const address = `https://example.org/raft/api/v1/${path}`
  const response = await http(new Request(address, { method, headers, body: body ?? null }))
  const endpoint = path.replace(/^kv\/.*/, 'kv/{key}').replace(/\?.*/, '')
  seen.add(`${method} ${endpoint} ${response.status}`)
  expect(response.headers.get('X-Content-Type-Options')).toBe('nosniff')
  return response
}

async function expectExchange({ http }: Page, { says, ...asked }: Exchange): Promise<void> {
  const response = await answerTo(http, asked)
  const headers = ['ETag', 'Location', 'Allow', 'Retry-After'].flatMap((name) => {
    const value = response.headers.get(name)
    return value === null ? [] : [`${name}: ${value}`]
  })
  const body = (await response.text()).replaceAll(/\s+/g, ' ').trim()
  const error = /^\{ "error": "(.*)" \}$/.exec(body)?.[1]?.replaceAll('\\"', '"')
  expect([response.status, ...headers, error ?? body].join(' ').trim()).toBe(says)
}

const oldValue = { 'If-Match': '"2"' }
const onlyNew = { 'If-None-Match': '*' }
const redirected = 'is not confirmed – that server does not lead: S1 does.'
const conflict = '409 cas x is not confirmed – x holds 3: nothing was changed.'

describe('a cluster with a leader', async () => {
  const page = open(await openAnsweringCluster())
  beforeAll(() => page.raft.timeout('S1'))

  it.each<Exchange>([
    { ask: 'PUT kv/x', body: '1', says: '201 ETag: "1"' },
    { ask: 'PUT kv/x', body: '2', says: '204 ETag: "2"' },
    { ask: 'GET kv/x', says: '200 ETag: "2" 2' },
    { ask: 'GET kv/x?consistency=local&server=S2', says: '200 ETag: "2" 2' },
    { ask: 'PUT kv/x', body: '3', headers: oldValue, says: '204 ETag: "3"' },
    { ask: 'PUT kv/x', body: '4', headers: oldValue, says: conflict },
    { ask: 'PUT kv/x', body: '4', headers: onlyNew, says: conflict },
    { ask: 'PUT kv/a/b%20c', body: 'é %', headers: onlyNew, says: '201 ETag: "%C3%A9%20%25"' },
    { ask: 'GET kv/a/b%20c', says: '200 ETag: "%C3%A9%20%25" é %' },
    {
      ask: 'GET kv/x?consistency=log&server=S2',
      says: `307 Location: https://example.org/raft/api/v1/kv/x?consistency=log&server=S1 get x ${redirected}`,
    },
    {
      ask: 'PUT kv/x?server=S3',
      body: '4',
      says: `307 Location: https://example.org/raft/api/v1/kv/x?server=S1 put x ${redirected}`,
    },
    {
      ask: 'DELETE kv/x?server=S3',
      says: `307 Location: https://example.org/raft/api/v1/kv/x?server=S1 delete x ${redirected}`,
    },
    { ask: 'DELETE kv/x', says: '204' },
    { ask: 'DELETE kv/x', says: '404 There is no key x.' },
    { ask: 'GET kv/x', says: '404 There is no key x.' },
    { ask: 'GET health', says: '200 { "healthy": true }' },
  ])('$ask: $says', (exchange) => expectExchange(page, exchange))

  it.each<Exchange>([
    {
      ask: 'GET kv/x?consistency=locl',
      says: '400 “consistency” must be readIndex, log, lease or local, not locl.',
    },
    { ask: 'GET kv/x?sever=S2', says: '400 There is no parameter sever: did you mean server?' },
    { ask: 'GET kv/x?server=S9', says: '400 There is no server S9: this cluster has S1 to S3.' },
    { ask: 'GET kv/', says: '400 The key must not be empty.' },
    {
      ask: 'GET kv/%ff',
      says: '400 “key” must be UTF-8 with percent signs, such as %25 for %, not %ff.',
    },
    { ask: 'PUT kv/x', says: '400 The body must be the value, not empty.' },
    { ask: 'PUT kv/x', body: Uint8Array.of(255), says: '400 The body must be text in UTF-8.' },
    {
      ask: 'PUT kv/x',
      body: 'é'.repeat(32_769),
      says: '413 The body must not be longer than 64 KiB.',
    },
    {
      ask: 'PUT kv/x',
      body: '4',
      headers: { 'If-Match': '3' },
      says: '400 “If-Match” must be the expected value in quotes, not 3.',
    },
    {
      ask: 'PUT kv/x',
      body: '4',
      headers: { 'If-None-Match': '"3"' },
      says: '400 “If-None-Match” must be *, for an absent key, not "3".',
    },
    {
      ask: 'PUT kv/x',
      body: '4',
      headers: { ...oldValue, ...onlyNew },
      says: '400 Send If-Match or If-None-Match, not both.',
    },
    { ask: 'DELETE kv/x', headers: oldValue, says: '400 DELETE takes no If-Match.' },
    { ask: 'GET log?from=-1', says: '400 “from” must be an index from 1, not -1.' },
    { ask: 'GET log?server=S9', says: '400 There is no server S9: did you mean S1?' },
    { ask: 'GET member', says: '404 There is no address member: did you mean members?' },
    {
      ask: 'POST kv/x',
      body: '4',
      says: '405 Allow: GET, HEAD, PUT, DELETE POST is not possible here: use GET, HEAD, PUT, DELETE.',
    },
  ])('refuses $ask in one sentence: $says', (exchange) => expectExchange(page, exchange))

  it('shows its state', async () => {
    const json = async (ask: string): Promise<unknown> =>
      (await answerTo(page.http, { ask })).json()
    expect(await json('GET status')).toMatchObject({
      leader: 'S1',
      term: 1,
      servers: [{ id: 'S1', role: 'leader' }, { role: 'follower' }, { role: 'follower' }],
    })
    expect(await json('GET members')).toMatchObject([
      { id: 'S1', membership: 'voter', status: 'up' },
      { id: 'S2' },
      { id: 'S3' },
    ])
    expect(await json('GET log?from=10')).toMatchObject({
      server: 'S1',
      entries: [{ index: 10, term: 1, command: { operation: { type: 'delete', key: 'x' } } }],
    })
    expect(await json('GET log?server=S2&from=100')).toMatchObject({ server: 'S2', entries: [] })
  })
})

describe('HEAD and If-Match: *', async () => {
  const page = open(await openAnsweringCluster())
  const headers = { 'If-Match': '*' }
  const absent = '409 There is no key x: nothing was changed.'
  beforeAll(() => page.raft.timeout('S1'))

  it.each<Exchange>([
    { ask: 'PUT kv/x', body: '1', headers, says: absent },
    { ask: 'HEAD kv/x', says: '404' },
    { ask: 'PUT kv/x', body: '1', says: '201 ETag: "1"' },
    { ask: 'PUT kv/x', body: '2', headers, says: '204 ETag: "2"' },
    { ask: 'HEAD kv/x', says: '200 ETag: "2"' },
    { ask: 'HEAD health', says: '200' },
    { ask: 'DELETE kv/x', headers, says: '204' },
  ])('$ask: $says', (exchange) => expectExchange(page, exchange))

  it.each([
    { type: 'delete', says: absent, value: null },
    { type: 'increment', says: '204 ETag: "new"', value: 'new' },
  ] as const)(
    'another client’s $type between the read and the write',
    async ({ type, says, value }) => {
      const cluster = await openAnsweringCluster()
      const racing: Page = open({
        ...cluster,
        async request(request) {
          if (request.type === 'cas' && request.expected === '1') await racing.raft[type]('x')
          return cluster.request(request)
        },
      })
      await racing.raft.put('x', '1')
      await expectExchange(racing, { ask: 'PUT kv/x', body: 'new', headers, says })
      expect((await racing.raft.get('x')).reply.value).toBe(value)
    },
  )
})

describe('a command without success', () => {
  const unknown = 'no answer in time: it may have happened.'
  const lost = 'that server lost its leadership or its leader before it could answer.'

  it.each<{ result: ClientResult; says: string }>([
    { result: { type: 'unknown' }, says: `504 delete x is not confirmed – ${unknown}` },
    {
      result: { type: 'failed', because: 'lostLeadership' },
      says: `503 Retry-After: 1 delete x is not confirmed – ${lost}`,
    },
    {
      result: { type: 'redirected', leaderId: null },
      says: '503 Retry-After: 1 delete x is not confirmed – that server does not lead and knows no leader.',
    },
  ])('$says', async ({ result, says }) => {
    const page = open({ ...(await continueWorld(sampleWorld())), request: async () => result })
    await expectExchange(page, { ask: 'DELETE kv/x', says })
    for (const ask of ['GET kv/x', 'PUT kv/x']) {
      const { status } = await answerTo(page.http, {
        ask,
        ...(ask === 'PUT kv/x' && { body: '1' }),
      })
      expect(status).toBe(Number(says.slice(0, 3)))
    }
  })

  it('is not waited for while time is paused', async () => {
    const page = open(openSimulatedCluster(plainHeader))
    const says =
      '504 Time is paused, so no answer comes. The command waits, and continues when time does.'
    await expectExchange(page, { ask: 'PUT kv/x', body: '1', says })
    const unhealthy = '503 Retry-After: 1 Time is paused.'
    await expectExchange(page, { ask: 'GET health', says: unhealthy })
  })

  it('is foreseen by the health', async () => {
    const page = open(await openAnsweringCluster())
    const health = (says: string) =>
      expectExchange(page, { ask: 'GET health', says: `503 Retry-After: 1 ${says}` })
    await health('There is no leader.')
    await page.raft.timeout('S1')
    await page.raft.put('x', '1')
    await page.raft.crash('S2')
    await page.raft.crash('S3')
    await health('No majority follows S1.')
  })
})

it('metrics are in the text format of Prometheus', async () => {
  const page = open(await openAnsweringCluster())
  // The first request begins to count.
  await answerTo(page.http, { ask: 'GET metrics' })
  await page.raft.timeout('S1')
  await page.raft.put('x', '1')
  const metrics = parseMetrics(await (await answerTo(page.http, { ask: 'GET metrics' })).text())
  const valuesOf = (name: string) =>
    metrics.find((metric) => metric.name === name)?.metrics.map(({ value }) => value)
  expect(valuesOf('raft_is_leader')).toEqual(['1', '0', '0'])
  expect(valuesOf('raft_elections_won_total')).toEqual(['1', '0', '0'])
  expect(metrics.find(({ name }) => name === 'raft_commit_duration_seconds')?.type).toBe('SUMMARY')
})

it('a summary has the sum of its observations, in seconds', async () => {
  const commitLatency = withLatency(withLatency(noLatencies, 250_000, 2), 1_000_000)
  const { servers } = open(await openAnsweringCluster()).raft.state()
  const text = metricsText(servers, { [serverId('S1')]: { ...newHealth, commitLatency } })
  expect(text).toContain(
    'raft_commit_duration_seconds_sum{server="S1"} 1.5\nraft_commit_duration_seconds_count{server="S1"} 3',
  )
})

it('the OpenAPI document has every status that was answered above, and no other', async () => {
  const page = open(await openAnsweringCluster())
  const response = await answerTo(page.http, { ask: 'GET openapi.json' })
  const { paths } = (await response.json()) as {
    readonly paths: Readonly<
      Record<string, Readonly<Record<string, { readonly responses: object }>>>
    >
  }
  const described = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, { responses }]) =>
      Object.keys(responses).map((status) => `${method.toUpperCase()} ${path.slice(1)} ${status}`),
    ),
  )
  const ofMethod = (method: string) =>
    described.flatMap((each) => (each.startsWith(method) ? [each.slice(method.length)] : []))
  expect(ofMethod('HEAD')).toEqual(ofMethod('GET'))
  const answered = [...seen].filter((each) => !/^POST|^HEAD|^GET member /.test(each))
  expect(answered.toSorted()).toEqual(
    described.filter((each) => !each.startsWith('HEAD')).toSorted(),
  )
})
