import { expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { withSlot } from '../../../core/world/applied'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { World } from '../../../core/world/world'
import { headlineAt } from './first-run-words'

/** In the sample, S1 leads and S4 is down. */
const without = (...ids: string[]) =>
  ids.reduce((world, id) => withSlot(world, id, { status: 'down', server: null }), sampleWorld())

it.each<[string, World | null, string | null]>([
  ['Five servers elect a leader…', null, null],
  ['Five servers keep one log. S1 leads. Crash it.', without(), null],
  ['Five servers keep one log. S1 leads.', without(), 'S1'],
  ['The leader has crashed. The others will replace it…', without('S1'), 'S1'],
  ['The others elected S1. It is the new leader.', without(), 'S4'],
])('the headline says “%s”', (text, world, id) => {
  const visit = { crashed: id === null ? null : serverId(id), canCrash: id === null }
  const { first, second } = headlineAt(world, visit)
  expect(`${first} ${second}`).toBe(text)
})
