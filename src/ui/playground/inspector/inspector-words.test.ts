import { describe, expect, it } from 'vitest'

import { messageFields, messagePurpose } from '../../../core/explain/message-fields'
import { entries } from '../../../core/lib/persistent-map'
import { serverId } from '../../../core/raft/index'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { logsView } from '../../picture/logs/log-view'
import { marksIn } from '../../picture/stage/world/PictureKey'
import { serverWhy } from './server-words'

const world = sampleWorld()

function why(server: string): string {
  const slot = world.servers[serverId(server)]
  return slot === undefined ? '' : serverWhy(world, slot)
}

describe('why a server is as it is', () => {
  it.each([
    ['S1', /^It leads term 3, but S2 is in a later term/],
    ['S2', /^It knows no leader in term 4/],
    ['S3', /^It asks for votes. It has 1 of 5 and needs 3/],
    ['S4', /Its disk has term 3 and 10 entries/],
    ['S5', /^It follows S1/],
  ])('%s', (server, expected) => {
    expect(why(server)).toMatch(expected)
  })
})

describe('messages in words', () => {
  const messages = [...entries(world.inFlight)].map(([, { message }]) => message)

  it('gives every message its term or its serial number, and a purpose', () => {
    expect(messages.length).toBeGreaterThan(3)
    for (const message of messages) {
      const names = messageFields(message).map(([name]) => name)
      expect(names).toContain('term' in message ? 'term' : 'serial')
      expect(messagePurpose(message)).toContain(message.from.slice(0, 2))
    }
  })

  it('names the fields of RequestVote as Figure 2 does', () => {
    const vote = messages.find(({ type }) => type === 'RequestVote')
    expect(vote === undefined ? [] : messageFields(vote)).toEqual([
      ['term', '4'],
      ['candidateId', 'S3'],
      ['lastLogIndex', '9'],
      ['lastLogTerm', '3'],
    ])
  })
})

describe('the legend', () => {
  it('holds what is on the screen', () => {
    expect([...marksIn(world, logsView(world))].toSorted().join(' ')).toBe(
      'committed cut matchIndex nextIndex stored timer',
    )
  })

  it('holds nothing else', () => {
    const onSlide = logsView(world, { isLocal: true, showsProgress: false })
    expect([...marksIn(world, onSlide)].toSorted().join(' ')).toBe('committed cut stored timer')
  })
})
