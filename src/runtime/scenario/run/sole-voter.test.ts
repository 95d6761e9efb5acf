import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { parseScenario } from '../language/parse'
import { scenarioHeader } from './first-world'
import { runScenario } from './run'

/** S2 becomes the only voter and elects itself. S1 doesn't know that its own removal is committed, so it may campaign. */
const story = (crash: string, violation: string) => `
cluster S1 S2
timeout S1
settle
put A x=1 @S1
settle
conf S1 S2
settle
crash S1
restart S1
opt disk=hand
timeout S2
expect S2.role=leader S2.term=2
${crash}
opt disk=auto
restart S2
timeout S1
deliver RV S1>S2
deliver RVR S2>S1
expect S1.role=leader S1.term=2 violation=${violation}
`

it.each([
  ['never reached its disk', 'crash S2', 'none'],
  ['was durable', 'complete S2\ncrash S2 erase', 'ElectionSafety'],
])(
  'another server leads a term that the only voter lost, which %s',
  async (_, crash, violation) => {
    const parsed = parseScenario(story(crash, violation))
    if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
    const { failures } = await runScenario(parsed.scenario, openSimulatedCluster(scenarioHeader))
    expect(failures).toEqual([])
  },
)
