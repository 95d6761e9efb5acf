import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { openDebugger } from '../open-debugger'
import { branchCalled, figure8 } from '../../testing/shared-pairs'
import { freeName, givenName, mainName, nextName } from './branch-names'

/** Branches that only have names. */
function named(...names: readonly string[]) {
  const branches = names.map((name) => ({ id: `id of ${name}`, name }))
  return { branches: () => branches }
}

describe('the name of a branch', () => {
  it.each([
    { names: ['main'], next: 'fork 1', why: 'the first of its kind' },
    { names: ['main', 'fork 1', 'opened 1'], next: 'fork 2', why: 'each kind is counted alone' },
    { names: ['(d)', 'fork 2'], next: 'fork 3', why: 'one of two was called something else' },
    { names: ['fork 2', 'fork 3'], next: 'fork 4', why: 'and there were more' },
  ])('$next after $names: $why', ({ names, next }) => {
    expect(nextName(named(...names), 'fork')).toBe(next)
  })

  it('that comes from elsewhere is told apart', () => {
    expect(freeName(named('main'), '(d)')).toBe('(d)')
    expect(freeName(named('(d)', '(d) (2)'), '(d)')).toBe('(d) (3)')
    expect(freeName(named('main', 'main (2)'), 'main (2)')).toBe('main (3)')
  })

  it.each([
    { text: '  split \n vote ', name: 'split vote', why: 'in one line' },
    { text: 'x'.repeat(90), name: 'x'.repeat(40), why: 'bounded' },
    { text: '🗳️'.repeat(90), name: '🗳️'.repeat(20), why: 'no letter is cut in two' },
    { text: 'main', name: 'main', why: 'its own' },
  ])('may be given: $why', ({ text, name }) => {
    expect(givenName(named('main', 'fork 1'), 'id of main', text)).toBe(name)
  })

  it.each([
    { text: ' \u202e\u0000 ', says: 'The name must not be empty.' },
    { text: 'fork 1', says: 'Another branch is already called fork 1.' },
  ])('may not be given: $says', ({ text, says }) => {
    expect(() => givenName(named('main', 'fork 1'), 'id of main', text)).toThrow(says)
  })

  it('stays where servers go on, and goes along when its run is opened twice', async () => {
    const debug = await figure8()
    debug.rename(branchCalled(debug, 'run 1').id, '(d)')
    const { id, length } = branchCalled(debug, '(d)')
    await debug.goTo(length, id)
    await debug.fork()
    expect(branchCalled(debug, 'fork 3').parent?.branch).toBe(id)
    const recorded = await debug.recording(length, id)
    const view = { selection: null, stage: 'ring', breakpoints: [], beside: null } as const
    const run = { ...recorded, ...view, name: '(d)', moment: length, hash: 0 }
    const other = openDebugger(openSimulatedCluster({ ...scenarioHeader, run: 'other' }))
    await other.open(run)
    await other.open(run)
    expect(other.state().branches.map(({ name }) => name)).toEqual(['main', '(d)', '(d) (2)'])
  })
})

it('a stored branch keeps its name from all others, until it is loaded and renamed', () => {
  const tree = { ...named('fork 1'), stored: named('main', 'fork 2').branches() }
  expect([mainName(tree), nextName(tree, 'fork')]).toEqual(['main 2', 'fork 3'])
  expect(() => givenName(tree, 'id of fork 1', 'main')).toThrow('already called main')
  const renamed = { ...tree, branches: () => [{ id: 'id of main', name: 'mine' }] }
  expect(mainName(renamed)).toBe('main')
})
