import { expect, it, onTestFinished } from 'vitest'

import { defaultSettings } from '../../runtime/cluster/reload/settings'
import { openRealCluster } from '../../runtime/cluster/testing/real-cluster'
import { openDebugger } from '../debug/open-debugger'
import { pagePorts } from '../../runtime/cluster/page-ports'
import { createClusterStore } from '../store/cluster-store'
import type { RaftState, ServerState } from './snapshot'
import { createRaftApi, type RaftApi } from './window-raft'

/** `window.raft` over real threads and databases. At the end of the test, the recording and the invariants are checked. */
async function openRaft(servers = 3): Promise<RaftApi> {
  const settings = { ...defaultSettings, servers }
  const cluster = openDebugger(openRealCluster({ settings, storage: 'indexedDb' }))
  const raft = createRaftApi(cluster, createClusterStore(cluster), pagePorts)
  onTestFinished(async () => {
    try {
      const audit = await raft.verify()
      expect(audit).toMatchObject({ divergence: null, violations: [] })
      expect(audit.hashesCompared).toBeGreaterThan(0)
    } finally {
      await cluster.close()
    }
  })
  await raft.ready()
  // In the paper's Raft, each heartbeat that is late on a busy machine costs an election.
  await raft.setOptions({ preVote: true, checkQuorum: true })
  await raft.until(isConverged)
  return raft
}

/** The leader of the newest term. */
function leaderIn({ servers }: RaftState): ServerState | undefined {
  const newest = Math.max(...servers.map(({ term }) => term))
  return servers.find(({ role, term }) => role === 'leader' && term === newest)
}

/** All servers run, follow one leader, and have applied its whole log. */
function isConverged(state: RaftState): boolean {
  const { id, lastIndex } = leaderIn(state) ?? {}
  return (
    id !== undefined &&
    state.servers.every((one) => one.isUp && one.leader === id && one.lastApplied === lastIndex)
  )
}

async function untilLeader(raft: RaftApi, after = 0): Promise<ServerState> {
  const leader = leaderIn(await raft.until((state) => (leaderIn(state)?.term ?? 0) > after))
  if (leader === undefined) throw new Error('The state that was waited for has no leader.')
  return leader
}

/** The error that a request is rejected with. */
async function refusal(request: () => Promise<unknown>): Promise<string> {
  try {
    await request()
  } catch (error) {
    return error instanceof Error ? `${error.name}: ${error.message}` : String(error)
  }
  return 'It was not refused.'
}

it('a request that cannot be taken is refused in one sentence, and changes nothing', async () => {
  const raft = await openRaft(5)
  // By then the client has registered, which is a command too.
  await raft.put('x', 'before')
  const before = await raft.until(isConverged)

  expect({
    'empty key': await refusal(() => raft.put('', '1')),
    'empty value': await refusal(() => raft.put('x', '')),
    'long key': await refusal(() => raft.put('k'.repeat(1025), '1')),
    'long key in bytes': await refusal(() => raft.get('é'.repeat(513))),
    'long value': await refusal(() => raft.put('x', 'v'.repeat(64 * 1024 + 1))),
    'value that is no text': await refusal(() =>
      raft.request(JSON.parse('{"type":"put","key":"x","value":7,"server":null}')),
    ),
    'unknown server': await refusal(() => raft.crash('S6')),
    'unknown server to ask': await refusal(() => raft.put('x', '1', 'S0')),
    'unknown end of a link': await refusal(() => raft.cut('S1', 'S9')),
    'link to itself': await refusal(() => raft.cut('S1', 'S1')),
    'loss out of range': await refusal(() =>
      raft.link(
        { type: 'servers' },
        { lossPercent: 101, duplicatePercent: 0, delayMinMs: 10, delayMaxMs: 20 },
      ),
    ),
    'delays the wrong way round': await refusal(() =>
      raft.link(
        { type: 'servers' },
        { lossPercent: 0, duplicatePercent: 0, delayMinMs: 30, delayMaxMs: 20 },
      ),
    ),
    'speed out of range': await refusal(() => raft.setSpeed(2)),
    'speed that is no number': await refusal(() => raft.setSpeed(Number.NaN)),
    'server on two sides': await refusal(() => raft.partition(['S1', 'S2'], ['S2'])),
    'too many servers': await refusal(() => raft.request({ type: 'newCluster', servers: 10 })),
    'restart of what runs': await refusal(() => raft.restart('S1')),
    'unknown request': await refusal(() => raft.request(JSON.parse('{"type":"explode"}'))),
    'no request': await refusal(() => raft.request(JSON.parse('null'))),
  }).toEqual({
    'empty key': 'RequestError: The key must not be empty.',
    'empty value': 'RequestError: The value must not be empty.',
    'long key': 'RequestError: The key is longer than 1 KiB.',
    'long key in bytes': 'RequestError: The key is longer than 1 KiB.',
    'long value': 'RequestError: The value is longer than 64 KiB.',
    'value that is no text': 'RequestError: “value” must be text, not 7.',
    'unknown server': 'RequestError: There is no server S6: this cluster has S1 to S5.',
    'unknown server to ask': 'RequestError: There is no server S0: this cluster has S1 to S5.',
    'unknown end of a link': 'RequestError: There is no server S9: this cluster has S1 to S5.',
    'link to itself': 'RequestError: A link needs two different servers.',
    'loss out of range':
      'RequestError: “rule.lossPercent” must be a number from 0 to 100, not 101.',
    'delays the wrong way round': 'RequestError: The minimum delay must not exceed the maximum.',
    'speed out of range':
      'RequestError: “speed” must be a number from 0.01 to 1 (1 is real time), not 2.',
    'speed that is no number':
      'RequestError: “speed” must be a number from 0.01 to 1 (1 is real time), not NaN.',
    'server on two sides': 'RequestError: A server can only be on one side of a partition.',
    'too many servers': 'RequestError: “servers” must be a whole number from 1 to 9, not 10.',
    'restart of what runs': 'RequestError: S1 is running.',
    'unknown request': expect.stringContaining(
      'There is no request explode: there are put, get, append and ',
    ),
    'no request': 'RequestError: A request is an object whose type says what to do.',
  })
  // A busy machine may have held another election, which adds a no-op. So only commands are compared.
  const commandsOf = ({ servers }: RaftState) =>
    servers.map(({ log }) => log.filter(({ type }) => type === 'command'))
  expect(commandsOf(await raft.until(isConverged))).toEqual(commandsOf(before))
})

