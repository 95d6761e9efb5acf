import { beforeEach, describe, expect, it, vi } from 'vitest'

import { checkLinearizability } from '../../linearizability/linearizability'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../debug/open-debugger'
import { scenarioLink } from '../sharing/scenario-link'
import { pagePorts } from '../../runtime/cluster/page-ports'
import { createClusterStore } from '../store/cluster-store'
import { emptyMap } from '../../core/lib/persistent-map'
import { plainHeader } from '../../core/world/testing/header'
import spaced from '../../runtime/scenario/testing/pasted/link-with-space.link.txt?raw'
import { createRaftApi, type RaftApi } from './window-raft'

let raft: RaftApi

function newRaft(run: string): RaftApi {
  const cluster = openDebugger(openSimulatedCluster({ ...plainHeader, run }))
  return createRaftApi(cluster, createClusterStore(cluster), pagePorts)
}

const elected = 'cluster S1 S2 S3\ntimeout S1\nsettle\nexpect S1.role=leader\n'

beforeEach(() => {
  vi.stubGlobal('location', new URL('https://example.org/raft/?speed=0#/learn/x'))
  raft = newRaft('first')
})

async function elect(): Promise<void> {
  await raft.timeout('S1')
  while (!raft.state().servers.some(({ role }) => role === 'leader')) await raft.step()
}

describe('a run as text', () => {
  it.each(['address', 'file'] as const)('%s: another page shows the same moment', async (how) => {
    await elect()
    const text = await raft[how]()
    const other = newRaft('second')
    await other.open(text)
    expect(other.where()).toMatchObject({ hash: raft.where().hash, isPast: true })
    await other.fork()
    await other.step()
    expect(other.where().isPast).toBe(false)
  })

  it('a test: it takes the same steps to the same state', async () => {
    await elect()
    await raft.cut('S1', 'S3')
    void raft.ask.put('x', 'it’s "1"\n')
    await raft.stepUntil('committed == 2')
    const text = await raft.asTest()
    const other = newRaft('second')
    const cluster = { ...other, open: (link: string) => other.open(link).then(other.fork) }
    const expected: string[] = []
    const expects = (name: string) => async (value: string) =>
      void expected.push(`${name} ${value}`)
    const say = () => ({ toHaveLeader: expects('leader'), toHold: expects('holds') })
    const body = text.slice(text.indexOf('{\n') + 1, text.lastIndexOf('}'))
    // oxlint-disable-next-line no-implied-eval, no-new-func -- The text is a program.
    await new Function('cluster', 'expect', `return (async () => {${body}})()`)(cluster, say)
    expect(other.where().hash).toBe(raft.where().hash)
    expect(expected).toEqual(['leader S1'])
  })

  it.each([
    { how: 'as text', source: elected },
    {
      how: 'in a link',
      source: `https://example.org/#/scenario?text=${encodeURIComponent(elected)}`,
    },
    {
      how: 'in a link that mail has broken',
      source: scenarioLink(elected).replace('time', 'ti\n me'),
    },
  ])('a scenario $how is run', async ({ source }) => {
    await raft.open(source)
    expect(raft.state()).toMatchObject({ mode: 'paused', servers: [{ role: 'leader' }, {}, {}] })
  })

  it('a link with a space in its run opens whole', async () => {
    await raft.open(spaced)
    expect(raft.where().event).toBe(288)
  })

  it.each([
    { source: 'cluster S1 S2\nfly S1', says: /^Line 2, column 1: / },
    { source: `${elected}expect S2.role=leader`, says: /^Line 5, column \d+: / },
    { source: 'https://example.org/#/learn/figure-8', says: /is no link to a run or scenario/ },
    { source: '#/run?v=1&d=abc', says: /damaged/ },
    { source: '{"a": 1}', says: /./ },
    { source: '', says: /./ },
  ])('says what is wrong with $source', async ({ source, says }) => {
    await expect(raft.open(source)).rejects.toThrow(says)
  })
})

describe('what happened', () => {
  it('the last event of a kind can be gone to', async () => {
    expect(raft.event('leader')).toBeNull()
    await elect()
    const won = raft.event('leader') ?? 0
    await raft.goTo(won)
    expect(raft.state().servers.map(({ role }) => role)).toContain('leader')
    await raft.goTo(won - 1)
    expect(raft.state().servers.map(({ role }) => role)).not.toContain('leader')
    expect(raft.event('leader')).toBeNull()
    expect(() => raft.event('landing' as 'leader')).toThrow('There is no kind of event landing')
  })

  it('time is stepped until a condition is true', async () => {
    await raft.timeout('S2')
    await raft.stepUntil('count(S.role == leader) > 0')
    const { event } = raft.where()
    expect(raft.state().servers[1]).toMatchObject({ role: 'leader' })
    await raft.stepUntil('S2.role == leader')
    expect(raft.where().event).toBe(event)
    await expect(raft.stepUntil('S2.rol == leader')).rejects.toThrow('did you mean')
    const soon = 1
    await expect(raft.stepUntil('S2.term > 1000', { timeoutMs: soon })).rejects.toThrow(
      'within 1 ms',
    )
  })

  it('the history has what clients asked and saw', async () => {
    await elect()
    const asked = raft.request({ type: 'put', key: 'x', value: '1' })
    while ((await raft.history()).every(({ response }) => response === null)) await raft.step()
    await asked
    const operations = await raft.history()
    expect(operations).toMatchObject([{ operation: { type: 'put', key: 'x', value: '1' } }])
    expect(checkLinearizability({ initial: emptyMap(), operations })).toEqual({
      type: 'linearizable',
    })
  })
})
