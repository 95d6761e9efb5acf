import { describe, expect, it } from 'vitest'

import { paperOptions, serverId } from '../../core/raft/index'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { toldCluster } from '../../runtime/cluster/testing/told-cluster'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { openDebugger } from '../debug/open-debugger'
import { inDetail, storyOf } from './story'
import type { StoryStep } from './story-step'
import { extendTimeline, newTimeline } from './timeline/timeline'

const [S1, S3] = [serverId('S1'), serverId('S3')]
const sentences = (story: readonly StoryStep[]) => story.map(({ sentence }) => sentence)

/** The story of three servers, of which S1 is elected first. */
async function storyOfLines(lines: string): Promise<readonly StoryStep[]> {
  const text = `cluster S1 S2 S3; opt noop=true forward=true; timeout S1; settle; ${lines}`
  const parsed = parseScenario(text.replaceAll('; ', '\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  return storyOf((cluster.state().branches.at(-1) ?? expect.unreachable()).timeline)
}

const told = async (lines: string) => sentences(await storyOfLines(lines))

/** The same with running time. A number lets so many milliseconds pass. */
async function storyOfActs(size: number, seed: number, acts: readonly (Request | number)[]) {
  const servers = Array.from({ length: size }, (_, i) => serverId(`S${i + 1}`))
  const options = { ...paperOptions, sticky: true }
  const run = toldCluster({ ...plainHeader, servers, seed, options })
  const election: Request = { type: 'timeout', server: S1, timer: 'election' }
  for (const act of [election, 400, ...acts]) {
    const end = run.world().at + (typeof act === 'number' ? act * 1000 : 0)
    if (typeof act !== 'number') await run.cluster.request(act)
    while (run.world().at < end) await run.cluster.request({ type: 'step' })
  }
  const steps = run.steps.map(({ step }) => step)
  return storyOf(steps.reduce((all, step) => extendTimeline(all, step), newTimeline(run.first)))
}

describe('the end of a leader', () => {
  it('is told by the sum that replaces its step', async () => {
    const rule = { delayMinMs: 250, delayMaxMs: 350, lossPercent: 0, duplicatePercent: 0 }
    const story = await storyOfActs(7, 2, [
      { type: 'link', which: { type: 'servers' }, rule },
      2500,
    ])
    expect(sentences(story)).toContain('In short: 4 elections. Meanwhile, S1 has stepped down.')
  })

  it('does not repeat a lost election from before the heal', async () => {
    const heal: Request = { type: 'heal', from: null, to: null }
    const story = await storyOfActs(3, 1, [{ type: 'cut', from: S1, to: S3 }, 560, heal, 300])
    expect(sentences(story).filter((each) => each.includes('gets only'))).toHaveLength(1)
    expect(sentences(story)).toContain(
      'The network heals. S1 hears of term 3 from S3, and steps down.',
    )
  })

  it('stays in a caption that is too long, in both grains', async () => {
    const cutOff = 'part S1|S2,S3; conf S1 S1,S2; settle; put A x=1 @S1; settle'
    const story = await storyOfLines(`${cutOff}; timeout S2; settle; heal; hb S2; settle`)
    for (const grain of [story, inDetail(story)])
      expect(sentences(grain).join('\n')).toMatch(/^S1 steps down\. S1 replaces x=1 .* undone\.$/mu)
  })
})

it('a handover keeps its substep when the successor campaigns', async () => {
  const story = await storyOfActs(5, 1, [{ type: 'transfer', server: null, to: S3 }, 300])
  expect(story).toHaveLength(2)
  expect(inDetail(story).slice(4, 6)).toMatchObject([
    { title: 'S1 begins a handover to S3' },
    { title: 'S3 begins term 2' },
  ])
})

describe('a read', () => {
  const missed = 'put A x=1 @S1; drop AE S1>S3; settle'
  const round = 'deliver RI; drop AE S1>S3; deliver AE; deliver AER; deliver RIR'

  it('waits until its follower has applied the leader’s commit index', async () => {
    const story = await told(`${missed}; get B x @S3 mode=readindex; ${round}; hb S1; settle`)
    expect(story).toContain(
      'get x waits. S1 has confirmed that index 2 is committed, but S3 has not applied it yet.',
    )
    expect(story.at(-1)).toMatch(/^S3 has replied with x=1/u)
  })

  it('does not wait at a follower that is up to date', async () => {
    const story = await told('put A x=1 @S1; settle; get B x @S3 mode=readindex; settle')
    expect(story.join()).not.toContain('waits')
  })

  const written = 'part S1,S2|S3; put A x=1 @S1; settle'
  const lost = `${written}; crash S2 erase; restart S2; part S1|S2,S3; timeout S3; settle`
  const otherWrites = ['C', 'D', 'E', 'F', 'G']
    .map((name) => `put ${name} y=1 @S3; settle; `)
    .join('')

  it.each([
    ['through the log', 'get B x @S3'],
    ['with ReadIndex', 'get B x @S3 mode=readindex'],
    ['after writes of another key', `${otherWrites}get B x @S3`],
  ])('that misses a lost write %s is wrong', async (_, read) => {
    expect((await told(`${lost}; ${read}; settle`)).at(-1)).toBe(
      'S3 has replied that x is absent. That is wrong. x=1 was committed and confirmed before the read was sent, but S3’s log lacks it.',
    )
  })

  it('is right if a later write has replaced the lost one', async () => {
    const story = await told(`${lost}; put C x=2 @S3; settle; get B x @S3; settle`)
    expect(story.at(-1)).toBe('S3 has replied with x=2, after the read has gone through the log.')
  })
})

it.each([
  ['part S1|S2,S3; remove S1', 'It reaches neither voter, so it cannot commit that.'],
  ['part S1|S2,S3; remove S3', 'It reaches no other voter, so it cannot commit that.'],
  ['part S1|S2,S3; remove S1; put A x=1 @S1', 'x=1 is in the logs of neither voter.'],
  ['part S1|S2,S3; remove S1; conf S1 S2', 'S1 refuses to make S2 the only voter, because'],
  ['part S1,S2|S3; timeout S3', 'but reaches no other voter. Without a majority, every try fails.'],
  ['crash S2 erase; restart S2', '“Terms and Votes” is broken.'],
])('after %s, the story says: %s', async (lines, words) => {
  expect((await told(`${lines}; settle`)).join('\n')).toContain(words)
})
