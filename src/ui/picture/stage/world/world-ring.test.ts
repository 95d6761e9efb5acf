import { expect, it } from 'vitest'

import { s1, s2, s4 } from '../../../../core/world/testing/sample-log'
import { withCuts, withStatus } from '../../../actions/testing/sample-state'
import { linkState } from './world-ring'

// In the sample world S4 is down.
it.each([
  [s1, s2, [], 'ok'],
  [s1, s2, ['S1>S2'], 'there'],
  [s1, s2, ['S2>S1'], 'back'],
  [s1, s2, ['S1>S2', 'S2>S1'], 'cut'],
  [s1, s4, [], 'off'],
])('the link from %s to %s with the cuts %j is "%s"', (a, b, cuts, state) => {
  expect(linkState(withCuts(cuts), a, b)).toBe(state)
})

it('the link to a server that is starting works', () => {
  expect(linkState(withStatus('starting', ['S4'], withCuts([])), s1, s4)).toBe('ok')
})
