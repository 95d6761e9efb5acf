import { expect, it } from 'vitest'
import { createActor } from 'xstate'

import { s1, s2 } from '../../../core/server/testing/servers'
import { firstRunMachine, type FirstRunEvent } from './first-run.machine'

const events = {
  none: { type: 'world', leader: null },
  S1: { type: 'world', leader: s1 },
  S2: { type: 'world', leader: s2 },
  crash: { type: 'crash' },
  renewed: { type: 'renewed' },
  end: { type: 'end' },
} as const satisfies Record<string, FirstRunEvent>

it.each<[string, (keyof typeof events)[], string, string[]]>([
  ['new', ['crash'], 'electing', []],
  ['new', ['S1', 'none', 'crash'], 'electing', []],
  ['new', ['S1', 'S2', 'crash', 'crash'], 'crashed', ['crash S2']],
  ['new', ['S1', 'crash', 'S1', 'none'], 'crashed', ['crash S1']],
  ['new', ['S1', 'crash', 'none', 'S2', 'none', 'crash'], 'replaced', ['crash S1']],
  ['new', ['S1', 'end'], 'over', ['finish']],
  ['used', ['S1', 'crash', 'S1'], 'renewing', ['renew']],
  ['used', ['crash', 'renewed', 'none', 'S2'], 'crashed', ['renew', 'crash S2']],
])('over %s servers, %j leads to %s', (servers, names, state, actions) => {
  const did: string[] = []
  const machine = firstRunMachine.provide({
    guards: { needsNewServers: () => servers === 'used' },
    actions: {
      renew: () => did.push('renew'),
      crashLeader: ({ context }) => did.push(`crash ${context.crashed}`),
      finish: () => did.push('finish'),
    },
  })
  const actor = createActor(machine).start()
  for (const name of names) actor.send(events[name])
  expect([actor.getSnapshot().value, did]).toEqual([state, actions])
})