it('a value at its limit is taken, and comes back whole after a crash', async () => {
  const raft = await openRaft()
  const leader = await untilLeader(raft)
  const longest = { key: 'ключ'.repeat(128), value: '≥'.repeat(21_845) }
  expect(await raft.put(longest.key, longest.value)).toMatchObject({ type: 'done' })

  await raft.crash(leader.id)
  await raft.restart(leader.id)

  expect(await raft.get(longest.key)).toMatchObject({
    type: 'done',
    reply: { type: 'ok', value: longest.value },
    mode: 'readIndex',
  })
  await raft.until(isConverged)
})

it('speed is how much world time passes in a second', async () => {
  const raft = await openRaft()
  await raft.setSpeed(0.1)

  async function measuredSpeed(): Promise<number> {
    const start = { world: raft.state().worldTime, real: performance.now() }
    await raft.until(({ worldTime }) => worldTime >= start.world + 100)
    return (raft.state().worldTime - start.world) / (performance.now() - start.real)
  }
  // A busy server may still report steps that it took at the old speed.
  await expect
    .poll(measuredSpeed, { timeout: 60_000 })
    .toSatisfy((speed: number) => speed > 0.08 && speed < 0.12)
})

it('a frozen leader is replaced, and follows when it thaws', async () => {
  const raft = await openRaft()
  // While time runs, there may be another election before the leader is frozen.
  let old: ServerState | undefined
  while (old === undefined) {
    await raft.play()
    await untilLeader(raft)
    await raft.pause()
    old = leaderIn(raft.state())
  }
  const { id, term } = old
  const oldIn = ({ servers }: RaftState) => servers.find((one) => one.id === id)
  await raft.freeze(id)
  await raft.play()
  const leader = await untilLeader(raft, term)
  expect(leader.term).toBeGreaterThan(term)
  expect(oldIn(raft.state())).toMatchObject({ role: 'leader', term, isUp: true })
  expect(await raft.put('x', 'without the frozen one')).toMatchObject({ type: 'done' })

  await raft.thaw(id)

  expect(oldIn(await raft.until(isConverged))?.values).toEqual({ x: 'without the frozen one' })
})

it('a server’s clock keeps its rate when it restarts', async () => {
  const raft = await openRaft()
  const { id } = await untilLeader(raft)
  await raft.skewClock(id, 0.5)
  await raft.until(({ servers }) => servers.find((one) => one.id === id)?.clockRate === 0.5)

  await raft.crash(id)
  await raft.restart(id)

  const { servers } = await raft.until(isConverged)
  expect(servers.map(({ clockRate }) => clockRate).toSorted((a, b) => a - b)).toEqual([0.5, 1, 1])
})
