import { expect, it, vi } from 'vitest'

import { realNow } from '../../adapters/clock-world'
import { allRules, defaultRaftOptions, micros, serverId } from '../../../core/raft/index'
import { defaultLinks } from '../../../core/server/links'
import { serverService as service } from './server-service'

it('starts on a machine so slow that its clock is late before the server is there', async () => {
  const s1 = serverId('S1')
  const onLate = vi.fn()
  const host = {
    id: s1,
    incarnation: 1,
    voters: [s1],
    options: defaultRaftOptions,
    rules: allRules,
    links: defaultLinks,
    runSeed: 1,
    seed: 1,
    ratePerMille: 1000,
    isDiskKnown: true,
    isHolding: false,
    firstDisk: null,
    image: null,
  }
  const clock = { realMs: realNow(), worldMicros: micros(0), perMille: 1000 }
  const slow = vi.spyOn(performance, 'now')
  // Each reading of the clock is one second after the one before.
  let ms = performance.now()
  slow.mockImplementation(() => (ms += 1000))
  const start = { host, cluster: 'slow', network: 'slow', clock, inbox: [] }

  await service.start(start, new MessageChannel().port1, null, onLate)

  slow.mockRestore()
  expect(onLate).toHaveBeenCalledOnce()
  expect(service.now()).toBe(0)
  service.setClock({ ...clock, realMs: realNow() - 5 })
  expect(service.now()).toBeGreaterThan(0)
  service.leave()
})
