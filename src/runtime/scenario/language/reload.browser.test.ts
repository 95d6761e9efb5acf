import { expect, it } from 'vitest'

import type { Cluster } from '../../cluster/cluster'
import { openLiveDisks } from '../../cluster/reload/live-disks'
import { defaultSettings } from '../../cluster/reload/settings'
import { openRealCluster } from '../../cluster/testing/real-cluster'
import { digest } from '../../../core/lib/digest'
import type { World } from '../../../core/world/world'
import { runScenario } from '../run/run'
import { parseScenario } from './parse'

const text = `
cluster S2 S3 S5
spare S7
opt noop=false
node S2 term=3 vote=S2 log=1,1,3
node S3 term=2 log=1,1
node S5 term=3 down=true
ready
timeout S3
`

const name = `scenario-reload-${crypto.randomUUID()}`

/** Time runs so slowly that no server campaigns before it is stopped. */
async function open(): Promise<Cluster> {
  return openRealCluster({
    cluster: name,
    settings: { ...defaultSettings, servers: 1 },
    storage: 'indexedDb',
    disks: await openLiveDisks(name),
    perMille: 1,
  })
}

/** Resolves once all servers that should run have started. */
function started(cluster: Cluster): Promise<World> {
  return new Promise((resolve) => {
    cluster.subscribe((event) => {
      if (event.type !== 'world' && event.type !== 'records') return
      const slots = Object.values(event.world.servers)
      if (slots.every(({ status }) => status !== 'starting')) resolve(event.world)
    })
  })
}

const disksIn = ({ servers }: World) =>
  Object.fromEntries(Object.values(servers).map(({ id, disk }) => [id, digest(disk)]))

it('a scenario takes the place of the own cluster, which goes on after it and after a reload', async () => {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = await open()
  const own = await started(cluster)
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  expect(Object.keys((await started(cluster)).servers)).toEqual(['S2', 'S3', 'S5', 'S7'])
  await cluster.backToOwn()
  expect(disksIn(await started(cluster))).toEqual(disksIn(own))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  await cluster.close()

  const again = await open()
  const found = await started(again)
  expect(disksIn(found)).toEqual(disksIn(own))
  expect(found.options).toEqual(own.options)
  await again.close()
})
