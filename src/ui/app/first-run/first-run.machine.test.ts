import { describe, expect, it } from 'vitest'
import { createActor } from 'xstate'

import { firstRunMachine, type Glance } from './first-run.machine'

const committed = { size: 2, digest: 77 }

function start() {
  const did: string[] = []
  const note = (what: string) => () => {
    did.push(what)
  }
  const actor = createActor(
    firstRunMachine.provide({
      actions: {
        writeFirst: note('write'),
        crashLeader: ({ context }) => did.push(`crash ${context.crashed}`),
        finish: note('finish'),
        splitNetwork: note('split'),
        writeToRival: ({ context }) => did.push(`write to ${context.rival}`),
        runDraining: note('drain'),
        runVoting: note('vote'),
        runOn: note('run on'),
      },
    }),
  ).start()
  const glance = (seen: Partial<Glance>): Glance => {
    return { leader: null, term: 0, hasCandidate: false, isCut: false, at: 0, ...seen }
  }
  const see = (seen: Partial<Glance>) => actor.send({ type: 'world', seen: glance(seen) })
  const split = (seen: Partial<Glance>) => actor.send({ type: 'split', seen: glance(seen) })
  const state = () => actor.getSnapshot().value
  return { actor, did, see, split, state }
}

describe('the first minute', () => {
  it('tells the story from the first leader to the second', () => {
    const { actor, did, see, state } = start()
    see({ hasCandidate: true })
    expect(state()).toBe('electing')
    see({ leader: 'S3', term: 1 })
    expect(state()).toBe('leading')
    actor.send({ type: 'crash', at: 1_000_000, committed })
    expect(state()).toBe('draining')
    expect(did).toEqual(['write', 'crash S3', 'drain'])
    see({ hasCandidate: true })
    see({ hasCandidate: true })
    expect(did.at(-1)).toBe('vote')
    see({ leader: 'S1', term: 2, at: 1_214_000 })
    expect(state()).toBe('settled')
    expect(did).toEqual(['write', 'crash S3', 'drain', 'vote', 'run on'])
    expect(actor.getSnapshot().context).toEqual({
      leader: 'S1',
      term: 2,
      crashed: 'S3',
      crashedAt: 1_000_000,
      committed,
      electedAt: 1_214_000,
      rival: null,
    })
  })

  it('goes on with two leaders, until the network is healed', () => {
    const { actor, did, see, split, state } = start()
    see({ leader: 'S3', term: 1 })
    actor.send({ type: 'crash', at: 1, committed })
    see({ leader: 'S2', term: 2 })
    did.length = 0
    // S2 has crashed as well, and S1 was elected.
    split({ leader: 'S1', term: 3 })
    see({ leader: 'S1', term: 3, isCut: true })
    expect([state(), did]).toEqual(['parted', ['split', 'drain']])
    see({ leader: 'S5', term: 4, isCut: true })
    expect([state(), did.slice(2)]).toEqual(['rivals', ['write to S1', 'run on']])
    see({ leader: 'S5', term: 4 })
    expect(state()).toBe('healed')
  })

  it('the old leader is no new one, though the world still shows it', () => {
    const { actor, see, state } = start()
    see({ leader: 'S3', term: 1 })
    actor.send({ type: 'crash', at: 1, committed })
    see({ leader: 'S3', term: 1 })
    expect(state()).toBe('draining')
  })

  it('an election too quick to be seen is told all the same', () => {
    const { actor, see, state } = start()
    see({ leader: 'S3', term: 1 })
    actor.send({ type: 'crash', at: 1, committed })
    see({ leader: 'S2', term: 2 })
    expect(state()).toBe('settled')
  })

  it('there is nothing to crash before somebody leads', () => {
    const { actor, did, see, state } = start()
    actor.send({ type: 'crash', at: 1, committed })
    expect([state(), did]).toEqual(['electing', []])
    see({ leader: 'S3', term: 1 })
    see({})
    expect(state()).toBe('electing')
  })

  it.each([
    { after: 'electing', did: ['finish'] },
    { after: 'draining', did: ['write', 'crash S3', 'drain', 'finish', 'run on'] },
  ])('can be left while $after', ({ after, did: expected }) => {
    const { actor, did, see, state } = start()
    if (after === 'draining') {
      see({ leader: 'S3', term: 1 })
      actor.send({ type: 'crash', at: 1, committed })
    }
    expect(state()).toBe(after)
    actor.send({ type: 'end' })
    expect(state()).toBe('over')
    expect(did).toEqual(expected)
  })
})
