import { describe, expect, it } from 'vitest'

import { micros, serverId, term, type Role } from '../../../../core/raft/index'
import { withSlot } from '../../../../core/world/applied'
import { sidesOf } from '../../../../core/world/partition'
import { leaderRole, sampleWorld } from '../../../../core/world/testing/sample-world'
import type { World } from '../../../../core/world/world'
import { headlineOf } from './stage-words'

function withCuts(...cuts: string[]): World {
  const world = sampleWorld()
  return { ...world, links: { ...world.links, cuts } }
}

function withRole(world: World, name: string, role: Role): World {
  const slot = world.servers[serverId(name)]
  if (slot?.server == null) throw new Error(`${name} is not up`)
  const raft = { ...slot.server.raft, role, currentTerm: term(5) }
  const server = { ...slot.server, raft }
  return { ...world, servers: { ...world.servers, [name]: { ...slot, server } } }
}

const follower: Role = {
  type: 'follower',
  leaderId: null,
  heardAt: null,
  electionDeadline: micros(0),
  electionTimeout: micros(1),
}

const candidate = (id: string): Role => ({
  type: 'candidate',
  votes: { [id]: true },
  electionDeadline: micros(0),
  electionTimeout: micros(1),
})

const leader = leaderRole({})

function withVote(world: World, name: string, vote: string | null): World {
  const { server } = world.servers[serverId(name)] ?? {}
  if (server == null) throw new Error(`${name} is not up`)
  const votedFor = vote === null ? null : serverId(vote)
  return withSlot(world, name, { server: { ...server, raft: { ...server.raft, votedFor } } })
}

/** S1 and S2 have voted for S1, S3 and S5 for S3, and S4 has crashed. */
function splitVote(): World {
  const roles = { S1: candidate('S1'), S2: follower, S3: candidate('S3'), S5: follower }
  const votes = { S1: 'S1', S2: 'S1', S3: 'S3', S5: 'S3' }
  const world = Object.entries(roles).reduce(
    (all, [id, role]) => withRole(all, id, role),
    withCuts(),
  )
  return Object.entries(votes).reduce((all, [id, vote]) => withVote(all, id, vote), world)
}

const both = (a: string, b: string) => [`${a}>${b}`, `${b}>${a}`]

