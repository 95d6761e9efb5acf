import { expect, it } from 'vitest'

import { logIndex } from '../../core/raft/index'
import { leaderOf } from '../../core/server/testing/servers'
import { brokenLocalInvariant } from './local-invariants'

it('a new leader keeps every local invariant', () => {
  expect(brokenLocalInvariant(leaderOf())).toBeNull()
})

it.each([
  ['raft.log.baseIndex', 9, 'baseIndex ≤ lastIncludedIndex'],
  ['raft.snapshot', { lastIncludedIndex: logIndex(9) }, 'lastIncludedIndex ≤ lastApplied'],
  ['lastApplied', 9, 'lastApplied ≤ commitIndex'],
  ['raft.commitIndex', 9, 'commitIndex ≤ lastIndex'],
  ['raft.storedIndex', 9, 'storedIndex ≤ lastIndex'],
  ['raft.storedIndex', 0, 'lastIndex ≤ what is stored'],
  ['raft.currentTerm', 0, 'lastTerm ≤ currentTerm'],
  ['raft.configurations.0.index', 9, 'configuration.index ≤ lastIndex'],
  ['raft.role.progress.S2.matchIndex', 9, 'matchIndex < nextIndex'],
  ['raft.role.progress.S2.nextIndex', 9, 'nextIndex ≤ lastIndex + 1'],
  ['raft.role.progress.S2.ackedRound', 9, 'ackedRound ≤ round'],
  ['raft.role.progress.S2.sinceRound', 9, 'sinceRound ≤ round'],
  ['raft.role.progress.S2.snapshotRound', 9, 'snapshotRound ≤ round'],
])('%s = %j breaks %s', (path, value, invariant) => {
  const server = structuredClone(leaderOf())
  const keys = path.split('.')
  const field = keys.pop() ?? ''
  Reflect.set(
    keys.reduce<object>((parent, key) => Reflect.get(parent, key), server),
    field,
    value,
  )
  expect(brokenLocalInvariant(server)).toContain(`S1 breaks ${invariant}`)
})
