import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../../../core/raft/index'
import { newWorld } from '../../../../core/world/new-world'
import { parseScenario } from '../../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../../runtime/scenario/run/run'
import { shownValues, textLengths, voterTexts } from '../../logs/state-texts'
import { serverView } from '../../../parts/server/server-view'
import { openStores } from '../../../parts/stores'
import { usualSpec } from '../../../parts/picture-context'
import { scenarioCommands } from '../../commands/client-requests'
import { commandViewOf } from '../../commands/command-view'
import { serverChanges } from './server-words'
import { isNewVoter, standingWord } from './server-notes'

/** The page's stores after S1 was elected and these lines have run. */
async function after(lines: string) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(scenarioHeader), {})
  const parsed = parseScenario(
    `cluster S1 S2 S3; timeout S1; settle; ${lines}`.replaceAll('; ', '\n'),
  )
  if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const { world } = clusterStore.getState()
  const views = (spec = usualSpec) => {
    const { world: shown, recent } = clusterStore.getState()
    return scenarioCommands({ world: shown!, recent }).map((command) => {
      const { client, request, server, outcome } = commandViewOf(command, shown!, spec)
      return `${client} ${request} at ${server}, ${outcome}`
    })
  }
  return { cluster, world, slots: Object.values(world?.servers ?? {}), views }
}

it.each([
  ['crash S2; restart S2', { S2: 'restarted' }],
  ['crash S1; restart S1', { S1: 'restarted' }],
  ['crash S1', {}],
  ['timeout S2; settle', { S1: 'stepped down' }],
])('after %s, the servers are marked %j', async (lines, marks) => {
  const [before, now] = [await after('hb S1'), await after(`hb S1; ${lines}`)]
  expect(serverChanges(before.world, now.world)).toEqual(marks)
})

it('a server that starts for the first time is not marked as restarted', async () => {
  const world = (await after('hb S1')).world ?? expect.unreachable()
  expect(serverChanges(newWorld({ ...world.header, image: null }), world)).toEqual({})
})

describe('the clients on the stage', () => {
  it.each([
    ['hb S1', 0],
    ['mark a; put A x=1 @S1; mark b; fork a; put B x=2 @S1; fork b; settle', 1],
    ['put A x=1 @S1', 1],
    ['put A x=1 @S2', 1],
    ['put A x=1 @S1; crash S1', 1],
    ['put A x=1 @S1; crash S1; restart S1', 1],
    ['part S1|S2,S3; put A x=1 @S1', 1],
    ['cut S2>S1; cut S3>S1; put A x=1 @S1', 1],
    [
      'part S1|S2,S3; put A x=1 @S1; timeout S2; settle; put B x=2 @S2; settle; heal; hb S2; settle',
      2,
    ],
    ['get A x @S2 mode=local', 1],
    ['put A x=1 @S1; settle; get B x @S1 mode=readindex; settle', 2],
    ['put A x=1 @S1; mark m; settle; put B x=2 @S1; fork m', 1],
    ['put A x=1 @S1; mark m; settle; fork m; put B x=2 @S1; fork m', 1],
  ])('after %s', async (lines, count) => {
    const views = (await after(lines)).views()
    expect(views).toHaveLength(count)
    expect(views).toMatchSnapshot()
  })

  it('are those of the moment that is shown', async () => {
    const asked = (await after('put A x=1 @S1')).world?.count ?? 0
    const { cluster, views } = await after('put A x=1 @S1; settle; put B x=2 @S1')
    await cluster.goTo(asked)
    expect(views()).toHaveLength(1)
    expect(views()).toMatchInlineSnapshot(`
      [
        "A put x=1 at S1, waits for S1",
      ]
    `)
  })

  it('give no reason while a question is open', async () => {
    const { views } = await after('part S1|S2,S3; put A x=1 @S1')
    expect(views({ ...usualSpec, isAsking: true })).toHaveLength(1)
    expect(views({ ...usualSpec, isAsking: true })).toMatchInlineSnapshot(`
      [
        "A put x=1 at S1, waits for S1",
      ]
    `)
  })

  it('leave with their scenario', async () => {
    const { cluster, views } = await after('put A x=1 @S1')
    await cluster.backToOwn()
    expect(views()).toEqual([])
  })
})

