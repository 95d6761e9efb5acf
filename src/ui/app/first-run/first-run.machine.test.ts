import { describe, expect, it } from 'vitest'
import { createActor } from 'xstate'

import { firstRunMachine, type Glance } from './first-run.machine'

function start() {
  const did: string[] = []
  const note = (what: string) => () => {
    did.push(what)
  }
  const actor = createActor(
    firstRunMachine.provide({
      actions: {
        crashLeader: ({ context }) => did.push(`crash ${context.crashed}`),
        writeFirst: ({ context }) => did.push(`write to ${context.leader}`),
        splitNetwork: note('split'),
        writeToBoth: ({ context }) => did.push(`write to ${context.rival} and ${context.leader}`),
        healNetwork: note('heal'),
        slowDown: note('slow down'),
        runOn: note('run on'),
        finish: note('finish'),
      },
    }),
  ).start()
  const see = (seen: Partial<Glance>) =>
    actor.send({
      type: 'world',
      seen: { leader: null, term: 0, isVoting: false, isWritten: false, ...seen },
    })
  const state = () => actor.getSnapshot().value
  return { actor, did, see, state }
}

function afterCrash() {
  const run = start()
  run.see({ leader: 'S3', term: 1 })
  run.actor.send({ type: 'crash' })
  return run
}

describe('the first minute', () => {
  it('tells the story from the first leader to the second, and slows the votes down', () => {
    const { did, see, state } = afterCrash()
    expect(state()).toBe('draining')
    see({ isVoting: true })
    see({ isVoting: true })
    see({ leader: 'S1', term: 2 })
    expect([state(), did]).toEqual(['writing', ['crash S3', 'slow down', 'run on', 'write to S1']])
  })

  it('cuts no leader off before the first write is committed, and sends that to a later leader too', () => {
    const { actor, did, see, state } = afterCrash()
    see({ leader: 'S1', term: 2 })
    actor.send({ type: 'split' })
    see({ leader: 'S2', term: 3 })
    expect([state(), did]).toEqual(['writing', ['crash S3', 'write to S1', 'write to S2']])
    see({ leader: 'S2', term: 3, isWritten: true })
    expect(state()).toBe('settled')
  })

  it('waits for the next timer at the usual speed after a split vote', () => {
    const { did, see, state } = afterCrash()
    see({ isVoting: true })
    see({})
    expect([state(), did.at(-1)]).toEqual(['draining', 'run on'])
  })

  it('goes on with two leaders, until the network is healed', () => {
    const { actor, did, see, state } = afterCrash()
    see({ leader: 'S2', term: 2 })
    see({ leader: 'S2', term: 2, isWritten: true })
    did.length = 0
    // S2 has crashed as well, and S1 was elected.
    see({ leader: 'S1', term: 3 })
    actor.send({ type: 'split' })
    see({ leader: 'S1', term: 3 })
    expect([state(), did]).toEqual(['parted', ['split']])
    see({ leader: 'S5', term: 4 })
    actor.send({ type: 'heal' })
    expect([state(), did]).toEqual(['healed', ['split', 'write to S1 and S5', 'heal']])
  })

  it('the old leader is no new one, though the world still shows it', () => {
    const { see, state } = afterCrash()
    see({ leader: 'S3', term: 1 })
    expect(state()).toBe('draining')
  })

  it('there is nothing to crash before somebody leads', () => {
    const { actor, did, see, state } = start()
    actor.send({ type: 'crash' })
    expect([state(), did]).toEqual(['electing', []])
    see({ leader: 'S3', term: 1 })
    see({})
    expect(state()).toBe('electing')
  })
})
