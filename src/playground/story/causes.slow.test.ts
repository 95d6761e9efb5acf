import { expect, it } from 'vitest'

import { defaultRaftOptions, paperOptions } from '../../core/raft/index'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { openDebugger } from '../debug/open-debugger'
import { memberActs, mixedActs, playActs, randomActs } from '../testing/acted-run'
import type { Fact } from './facts/fact'
import { factsAt } from './timeline/plot-versions'
import { extendTimeline, newTimeline } from './timeline/timeline'
import type { Timeline } from './timeline/timeline-data'

function factsOf({ plot, last }: Timeline): readonly Fact[] {
  return Array.from({ length: last.event }, (_, i) => factsAt(plot, i + 1)).flat()
}

function nameOf(fact: Fact): string {
  if (fact.type === 'command') return fact.stage
  if (fact.type === 'vote') return fact.news.type
  return fact.type === 'detail' ? fact.detail.type : fact.type
}

/** The last fact of a name, its latest cause, and so on. */
async function chainOf(lines: string, name: string): Promise<readonly string[]> {
  const text = `cluster S1 S2 S3 S4 S5; opt noop=true; ready; timeout S1; settle; ${lines}`
  const parsed = parseScenario(text.replaceAll('; ', '\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  const facts = factsOf((cluster.state().branches.at(-1) ?? expect.unreachable()).timeline)
  const chain: string[] = []
  let fact = facts.findLast((each) => nameOf(each) === name)
  while (fact !== undefined) {
    chain.push(nameOf(fact))
    const [cause, earlier] = [fact.causes.at(-1), facts.slice(0, facts.indexOf(fact))]
    fact = earlier.findLast(({ event, type }) => event === cause && type !== 'detail')
  }
  return chain
}

it('a win goes back through a vote and a timeout to the leader’s crash', async () => {
  expect(await chainOf('crash S1; timeout S3; settle', 'won')).toEqual([
    'won',
    'ballot',
    'candidacy',
    'crash',
  ])
})

it('a replaced entry goes back to the partition that caused the election', async () => {
  const apart = 'part S1|S2,S3,S4,S5; put A x=1 @S1; timeout S3; settle'
  expect(await chainOf(`${apart}; heal; hb S3; settle`, 'replacement')).toEqual([
    'replacement',
    'won',
    'ballot',
    'candidacy',
    'links',
  ])
})

it('a commit goes back to its command, and a wait to the fault', async () => {
  expect(await chainOf('put A x=1 @S1; settle', 'committed')).toContain('appended')
  const chain = await chainOf('crash S3; crash S4; crash S5; put A x=1 @S1', 'appended')
  expect(chain).toEqual(['appended', 'crash'])
})

it.each([
  ['part S1|S2,S3,S4,S5; crash S5', 'links'],
  ['crash S5; part S1|S2,S3,S4,S5', 'links'],
  ['part S1,S2,S3|S4,S5; crash S3', 'crash'],
  ['crash S3; crash S4; crash S5; cut S1>S2', 'crash'],
])('after “%s”, a wait goes back to the fault that took the majority', async (faults, cause) => {
  expect(await chainOf(`${faults}; put A x=1 @S1`, 'appended')).toEqual(['appended', cause])
})

it('a timeout goes back to the crash of a leader that has restarted since', async () => {
  expect(await chainOf('crash S1; restart S1; timeout S3', 'candidacy')).toEqual([
    'candidacy',
    'crash',
  ])
})

it('a catching up goes back to the restart', async () => {
  const missed = 'crash S3; put A x=1 @S1; settle; restart S3; hb S1; settle'
  expect(await chainOf(missed, 'catchUp')).toEqual(['catchUp', 'restart'])
})

it('a snapshot that is sent goes back to the leader’s own, which has dropped the entries', async () => {
  const missed = 'crash S3; put A x=1 @S1; settle; snapshot S1; restart S3; hb S1; settle'
  expect(await chainOf(missed, 'snapshot')).toEqual(['snapshot', 'snapshot'])
})

it('a refusal during a handover goes back to the handover', async () => {
  expect(await chainOf('transfer S1>S2; put A x=1 @S1', 'ended')).toEqual(['ended', 'handOver'])
})

it('a fault is no cause of a read whose value is up to date', async () => {
  const missed = 'cut S1>S5; put A y=1 @S1; settle; get B x @S5 mode=local'
  expect(await chainOf(missed, 'ended')).toEqual(['ended'])
})

it('a fault that has ended is no cause', async () => {
  expect(await chainOf('cut S1>S3; heal; timeout S3', 'candidacy')).toEqual(['candidacy'])
})

const runs = Object.entries({ randomActs, mixedActs, memberActs }).flatMap(([name, actsOf]) =>
  [1, 2].map((seed) => ({ name, actsOf, seed })),
)

/** The candidate and the term that a fact of an election is about. */
function campaignOf(fact: Fact): string | null {
  if (fact.type !== 'vote') return null
  return 'server' in fact.news ? `${fact.news.server} ${fact.news.term}` : null
}

it.each(runs)('in $name $seed votes and wins come from their own campaign', async (run) => {
  const options = run.seed === 1 ? defaultRaftOptions : paperOptions
  const { first, steps } = await playActs(run.actsOf(run.seed), run.seed, options)
  const facts = factsOf(steps.reduce(extendTimeline, newTimeline(first)))
  const expected = { won: 'ballot', ballot: 'ballot candidacy' }
  for (const [name, names] of Object.entries(expected)) {
    const own = facts.filter((fact) => nameOf(fact) === name && fact.causes.length > 0)
    const isCause = (fact: Fact, cause: Fact) =>
      names.includes(nameOf(cause)) && campaignOf(cause) === campaignOf(fact)
    const wrong = own.filter((fact) =>
      fact.causes.some((at) => !facts.some((each) => each.event === at && isCause(fact, each))),
    )
    expect(own.length).toBeGreaterThan(0)
    expect(wrong).toEqual([])
  }
  const needing = facts.filter((fact) => ['won', 'replacement'].includes(nameOf(fact)))
  expect(needing.filter(({ causes }) => causes.length === 0)).toEqual([])
})