const valueTexts = (...args: Parameters<typeof shownValues>) =>
  shownValues(...args).map(({ text }) => text)

it.each([
  ['put A x=1 @S1', ['', '', '']],
  ['put A x=1 @S1; settle; crash S3; restart S3; hb S1; deliver AE S1>S2', ['x=1', 'x=1', '']],
  [
    'part S1,S2|S3; put A a=1 @S1; put B b=2 @S1; put C d=3 @S1; put D c=4 @S1; settle; hb S1; settle',
    ['c=4 d=3 …', 'c=4 d=3 …', ''],
  ],
])('each row has the values that its server has applied after %s', async (lines, values) => {
  const { slots } = await after(lines)
  expect(slots.map(({ server }) => server && valueTexts(server, 11, 1).join(' '))).toEqual(values)
})

it.each([
  [1, 'c=3 …'],
  [2, 'a=1 b=2 c=3'],
])('%i lines of seven letters have the values %s', async (lines, values) => {
  const { slots } = await after(
    'put A a=1 @S1; settle; put B b=2 @S1; settle; put C c=3 @S1; settle',
  )
  const server = slots[0]?.server ?? expect.unreachable()
  expect(valueTexts(server, 7, lines).join(' ')).toBe(values)
})

it('a value that is longer than a line leaves the other line to the other values', async () => {
  const puts = ['a=1', 'b=2', 'c=3', 'd=4', 'z=lighthouse'].map(
    (each, i) => `put P${i} ${each} @S1; settle`,
  )
  const { slots } = await after(puts.join('; '))
  const server = slots[0]?.server ?? expect.unreachable()
  expect(valueTexts(server, 11, 2)).toEqual(['b=2', 'c=3', 'd=4', 'z=lighth…', '…'])
})

it('each row has its own lists of voters while they differ', async () => {
  expect(textLengths((await after('hb S1')).world, 11).votersLength).toBe(0)
  const { world, slots } = await after('put A x=1 @S1; settle; joint S1 S1,S2')
  expect(textLengths(world, 11).votersLength).toBe('old S1 S2 S3'.length)
  expect(slots.map(voterTexts)).toEqual([['old S1 S2 S3', 'new S1 S2'], ['S1 S2 S3'], ['S1 S2 S3']])
})

it.each([
  ['', false],
  ['; promote S3; settle', true],
  ['; promote S3; settle; put B x=2 @S1', false],
])('a learner is marked as a new voter until the next entry: "%s" %s', async (lines, isMarked) => {
  const { world } = await after(`put A x=1 @S1; settle; demote S3; settle${lines}`)
  expect(['S2', 'S3'].map((id) => isNewVoter(world, serverId(id)))).toEqual([false, isMarked])
})

it.each([
  ['remove S3; settle', 'S3', 'not a member'],
  ['add S4 as=learner', 'S4', 'joining'],
  [
    'part S1|S2,S3; remove S1; crash S1; restart S1; timeout S2; settle; put B x=2 @S2; settle; add S4 as=learner',
    'S1',
    'not a member',
  ],
  ['add S4 as=learner; settle', 'S4', 'learner'],
])('after "%s", %s is labelled "%s"', async (lines, id, word) => {
  const { world } = await after(`put A x=1 @S1; settle; ${lines}`)
  expect(standingWord(world!, serverId(id), usualSpec.parts)).toBe(word)
})

it('a leader’s tally includes the votes after the majority', async () => {
  expect(serverView((await after('hb S1')).world, serverId('S1'))?.tally).toBe('3 of 3')
})
