import { expect, it, vi } from 'vitest'

import { newWorld } from '../../core/world/new-world'
import { replayFrom } from '../../core/world/replay'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { lessons } from '../../runtime/scenario/testing/scenario-files'
import { openDebugger } from '../debug/open-debugger'
import { shownBranch } from '../store/debug-store'
import { gapsOfStory } from '../testing/completeness'
import { checkStory } from '../testing/false-claims'
import { demos, findDemo } from './demos'
import { recordDemo } from './record-demo'

const sentencesOf = async (name: string) =>
  (await recordDemo(findDemo(name) ?? expect.unreachable())).substeps.map((each) => each.sentence)

it.each(demos)('the story of $name is complete and true', async (demo) => {
  const { run, substeps } = await recordDemo(demo)
  const first = newWorld(run.header)
  const steps = [...replayFrom(first, run)]
  expect(run.moment).toBe(substeps[0]?.event)
  expect(gapsOfStory(first, steps)).toEqual([])
  expect(checkStory(first, steps).falseOnes).toEqual([])
  expect(lessons.map(({ name }) => name.replaceAll(/^.*?\d+-|\.raft$/gu, ''))).toContain(
    demo.lesson,
  )
})

it.each(demos)('the demo $name answers its question', async ({ name }) => {
  expect(await sentencesOf(name)).toMatchSnapshot()
})

it('a leader goes back for the follower whose refusal was told', async () => {
  const { substeps } = await recordDemo(findDemo('leader-crash') ?? expect.unreachable())
  const refusal = substeps.findIndex(({ title }) => title.includes('refuses S2'))
  const [refuses = '', goesBack] = substeps.slice(refusal).map(({ sentence }) => sentence)
  expect(goesBack).toContain(/S[1-9]/u.exec(refuses)?.[0])
  expect([refuses, goesBack]).toMatchInlineSnapshot(`
    [
      "S4 refuses S2’s message, because its log ends at index 1, and the message continues after index 2.",
      "S2 goes back in its log. It now sends S4 the entries from index 2 on.",
    ]
  `)
})

it('answers without any vote do not suggest that some server has voted', async () => {
  const refusals = (await sentencesOf('figure-8')).filter((each) => /S5.*S2 and S3.*S1/u.test(each))
  expect(refusals).toMatchInlineSnapshot(`
    [
      "No other server has voted for S5 so far: S2 and S3 had already voted for S1.",
    ]
  `)
})

it('a heal opens into the moments by which the logs are repaired', async () => {
  const said = (await sentencesOf('partition')).slice(-5)
  expect(said).toHaveLength(5)
  expect(said).toMatchInlineSnapshot(`
    [
      "The network heals. No link is cut any more.",
      "S3 sends its entries to S1 and S2, which have a different entry at index 2.",
      "S1 hears of term 2 from S3, and steps down. At once, the end of its log is replaced.",
      "S1 and S2 replace x=2 with the leader’s entries. It was never committed, so no promise is broken.",
      "S1 and S2 tell S3 that their logs now match the leader’s up to index 2.",
    ]
  `)
})

it('a write that a crash interrupts tells once who has stored it', async () => {
  const said = (await sentencesOf('leader-crash')).filter((each) => /x=2 on disk/u.test(each))
  expect(said).toHaveLength(1)
  expect(said).toMatchInlineSnapshot(`
    [
      "S2 and S3 have x=2 on disk, and tell S1 so.",
    ]
  `)
})

it('a write that begins before an earlier step has ended is told from its beginning', async () => {
  const told = (await sentencesOf('leader-crash')).filter((each) => each.includes('y=3'))
  expect(told).toMatchInlineSnapshot(`
    [
      "S2 appends y=3 to its own log, and begins to copy it to the followers.",
      "S3, S4 and S5 have y=3 on disk, and tell S2 so.",
      "S2 stores y=3 on 4 of 5 servers. A majority is enough, so it is committed.",
    ]
  `)
})

it.each(demos)(
  'after a takeover in $name, the followers do not time out together',
  async (demo) => {
    const { substeps, worldAt } = await recordDemo(demo)
    for (const { event } of substeps) {
      const deadlines = Object.values(worldAt(event).servers).flatMap(({ server }) =>
        server?.raft.role.type === 'follower' ? [server.raft.role.electionDeadline] : [],
      )
      expect(new Set(deadlines).size).toBe(deadlines.length)
    }
  },
)

it.each(demos)('a write after $name needs no new session, and is executed', async (demo) => {
  const { run } = await recordDemo(demo)
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await cluster.open(run)
  await cluster.move('end')
  await cluster.fork()
  const put = { type: 'put', key: 'z', value: '9', server: null, mode: null, as: null } as const
  const answer = vi.fn()
  void cluster.request(put).then(answer)
  for (let left = 2000; left > 0 && answer.mock.calls.length === 0; left--)
    await cluster.request({ type: 'step' })
  expect(answer.mock.calls).toMatchObject([[{ type: 'done', reply: { type: 'ok' } }]])
  const { id, length } = shownBranch(cluster.state())
  const { clients } = await cluster.worldAt(length, id)
  expect(Object.values(clients)).toMatchObject([{ lastSession: 0 }])
})

it('a replacement marks the entry that the old leader has lost while it stepped down', async () => {
  const { substeps } = await recordDemo(findDemo('partition') ?? expect.unreachable())
  const [stepDown, replacement] = substeps.slice(-3)
  expect(replacement?.changesFrom).toBe(stepDown?.event)
})
