import { describe, expect, it } from 'vitest'

import { serverId, type ServerId } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import type { Size } from '../../parts/use-size'
import { divideOf } from '../layout/divide'
import { distance, nearestOn, type Point } from '../layout/lane'
import type { RingMessage, Tag } from '../layout/ring-model'
import { layoutStage, type StageLayout } from '../layout/stage-layout'
import { standingMessages } from './standing'
import { emptyTag, sizeOfTag } from './tag'

const laptop = { width: 560, height: 500 }
const sizes = [laptop, { width: 390, height: 260 }, { width: 340, height: 250 }]
const counts = [2, 3, 4, 5, 6, 7, 8, 9]
const serversUpTo = (count: number) =>
  Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))

const request = { ...emptyTag, title: 'vote?' }
const refusal = { ...emptyTag, title: 'my log is newer', isYes: false }
const entry = { ...emptyTag, cells: [{ term: 1, text: 'x=1' }] }

function messageOf(
  from: RingMessage['from'],
  to: RingMessage['to'],
  tag: Tag | null,
  loss: RingMessage['loss'] = null,
): RingMessage {
  const id = `${from}>${to} ${tag?.title}`
  const tags = tag === null ? [] : [tag]
  return { id, from, to, term: 1, isReply: tag?.isYes != null, tags, spoken: id, loss }
}

/** What one server sends and gets in an election, a write, and both at once. The second copy is dropped. */
function stepsAround(server: ServerId, servers: readonly ServerId[]): readonly RingMessage[][] {
  const others = servers.filter((id) => id !== server)
  const requests = others.map((id) => messageOf(server, id, request))
  const refusals = others.map((id) => messageOf(id, server, refusal))
  const write = [
    messageOf(clientId('A'), server, { ...emptyTag, title: 'x=1' }),
    ...others.map((id, i) => messageOf(server, id, entry, i === 1 ? 'dropped' : null)),
  ]
  return [requests, refusals, write, [...requests, ...refusals, ...write]]
}

/** Every step around every server, with the places of its messages. */
function picturesOn(layout: StageLayout, servers: readonly ServerId[]) {
  return servers
    .flatMap((server) => stepsAround(server, servers))
    .map((messages) => {
      const places = standingMessages(messages, layout, null)
      return messages.map((each) => ({ ...each, ...(places.get(each.id) ?? expect.unreachable()) }))
    })
}

/** The space between two boxes, given by their middles. It is 0 if they overlap. */
function gapBetween(a: Point & Size, b: Point & Size): number {
  return Math.hypot(
    Math.max(0, Math.abs(a.x - b.x) - (a.width + b.width) / 2),
    Math.max(0, Math.abs(a.y - b.y) - (a.height + b.height) / 2),
  )
}

describe.each(sizes)('on a stage of $width × $height', (size) => {
  it.each(counts)('no word covers another or one of %i discs', (count) => {
    const servers = serversUpTo(count)
    const layout = layoutStage(servers, size)
    const pictures = picturesOn(layout, servers).map((messages) =>
      messages.flatMap(({ id, tag, at }) =>
        tag === null ? [] : { id, ...at, ...sizeOfTag(tag, layout.font) },
      ),
    )
    const covered = pictures.flatMap((words) =>
      words.flatMap((word, i) => {
        const others = words.slice(i + 1).filter((other) => gapBetween(word, other) === 0)
        const discs = [...layout.servers]
          .map(([id, at]) => ({ id, ...at, width: 0, height: 0 }))
          .filter((middle) => gapBetween(word, middle) < layout.disc / 2)
        return [...others, ...discs].map(({ id }) => `${word.id} covers ${id}`)
      }),
    )
    expect(covered).toEqual([])
    expect(pictures.flat().length).toBeGreaterThanOrEqual(3 * count)
  })

  it.each(counts)('among %i servers, an arrow ends at its receiver or in a cross', (count) => {
    const servers = serversUpTo(count)
    const layout = layoutStage(servers, size)
    const wrong = picturesOn(layout, servers)
      .flat()
      .filter(({ to, loss, way, end }) => {
        const gap = distance(way.to, layout.servers.get(to) ?? expect.unreachable())
        const isAtReceiver = gap > layout.disc / 2 && gap < layout.disc / 2 + 1.1 * layout.font
        return loss === null
          ? end !== 'head' || !isAtReceiver
          : end !== 'cross' || gap < layout.disc / 2
      })
    expect(wrong.map(({ id }) => id)).toEqual([])
  })
})

describe('among five servers', () => {
  const servers = serversUpTo(5)
  const [s1, s3] = [serverId('S1'), serverId('S3')]
  const layout = layoutStage(servers, laptop)

  it('every request for a vote has its word', () => {
    const [requests = []] = picturesOn(layout, servers)
    expect(requests.map(({ tag }) => tag)).toEqual([request, request, request, request])
  })

  it('a quiet message is only a dot', () => {
    const [heartbeat] = standingMessages([messageOf(s1, s3, null)], layout, null).values()
    expect(heartbeat).toMatchObject({ end: null, tag: null })
  })

  it('a message that is cut off ends in a cross on the partition’s line', () => {
    const divide = divideOf([servers.slice(0, 2), servers.slice(2)], layout)
    const [from, to] = divide?.line ?? expect.unreachable()
    const [cut] = standingMessages([messageOf(s1, s3, entry, 'cut')], layout, divide).values()
    const { end, way } = cut ?? expect.unreachable()
    expect(end).toBe('cross')
    expect(distance(way.to, nearestOn(from, to, way.to))).toBeCloseTo(0)
  })

  it.each([
    ['sender', s1, s3],
    ['receiver', s3, s1],
  ])('a message ends at the fence of its %s', (_, from, to) => {
    const divide = divideOf([[s1], servers.slice(1)], layout)
    const [cut] = standingMessages([messageOf(from, to, entry, 'cut')], layout, divide).values()
    expect(distance(cut!.way.to, layout.servers.get(s1)!)).toBeLessThan(layout.disc)
  })

  it('each dot of a queue between neighbours has a place of its own', () => {
    const reply = { ...messageOf(serverId('S2'), s1, null), isReply: true }
    const queue = [1, 2, 3, 4, 5].map((id) => ({ ...reply, id: String(id) }))
    const places = [...standingMessages(queue, layout, null).values()].map(({ at }) => at)
    const gaps = places.slice(1).map((at, i) => distance(at, places[i]!))
    expect(Math.min(...gaps)).toBeGreaterThan(0.75 * layout.font)
  })
})
