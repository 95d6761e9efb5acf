import { describe, expect, it } from 'vitest'

import { configurationOf, logIndex, serverId, type ServerId } from '../../../core/raft/index'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { World } from '../../../core/world/world'
import {
  drainingText,
  glanceAt,
  nextTimeout,
  rivalsText,
  settledText,
  votingText,
  splitRequest,
} from './first-run-words'
import type { Story } from './first-run.machine'

const world = sampleWorld()
const story: Story = { leader: 'S1', term: 3, crashed: 'S3', rival: 'S2' }

describe('the words of the first run', () => {
  it('sees the leader of the highest term', () => {
    expect(glanceAt(world)).toEqual({ leader: 'S1', term: 3, isVoting: true, isWritten: true })
    expect(glanceAt(null)).toBeNull()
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

  it('says nothing of writes that the logs don’t have', () => {
    const empty = { ...world, servers: {} }
    expect(settledText(story, empty)).not.toContain('committed')
    expect(rivalsText(story, empty)).not.toContain('commit')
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
  { servers: 5, groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] },
  { servers: 3, groups: [['S1'], ['S2', 'S3']] },
  { servers: 4, groups: [['S1'], ['S2', 'S3', 'S4']] },
])(
  'of $servers servers the leader is cut off alone, wherever the crashed one sits',
  ({ servers, groups }) => {
    const ids = Array.from({ length: servers }, (_, i) => serverId(`S${i + 1}`))
    expect(splitRequest(worldOf(ids))).toEqual({ type: 'partition', groups })
  },
)
