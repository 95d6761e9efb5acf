import { describe, expect, it } from 'vitest'

import { createCheckedFold } from '../../core/invariants/checked-fold'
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
import { extendTimeline, newTimeline, withViolation } from './timeline/timeline'

const [S1, S3] = [serverId('S1'), serverId('S3')]
const unsticky: Request = { type: 'setOptions', options: { sticky: false } }
const putAtS1 = (key: string) =>
  ({ type: 'put', key, value: '1', server: S1, mode: null, as: null }) as const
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
    // A command resolves only when it is answered.
    if (typeof act !== 'number' && 'key' in act) void run.ask(act)
    else if (typeof act !== 'number') await run.cluster.request(act)
    while (run.world().at < end) await run.cluster.request({ type: 'step' })
  }
  const steps = run.steps.map(({ step }) => step)
  const fold = createCheckedFold(run.first)
  for (const step of steps) fold.check(step)
  const timeline = steps.reduce((all, step) => extendTimeline(all, step), newTimeline(run.first))
  const [broken] = fold.violations()
  return storyOf(broken ? withViolation(timeline, broken.event, broken.invariant) : timeline)
}

describe('the end of a leader', () => {
  it('is told by the sum that replaces its step', async () => {
    const rule = { delayMinMs: 250, delayMaxMs: 350, lossPercent: 0, duplicatePercent: 0 }
    const story = await storyOfActs(7, 2, [
      { type: 'link', which: { type: 'servers' }, rule },
      2500,
    ])
    expect(sentences(story)).toContain('In this step: 4 elections. Meanwhile, S1 has stepped down.')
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

  const load = Array.from({ length: 20 }, (_, i) => `put P${i} y${i}=1 @S3; `).join('')

  it.each([
    ['through the log', 'get B x @S3'],
    ['with ReadIndex', 'get B x @S3 mode=readindex'],
    ['after writes of another key', `${otherWrites}get B x @S3`],
    ['after a snapshot', `${otherWrites}snapshot S3; get B x @S3`],
    ['under load', `${load}get B x @S3`],
  ])('that misses a lost write %s is wrong', async (_, read) => {
    expect((await told(`${lost}; ${read}; settle`)).at(-1)).toContain(
      'The reply to get x is wrong. B read x as absent after A was told that x=1 is done.',
    )
  })

  it('is not the only answer that can miss a lost write', async () => {
    expect((await told(`${lost}; incr B x @S3; settle; hb S3; settle`)).at(-1)).toBe(
      'The reply to “increment x by 1” is wrong. B’s “increment x by 1” returned 1, although x was already 1 after A’s x=1.',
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
  [
    'crash S1; timeout S2; deliver RV; crash S2; settle; restart S2; timeout S3',
    'S2 was down when its votes came, and term 2 has no winner.',
  ],
  [
    'put A x=1 @S1; hold AE; timeout S2; settle; release',
    'S2 and S3 refuse S1’s copy of x=1, because it is from term 1. S2 and S3 are already in term 2.',
  ],
  [
    'put A x=1 @S1; crash S1; timeout S2; deliver RV; deliver RVR',
    'S2 and S3 refuse S1’s copy of x=1, because it is from term 1',
  ],
  [
    'timeout S2 S3; deliver RV S2>S1; deliver RVR; hold RV S3>S1; drop AE; crash S1 erase; restart S1; release',
    'S2 stops itself, because it leads term 2 and hears that S3 does too.',
  ],
  [
    'part S1,S2|S3; put A x=1 @S1; settle; crash S2 erase; restart S2; part S1|S2,S3; timeout S3; settle; heal; hb S3',
    'S1 stops itself, because S3 tells it to replace the committed entry at index 2.',
  ],
])('after %s, the story says: %s', async (lines, words) => {
  expect((await told(`${lines}; settle`)).join('\n')).toContain(words)
})

it('keeps the stage of a refusal when one more server refuses, so that Next stops once', async () => {
  const late = 'put A x=1 @S1; crash S1; timeout S2; deliver RV; deliver AE S1>S2'
  const one = (await storyOfLines(late)).at(-1)
  const two = (await storyOfLines(`${late}; deliver AE S1>S3`)).at(-1)
  expect(one?.title).toBe('S2 refuses S1’s copy of x=1')
  expect(two).toMatchObject({ title: 'S2 and S3 refuse S1’s copy of x=1', stage: one?.stage })
})

it('tells the timeout of a candidate once, although a freeze interrupts its election', async () => {
  const acts = (['timeout', 'freeze', 50, 'thaw', 50] as const).map((type): Request | number => {
    if (type === 'timeout') return { type, server: S3, timer: 'election' }
    return typeof type === 'number' ? type : { type, server: S3 }
  })
  const story = sentences(await storyOfActs(3, 1, [unsticky, ...acts]))
  expect(story.filter((each) => each.includes('S3 times out'))).toHaveLength(1)
  expect(story).toContain('S1 hears of term 2 from S3, and steps down.')
  expect(story).toContain('S3 wins term 2 with 2 of 3 votes.')
})

describe('without the majority for elections', () => {
  const ruleOff: Request = { type: 'setRule', rule: 'majorityElects', isOn: false }

  it('a candidate that is alone does not fail for lack of a majority', async () => {
    const story = await storyOfActs(5, 1, [ruleOff, { type: 'partition', groups: [[S3]] }, 600])
    expect(story.at(-1)?.sentence).toContain('That is too few even with the rule off')
  })

  it.each([
    ['the commit of a write', [putAtS1('x'), 300], 'put y=1 goes to S1, and is committed'],
    ['the session of a write', [], 'put y=1 waits for a session'],
  ])('%s stands above the violation that it causes', async (_, before, cause) => {
    const cutOff: Request = { type: 'partition', groups: [[S3, serverId('S4')]] }
    const story = await storyOfActs(5, 1, [...before, ruleOff, cutOff, 1500, putAtS1('y'), 600])
    expect(story.map(({ title }) => title).join('; ')).toContain(
      `${cause}; Leader Completeness is broken`,
    )
  })
})

it('a value cannot reverse the words after it', async () => {
  const put = { ...putAtS1('x'), value: 'a\u202Eb' }
  expect((await storyOfActs(3, 1, [put, 300])).at(-1)?.title).toBe(
    'put x=a\\u202eb goes to S1, and is committed',
  )
})
