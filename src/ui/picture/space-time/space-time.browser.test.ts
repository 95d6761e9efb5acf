import { expect, it } from 'vitest'

import failover from '../../../course/lessons/04-failover.raft?raw'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { openStores } from '../../parts/stores'
import '../../parts/tokens.css'
import { spaceTimeSvg } from './space-time-svg'

it('the SVG file of the space-time diagram is a picture that a browser opens', async () => {
  const simulated = openSimulatedCluster(emptyHeader)
  const { cluster, clusterStore } = openStores(simulated, {})
  const parsed = parseScenario(failover)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const steps = await cluster.events(1, clusterStore.getState().world?.count ?? 0)
  await cluster.close()

  const svg = spaceTimeSvg(steps)
  const parsedSvg = new DOMParser().parseFromString(svg, 'image/svg+xml')
  expect(parsedSvg.querySelector('parsererror')).toBeNull()
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  expect(image.naturalWidth).toBeGreaterThan(300)
})
