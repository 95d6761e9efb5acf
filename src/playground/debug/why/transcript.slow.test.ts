import { expect, it } from 'vitest'

import { ruleNames, ruleWords } from '../../../core/raft/rule-table'
import { clientHistoryFrom, foldClients, requestsOf } from '../../../linearizability/client-history'
import { flatHistory } from '../../../linearizability/history'
import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { shownBranch } from '../../store/debug-store'
import { storyOf } from '../../story/story'
import { openDebugger } from '../open-debugger'
import { markMistake } from './mark-mistake'

/** Runs a scenario, and marks the mistake behind this invariant, or else behind the first symptom. */
async function explained(text: string, wanted: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  const branch = shownBranch(cluster.state())
  const { id, earliest, length, violations } = branch
  const steps = await cluster.events(earliest + 1, length, id)
  const first = clientHistoryFrom(await cluster.worldAt(earliest, id))
  const { initial, requests } = requestsOf(steps.reduce(foldClients, first))
  const symptom =
    violations.find(({ invariant }) => invariant === wanted) ??
    violations[0] ??
    findWrongAnswers(flatHistory({ initial, operations: requests })).wrong[0] ??
    expect.unreachable('the run has no symptom')
  const links = await markMistake(cluster, branch, symptom.event, symptom)
  const row = storyOf(shownBranch(cluster.state()).timeline).find(({ isMistake }) => isMistake)
  return { cluster, symptom, links, row }
}

it('the chain of each prepared run says what the server did, and what it should have done', async () => {
  const texts: string[] = []
  for (const rule of ruleNames.filter((each) => ruleWords[each].protects !== 'liveness')) {
    const { links, row } = await explained(ruleScenarios(rule).off, ruleWords[rule].protects)
    expect(links.at(-1)?.sentence, rule).toMatch(/^S\d [^.;]+; it should have [^.;]+\.$/u)
    expect(links.at(-1)?.sentence, rule).not.toMatch(/a safety rule|undefined|null/u)
    const lines = links.map(({ event, sentence }) => `${event} ${sentence}`)
    texts.push([`# ${rule}`, ...lines, `In the story: ${row?.title}\n`].join('\n'))
  }
  await expect(texts.join('\n')).toMatchFileSnapshot('__snapshots__/prepared-runs.txt')
})

it('without executeOnce, the retry is the mistake, and a replay from the first execution is safe', async () => {
  const start = 'cluster S1 S2 S3; opt executeOnce=false; timeout S1; settle'
  const writes = 'incr c.a n @S1; settle; put B y=1 @S1; settle; incr c.b n @S1 seq=1; settle'
  const text = `${start}; ${writes}`.replaceAll('; ', '\n')
  const { cluster, symptom, links, row } = await explained(text, 'Exactly Once')
  const mistake = links.at(-1)?.mistake ?? expect.unreachable()
  expect([mistake.event, row?.event]).toEqual([symptom.event, symptom.event])
  expect(mistake.decision).toMatch(/“increment n by 1” a second time.* retry/u)
  await cluster.replayWithout(mistake.from, mistake)
  expect(shownBranch(cluster.state()).violations).toEqual([])
  expect(cluster.state().report?.instead).toContain('as a retry')
})
