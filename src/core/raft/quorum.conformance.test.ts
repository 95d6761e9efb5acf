import { describe, expect, it } from 'vitest'

import { readVector } from '../lib/testing/vectors'
import { configurationOf } from './configuration'
import { logIndex, serverId } from './ids'
import { committedIndex, unbounded, voteResult } from './quorum'

interface Vectors {
  readonly cases: readonly VectorCase[]
}
interface Vector {
  readonly id: string
  readonly voters: readonly number[]
  readonly votersOutgoing: readonly number[] | null
}
interface CommitCase extends Vector {
  readonly kind: 'commit'
  readonly acked: Readonly<Record<string, number>>
  readonly expected: number | 'unbounded'
}
interface VoteCase extends Vector {
  readonly kind: 'vote'
  readonly votes: Readonly<Record<string, boolean>>
  readonly expected: 'won' | 'lost' | 'pending'
}
type VectorCase = CommitCase | VoteCase

const vectors: Vectors = JSON.parse(readVector('etcd-quorum.json'))
const commits = vectors.cases.filter((one) => one.kind === 'commit')
const votings = vectors.cases.filter((one) => one.kind === 'vote')

const configurationIn = ({ voters, votersOutgoing }: Vector) => ({
  ...configurationOf(voters.map(nameOf)),
  outgoing: (votersOutgoing ?? []).map(nameOf),
})
const nameOf = (id: number) => serverId(`S${id}`)
const named = <T>(byId: Readonly<Record<string, T>>): Readonly<Record<string, T>> =>
  Object.fromEntries(Object.entries(byId).map(([id, value]) => [`S${id}`, value]))

describe("etcd's cases", () => {
  it('are all there', () => {
    expect([commits.length, votings.length]).toEqual([66, 61])
  })

  it.each(commits)('$id commits $expected', (one) => {
    const expected = one.expected === 'unbounded' ? unbounded : one.expected
    expect(committedIndex(configurationIn(one), (id) => logIndex(named(one.acked)[id] ?? 0))).toBe(
      expected,
    )
  })

  it.each(votings)('$id is $expected', (one) => {
    expect(voteResult(configurationIn(one), named(one.votes))).toBe(one.expected)
  })
})
