import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { parseScenario } from '../language/parse'
import { scenarioHeader } from '../run/first-world'
import { startScenario } from '../run/start-scenario'
import { headOf } from './from-run-head'
import { createTextWriter } from './from-run-texts'

it('names a command that it can’t declare, and then only names the servers', async () => {
  const parsed = parseScenario('cluster S1 S2 S3\ntimeout S1\nsettle\nincr A n @S1\nsettle')
  if (parsed.type === 'bad') expect.fail('the scenario is valid')
  const run = startScenario(parsed.scenario, openSimulatedCluster(scenarioHeader))
  for (const line of parsed.scenario.lines) await run.take(line)
  const world = run.world()
  run.end()
  const texts = createTextWriter(() => {})
  expect(headOf(world, [], texts)).toEqual({
    statements: [{ type: 'cluster', servers: ['S1', 'S2', 'S3'] }],
    whyNot: 'The log of S1 begins with increment commands.',
  })
})
