import { describe, expect, it } from 'vitest'

import { joinHistories, type HistoryOperation } from '../../linearizability/history'
import { checkLinearizability } from '../../linearizability/linearizability'
import { emptyMap } from '../../core/lib/persistent-map'
import { serverId } from '../../core/raft/index'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { defaultScenarioOptions } from '../../runtime/scenario/language/options'
import { firstWorld } from '../../runtime/scenario/run/first-world'
import { clientId } from '../../core/server/messages'
import { simulatedSteps } from '../../runtime/sim/testing/simulated-steps'
import type { WorldRecord } from '../../core/world/record'
import { scenarioRun } from '../testing/shared-runs'
import { historyOfRun } from './run-history'

const verdictOn = (operations: readonly HistoryOperation[]) =>
  checkLinearizability({ initial: emptyMap(), operations }).type

it("has a scenario's requests, and local reads only if they are asked for", async () => {
  const run = await scenarioRun('kit/cli/testing/verdicts/stale-read.raft')
  expect(historyOfRun(run).map(({ client }) => client)).toEqual(['A', 'B', 'C'])
  expect(afterReload(['1'], 'leftOut')).toEqual([])
})

it.each([1, 2, 3, 4])('is linearizable from any moment of the run of seed %i', (seed) => {
  const steps = simulatedSteps(seed, 1500)
  for (let from = 1; from < steps.length; from += 149) {
    const image = steps[from - 1]?.applied.world
    if (image === undefined) throw new Error('the step is there')
    const records = steps.slice(from, from + 600).map(({ record }) => record)
    const history = historyOfRun({ header: { ...image.header, image }, records, stood: [] })
    expect(verdictOn(history), `from event ${from}`).toBe('linearizable')
  }
})

/** The history of servers that boot from disks with these logs, and of a read of x that sees `value`. */
function afterReload(
  logs: readonly string[],
  localReads: 'counted' | 'leftOut',
  value: string | null = null,
): readonly HistoryOperation[] {
  const nodes = logs.map((log, i) => `node S${i + 1} term=2 log=${log}\n`).join('')
  const parsed = parseScenario(`cluster S1 S2 S3\n${nodes}ready`)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const { header, servers, options, rules, at } = firstWorld(
    parsed.scenario,
    defaultScenarioOptions,
  )
  const life = { incarnation: 1, at, now: at }
  const settings = { options, rules, seed: 1, links: 0, ratePerMille: 1000 }
  const records = Object.values(servers).map(({ id, voters, disk }): WorldRecord => {
    return { type: 'boot', server: id, voters, disk, serial: disk.serial, ...life, ...settings }
  })
  const [from, to] = [clientId('A'), serverId('S1')]
  const request = { type: 'ClientRead', from, to, serial: 1, key: 'x', mode: 'local' } as const
  records.push({
    type: 'step',
    server: to,
    n: 1,
    ...life,
    inputs: [{ type: 'ask', ask: { type: 'request', request } }],
  })
  const seen = { type: 'outcome', outcome: { type: 'ok', value } } as const
  return historyOfRun({ header, records, stood: [] }, localReads).map((each) =>
    each.client === from ? { ...each, response: { at: each.invokedAt, seen } } : each,
  )
}

describe('after a reload', () => {
  const [one, two, other] = ['1:x=1', '1:x=1,1:x=2', '1:x=1,2:x=3']

  it.each([
    { why: 'all disks hold the last write', logs: [two, two, two], possible: ['2'] },
    { why: 'a majority holds it', logs: [one, two, two], possible: ['2'] },
    { why: 'a minority holds it', logs: [one, one, two], possible: ['1', '2'] },
    { why: 'a later term may replace it', logs: [two, two, other], possible: ['1', '2', '3'] },
  ])('a read may see $possible if $why', ({ logs, possible }) => {
    const isPossible = (value: string | null) =>
      verdictOn(afterReload(logs, 'counted', value)) === 'linearizable'
    expect([null, '1', '2', '3'].filter(isPossible)).toEqual(possible)
  })

  it('a value that was lost in between shows in the joined history', () => {
    const [before, after] = [
      afterReload([two, two], 'counted', '2'),
      afterReload([one, one], 'counted', '1'),
    ]
    expect(verdictOn(joinHistories([before, before]))).toBe('linearizable')
    expect(verdictOn(joinHistories([before, after]))).toBe('illegal')
  })
})
