import { describe, expect, it } from 'vitest'

import { readVector } from '../lib/testing/vectors'
import {
  emptyConfiguration,
  enterJoint,
  isLearner,
  leaveJoint,
  members,
  simpleChange,
  type Changed,
  type ChangeRefusal,
  type Configuration,
  type ConfigurationChange,
} from './configuration'
import { serverId, type ServerId } from './ids'

interface Vectors {
  readonly sequences: readonly { readonly id: string; readonly steps: readonly VectorStep[] }[]
}
interface VectorStep {
  readonly line: number
  readonly op: 'simple' | 'enterJoint' | 'leaveJoint'
  readonly lastIndex: number
  readonly changes: readonly VectorChange[]
  /** Only for enterJoint. */
  readonly autoLeave?: boolean
  readonly expected: VectorState | { readonly ok: false; readonly error: string }
}
interface VectorChange {
  readonly type: 'voter' | 'learner' | 'remove' | 'update'
  readonly id: number
}
interface VectorState {
  readonly ok: true
  readonly voters: readonly number[]
  readonly votersOutgoing: readonly number[]
  readonly learners: readonly number[]
  readonly learnersNext: readonly number[]
  readonly autoLeave: boolean
  readonly progress: Readonly<Record<string, VectorProgress>>
}
interface VectorProgress {
  readonly match: number
  readonly next: number
  readonly learner: boolean
}

const vectors: Vectors = JSON.parse(readVector('etcd-confchange.json'))

const refusalOf: Readonly<Record<string, ChangeRefusal>> = {
  'config is already joint': 'joint',
  "can't apply simple config change in joint config": 'joint',
  "can't leave a non-joint config": 'notJoint',
  "can't make a zero-voter config joint": 'noVotersYet',
  'removed all voters': 'noVotersLeft',
  'more than one voter changed without entering joint config': 'severalVoters',
}

const nameOf = (id: number) => serverId(`S${id}`)

/** Etcd uses id 0 for a change that was given up, and has one more kind of change without an effect. */
const changesOf = (changes: readonly VectorChange[]): readonly ConfigurationChange[] =>
  changes.flatMap(({ type, id }) =>
    id === 0 || type === 'update' ? [] : [{ type, server: nameOf(id) }],
  )

function take(before: Configuration, step: VectorStep): Changed {
  const changes = changesOf(step.changes)
  switch (step.op) {
    case 'simple':
      return simpleChange(before, changes)
    case 'enterJoint':
      return enterJoint(before, changes, step.autoLeave === true)
    case 'leaveJoint':
      return leaveJoint(before)
  }
}

function expectedOf({ expected }: VectorStep): Changed {
  if (!expected.ok) {
    const because = refusalOf[expected.error]
    if (because === undefined) throw new Error(`an unknown refusal: ${expected.error}`)
    return { type: 'refused', because }
  }
  const configuration: Configuration = {
    voters: expected.voters.map(nameOf),
    outgoing: expected.votersOutgoing.map(nameOf),
    learners: expected.learners.map(nameOf),
    learnersNext: expected.learnersNext.map(nameOf),
    autoLeave: expected.autoLeave,
  }
  return { type: 'ok', configuration }
}

type NextIndexes = Readonly<Record<ServerId, number>>

/**
 * The leader's nextIndex for each member: unchanged for members that stay, and the end of the log for new ones.
 */
function nextIndexes(before: NextIndexes, after: Configuration, lastIndex: number): NextIndexes {
  const start = Math.max(lastIndex, 1)
  return Object.fromEntries(members(after).map((id) => [id, before[id] ?? start]))
}

describe("etcd's sequences", () => {
  it('are all there', () => {
    expect(vectors.sequences).toHaveLength(9)
    expect(vectors.sequences.flatMap(({ steps }) => steps)).toHaveLength(58)
  })

  it.each(vectors.sequences)('$id', ({ steps }) => {
    let configuration = emptyConfiguration
    let next: NextIndexes = {}
    for (const step of steps) {
      const where = `line ${step.line}`
      const changed = take(configuration, step)
      expect(changed, where).toEqual(expectedOf(step))
      if (changed.type === 'refused' || !step.expected.ok) continue
      configuration = changed.configuration
      next = nextIndexes(next, configuration, step.lastIndex)
      const progress = Object.entries(step.expected.progress)
      expect(next, where).toEqual(Object.fromEntries(progress.map(([id, p]) => [`S${id}`, p.next])))
      for (const [id, { learner }] of progress)
        expect(isLearner(configuration, nameOf(Number(id))), where).toBe(learner)
    }
  })
})
