import { describe, expect, it, vi } from 'vitest'

import { entriesOf } from '../../core/raft/index'
import { worldHash } from '../../core/world/hash'
import { logOf } from '../../core/world/queries'
import { newWorld } from '../../core/world/new-world'
import { replayFrom } from '../../core/world/replay'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { lessons } from '../../runtime/scenario/testing/scenario-files'
import { openDebugger } from '../debug/open-debugger'
import { played } from '../../deck/testing/played'
import { shownBranch } from '../store/debug-store'
import { inDetail, storyOf } from '../story/story'
import { extendTimeline, newTimeline } from '../story/timeline/timeline'
import { gapsOfStory } from '../testing/completeness'
import { checkStory } from '../testing/false-claims'
import { demos, findDemo } from './demos'
import { makeDemoDeck, type SlideMarks } from './demo-deck'
import { castOfDemo, textOfDemo } from './demo-text'

const sentencesOf = async (name: string) =>
  (await makeDemoDeck(findDemo(name) ?? expect.unreachable())).substeps.map((each) => each.sentence)

it.each(demos)('the story of $name is complete and true', async (demo) => {
  const { run, substeps } = await makeDemoDeck(demo)
  const first = newWorld(run.header)
  const steps = [...replayFrom(first, run)]
  expect(run.moment).toBe(substeps[0]?.event)
  expect(gapsOfStory(first, steps)).toEqual([])
  expect(checkStory(first, steps).falseOnes).toEqual([])
  expect(lessons.map(({ name }) => name.replaceAll(/^.*?\d+-|\.raft$/gu, ''))).toContain(
    demo.lesson,
  )
})

it.each(demos)('the whole run of $name is told in detail', async ({ name }) => {
  expect(await sentencesOf(name)).toMatchSnapshot()
})

describe.each(demos)('the talk $name', (demo) => {
  it('goes from its question to an answer, in at most twelve slides of two lines', async () => {
    const { deck, marks, substeps } = await makeDemoDeck(demo)
    const sentences = deck.slides.map(({ sentence }) => sentence)
    expect(sentences.map((each) => each.endsWith('?'))).toEqual(marks.map((_, i) => i === 0))
    expect(marks[0]?.world.count).toBeLessThan(substeps[0]?.event ?? 0)
    expect(marks.length).toBeLessThanOrEqual(12)
    expect(sentences.filter(({ length }) => length > 130)).toEqual([])
  })

  // Recording fails if an expectation doesn't hold.
  it('holds each sentence against an expectation at its moment', () => {
    const lines = textOfDemo(demo).split('\n')
    const unchecked = lines.filter(
      (line, i) => line.startsWith('say ') && !lines[i - 1]?.startsWith('expect '),
    )
    expect(unchecked).toEqual([])
  })

  it('has each slide at a moment of its own, which its opened run has too', async () => {
    const { run, deck, marks } = await makeDemoDeck(demo)
    const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
    const { branch, beside } = await cluster.open(run)
    const places = marks.map(({ world }, i) => ({
      branch: deck.slides[i]?.point?.run === 1 ? (beside ?? '') : branch,
      world,
    }))
    for (const place of places) {
      const opened = await cluster.worldAt(place.world.count, place.branch)
      expect(worldHash(opened)).toBe(worldHash(place.world))
    }
    expect(new Set(places.map((each) => `${each.branch} ${each.world.count}`)).size).toBe(
      marks.length,
    )
    expect(cluster.state().branches.flatMap(({ divergence }) => divergence ?? [])).toEqual([])
  })
})

it.each(['election', 'split-vote'])('in %s, every timer runs out by itself', async (name) => {
  const demo = findDemo(name) ?? expect.unreachable()
  const { deck } = await makeDemoDeck(demo)
  expect(textOfDemo(demo)).not.toMatch(/^timeout /mu)
  expect(castOfDemo(demo).parts).toContain('timers')
  expect(deck.slides.map(({ sentence }) => sentence).join()).toMatch(/random.*heartbeat/su)
})

it('Figure 8 has the paper’s five panels, with its terms', async () => {
  const { deck, marks } = await makeDemoDeck(findDemo('figure-8') ?? expect.unreachable())
  const logsOf = ({ world }: SlideMarks) =>
    Object.values(world.servers).map((slot) =>
      entriesOf(logOf(slot))
        .map(({ term }) => term)
        .join(''),
    )
  const panels = Object.fromEntries(
    marks.flatMap((slide, i) => {
      const panel = /^\((\w)\)/u.exec(deck.slides[i]?.sentence ?? '')?.[1]
      return panel === undefined ? [] : [[panel, logsOf(slide).join(' ')]]
    }),
  )
  expect(panels).toEqual({
    a: '12 12 1 1 1',
    b: '12 12 1 1 13',
    c: '12 12 12 1 13',
    d: '12 13 13 13 13',
    e: '124 124 124 1 13',
  })
})

it('a leader goes back for the follower whose refusal was told', async () => {
  const { substeps } = await makeDemoDeck(findDemo('leader-crash') ?? expect.unreachable())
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
  const { first, steps } = await played(`cluster S1 S2 S3 S4 S5
crash S5
timeout S1
settle
crash S1
restart S5
timeout S5
settle`)
  const substeps = inDetail(storyOf(steps.reduce(extendTimeline, newTimeline(first))))
  expect(substeps.map(({ sentence }) => sentence)).toContain(
    'No other server has voted for S5 so far: S2 and S3 had already voted for S1.',
  )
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
    const { marks } = await makeDemoDeck(demo)
    for (const { world } of marks) {
      const deadlines = Object.values(world.servers).flatMap(({ server }) =>
        server?.raft.role.type === 'follower' ? [server.raft.role.electionDeadline] : [],
      )
      expect(new Set(deadlines).size).toBe(deadlines.length)
    }
  },
)

it.each(demos)('a write after $name needs no new session, and is executed', async (demo) => {
  const { run } = await makeDemoDeck(demo)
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
  const { substeps } = await makeDemoDeck(findDemo('partition') ?? expect.unreachable())
  const [stepDown, replacement] = substeps.slice(-3)
  expect(replacement?.changesFrom).toBe(stepDown?.event)
})
