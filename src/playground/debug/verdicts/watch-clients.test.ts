import { describe, expect, it } from 'vitest'

import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../../core/raft/index'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import type { Request } from '../../../core/world/request'
import { storyOf } from '../../story/story'
import type { Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { firstCommits } from '../../testing/shared-runs'
import { watchClients, type ClientVerdict } from './watch-clients'

type Ports = Parameters<typeof watchClients>[0]

const openEmpty = () => openDebugger(openSimulatedCluster({ ...scenarioHeader, run: 'empty' }))

/** Returns a function that waits for the verdict on everything so far. */
function watch(
  cluster: Ports['cluster'],
  ports: Partial<Ports> = {},
): () => Promise<ClientVerdict> {
  let verdict: ClientVerdict = { wrong: [], unknown: null, progress: 'behind', isCut: false }
  const check: Ports['check'] = async (operations) => findWrongAnswers(operations)
  watchClients({ cluster, check, onVerdict: (next) => (verdict = next), ...ports })
  return async () => {
    do await new Promise((resolve) => setTimeout(resolve))
    while (verdict.progress !== 'current')
    return verdict
  }
}

async function play(cluster: Debugger, text: string): Promise<void> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
}

/** Submits an operation through the page's client, and takes steps until it has ended. */
async function submit(cluster: Debugger, request: object): Promise<void> {
  const state = { isPending: true }
  void cluster.request(request as Request).finally(() => (state.isPending = false))
  while (state.isPending) await cluster.request({ type: 'step' })
}

const lagging = 'cluster S1 S2 S3\ntimeout S1\nsettle\npart S1,S2|S3\nput A x=1 @S1\nsettle\n'
const staleRead = 'get B x @S3 mode=local\n'
const holds = { wrong: [], unknown: null, progress: 'current', isCut: false }
const holdsInParts = { ...holds, isCut: true }

describe('the verdict on what clients saw', () => {
  it('names each stale answer of a scenario', async () => {
    const cluster = openEmpty()
    const verdict = watch(cluster)
    await play(cluster, `${lagging}${staleRead}get C x @S1 mode=local\nget D x @S3 mode=local`)
    const { wrong } = await verdict()
    expect(wrong).toMatchObject([
      { client: 'B', serial: 1 },
      { client: 'D', serial: 1 },
    ])
    const [step] = await cluster.events(wrong[0]?.event ?? 0, wrong[0]?.event ?? 0)
    expect(step?.applied.sent).toMatchObject([{ from: 'S3', to: 'B' }])
  })

  it('forgets an answer that a rewind has dropped', async () => {
    const cluster = openEmpty()
    const verdict = watch(cluster)
    await play(cluster, lagging + staleRead)
    const { shown } = cluster.state()
    await cluster.pauseAt(((await verdict()).wrong[0]?.event ?? NaN) - 1)
    await cluster.request({ type: 'crash', server: serverId('S3'), fault: null })
    expect(cluster.state().shown).toBe(shown)
    expect(await verdict()).toEqual(holds)
  })

  it('belongs to the branch that is shown, with its parent up to the fork', async () => {
    const cluster = openEmpty()
    const verdict = watch(cluster)
    await play(cluster, lagging + staleRead)
    const { shown: broken } = cluster.state()
    const event = (await verdict()).wrong[0]?.event ?? NaN
    await cluster.goTo(event - 1)
    await cluster.fork()
    expect(await verdict()).toEqual(holds)
    await cluster.goTo(event, broken)
    expect((await verdict()).wrong).toHaveLength(1)
    await cluster.fork()
    expect((await verdict()).wrong).toHaveLength(1)
  })

  it('finds a stale read of a value that was written many windows before', async () => {
    const cluster = openEmpty()
    const sizes: number[] = []
    const check: Ports['check'] = async (operations) => {
      sizes.push(operations.length)
      return findWrongAnswers(operations)
    }
    const verdict = watch(cluster, { windowSize: 3, check })
    await play(cluster, lagging)
    const increment = () => submit(cluster, { type: 'increment', key: 'n', by: 1 })
    for (let i = 0; i < 10; i++) await Promise.all([increment(), increment()])
    expect(await verdict()).toEqual(holdsInParts)
    const read = { type: 'get', key: 'x', server: serverId('S3'), mode: 'local' }
    await submit(cluster, read)
    const { wrong } = await verdict()
    expect(wrong).toMatchObject([{ serial: 21 }])
    expect(Math.max(...sizes)).toBeLessThan(10)

    await cluster.goTo(Math.floor((wrong[0]?.event ?? NaN) / 2))
    await cluster.fork()
    expect(await verdict()).toEqual(holdsInParts)
    await submit(cluster, read)
    expect((await verdict()).wrong).toHaveLength(1)
  })

  it('finds a read that misses a write which was lost many windows before, as the story does', async () => {
    const cluster = openEmpty()
    const verdict = watch(cluster, { windowSize: 3 })
    const loss = 'crash S2 erase\nrestart S2\npart S1|S2,S3\ncrash S1\ntimeout S3\nsettle'
    await play(cluster, `${lagging.replace('\n', '\nopt noop=true\n')}${loss}`)
    for (let i = 0; i < 110; i++) await submit(cluster, { type: 'increment', key: 'n', by: 1 })
    expect(await verdict()).toEqual(holdsInParts)
    await submit(cluster, { type: 'get', key: 'x' })
    const sentence = 'read x as absent after A was told that x=1 is done.'
    expect((await verdict()).wrong).toMatchObject([{ sentence: expect.stringContaining(sentence) }])
    const { timeline } = cluster.state().branches.at(-1) ?? expect.unreachable()
    expect(storyOf(timeline).at(-1)?.sentence).toContain(sentence)
  })

  it('is not known if the checker fails', async () => {
    const cluster = openEmpty()
    const verdict = watch(cluster, { check: () => Promise.reject(new Error('No worker.')) })
    await play(cluster, lagging)
    expect((await verdict()).unknown).toBe('Not known: No worker.')
  })

  it('is not known if events are no longer stored', async () => {
    const cluster = openEmpty()
    await play(cluster, lagging)
    const verdict = watch({ ...cluster, events: async () => [] })
    expect((await verdict()).unknown).toContain('no longer stored')
  })
})

describe('the replay of an opened run', () => {
  const run = firstCommits()

  it.each([
    { why: 'matches', hash: run.hash, divergence: null },
    { why: 'differs if its last hash does', hash: run.hash + 1, divergence: { event: run.moment } },
  ])('$why', async ({ hash, divergence }) => {
    const cluster = openEmpty()
    // The second branch gets another id, which must not change its hash.
    await cluster.open(run)
    await cluster.open({ ...run, hash })
    expect(cluster.state().branches.at(-1)).toMatchObject({ isCompared: true, divergence })
  })
})
