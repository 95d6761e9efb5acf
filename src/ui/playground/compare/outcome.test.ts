import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import type { Debugger } from '../../../playground/debug/debugger'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { headline, statesWords } from './compare-words'
import { outcomeSentence } from './outcome'
import { comparisonReader } from './read-comparison'

const names = { a: 'old', b: 'new' }

/** Two branches that part when S1 has been elected. */
async function branchesOf(a: string, b: string): Promise<Debugger> {
  const parsed = parseScenario(
    `cluster S1 S2 S3\nseed 1\ntimeout S1\nsettle\nmark m\n${a}\nfork m\n${b}`,
  )
  if (parsed.type === 'bad') throw new Error(parsed.errors[0]?.sentence)
  const cluster = openDebugger(openSimulatedCluster(emptyHeader))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  return cluster
}

function readerOf(cluster: Debugger) {
  const [a = '', b = ''] = cluster
    .state()
    .branches.slice(-2)
    .map(({ id }) => id)
  return comparisonReader(cluster, { a, b })
}

const put = (name: string, value: string) => `put ${name} x=${value} @S1\nsettle`

describe('the outcome of two branches', () => {
  it.each([
    [
      put('A', '1'),
      'put A x=1 @S1\ndrop AE S1>S3\nsettle',
      /^Up to there, the outcome is the same: both are led by S1 in term 1, and the same commands were committed and the same answers given\.$/,
    ],
    [
      'hb S1',
      'hb S1\ndrop AE',
      /the same: .*no command was committed or answered since they parted\.$/,
    ],
    [put('A', '1'), 'put A x=1 @S1\ndrop AE', /differs: put x ?= ?1 is committed only in old\.$/],
    [
      put('A', '2'),
      put('A', '99'),
      /differs: put x=2 is committed only in old, and put x=99 is committed only in new\.$/,
    ],
    [
      'hb S1',
      `${put('A', '1')}\n${put('B', '2')}\n${put('C', '3')}`,
      /differs: put x=1 and 2 more are committed only in new\.$/,
    ],
    [
      'put A x=1 @S2',
      'put B x=1 @S3',
      /only in old, A gets S2’s answer to its request 1; only in new, B gets S3’s answer to its request 1\.$/,
    ],
    [
      `${put('A', '1')}\n${put('B', '2')}`,
      `${put('B', '2')}\n${put('A', '1')}`,
      /in another order\.$/,
    ],
    ['hb S1', 'timeout S2\nsettle', /old is led by S1 in term 1, and new by S2 in term 2\.$/],
    ['hb S1', 'crash S1', /old is led by S1 in term 1, and new by no server\.$/],
    ['hb S1', 'put A x=1 @S2', /only in new, A gets S2’s answer to its request 1\.$/],
  ])('after %j and %j', async (a, b, sentence) => {
    const { outcomes } = await readerOf(await branchesOf(a, b))()
    expect(outcomeSentence(outcomes.a, outcomes.b, names)).toMatch(sentence)
  })

  it('is not called the same if both break a safety rule, which may be different ones', () => {
    const unsafe = { leaders: [], committed: [], answers: [], isSafe: false }
    expect(outcomeSentence(unsafe, unsafe, names)).toBe(
      'Both branches break a safety rule. Apart from that, neither has a leader, and no command was committed or answered since they parted.',
    )
  })

  it('is taken at the time that both have reached', async () => {
    const cluster = await branchesOf(`run 0.5s\n${put('A', '1')}`, 'hb S1\ndrop AE S1>S2\nrun 0.2s')
    const compared = await readerOf(cluster)()
    expect(headline(compared, names)).toMatch(
      /^This compares only up to the end of the shorter branch, new, 200 ms after they part\. Up to there, the outcome is the same/,
    )
    expect(compared.states.filter(({ isSame }) => !isSame)).toEqual([])
  })

  it('is the same if the fork has lost its parent, as after a reload', async () => {
    const cluster = await branchesOf(put('A', '1'), put('A', '2'))
    const branches = cluster.state().branches.map((each) => ({ ...each, parent: null }))
    const apart = { ...cluster, state: () => ({ ...cluster.state(), branches }) }
    const [known, found] = [await readerOf(cluster)(), await readerOf(apart)()]
    expect(found.partedAt).toBe(known.partedAt)
    expect(headline(found, names)).toMatch(
      /^Both branches are compared to their ends\. .*differs: put x=1 is committed only in old/,
    )
  })

  it('leaves out the events after a breakpoint', async () => {
    const cluster = openDebugger(openSimulatedCluster(plainHeader))
    await cluster.request({ type: 'timeout', server: serverId('S1'), timer: 'election' })
    await cluster.fork()
    const hit = (cluster.state().branches.at(-1)?.length ?? 0) + 1
    for (const server of ['S2', 'S3'])
      await cluster.request({ type: 'crash', server: serverId(server), fault: null })
    const read = readerOf(cluster)
    expect((await read()).ends.b).toBeGreaterThan(hit)
    await cluster.pauseAt(hit)
    expect((await read()).ends.b).toBe(hit)
  })
})

describe('branches without a common moment', () => {
  const noMoment =
    'These branches have no stored moment in common, so each is shown at its own end.'

  async function twoRuns(...texts: readonly string[]): Promise<Debugger> {
    const cluster = openDebugger(openSimulatedCluster(emptyHeader))
    for (const text of texts) {
      const parsed = parseScenario(`cluster S1 S2 S3\nseed 1\n${text}`)
      if (parsed.type === 'bad') throw new Error(parsed.errors[0]?.sentence)
      expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
    }
    return cluster
  }

  it('are each shown at their end, however short one of them is', async () => {
    const cluster = await twoRuns(`run 0.05s\ntimeout S1\nsettle\n${put('A', '1')}`, 'run 0.01s')
    const compared = await readerOf(cluster)()
    expect(headline(compared, names)).toBe(
      `${noMoment} There, old is led by S1 in term 1, and new has no leader.`,
    )
    const [a, b] = cluster.state().branches.slice(-2)
    expect(compared.ends).toEqual({ a: a?.length, b: b?.length })
    expect(statesWords(compared.states)).toBe('3 of 3 servers differ')
  })

  it('include those whose parting is no longer stored', async () => {
    const cluster = await branchesOf(`${put('A', '1')}\nhb S1\nsettle`, 'hb S1\nsettle')
    const branches = cluster
      .state()
      .branches.map((each) =>
        each.name === 'run 1' ? { ...each, earliest: each.length - 1 } : each,
      )
    const forgetful = { ...cluster, state: () => ({ ...cluster.state(), branches }) }
    expect(headline(await readerOf(forgetful)(), names)).toBe(
      `${noMoment} There, old is led by S1 in term 1, and new is led by S1 in term 1.`,
    )
  })

  it('are not called equal where a snapshot hides the difference', async () => {
    const hidden = (value: string) =>
      `timeout S1\nsettle\n${put('A', value)}\nhb S1\nsettle\n` +
      ['S1', 'S2', 'S3'].map((id) => `snapshot ${id}\nsettle\ncrash ${id}`).join('\n')
    const { states } = await readerOf(await twoRuns(hidden('1'), hidden('2')))()
    expect(statesWords(states)).toBe('no differences; snapshots are not compared')
  })
})
