import { expect, it } from 'vitest'

import type { Client } from '../../../core/client/client'
import type { ServerId } from '../../../core/raft/index'
import { defaultLinkRule, defaultLinks, type LinkRules } from '../../../core/server/links'
import { client, s1, s2, s3 } from '../../../core/world/testing/sample-log'
import { sampleClient, sampleWorld } from '../../../core/world/testing/sample-world'
import type { World } from '../../../core/world/world'
import { faultLines, linkMarks } from './link-marks'

const lossy = (lossPercent: number) => ({ ...defaultLinkRule, lossPercent })

/** The sample world with these links. Its client takes S1 for the leader, and waits for these servers. */
function worldWith(links: Partial<LinkRules>, asked: readonly ServerId[] = []): World {
  const operation = { type: 'put', key: 'x', value: '1' }
  const pending = asked.map((askedOf) => ({ askedOf, operation }) as Client['pending'][number])
  const clients = { [client]: { ...sampleClient([s1, s2, s3]), pending } }
  return { ...sampleWorld(), links: { ...defaultLinks, ...links }, clients }
}

function marksOf(world: World, target: ServerId | null = null): readonly string[] {
  return linkMarks(world, target).map(
    ({ a, b, kind, lines }) => `${a === client ? 'C1' : a} ${b} ${kind}: ${lines.join(', ')}`,
  )
}

it.each<[Partial<LinkRules>, string[]]>([
  [{}, []],
  [{ single: { 'S1>S2': lossy(20) } }, ['S1 S2 faulty: 20 % dropped, to S2']],
  [{ single: { 'S2>S1': lossy(20) } }, ['S1 S2 faulty: 20 % dropped, to S1']],
  [{ single: { 'S1>S2': lossy(20), 'S2>S1': lossy(20) } }, ['S1 S2 faulty: 20 % dropped']],
  [{ single: { 'S1>S2': lossy(20) }, cuts: ['S1>S2'] }, []],
  [
    { single: { 'S1>S2': lossy(20), 'S2>S1': lossy(30) }, cuts: ['S1>S2'] },
    ['S1 S2 faulty: 30 % dropped, to S1'],
  ],
  [{ clients: lossy(10) }, ['C1 S1 faulty: 10 %']],
  [{ clients: { ...defaultLinkRule, duplicatePercent: 10 } }, ['C1 S1 faulty: ']],
  [{ single: { [`${client}>S3`]: lossy(5) } }, ['C1 S3 faulty: 5 % dropped, to S3']],
  [{ single: { [`S3>${client}`]: lossy(5) } }, ['C1 S3 faulty: 5 % dropped, to C1']],
])('marks the links %j', (links, marks) => {
  expect(marksOf(worldWith(links))).toEqual(marks)
})

it('marks each pair of servers once if all links lose messages', () => {
  const marks = marksOf(worldWith({ servers: lossy(10) }))
  expect(marks).toHaveLength(10)
  expect(marks.at(-1)).toBe('S4 S5 faulty: 10 %')
})

it('shows where commands wait and where the next one goes', () => {
  expect(marksOf(worldWith({}, [s1, s2, s2]), s3)).toEqual([
    'C1 S1 waiting: x=1 waits',
    'C1 S2 waiting: 2 wait',
    'C1 S3 picked: to S3',
  ])
  expect(marksOf(worldWith({ clients: lossy(10) }, [s1]), s3)).toEqual([
    'C1 S1 waiting: x=1 waits, 10 %',
    'C1 S3 picked: to S3, 10 %',
  ])
})

it('tells a screen reader no faults of a direction that is cut', () => {
  const world = worldWith({ servers: lossy(10), cuts: ['S1>S2'] })
  expect(faultLines(world, s1, s2)).toEqual(['10 % dropped', 'to S1'])
})
