import { expect, it } from 'vitest'

import { parseScenario } from '../../runtime/scenario/language/parse'
import { lessonMoments } from '../../runtime/scenario/testing/lesson-moments'
import { offerOf } from './action'
import { clusterActions, minorityOf } from './cluster-actions'

/** The world after these lines, in a cluster that S1 leads. */
async function worldAfter(servers: string, lines: string) {
  const start = `cluster ${servers}\nopt noop=true\ntimeout S1\nsettle`
  const parsed = parseScenario(`${start}\n${lines.replaceAll('; ', '\n')}\nsay "Now."`)
  if (parsed.type === 'bad') expect.fail(JSON.stringify(parsed.errors))
  return (await lessonMoments(parsed.scenario))[0] ?? expect.fail()
}

const five = 'S1 S2 S3 S4 S5'

it.each([
  [five, 'remove S4; settle; remove S5; settle', 'S1'],
  [five, 'demote S4; settle; demote S5; settle', 'S1'],
  [five, 'crash S5', 'S1'],
  [five, 'freeze S5', 'S1'],
  [five, 'crash S2; crash S3', 'S1'],
  [five, 'crash S1', 'S2'],
  [five, 'joint S1 S1,S2,S3', 'S1 S4'],
  [`${five} S6 S7`, 'crash S2', 'S1 S3'],
])('of %s, after "%s", the minority is %s', async (servers, lines, minority) => {
  expect(minorityOf(await worldAfter(servers, lines)).join(' ')).toBe(minority)
})

it('the only voter is in no minority', async () => {
  const world = await worldAfter('S1 S2', 'demote S2; settle')
  expect(offerOf(clusterActions.halves, { world, isPaused: true })).toMatchObject({
    whyNot: 'There is only one voter.',
  })
})
