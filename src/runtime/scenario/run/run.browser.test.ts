import { afterAll, beforeAll, describe, expect, it } from 'vitest'

import type { Cluster } from '../../cluster/cluster'
import { defaultSettings } from '../../cluster/reload/settings'
import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { openRealCluster } from '../../cluster/testing/real-cluster'
import { parseScenario } from '../language/parse'
import { kinds } from '../testing/scenario-files'
import { scenarioHeader } from './first-world'
import { runScenario } from './run'

function scenarioIn(text: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  return parsed.scenario
}

/**
 * Real workers, channels and databases must give the same transcript as the simulator, including all digests.
 */
describe('a scenario comes to the same in real workers as in the simulator', () => {
  let live: Cluster

  beforeAll(() => {
    live = openRealCluster({ settings: { ...defaultSettings, servers: 1 }, storage: 'indexedDb' })
  })
  afterAll(() => live.close())

  for (const { kind, files } of kinds)
    describe(kind, () => {
      it.each(files)('$name', async ({ text }) => {
        const scenario = scenarioIn(text)
        const simulated = await runScenario(scenario, openSimulatedCluster(scenarioHeader))
        const real = await runScenario(scenario, live)
        expect(real.failures).toEqual([])
        expect(real.transcript).toEqual(simulated.transcript)
        const { divergence } = await live.verify()
        expect(divergence).toBeNull()
      })
    })
})
