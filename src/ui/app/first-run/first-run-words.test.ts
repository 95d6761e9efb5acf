import { describe, expect, it } from 'vitest'

import { toldCluster } from '../../../runtime/cluster/testing/told-cluster'
import { entries } from '../../../core/lib/persistent-map'
import {
  fromMs,
  configurationOf,
  entriesBetween,
  firstIndex,
  lastIndex,
  logIndex,
  serverId,
  type ServerId,
} from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { cellText } from '../../picture/logs/log-texts'
import { greeting } from './FirstRunPage'
import {
  committedIn,
  drainingText,
  glanceAt,
  isAllKept,
  nextFirstWrite,
  nextTimeout,
  partedText,
  rivalsText,
  settledText,
  votingText,
  splitRequest,
} from './first-run-words'
import type { Story } from './first-run.machine'

const world = sampleWorld()
const story: Story = {
  leader: 'S1',
  term: 3,
  crashed: 'S3',
  crashedAt: fromMs(1000),
  committed: committedIn(world),
  electedAt: fromMs(1214),
  rival: null,
}

describe('the words of the first run', () => {
  it('the page greets with the leader’s real name', () => {
    expect(greeting(5, 'S3')).toEqual(['Five servers keep one log.', 'S3 leads. Crash it.'])
    expect(greeting(5, null)).toEqual(['Five servers', 'elect a leader…'])
    expect(greeting(1, 'S1')[0]).toBe('One server keeps one log.')
  })

  it('sees the leader of the highest term', () => {
    const seen = { leader: 'S1', term: 3, hasCandidate: true, isCut: true, at: world.at }
    expect(glanceAt(world)).toEqual(seen)
    expect(glanceAt(null)).toBeNull()
  })

  it.each([partedText, rivalsText])('says so if the cut-off leader has stepped down', (text) => {
    expect(text({ ...story, rival: 'S1' }, world)).not.toContain('stepped down')
    expect(text({ ...story, rival: 'S2' }, world)).toContain(
      'S2 reaches no majority and has stepped down',
    )
  })

  it('counts down to the timer that ends first', () => {
    expect(nextTimeout(world, world.at)).toEqual({ id: 'S5', seconds: 1.68 })
    expect(drainingText('S3', world, world.at)).toBe(
      'S3 has crashed. The server whose election timer ends first asks for votes: S5 in 1.7 s.',
    )
  })

  it('counts votes', () => {
    expect(votingText(world)).toBe('S3 asks for votes in term 4. It has 1 and needs 3 of 5.')
  })

  it('ends with the numbers of the run', () => {
    expect(settledText(story, world)).toBe(
      'S1 leads term 3 after 214 ms. No committed entry was lost.',
    )
  })

  it('promises nothing that is not so', () => {
    const other = { ...story, committed: { size: 10, digest: 1 } }
    expect(isAllKept(other, world)).toBe(false)
    expect(settledText(other, world)).toBe('S1 leads term 3 after 214 ms.')
    expect(isAllKept({ ...story, committed: { size: 99, digest: 1 } }, world)).toBe(false)
  })
})

describe('the first writes of a first visit', () => {
  const leaderIn = ({ servers }: World) =>
    Object.values(servers).find(({ server }) => server?.raft.role.type === 'leader')?.server
  /** The values of the leader's store. */
  const valuesIn = (world: World) => {
    const leader = leaderIn(world)
    return leader == null ? {} : Object.fromEntries(entries(leader.store.values))
  }
  const told = async () => {
    const cluster = toldCluster(plainHeader)
    while (leaderIn(cluster.world()) === undefined) await cluster.ask({ type: 'step' })
    return cluster
  }
  const putX: Request = { type: 'put', key: 'x', value: '7', server: null, mode: null, as: null }

  it('are x and y, each once', async () => {
    const { cluster, world, ask } = await told()
    for (let write = nextFirstWrite(world()); write !== null; write = nextFirstWrite(world())) {
      let isDone = false
      void cluster.request(write).then(() => (isDone = true))
      while (!isDone) await ask({ type: 'step' })
    }
    expect(valuesIn(world())).toEqual({ x: '1', y: '2' })
    const log = leaderIn(world())?.raft.log
    const cells = log && entriesBetween(log, firstIndex(log), lastIndex(log)).map(cellText)
    expect(cells).toEqual(['no-op', 'session', 'x=1', 'y=2'])
  })

  it('are none where something was asked for or written', async () => {
    const { cluster, world, ask } = await told()
    let isDone = false
    void cluster.request(putX).then(() => (isDone = true))
    expect(nextFirstWrite(world())).toBeNull()
    while (!isDone) await ask({ type: 'step' })
    expect(nextFirstWrite(world())).toBeNull()
  })

  it('leave alone what arrives before them, though it was asked for after them', async () => {
    const { cluster, world, ask } = await told()
    const write = nextFirstWrite(world())
    const answers = [write ?? [], putX].flat().map((request) => cluster.request(request))
    expect(answers).toHaveLength(2)
    const requests = () =>
      [...entries(world().inFlight)].flatMap(([, { id, message }]) =>
        message.type === 'ClientRequest' && message.serial > 0 ? [id] : [],
      )
    while (requests().length < 2) await ask({ type: 'step' })
    const lastFirst = requests().toSorted().toReversed()
    await ask(...lastFirst.map((message) => ({ type: 'deliver', message }) as const))
    let isDone = false
    void Promise.all(answers).then(() => (isDone = true))
    while (!isDone) await ask({ type: 'step' })
    expect(valuesIn(world())).toEqual({ x: '7' })
  })
})

/** The sample world with only these voters. */
function worldOf(voters: readonly ServerId[]): World {
  const world = sampleWorld()
  const configurations = [{ index: logIndex(0), configuration: configurationOf(voters) }]
  const slots = voters.flatMap((id) => world.servers[id] ?? [])
  const servers = slots.map((slot) => {
    const { server } = slot
    const raft = server === null ? null : { ...server.raft, configurations }
    return server === null || raft === null ? slot : { ...slot, server: { ...server, raft } }
  })
  return { ...world, servers: Object.fromEntries(servers.map((slot) => [slot.id, slot])) }
}

it.each([
  {
    servers: 5,
    groups: [
      ['S1', 'S4'],
      ['S2', 'S3', 'S5'],
    ],
  },
  { servers: 3, groups: [['S1'], ['S2', 'S3']] },
  { servers: 4, groups: [['S1'], ['S2', 'S3', 'S4']] },
])(
  'of $servers servers the leader keeps a minority, with those that are down',
  ({ servers, groups }) => {
    const ids = Array.from({ length: servers }, (_, i) => serverId(`S${i + 1}`))
    expect(splitRequest(worldOf(ids))).toEqual({ type: 'partition', groups })
  },
)
