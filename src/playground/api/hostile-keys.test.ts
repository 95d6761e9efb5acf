import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../debug/open-debugger'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { createClusterStore } from '../store/cluster-store'
import { snapshotOf } from './snapshot'

/** Names that every object has. */
const keys = ['__proto__', 'constructor', 'toString', 'hasOwnProperty']

it.each(keys)('the key %s is a key like any other', async (key) => {
  const parsed = parseScenario(`
    cluster S1 S2 S3
    timeout S1
    settle
    get A ${key} @S1
    put B ${key}=1 @S1
    cas C ${key}=1 2 @S1
    incr D ${key}=3 @S1
    settle
    hb S1
    settle
    expect op.A=ok:nil op.B=ok op.C=ok op.D=ok:5 S2.kv.${key}=5 lin=true
  `)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  const store = createClusterStore(cluster)
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const { servers } = snapshotOf(store.getState(), 0)
  expect(Object.entries(servers[0]?.values ?? {})).toEqual([[key, '5']])
})
