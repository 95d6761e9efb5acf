import { describe, expect, it } from 'vitest'

import { micros, serverId, type ServerId } from '../../../core/raft/index'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { ServerSlot } from '../../../core/world/world'
import { serverView, spokenServer } from './server-view'
import { isCampaign } from './vote-text'

function viewOf(name: string, change: Partial<ServerSlot> = {}, world = sampleWorld()) {
  const id: ServerId = serverId(name)
  const slot = world.servers[id]
  if (slot === undefined) throw new Error(`no ${name}`)
  const view = serverView(
    { ...world, servers: { ...world.servers, [id]: { ...slot, ...change } } },
    id,
  )
  if (view === null) throw new Error(`no view of ${name}`)
  return view
}

describe('what the stage shows of a server', () => {
  it.each([
    { name: 'S1', says: 'S1, leader, term 3, log ends at 12, commit 10' },
    { name: 'S3', says: 'S3, candidate, term 4, 1 of 5 votes, log ends at 9, commit 8' },
    { name: 'S4', says: 'S4, crashed, term 3, log ends at 10, commit 0' },
    { name: 'S5', says: 'S5, follower, term 3, log ends at 11, commit 8' },
  ])('$says', ({ name, says }) => {
    expect(spokenServer(name, viewOf(name))).toBe(says)
  })

  it('a server that is down keeps its term on disk', () => {
    expect(viewOf('S4').note).toBe('term 3 on disk')
  })

  it('a frozen server counts its waiting messages, once there are some', () => {
    const world = sampleWorld()
    const later = { ...world, at: micros(world.at + 7000) }
    expect(viewOf('S5', { status: 'frozen' }).note).toBe('')
    expect(viewOf('S5', { status: 'frozen' }, later).note).toBe('2 messages waiting')
    expect(spokenServer('S5', viewOf('S5', { status: 'frozen' }))).toContain('frozen, follower')
  })

  it('somebody campaigns', () => {
    expect(isCampaign(sampleWorld())).toBe(true)
    expect(isCampaign(null)).toBe(false)
  })
})
