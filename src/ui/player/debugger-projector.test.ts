import { expect, it } from 'vitest'

import { s1 } from '../../core/server/testing/servers'
import { parseLesson } from '../../deck/lesson'
import { makeDeck } from '../../deck/make-deck'
import { openDebugger } from '../../playground/debug/open-debugger'
import { openRunningCluster } from '../../runtime/cluster/simulated/running-cluster'
import { emptyHeader } from '../../runtime/scenario/run/first-world'
import { projectOnDebugger } from './debugger-projector'

it('pauses the servers that the reader has started when it shows a slide again', async () => {
  const lesson = parseLesson('cluster S1 S2 S3\nsay "All wait."')
  const deck = await makeDeck('steps' in lesson ? lesson : expect.unreachable())
  const point = deck.slides[0]?.point ?? expect.unreachable()
  const servers = openRunningCluster({ ...emptyHeader, servers: 3 })
  let perMille = 0
  servers.subscribe((event) => {
    if ('world' in event) perMille = event.world.perMille
  })
  const cluster = openDebugger(servers)
  const projector = projectOnDebugger(cluster, deck)

  await projector.show(point)
  await cluster.fork()
  await cluster.request({ type: 'crash', server: s1, fault: null })
  await cluster.request({ type: 'play' })
  expect(perMille).toBeGreaterThan(0)
  await projector.show(point)
  expect(perMille).toBe(0)
})
