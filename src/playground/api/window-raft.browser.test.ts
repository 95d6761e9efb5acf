import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'

import { openRealCluster } from '../../runtime/cluster/testing/real-cluster'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { pagePorts } from '../../runtime/cluster/page-ports'
import { createClusterStore } from '../store/cluster-store'
import type { RaftState } from './snapshot'
import { createRaftApi, type RaftApi } from './window-raft'

let cluster: Debugger
let raft: RaftApi

const leaderIn = ({ servers }: RaftState) =>
  servers.filter(({ role }) => role === 'leader').toSorted((a, b) => b.term - a.term)[0]
const hasOneTerm = (state: RaftState) =>
  state.servers.every(({ term }) => term === leaderIn(state)?.term)
const server = (id: string) => raft.state().servers.find((one) => one.id === id)

beforeAll(async () => {
  cluster = openDebugger(openRealCluster())
  raft = createRaftApi(cluster, createClusterStore(cluster), pagePorts)
  await raft.until((state) => leaderIn(state) !== undefined)
})
afterAll(() => cluster.close())

describe('what was awaited is in the state, while time runs:', () => {
  it('a leader that was crashed leads no more, and one that was restarted is up', async () => {
    for (let i = 0; i < 3; i++) {
      const { id = '' } = leaderIn(await raft.until((state) => leaderIn(state) !== undefined)) ?? {}
      await raft.crash(id)
      expect(server(id)).toMatchObject({ role: 'down', isUp: false })
      await raft.restart(id)
      expect(server(id)).toMatchObject({ isUp: true })
    }
  })

  it('a value that was written', async () => {
    for (let i = 0; i < 10; i++) {
      await raft.put('x', `${i}`)
      const values = raft.state().servers.map((one) => one.values['x'])
      expect(values).toContain(`${i}`)
      expect(raft.state().messages.filter(({ to }) => to.startsWith('C'))).toEqual([])
    }
  })

  it('a server that is frozen, and its clock', async () => {
    for (let i = 0; i < 3; i++) {
      await raft.freeze('S1')
      expect(server('S1')).toMatchObject({ status: 'frozen' })
      await raft.thaw('S1')
      expect(server('S1')).toMatchObject({ status: 'up' })
      await raft.skewClock('S1', 1.5)
      expect(server('S1')).toMatchObject({ clockRate: 1.5 })
      await raft.skewClock('S1', 1)
      expect(server('S1')).toMatchObject({ clockRate: 1 })
    }
  })

  it('a timer that was fired', async () => {
    // The timeout is so long that no server campaigns by itself, however busy the machine is.
    const { electionTimeoutMin, electionTimeoutMax } = raft.state().options
    const patient = { electionTimeoutMin: 10e6, electionTimeoutMax: 20e6 }
    await raft.setOptions({ ...patient, preVote: false, sticky: false })
    for (let i = 0; i < 3; i++) {
      const { servers } = await raft.until(hasOneTerm)
      const { id = '', term = 0 } = servers.find(({ role }) => role === 'follower') ?? {}
      await raft.timeout(id)
      expect(server(id)?.term).toBeGreaterThan(term)
    }
    await raft.setOptions({ electionTimeoutMin, electionTimeoutMax })
  })

  it('links, options, rules and the speed', async () => {
    for (let i = 0; i < 3; i++) {
      await raft.cut('S1', 'S2')
      expect(raft.state().links.cuts).toEqual(['S1>S2'])
      await raft.heal()
      expect(raft.state().links.cuts).toEqual([])
      await raft.setOptions({ maxInflight: 10 + i })
      expect(raft.state().options.maxInflight).toBe(10 + i)
      await raft.setRule('giveUpTransfer', i % 2 === 1)
      expect(raft.state().rules.giveUpTransfer).toBe(i % 2 === 1)
      await raft.setSpeed(0.5)
      expect(raft.state().speed).toBe(0.5)
      await raft.setSpeed(1)
      await raft.pause()
      expect(raft.state().mode).toBe('paused')
      await raft.play()
      expect(raft.state().mode).toBe('live')
    }
  })

  it('a message that was dropped', async () => {
    const { servers: usual } = raft.state().links
    // So long that no message arrives meanwhile, however busy the machine is.
    await raft.link({ type: 'servers' }, { ...usual, delayMinMs: 10_000, delayMaxMs: 10_000 })
    const isSlow = ({ sentAt, due }: RaftState['messages'][number]) => due - sentAt > 1e6
    const { messages } = await raft.until((state) => state.messages.some(isSlow))
    const { id = '' } = messages.find(isSlow) ?? {}
    await raft.drop(id)
    expect(raft.state().messages.map((message) => message.id)).not.toContain(id)
    await raft.link({ type: 'servers' }, usual)
  })

  it('a message that was dropped before the channel had brought it', async () => {
    const { clients: usual } = raft.state().links
    await raft.setSpeed(0.1)
    await raft.link({ type: 'clients' }, { ...usual, delayMinMs: 10_000, delayMaxMs: 10_000 })
    const post = vi.spyOn(BroadcastChannel.prototype, 'postMessage').mockReturnValue()
    const { calls, contexts } = post.mock
    const answer = raft.ask.get('x', 'S1')
    const isSlow = ({ from, sentAt, due }: RaftState['messages'][number]) =>
      from.startsWith('C') && due - sentAt > 1e6
    const { messages } = await raft.until((state) => state.messages.some(isSlow))
    const { id = '' } = messages.find(isSlow) ?? {}
    const dropped = raft.drop(id)
    await raft.verify()
    post.mockRestore()
    for (const [i, [data]] of calls.entries()) (contexts[i] as BroadcastChannel).postMessage(data)
    await dropped
    expect(raft.state().messages.map((message) => message.id)).not.toContain(id)
    await raft.link({ type: 'clients' }, usual)
    await raft.setSpeed(1)
    await answer
  })
})

describe('a page that is hidden', () => {
  afterEach(() => {
    vi.useRealTimers()
    vi.restoreAllMocks()
  })

  it('goes on without frames and timers', async () => {
    vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
    vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'setTimeout'] })
    const { events } = raft.state()
    for (let i = 0; i < 3; i++) {
      await raft.freeze('S1')
      await raft.thaw('S1')
    }
    await new Promise<void>((resolve) => {
      cluster.subscribe(() => {
        if (raft.state().events > events + 200) resolve()
      })
    })
  })
})