describe('the title of the stage', () => {
  it('says who leads and what is wrong', () => {
    expect(headlineOf(sampleWorld())).toMatchInlineSnapshot(`
      {
        "detail": "4 of 5 running, S1–S3 cut",
        "sentence": "S1 leads term 3.",
      }
    `)
  })

  it('says which direction a one-way cut loses', () => {
    expect(headlineOf(withCuts('S2>S1')).detail).toMatchInlineSnapshot(
      `"4 of 5 running, S2→S1 cut"`,
    )
  })

  it('counts cuts that are no partition', () => {
    const cuts = [...both('S1', 'S2'), ...both('S2', 'S3'), ...both('S3', 'S4')]
    expect(headlineOf(withCuts(...cuts)).detail).toMatchInlineSnapshot(
      `"4 of 5 running, 3 links are cut"`,
    )
  })

  it('names the sides of a partition, and that its leader is helpless', () => {
    const cuts = ['S1', 'S2'].flatMap((a) => ['S3', 'S4', 'S5'].flatMap((b) => both(a, b)))
    const world = withCuts(...cuts)
    expect(sidesOf(world)).toEqual([
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ])
    expect(headlineOf(world)).toMatchInlineSnapshot(`
      {
        "detail": "4 of 5 running, partitioned: S1 S2 | S3 S4 S5",
        "sentence": "S1 leads term 3 but reaches 2 of 5.",
      }
    `)
  })

  it('tells the direction of one-way cuts, and calls them no partition', () => {
    const replies = ['S2', 'S3', 'S4', 'S5'].map((id) => `${id}>S1`)
    expect(headlineOf(withCuts(...replies))).toMatchInlineSnapshot(`
      {
        "detail": "4 of 5 running, 4 links are cut",
        "sentence": "S1 leads term 3 but hears from 1 of 5.",
      }
    `)
    expect(headlineOf(withCuts('S1>S2', 'S1>S3')).sentence).toMatchInlineSnapshot(
      `"S1 leads term 3 but reaches 2 of 5."`,
    )
    expect(headlineOf(withCuts('S1>S2', 'S3>S1')).sentence).toMatchInlineSnapshot(
      `"S1 leads term 3 but exchanges messages with 2 of 5."`,
    )
  })

  it('says who asks for votes while nobody leads', () => {
    expect(headlineOf(withRole(sampleWorld(), 'S1', follower)).sentence).toMatchInlineSnapshot(
      `"No leader. S3 asks for votes."`,
    )
  })

  it('names both leaders, and which of them has a majority', () => {
    const cuts = ['S1', 'S2'].flatMap((a) => ['S3', 'S4', 'S5'].flatMap((b) => both(a, b)))
    const two = withRole(withCuts(...cuts), 'S3', leader)
    const up = withSlot(two, 'S4', {
      status: 'up',
      server: two.servers[serverId('S5')]?.server ?? null,
    })
    expect(headlineOf(up).sentence).toMatchInlineSnapshot(
      `"Two leaders: S3 in term 5 with a majority, S1 in term 3 without."`,
    )
    expect(headlineOf(two).sentence).toMatchInlineSnapshot(
      `"Two leaders: S3 in term 5 without a majority, S1 in term 3 without a majority."`,
    )
  })

  it('an old leader has no majority once the others are in a later term, cut off or not', () => {
    const later = ['S2', 'S5'].reduce((world, name) => withRole(world, name, follower), withCuts())
    expect(headlineOf(withRole(later, 'S3', leader)).sentence).toMatchInlineSnapshot(
      `"Two leaders: S3 in term 5 with a majority, S1 in term 3 without."`,
    )
  })

  it('says that a vote is split', () => {
    expect(headlineOf(splitVote()).sentence).toMatchInlineSnapshot(
      `"No leader: S1 and S3 split the votes of term 5."`,
    )
  })

  it('a vote is split although a server that was down all term has restarted before', () => {
    const world = withSlot(splitVote(), 'S4', { incarnation: 2 })
    expect(headlineOf(world).sentence).toMatchInlineSnapshot(
      `"No leader: S1 and S3 split the votes of term 5."`,
    )
  })

  it('a vote is not split while somebody can still win it', () => {
    const open = withVote(splitVote(), 'S5', null)
    expect(headlineOf(open).sentence).toMatchInlineSnapshot(`"No leader. S1 and S3 ask for votes."`)
  })

  it('a term that had a leader is no split vote, although that leader has crashed', () => {
    const voted = ['S2', 'S5'].reduce((world, id) => withVote(world, id, 'S4'), splitVote())
    const disk = voted.servers[serverId('S4')]?.disk
    if (disk === undefined) throw new Error('no S4')
    const onDisk = { ...disk, currentTerm: term(5), votedFor: serverId('S4') }
    const crashed = withSlot(voted, 'S4', { disk: onDisk })
    expect(headlineOf(crashed).sentence).toMatchInlineSnapshot(
      `"No leader. S1 and S3 ask for votes."`,
    )
    const erased = withSlot(crashed, 'S4', { fault: { type: 'erase' } })
    expect(headlineOf(erased).sentence).toMatchInlineSnapshot(
      `"No leader. S1 and S3 ask for votes."`,
    )
    const voteLost = withSlot(withVote(crashed, 'S2', null), 'S2', { incarnation: 2 })
    expect(headlineOf(voteLost).sentence).toMatchInlineSnapshot(
      `"No leader. S1 and S3 ask for votes."`,
    )
    const blank = { ...disk, currentTerm: term(0), votedFor: null }
    const downAgain = withSlot(voteLost, 'S2', { status: 'down', server: null, disk: blank })
    expect(headlineOf(downAgain).sentence).toMatchInlineSnapshot(
      `"No leader. S1 and S3 ask for votes."`,
    )
  })

  it('says that writes wait while nobody campaigns', () => {
    const world = withRole(withRole(sampleWorld(), 'S1', follower), 'S3', follower)
    expect(headlineOf(world).sentence).toMatchInlineSnapshot(`"No leader. Writes have to wait."`)
  })

  it('a leader that is frozen leads in name only', () => {
    const world = sampleWorld()
    const slot = world.servers[serverId('S1')]
    if (slot === undefined) throw new Error('no S1')
    const servers = { ...world.servers, [slot.id]: { ...slot, status: 'frozen' as const } }
    expect(headlineOf({ ...world, servers })).toMatchInlineSnapshot(`
      {
        "detail": "4 of 5 running, S1 frozen, S1–S3 cut",
        "sentence": "S1 leads term 3 but is frozen.",
      }
    `)
  })

  it('does not ask for more servers while they are starting', () => {
    const starting = { status: 'starting', server: null } as const
    const world = ['S1', 'S2', 'S3'].reduce(
      (before, id) => withSlot(before, id, starting),
      sampleWorld(),
    )
    expect(headlineOf(world).sentence).toMatchInlineSnapshot(`"The servers are starting."`)
  })

  it('starts before anything is known', () => {
    expect(headlineOf(null).sentence).toMatchInlineSnapshot(`"The servers are starting."`)
  })
})
