import { describe, expect, it } from 'vitest'

import { defaultRaftOptions, paperOptions, serverId } from '../../core/raft/index'
import { clientId } from '../../core/server/messages'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { openDebugger } from '../debug/open-debugger'
import { rangeOf } from '../sharing/step-range'
import {
  add,
  crashFollower,
  crashLeader,
  cutOffTwo,
  follower,
  leader,
  put,
  read,
  restart,
  runOf,
} from '../testing/acted-run'
import { linkedRun } from '../testing/linked-run'
import { inDetail, isPartOf, storyOf } from './story'
import type { StoryStep } from './story-step'

const sentences = (story: readonly StoryStep[]) => story.map(({ sentence }) => sentence)

/** The story after S1's election. */
async function storyAfter(
  lines: string,
  options = 'noop=true',
  size = 5,
): Promise<readonly StoryStep[]> {
  const servers = Array.from({ length: size }, (_, i) => `S${i + 1}`).join(' ')
  const text = `cluster ${servers}; opt ${options}; ready; timeout S1; settle; ${lines}`
  const parsed = parseScenario(text.replaceAll('; ', '\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  return storyOf((cluster.state().branches.at(-1) ?? expect.unreachable()).timeline).slice(1)
}

const told = async (lines: string, options?: string) => sentences(await storyAfter(lines, options))

it('a message to a crashed server is dropped without a step', async () => {
  expect(await told('crash S5; hb S1; drop AE S1>S5; settle')).toHaveLength(1)
})

it('a dropped copy is named, and so is its second sending', async () => {
  const story = await told('put A x=1 @S1; drop AE S1>S5; settle; hb S1; settle')
  expect(story[1]).toMatchInlineSnapshot(`"S1’s copy of x=1 for S5 is dropped. It never arrives."`)
  expect(story.at(-1)).toMatchInlineSnapshot(`"S5 catches up: S1 sends it x=1, which it lacked."`)
})

it('a candidate that crashes during its write loses its term, and asks no more', async () => {
  const story = await told('crash S1; opt disk=hand; timeout S4; crash S4; timeout S2')
  expect(story.slice(-2)).toHaveLength(2)
  expect(story.slice(-2)).toMatchInlineSnapshot(`
    [
      "S4 crashes. It was still writing term 2 to its disk. 3 of 5 servers still run, which is a majority.",
      "S2 times out and asks for votes in term 2.",
    ]
  `)
})

it('a candidate that has crashed does not ask together with the next one', async () => {
  const story = inDetail(await storyAfter('crash S1; timeout S4; crash S4; timeout S2'))
  expect(sentences(story).at(-1)).toMatchInlineSnapshot(
    `"S2 times out. It begins term 2, and votes for itself. S2 asks the other servers for their votes."`,
  )
})

it('a command for a certain server that has waited for its session is no retry', async () => {
  const { story } = await runOf([(world) => ({ ...put('1')(world), server: leader(world) })])
  expect(sentences(inDetail(story))).toMatchInlineSnapshot(`
    [
      "S4 times out. It begins term 1, and votes for itself.",
      "S4 asks the other servers for their votes.",
      "S1, S2, S3 and S5 vote for S4, because they have given no other vote in this term and their logs are not newer.",
      "S4 has 3 of 5 votes. That is a majority, so it leads term 1.",
      "S4 appends x=1 to its own log, and begins to copy it to the followers.",
      "S1, S2, S3 and S5 have x=1 on disk, and tell S4 so.",
      "S4 now knows that a majority has stored x=1, so it commits the entry and applies it.",
      "The next messages tell the followers that x=1 is committed. The client has its reply.",
    ]
  `)
  expect(sentences(inDetail(story)).join(' ')).not.toContain('again')
})

it('a read that waits shows in detail how its leader asks the followers', async () => {
  let server = serverId('S1')
  const cutOff = (world: World) => {
    server = leader(world)
    return cutOffTwo(world)
  }
  const { story } = await runOf([put('1'), cutOff, (world) => ({ ...read(world), server })])
  expect(sentences(inDetail(story))).toMatchSnapshot()
})

it('a server catches up with the write that waits for it', async () => {
  const waiting = 'crash S3; crash S4; crash S5; put A x=1 @S1; settle'
  const story = await told(`${waiting}; restart S3; hb S1; settle`)
  expect(story.slice(-2)).toHaveLength(2)
  expect(story.slice(-2)).toMatchInlineSnapshot(`
    [
      "S3 catches up: S1 sends it x=1, which it lacked.",
      "S1 stores x=1 on 3 of 5 servers, so it is committed.",
    ]
  `)
})

it('a vote for a shorter log is explained by the term in which that log ends', async () => {
  const longer = 'put A x=1 @S1; put B x=2 @S1; deliver AE S1>S2; drop *; crash S1'
  const later = 'timeout S5; deliver RV; deliver RVR; drop *; crash S5; restart S5; timeout S5'
  const story = inDetail(await storyAfter(`${longer}; ${later}; settle`))
  const said = sentences(story).filter((each) => each.includes('vote for S5'))
  expect(said).toHaveLength(2)
  expect(said).toMatchInlineSnapshot(`
    [
      "S3 and S4 vote for S5. Not every server gives its vote: S2 had a newer log.",
      "S2, S3 and S4 vote for S5, whose log is newer because it ends in a later term.",
    ]
  `)
})

it('a write that waits at a replaced leader is no part of catching up', async () => {
  const replaced = 'put A x=1 @S1; settle; timeout S2; settle; restart S5'
  const withNew = await told(`crash S5; part S1|S2,S3,S4,S5; ${replaced}; hb S2; settle`)
  expect(withNew.at(-1)).toMatchInlineSnapshot(`"S5 catches up: it now follows S2 in term 2."`)
  const lines = `crash S5; part S1,S5|S2,S3,S4; ${replaced}; hb S1; settle; hb S1; settle`
  expect((await told(lines, 'noop=false')).at(-1)).toMatch(/^S5 restarts/u)
})

const waitsAlone = 'part S1|S2,S3,S4,S5; put A x=1 @S1; put C x=2 @S1; settle'
const nextLeaders = 'timeout S2; settle; put B y=2 @S2; settle; hb S2; settle; timeout S3; settle'
it.each([
  { name: 'has not waited', lines: 'cut S4>S5; put A x=1 @S1; heal; settle' },
  { name: 'is lost with its leader', lines: `${waitsAlone}; crash S1; heal; ${nextLeaders}` },
  { name: 'is lost after the heal', lines: `${waitsAlone}; heal; crash S1; ${nextLeaders}` },
])('no server catches up with a write that $name', async ({ lines }) => {
  for (const options of ['noop=true', 'noop=false']) {
    const story = (await told(lines, options)).join(' ')
    expect(story).toMatchSnapshot()
    expect(story).not.toMatch(/catch(es)? up/u)
  }
})

describe('a change of members', () => {
  it('is only in a log until it is committed', async () => {
    const said = await told('remove S4; part S1|S2,S3,S4,S5; settle')
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "S1 has the removal of S4 in its log. That is not committed yet.",
        "A partition splits the network. S1 still leads, but reaches no other voter.",
      ]
    `)
  })

  it('does not end joint consensus before its last entry is committed', async () => {
    const story = await storyAfter('joint S1 S1,S2,S3; deliver AE; deliver AER; drop AE')
    expect(story.map(({ title }) => title)[0]).toMatchInlineSnapshot(
      `"Joint consensus is committed by both majorities; S1 appends the end of joint consensus"`,
    )
    expect(story[0]?.sentence).toMatchInlineSnapshot(
      `"Joint consensus is committed by both majorities. S1 has the end of joint consensus in its log. That is not committed yet."`,
    )
  })

  it('begins joint consensus at its append, and leaves it at its commit', async () => {
    const story = await storyAfter('joint S1 S1,S2,S3; settle')
    expect(sentences(inDetail(story))[0]).toMatchInlineSnapshot(
      `"S1 appends the change to S1, S2 and S3 to its log. Joint consensus begins at once. A decision needs 3 of the old 5 and 2 of the new 3."`,
    )
    expect(story[0]?.sentence).toMatchInlineSnapshot(
      `"Joint consensus is committed by both majorities, at least 3 of the old 5 and 2 of the new 3. A later entry ends it, and leaves S1, S2 and S3 as the voters."`,
    )
  })

  it('begins joint consensus also if the user acts before its commit', async () => {
    expect((await told('joint S1 S1,S2,S3; put A x=1 @S1; settle'))[0]).toMatchInlineSnapshot(
      `"S1 has the change to S1, S2 and S3 in its log. That is not committed yet. Joint consensus begins at once. A decision needs 3 of the old 5 and 2 of the new 3."`,
    )
  })

  it('is told when it is refused', async () => {
    expect(await told('remove S4; remove S5')).toMatchInlineSnapshot(`
      [
        "S1 has the removal of S4 in its log. That is not committed yet.",
        "S1 refuses to remove S5, because the last change is still under way.",
      ]
    `)
  })

  it('is named if a candidate has missed it', async () => {
    const changed = 'part S3|S1,S2,S4,S5; remove S4; settle; remove S5; settle'
    expect((await told(`${changed}; timeout S3`)).at(-1)).toMatchInlineSnapshot(
      `"S3 has asked for votes, but reaches no other voter. Without a majority, every try fails. S3 still counts S1, S2, S3, S4 and S5 as the voters."`,
    )
  })
})

describe('a retry', () => {
  it('at a new leader is executed once', async () => {
    const first = 'incr c.a n @S1; deliver AE; crash S1; timeout S2; settle'
    expect((await told(`${first}; incr c.b n @S2 seq=1; settle`)).at(-1)).toMatchInlineSnapshot(
      `"The client has sent “increment n by 1” again. S2 knows it from the client’s session, and does not execute it again."`,
    )
  })

  it('by hand is told once while its command waits, and is no load', async () => {
    const tries = Array.from({ length: 10 }, (_, i) => `put c.${i} x=1 @S1 seq=1; settle`)
    const story = await storyAfter(`part S1|S2,S3,S4,S5; ${tries.join('; ')}`)
    expect(story.map(({ kind }) => kind)).toEqual(['fault', 'command', 'command'])
  })

  it('is not counted as a write of its own', async () => {
    const rule = { delayMinMs: 10, delayMaxMs: 12, lossPercent: 0, duplicatePercent: 100 }
    const twice = (): Request => ({ type: 'link', which: { type: 'clients' }, rule })
    const { story } = await runOf([
      put('0'),
      twice,
      ...Array.from({ length: 8 }, (_, i) => put(`${i}`)),
    ])
    expect(story.at(-1)?.title).toMatchInlineSnapshot(`"8 writes committed"`)
  })

  it('names the lost reply, and opens into its substeps', async () => {
    const cutReplies = (world: World): Request => {
      return { type: 'cut', from: leader(world), to: clientId(Object.keys(world.clients)[0] ?? '') }
    }
    const { story } = await runOf([put('1'), cutReplies, put('2')])
    expect(sentences(inDetail(story)).slice(-5)).toHaveLength(5)
    expect(sentences(inDetail(story)).slice(-5)).toMatchInlineSnapshot(`
      [
        "The client has no result, so it sends put x=2 again, to S2.",
        "S2 does not lead, so it tells the client to send put x=2 to S4.",
        "S4 gets x=2 once more, and appends it again. A leader does not look for repeats when it appends.",
        "The reply was lost, so the client has sent x=2 again. S4 knows it from the client’s session, and does not execute it again.",
        "The client has no result, so it sends put x=2 again, to S1.",
      ]
    `)
  })
})

describe('an entry of an earlier term', () => {
  const inherited = 'put A x=1 @S1; deliver AE S1>S2; drop *; crash S1; timeout S2; settle'

  it('may not be committed on a majority', async () => {
    expect((await told(`${inherited}; hb S2; settle`, 'noop=false')).at(-1)).toMatchInlineSnapshot(
      `"x=1 is in the logs of all 5 servers, but is from an earlier term. So S2 may commit it only together with an entry of its own term."`,
    )
  })

  it('waits at a new leader that has not heard of its commit, unless a no-op follows', async () => {
    const lines = 'put A x=1 @S1; settle; crash S1; timeout S2; settle; hb S2; settle'
    expect((await told(lines, 'noop=false')).at(-1)).toMatchInlineSnapshot(
      `"x=1 is committed, but S2 does not know that. It is from an earlier term, so S2 must first commit an entry of its own term."`,
    )
    expect((await told(lines)).at(-1)).toMatchInlineSnapshot(
      `"S2 times out, asks for votes and wins term 2 with 3 of 5 votes."`,
    )
  })

  it('is not told as correctly committed if the rule is off', async () => {
    expect(await told(`${inherited}; hb S2; settle`, 'noop=false commitOnlyOwnTerm=false'))
      .toMatchInlineSnapshot(`
        [
          "x=1 is in the logs of 2 of 5 servers. It is committed once S1 knows that a majority has it on disk.",
          "4 messages are dropped. They never arrive.",
          "The leader S1 crashes. 4 of 5 servers still run, which is a majority.",
          "S2 times out, asks for votes and wins term 2 with 3 of 5 votes.",
          "S3, S4 and S5 catch up: S2 sends them the entries that they lacked.",
          "x=1 is in the logs of all 5 servers. S2 commits it, although it is from an earlier term. The rule against that is off.",
        ]
      `)
  })

  it('makes a read wait, although the client first asked a crashed server', async () => {
    const { story } = await runOf([put('1'), crashLeader, read], 1, {
      ...paperOptions,
      noop: false,
    })
    expect(story.at(-1)?.sentence).toMatchInlineSnapshot(
      `"S3 holds get x until it has committed an entry of its own term. Only then does it know what is committed."`,
    )
  })
})

describe('a read', () => {
  const options = 'noop=true forward=true'

  it('at a follower keeps the step in which it waits', async () => {
    const waits = 'crash S3; crash S4; crash S5; get A x @S2 mode=readindex; settle'
    const said = (await told(`${waits}; restart S3; hb S1; settle`, options)).slice(1, 3)
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "To answer get x, S2 asks S1, which cannot exchange messages with a majority. This kind of read waits for one.",
        "S3 restarts as a follower, with the term and the log from its disk.",
      ]
    `)
  })

  it('is not refused for a lost leadership by a server that never led', async () => {
    const replaced = 'part S1,S2|S3,S4,S5; timeout S3; settle; get A x @S2 mode=readindex; settle'
    expect(await told(`${replaced}; heal; hb S1; settle; hb S3; settle`, options))
      .toMatchInlineSnapshot(`
        [
          "A partition splits the network. S1 still leads, but reaches only S2.",
          "S3 times out, asks for votes and wins term 2 with 3 of 5 votes. S1 does not know, and still acts as leader.",
          "To answer get x, S2 asks S1, which cannot exchange messages with a majority. This kind of read waits for one.",
          "The network heals. S1 hears of term 2 from S3, and steps down.",
          "S2 has refused get x, because it had forwarded the read to S1, and got no confirmation.",
        ]
      `)
  })

  it('is refused for a lost leadership, although a retry is forwarded before the refusal arrives', async () => {
    const { story } = await linkedRun('retry-crosses-refusal')
    const said = sentences(story).filter((each) =>
      each.includes('S3 has refused an earlier try of get x'),
    )
    expect(said).toHaveLength(1)
    expect(said).toMatchInlineSnapshot(`
      [
        "S3 has refused an earlier try of get x, because it had lost its leadership.",
      ]
    `)
  })

  it('is called stale if a newer value was committed before it', async () => {
    const behind =
      'put A x=1 @S1; settle; hb S1; settle; part S5|S1,S2,S3,S4; put B x=2 @S1; settle'
    expect((await told(`${behind}; get C x @S5 mode=local`)).at(-1)).toMatchInlineSnapshot(
      `"S5 has replied with x=1, from its own memory. That is stale. x=2 was committed before the read was sent."`,
    )
  })
})

it('a win names the leader that it ends, beside one that does not know', async () => {
  expect(
    (await told('part S1,S2|S3,S4,S5; timeout S5; settle; timeout S3; settle')).at(-1),
  ).toMatchInlineSnapshot(
    `"S3 times out, asks for votes and wins term 3 with 3 of 5 votes. S5 has stepped down. S1 does not know, and still acts as leader."`,
  )
})

it('a stale read says so if the write that it misses had no reply yet', async () => {
  const cutReplies = (world: World): Request => {
    return { type: 'cut', from: leader(world), to: clientId(Object.keys(world.clients)[0] ?? '') }
  }
  let server = serverId('S1')
  const cutOffFollower = (world: World): Request => {
    server = serverId(leader(world) === 'S5' ? 'S4' : 'S5')
    return { type: 'partition', groups: [[server]] }
  }
  const readThere = (world: World) => ({ ...read(world), server, mode: 'local' }) as Request
  const acts = [put('1'), cutOffFollower, cutReplies, put('2'), readThere]
  expect(sentences((await runOf(acts, 1, defaultRaftOptions)).story)).toMatchInlineSnapshot(`
    [
      "S4 times out, asks for votes and wins term 1 with 3 of 5 votes.",
      "S4 stores x=1 on all 5 servers. A majority is enough, so it is committed.",
      "A partition splits the network. S4 still leads and reaches a majority, but not S5.",
      "S5 has asked for pre-votes, but reaches no other voter. Without a majority, it does not raise its term.",
      "The link S4 → C1 is cut. S4 still leads and reaches a majority, but not S5.",
      "S4 stores x=2 on 4 of 5 servers. A majority is enough, so it is committed.",
      "The reply was lost, so the client has sent x=2 again. S4 knows it from the client’s session, and does not execute it again.",
      "S5 has replied with x=1, from its own memory. That is stale. x=2 was committed before the read was sent, but had no reply yet.",
    ]
  `)
})

it('a stale read does not take an earlier write of its value for the one that it misses', async () => {
  const lost = 'part S1,S2,S3,S4|S5; put A x=2 @S1; deliver AE; crash S1; timeout S2; settle'
  const later = 'put B x=3 @S2; settle; put C x=2 @S2; settle; put D y=1 @S2; settle'
  expect((await told(`${lost}; ${later}; get E x @S5 mode=local`)).at(-1)).toMatchInlineSnapshot(
    `"S5 has replied that x is absent, from its own memory. That is stale. x=2 was committed before the read was sent."`,
  )
})

it('a win names its rival beside the leader that it ends', async () => {
  expect((await told('timeout S2; timeout S3; settle')).at(-1)).toMatchInlineSnapshot(
    `"S2 times out, asks for votes and wins term 2 with 3 of 5 votes. S3 also tried. S1 has stepped down."`,
  )
})

it('a step-down stays in the sentence of the replacement at its moment', async () => {
  const apart = 'part S1|S2,S3,S4,S5; put A x=1 @S1; timeout S3; settle'
  expect((await told(`${apart}; heal; hb S3; settle`)).at(-1)).toMatchInlineSnapshot(
    `"S1 steps down. S1 replaces x=1 with the leader’s entries. It was never committed, so no promise is broken."`,
  )
})

describe('elections that fail', () => {
  it('say that answers come too late, and that the leader has stepped down', async () => {
    const rule = { delayMinMs: 250, delayMaxMs: 300, lossPercent: 0, duplicatePercent: 0 }
    const slow = (): Request => ({ type: 'link', which: { type: 'servers' }, rule })
    const wait = (): Request => ({ type: 'step' })
    const text = sentences((await runOf([slow, wait, wait])).story).join('\n')
    expect(text).toMatchInlineSnapshot(`
      "S4 times out, asks for votes and wins term 1 with 3 of 5 votes.
      Messages between servers now take 250 to 300 ms, and none is lost at random.
      The votes split, so term 2 has no winner. S1, S2, S3 and S5 ask for votes in term 3.
      S4 hears of term 2 from S2, and steps down.
      Terms 2 to 4 have no winner yet. Answers arrive too late, when their term is over. S2 asks for votes in term 5.
      In this step: 7 elections.
      S5 times out and asks for votes in term 9. Term 9 is out of date, because term 10 has begun.
      Terms 2 to 10 have no winner yet. Answers arrive too late, when their term is over. S2 asks for votes in term 11.
      S3 and S5 time out and ask for votes in term 10. Term 10 is out of date, because term 11 has begun.
      Terms 2 to 12 have no winner yet. Answers arrive too late, when their term is over. S2 asks for votes in term 13."
    `)
  })

  it('stay before the step-down that their late request causes', async () => {
    const late = 'wait 400; timeout S2; wait 400; timeout S2; deliver RV S2>S1 nth=1'
    const story = await storyAfter(`${late}; settle`)
    expect(story.map(({ title }) => title)).toHaveLength(3)
    expect(story.map(({ title }) => title)).toMatchInlineSnapshot(`
      [
        "S2 asks for votes in term 3",
        "S1 steps down",
        "S2 wins term 3 with 3 of 5 votes",
      ]
    `)
  })

  const raised = 'part S2|S1,S3,S4,S5; timeout S2; timeout S2; timeout S2; settle; heal'

  it('keep the step of a candidate whose term is out of date', async () => {
    const story = await storyAfter(`${raised}; crash S1; timeout S5; settle; timeout S2; settle`)
    expect(story.at(-2)?.title).toMatchInlineSnapshot(`"S5 asks for votes in term 2"`)
    expect(sentences(inDetail(story))).toMatchSnapshot()
  })

  it.each([
    `${raised}; crash S1; timeout S5; deliver RV; timeout S2`,
    'timeout S5; deliver RV; timeout S2',
  ])('count the votes of a candidate that still wins: %s', async (lines) => {
    const story = await storyAfter(`${lines}; deliver RVR S3>S5; deliver RVR S4>S5`)
    expect(story.at(-1)?.title).toMatchInlineSnapshot(`"S5 wins term 2 with 3 of 5 votes"`)
    const table = story.flatMap(({ votes = [] }) => votes).findLast(({ term }) => term === 2)
    expect(table?.rows.find(({ voter }) => voter === 'S3')?.answers).toEqual([
      { type: 'yes', text: 'yes' },
    ])
  })

  it.each([
    'timeout S2; timeout S2; settle',
    'timeout S2; deliver RV; timeout S3; deliver RVR; settle',
    'timeout S2; crash S5; settle',
  ])(
    'have the same votes in each table of a term, and no winner among the losers: %s',
    async (lines) => {
      const story = await storyAfter(`crash S1; ${lines}`)
      const tables = story.flatMap(({ votes = [] }) => votes).filter(({ term }) => term === 2)
      expect(tables.length).toBeGreaterThan(1)
      for (const { rows } of tables)
        expect(rows.find(({ voter }) => voter === 'S4')?.answers[0]?.type).toBe('yes')
      const isWon = story.some(({ title }) => title.startsWith('S2 wins term 2'))
      expect(tables.map(({ losers }) => losers.length)).toEqual(tables.map(() => (isWon ? 0 : 1)))
    },
  )

  it('do not call a vote late that may still be counted', async () => {
    const [first] = await storyAfter('timeout S5; deliver RV; timeout S2')
    expect(first?.votes?.[0]?.losers[0]).toMatchInlineSnapshot(
      `"In term 2, S5 got 1 of 5: S1, S2, S3 and S4 said yes, but their votes are not counted."`,
    )
  })

  it.each([
    ['timeout S5; deliver RV', 'drop RVR S1>S5'],
    [
      'crash S3; timeout S5; timeout S4; deliver RV S5>S1; deliver RV S4>S2; deliver RV',
      'deliver RVR',
    ],
  ])('keep their substeps when a later term has begun: %s', async (lines, later) => {
    const story = inDetail(await storyAfter(`${lines}; timeout S2; ${later}`))
    expect(story.map(({ title }) => title)).toMatchSnapshot()
  })

  it.each(['timeout S3', 'timeout S2', 'timeout S3; timeout S4'])(
    'keep their step and their substeps after a timeout by hand: %s',
    async (lines) => {
      const begun = 'crash S1; timeout S2; deliver RV'
      const [before, after] = [
        await storyAfter(begun),
        await storyAfter(`${begun}; ${lines}; settle`),
      ]
      expect(sentences(after).slice(0, before.length)).toEqual(sentences(before))
      const substeps = sentences(inDetail(before))
      expect(sentences(inDetail(after)).slice(0, substeps.length)).toEqual(substeps)
    },
  )

  it('tell a candidacy in a lower term while a higher one is open', async () => {
    const higher = 'crash S1; timeout S2; drop RV; timeout S2'
    const story = await storyAfter(`${higher}; wait 400; timeout S3; deliver RV S3>S4`)
    expect(story.slice(-2).map(({ title }) => title)).toHaveLength(2)
    expect(story.slice(-2).map(({ title }) => title)).toMatchInlineSnapshot(`
      [
        "S2 asks for votes in term 3",
        "S3 asks for votes in term 2",
      ]
    `)
    for (const steps of [story, inDetail(story)]) expect(sentences(steps)).toMatchSnapshot()
  })

  it('tell a later term before the win of an earlier one, which it then ends', async () => {
    const both = 'crash S1; timeout S2; deliver RV; wait 400; timeout S5'
    const story = await storyAfter(`${both}; deliver RVR; deliver RV S5>S2`)
    expect(story.slice(-3).map(({ title }) => title)).toHaveLength(3)
    expect(story.slice(-3).map(({ title }) => title)).toMatchInlineSnapshot(`
      [
        "S5 asks for votes in term 3",
        "S2 wins term 2 with 3 of 5 votes",
        "S2 steps down",
      ]
    `)
  })

  it('say so if the voters answer for a term that is out of date', async () => {
    const story = await storyAfter('crash S1; timeout S2; timeout S2; settle')
    const said = sentences(inDetail(story)).filter((each) => each.includes('vote for S2'))
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "S3, S4 and S5 vote for S2, because they have given no other vote in this term and their logs are not newer. Term 2 is out of date, because term 3 has begun.",
        "S3, S4 and S5 vote for S2, because they have given no other vote in this term and their logs are not newer.",
      ]
    `)
  })

  it('are not out of date because of a candidate that is cut off', async () => {
    const alone = 'part S5|S1,S2,S3,S4; timeout S5; wait 400; timeout S5'
    const story = await storyAfter(`${alone}; crash S1; timeout S2; settle`)
    expect(story.at(-1)?.title).toMatchInlineSnapshot(`"S2 wins term 2 with 3 of 5 votes"`)
    expect(sentences(inDetail(story)).join(' ')).not.toContain('out of date')
  })

  it('tell a rival that is timed out by hand after the first answer', async () => {
    const story = await storyAfter('timeout S2; deliver RV S2>S1; timeout S3; settle')
    expect(sentences(inDetail(story))).toMatchInlineSnapshot(`
      [
        "S2 times out. It begins term 2, and votes for itself.",
        "S2 asks the other servers for their votes.",
        "S1 votes for S2, because it has given no other vote in this term and its log is not newer. S1 steps down, because the candidate’s term is newer.",
        "S3 times out. It begins term 2, and votes for itself.",
        "S3 asks the other servers for their votes.",
        "S4 and S5 vote for S2. Each server has one vote in a term.",
        "S2 has 3 of 5 votes. That is a majority, so it leads term 2. S1 has stepped down. A rival gives up when it hears from S2.",
      ]
    `)
  })

  it('do not give up a term whose candidate may still win', async () => {
    const story = await storyAfter('crash S1; timeout S2; deliver RV; timeout S3')
    for (const steps of [story, inDetail(story)]) expect(steps.at(-1)?.sentence).toMatchSnapshot()
  })

  it('do not blame the late answers of one term for several', async () => {
    const late = 'crash S1; timeout S2; deliver RV; timeout S2; deliver RVR'
    expect(
      (await told(`${late}; drop RV; timeout S2; drop RV; timeout S2`)).at(-1),
    ).toMatchInlineSnapshot(
      `"Terms 2 to 4 have no winner. Requests or votes are lost. S2 asks for votes in term 5."`,
    )
  })

  it.each([
    'put A x=1 @S1; deliver AE S1>S2; drop AE; crash S1; restart S1; timeout S5; deliver RV; timeout S2',
    'put A x=1 @S1; deliver AE S1>S2; drop AE; crash S1; restart S1; crash S4; timeout S5; deliver RV; timeout S2',
    'crash S1; timeout S2; drop RV; timeout S2; deliver RV; timeout S3',
    'crash S1; timeout S2; deliver RV; timeout S2; deliver RVR; settle',
  ])('say what is known of earlier terms: %s', async (lines) => {
    expect((await told(lines)).at(-1)).toMatchSnapshot()
  })

  it('do not take their reason from another term', async () => {
    const late = 'timeout S5; deliver RV S5>S3; deliver RV S5>S4; timeout S2; deliver RV S2>S5'
    expect(
      (await told(`${raised}; crash S1; ${late}; deliver RVR; timeout S5`)).at(-1),
    ).toMatchInlineSnapshot(`"Term 5 has no winner yet. S5 asks for votes in term 6."`)
  })

  it('name the refusal of a pre-vote, and stay in their place', async () => {
    const cut = 'hb S1; settle; crash S5; cut S1>S3 S1>S4; timeout S3; settle; timeout S3'
    expect(
      (await told(`${cut}; settle; crash S1`, 'prevote=true sticky=true')).at(-2),
    ).toMatchInlineSnapshot(
      `"S3 times out and asks for pre-votes for term 2. S2 and S4 had heard from S1 too recently to vote."`,
    )
  })
})

describe('in detail', () => {
  const titlesOf = (story: readonly StoryStep[], title: RegExp) => {
    const step = story.findLast((each) => title.test(each.title)) ?? expect.unreachable()
    return inDetail(story)
      .filter((each) => isPartOf(each, step))
      .map((each) => each.title)
  }

  it('an election and a write each open into their moments', async () => {
    const { story } = await linkedRun('partition-demo')
    expect(titlesOf(story, /wins term 2/u)).toHaveLength(4)
    expect(titlesOf(story, /wins term 2/u)).toMatchInlineSnapshot(`
      [
        "S3 begins term 2",
        "S3 asks for votes",
        "The voters answer",
        "S3 has a majority",
      ]
    `)
    expect(titlesOf(story, /x=3/u)).toHaveLength(5)
    expect(titlesOf(story, /x=3/u)).toMatchInlineSnapshot(`
      [
        "The client sends put x=3",
        "S3 appends x=3",
        "The followers store x=3",
        "A majority has x=3",
        "The followers learn of the commit",
      ]
    `)
  })

  it('a win says what becomes of a rival', async () => {
    const story = await storyAfter('crash S1; timeout S2; timeout S3; settle')
    expect(inDetail(story).at(-1)?.sentence).toMatchInlineSnapshot(
      `"S2 has 3 of 5 votes. That is a majority, so it leads term 2. A rival gives up when it hears from S2."`,
    )
  })

  it.each(['crash S3; settle', 'deliver RV S2>S4,S5; timeout S3; deliver RVR'])(
    'a win has no rival that has left the term: %s',
    async (lines) => {
      const story = await storyAfter(`crash S1; timeout S2; timeout S3; ${lines}`)
      expect(inDetail(story).at(-1)?.sentence).toMatchSnapshot()
    },
  )

  it.each(['get A x @S1 mode=log', 'exists A x @S1'])(
    '“%s” says why it is appended',
    async (line) => {
      expect(inDetail(await storyAfter(`${line}; settle`))[0]?.sentence).toMatchSnapshot()
    },
  )

  it('a redirect names the leader', async () => {
    const { story } = await runOf([put('1'), crashLeader, put('2')])
    expect(sentences(inDetail(story))).toMatchSnapshot()
  })

  it('a replacement without a refusal shows the entries on their way', async () => {
    const { story } = await linkedRun('partition-demo')
    expect(titlesOf(story, /replace x=2/u)).toHaveLength(3)
    expect(titlesOf(story, /replace x=2/u)).toMatchInlineSnapshot(`
      [
        "S3 sends its entries",
        "S1 and S2 replace x=2",
        "S1 and S2 confirm the repair",
      ]
    `)
  })

  it.each(['', 'snapshot S1; hb S1; settle; '])(
    'a repair without a refusal is sent, taken and confirmed: %s',
    async (lines) => {
      const story = await storyAfter(
        `crash S5; put A x=1 @S1; settle; ${lines}restart S5; hb S1; settle`,
      )
      const repair = sentences(inDetail(story)).slice(-3)
      expect(repair.map((each) => /S[1-9]/u.exec(each)?.[0])).toEqual(['S1', 'S5', 'S5'])
      expect(repair).toMatchSnapshot()
    },
  )

  const missed = 'crash S5; put A x=1 @S1; settle'

  it.each(['cut S5>S1; hb S1', 'hb S1; crash S1'])(
    'a repair has no answer that the leader can’t get: %s',
    async (lines) => {
      const story = await storyAfter(`${missed}; restart S5; ${lines}; settle`)
      expect(inDetail(story).at(-1)?.title).toMatchInlineSnapshot(`"S5 catches up"`)
    },
  )

  it('a second copy of a snapshot does not move its answer', async () => {
    const once = `${missed}; snapshot S1; restart S5; hb S1; deliver IS`
    const answer = inDetail(await storyAfter(once)).at(-1)
    expect(answer?.title).toMatchInlineSnapshot(`"S5 confirms the repair"`)
    expect(inDetail(await storyAfter(`${once}; hb S1; settle`)).at(-1)).toEqual(answer)
  })

  it('shared steps that end in a repair have its answer', async () => {
    const story = await storyAfter(`${missed}; restart S5; hb S1; settle`)
    const { until } = rangeOf(story, 0, story.length - 1)
    expect(inDetail(story).at(-1)?.event).toBe(until)
    expect(inDetail(story).at(-1)?.title).toMatchInlineSnapshot(`"S5 confirms the repair"`)
  })

  it('a repair is that of the latest leader', async () => {
    const refused = 'timeout S2; settle; restart S5; hb S2; deliver AE S2>S5; drop AER; crash S2'
    const story = await storyAfter(`${missed}; ${refused}; timeout S3; settle`)
    expect(titlesOf(story, /catches up/u)).toHaveLength(3)
    expect(titlesOf(story, /catches up/u)).toMatchInlineSnapshot(`
      [
        "S5 refuses S3’s message",
        "S3 goes back in its log",
        "S5 catches up",
      ]
    `)
  })

  it('the substeps of steps that overlap are told in the order of their events', () => {
    const words = { kind: 'repair', title: '', sentence: '' } as const
    const repair = { ...words, key: 'a', from: 1, event: 1, substeps: [{ ...words, event: 3 }] }
    const next = { ...words, key: 'b', from: 2, event: 4, substeps: [{ ...words, event: 2 }] }
    expect(inDetail([repair, next]).map(({ event }) => event)).toEqual([1, 2, 3, 4])
  })

  it('the message of a deposed leader is no part of a repair', async () => {
    const two = 'part S1|S2,S3,S4,S5; put A x=1 @S1; timeout S3; settle'
    const behind = 'part S1|S5|S2,S3,S4; put B y=2 @S3; settle; heal; hb S1; hb S3'
    const said = sentences(
      inDetail(await storyAfter(`${two}; ${behind}; deliver AE S3>S5; deliver AER S5>S3; settle`)),
    )
    expect(said).toMatchSnapshot()
    expect(said.join(' ')).not.toContain('S1 sends its entries')
  })

  it('a read has the answers that confirm its leader', async () => {
    const story = await storyAfter('get A x @S1 mode=readindex; settle')
    expect(sentences(inDetail(story))).toMatchInlineSnapshot(`
      [
        "S1 notes its commit index for get x, and asks the followers whether it still leads.",
        "S2, S3, S4 and S5 answer that S1 still leads. This round is for get x.",
        "S1 has replied that x is absent, after a majority has confirmed the leader.",
      ]
    `)
  })

  it('a write names its lost copy, and a snapshot the refusal before it', async () => {
    const { story } = await linkedRun('snapshot-and-loss')
    expect(sentences(inDetail(story))).toMatchSnapshot()
    expect(titlesOf(story, /installs/u)).toHaveLength(3)
    expect(titlesOf(story, /installs/u)).toMatchInlineSnapshot(`
      [
        "S1 refuses S4’s message",
        "S4 sends its snapshot",
        "S1 installs S4’s snapshot",
      ]
    `)
  })

  it('a read and a change of members have three to five substeps', async () => {
    const remove = (): Request => ({ type: 'removeServer', server: serverId('S6') })
    const { story } = await runOf([put('1'), read, add, remove], 2, defaultRaftOptions)
    for (const title of [/returns/u, /is removed/u])
      expect([3, 4, 5]).toContain(titlesOf(story, title).length)
  })

  it.each([
    'get A x @S1 mode=readindex; settle',
    'part S1|S2,S3,S4,S5; timeout S2; settle',
    'timeout S2; deliver RV S2>S1; wait 400; timeout S3',
    'put A x=1 @S1; deliver AE S1>S2; drop *; crash S1; timeout S2; settle; hb S2; settle',
  ])('the last substep of “%s” has the outcome', async (lines) => {
    expect(inDetail(await storyAfter(lines)).at(-1)?.sentence).toMatchSnapshot()
  })

  it.each([
    [
      'a repair',
      'crash S2; timeout S3; settle; put A x=1 @S3; settle; timeout S1; settle; restart S2; hb S1; deliver AE S1>S2; deliver AER S2>S1',
      2,
    ],
    ['an election', 'crash S1; timeout S2; deliver RV S2>S3', 1],
  ])('%s keeps its substeps when the user acts in the middle of it', async (_, lines, substeps) => {
    const story = inDetail(await storyAfter(`${lines}; crash S5`)).slice(-substeps - 1)
    expect(story.map(({ title }) => title)).toMatchSnapshot()
    expect(story.at(-1)?.kind).toBe('fault')
    expect(story.filter(({ kind }) => kind === 'fault')).toHaveLength(1)
  })

  const behind = `${missed}; timeout S2; settle; restart S5`

  it.each([
    'put A x=1 @S1; deliver AE S1>S2; crash S1; settle',
    'crash S1; timeout S2; deliver RV S2>S3; crash S3; settle',
    'crash S1; timeout S2; drop RV; timeout S2; drop RV; timeout S2',
    `${behind}; put B y=2 @S2; deliver AE S2>S5; deliver AER S5>S2; deliver AE S2>S3; deliver AE S2>S4; deliver AER; crash S4; settle`,
    'put A x=1 @S1; deliver AE; drop AER; hb S1; settle',
    'crash S1; timeout S2; deliver RV S2>S3; wait 400; timeout S5; crash S4; settle',
    'crash S1; timeout S2; deliver RV S2>S3; deliver RV S2>S4; timeout S5; drop RV; timeout S5; deliver RVR; settle',
    'get A x @S2 mode=local',
  ])('“%s” tells what has led to its end', async (lines) => {
    expect(sentences(inDetail(await storyAfter(lines)))).toMatchSnapshot()
  })

  it.each([
    [
      5,
      'crash S1; timeout S2; deliver RV S2>S3; deliver RV S2>S4; restart S1; timeout S5; deliver RV S2>S5',
    ],
    [5, 'get A x @S1 mode=readindex; deliver AE S1>S2; crash S2; deliver AE S1>S3'],
    [
      5,
      'get A x @S1 mode=readindex; deliver AE S1>S2; timeout S2; deliver RV S2>S4; deliver RV S2>S5; deliver RVR; deliver AE S1>S3',
    ],
    [
      7,
      'put A x=1 @S1; deliver AE S1>S2; timeout S3; drop RV S3>S1; drop RV S3>S5; deliver RV; deliver RVR; deliver AE S3>S2; deliver AE S1>S5',
    ],
  ])('a late answer says nothing false of earlier ones: %i servers, %s', async (size, lines) => {
    expect(inDetail(await storyAfter(lines, 'noop=true', size)).at(-1)?.sentence).toMatchSnapshot()
  })

  it('a write tells its commit although an inherited entry has the same one', async () => {
    const inherited = 'put A x=1 @S1; deliver AE; crash S1; timeout S2; settle'
    const story = await storyAfter(
      `${inherited}; put B y=2 @S2; settle; hb S2; settle`,
      'noop=false',
    )
    expect(inDetail(story).at(-1)?.sentence).toMatchInlineSnapshot(
      `"S2 stores y=2 on 4 of 5 servers. A majority is enough, so it is committed."`,
    )
  })

  it('a write does not take the answer of the repair before it', async () => {
    const story = await storyAfter(`${behind}; hb S2; settle; put B x=2 @S2; crash S3`)
    expect(titlesOf(story, /x=2/u)).toHaveLength(1)
    expect(titlesOf(story, /x=2/u)).toMatchInlineSnapshot(`
      [
        "S2 appends x=2",
      ]
    `)
  })

  it('a substep stays with its own step when another comes between', async () => {
    const story = await storyAfter(
      'get A x @S1 mode=readindex; deliver AE; get B x @S2 mode=local; settle',
    )
    expect(titlesOf(story, /local/u)).toHaveLength(1)
    expect(titlesOf(story, /local/u)).toMatchInlineSnapshot(`
      [
        "get x (local) returns nothing",
      ]
    `)
    expect(titlesOf(story, /^get x returns/u)).toMatchInlineSnapshot(`
      [
        "S1 checks that it leads",
        "The followers confirm the leader",
        "get x returns nothing",
      ]
    `)
  })

  it('an interrupted repair has its earlier substeps', async () => {
    const story = await storyAfter(`${missed}; restart S5; crash S4; hb S1; snapshot S2; settle`)
    expect(titlesOf(story, /catches up/u)[0]).toMatchInlineSnapshot(`"S1 sends its entries"`)
  })

  it('a write that also repairs a follower is told from its beginning', async () => {
    const story = await storyAfter(`${missed}; restart S5; put B y=2 @S1; settle; hb S1; settle`)
    expect(inDetail(story).map(({ title }) => title)).toMatchInlineSnapshot(`
      [
        "S5 crashes",
        "S1 appends x=1",
        "The followers store x=1",
        "put x=1 goes to S1, and is committed",
        "S5 restarts",
        "S1 appends y=2",
        "put y=2 goes to S1; S5 catches up",
        "The followers store y=2",
        "A majority has y=2",
        "The followers learn of the commit",
      ]
    `)
  })

  it.each(['crash S5', 'crash S5; settle'])(
    'an interrupted election tells once that its candidate asks for votes: %s',
    async (lines) => {
      const story = await storyAfter(`crash S1; timeout S2; ${lines}`)
      expect(sentences(inDetail(story)).filter((each) => each.includes('asks'))).toHaveLength(1)
    },
  )

  it('a write that is under way keeps the substeps that it has interrupted', async () => {
    const story = await storyAfter('put A x=1 @S1; deliver AE; put B y=2 @S1')
    expect(sentences(inDetail(story)).at(-2)).toMatchInlineSnapshot(
      `"S2, S3, S4 and S5 have x=1 on disk, and tell S1 so."`,
    )
  })

  it('a server that has its pre-votes is not said to time out again', async () => {
    const story = await storyAfter(
      'crash S1; wait 400; opt prevote=true; timeout S2; crash S5; settle',
    )
    expect(sentences(inDetail(story))).toMatchInlineSnapshot(`
      [
        "The leader S1 crashes. 4 of 5 servers still run, which is a majority.",
        "The option “Pre-vote” is now on.",
        "S2 times out and asks for pre-votes for term 2.",
        "S5 crashes. 3 of 5 servers still run, which is a majority.",
        "S2 has enough pre-votes. It begins term 2, and votes for itself.",
        "S2 asks the other servers for their votes.",
        "S3 and S4 vote for S2, because they have given no other vote in this term and their logs are not newer.",
        "S2 has 3 of 5 votes. That is a majority, so it leads term 2.",
      ]
    `)
  })

  it.each(['lossy', 'late-give-up', 'commit-before-promotion'])(
    'the run %s passes through every step, in order',
    async (name) => {
      const { story } = await linkedRun(name)
      const events = inDetail(story).map(({ event }) => event)
      expect(events).toEqual([...new Set(events)].toSorted((a, b) => a - b))
      expect(events).toEqual(expect.arrayContaining(story.map(({ event }) => event)))
    },
  )
})

it('a write ends with the refusal of its retry, not with a timeout', async () => {
  const toCrashed = (world: World) => ({
    ...put('2')(world),
    server: Object.values(world.servers).find(({ server }) => server === null)!.id,
  })
  const { story } = await runOf([put('1'), crashFollower, toCrashed, restart])
  expect(sentences(story).at(-1)).toMatchInlineSnapshot(
    `"S1 has refused the retry of put x=2, because it was not the leader. The client cannot know what came of an earlier try."`,
  )
})

it('a vote is not explained by a check of the log that is switched off', async () => {
  const behind = 'crash S5; put A x=1 @S1; settle; crash S1; restart S5'
  const story = await storyAfter(`${behind}; opt voteOnlyForUpToDateLog=false; timeout S5; settle`)
  expect(sentences(inDetail(story))).toMatchSnapshot()
})

it('a voter whose disk has lost its vote is not said not to have voted', async () => {
  const first = 'crash S1; part S2,S3|S1,S4,S5; timeout S2; settle; crash S3 losevote; restart S3'
  const story = await storyAfter(
    `${first}; crash S3; restart S3; crash S2; heal; timeout S5; settle`,
  )
  expect(sentences(inDetail(story))).toMatchSnapshot()
})

describe('an election with a rival', () => {
  const rivals = 'crash S1; timeout S2; timeout S3; deliver RV S3>S2; deliver RV S2>S4'

  it.each([
    'deliver RV S2>S5; timeout S2; settle',
    'deliver RV S2>S5; crash S2; settle',
    'timeout S2',
  ])('is no split vote if a candidate could have won: %s', async (lines) => {
    expect((await told(`${rivals}; ${lines}`)).at(-1)).toMatchSnapshot()
  })

  it('keeps its substeps when the next term overtakes it', async () => {
    const { story } = await linkedRun('overtaken-election')
    expect(sentences(inDetail(story))).toMatchSnapshot()
  })
})

it('a read is called stale although no running server has applied the newer value', async () => {
  const story = await told('put A x=1 @S1; settle; crash S1; get B x @S2 mode=local; settle')
  expect(story.at(-1)).toMatchInlineSnapshot(
    `"S2 has replied that x is absent, from its own memory. That is stale. x=1 was committed before the read was sent."`,
  )
})

it.each(['delete C x', 'append C x=2'])(
  'a read is called stale although no running server has applied %s',
  async (write) => {
    const written = `put A x=1 @S1; settle; ${write} @S1; settle; crash S1`
    const story = await told(`${written}; get B x @S2 mode=local; settle`)
    expect(story.at(-1)).toMatchSnapshot()
  },
)

it.each([
  [3, 'crash S1; timeout S2; timeout S3; restart S1; timeout S3'],
  [5, 'crash S1; timeout S2; deliver RV; drop RVR S3>S2; timeout S3'],
  [5, 'crash S1; timeout S2; deliver RV S2>S3; deliver RV S2>S4; drop RVR S3>S2; timeout S3'],
])('a term that may still be won gets no reason for failing: %i, %s', async (size, lines) => {
  const story = await storyAfter(lines, 'noop=true', size)
  expect(story.at(-1)?.sentence).toMatchSnapshot()
})

it('a split vote is named as the cause, although the next term begins before its last answer', async () => {
  const split = 'crash S1; timeout S2; timeout S3; deliver RV S2>S4; deliver RV S3>S5'
  expect((await told(`${split}; timeout S2; settle`)).at(-1)).toMatchInlineSnapshot(
    `"The votes split, so term 2 has no winner. S2 wins term 3 with 3 of 5 votes."`,
  )
})

it('a refusal that arrives after its server has won does not say that it does not lead', async () => {
  expect(sentences((await linkedRun('refusal-after-win')).story)).toMatchInlineSnapshot(`
    [
      "A partition splits the network. S1 still leads, but reaches no other voter.",
      "S2 times out and asks for votes in term 2.",
      "A client sends get x to S2.",
      "S2 wins term 2 with 2 of 3 votes. S1 does not know, and still acts as leader.",
      "S2 has refused get x, because it was not the leader. It knew no leader.",
    ]
  `)
})

it('a rival that campaigns after the first answer is named in detail', async () => {
  const story = inDetail((await linkedRun('overtaken-election')).story)
  expect(sentences(story)).toMatchSnapshot()
})

it('the commit of a command whose request was dropped names the retry', async () => {
  expect(sentences((await linkedRun('returning-leader')).story)).toMatchSnapshot()
})

it('a candidate without a majority names the others whose tries are not told', async () => {
  const { story } = await linkedRun('two-stuck-candidates')
  expect(story.at(-1)?.sentence).toMatchInlineSnapshot(
    `"S4 has asked for votes, but reaches only 2 of 5 servers. That is no majority, so every new try by S4 and S5 fails."`,
  )
})

it('a voter that reaches a majority is not stuck with its candidate', async () => {
  const story = await told('cut S5>S1; cut S5>S2; cut S5>S3; timeout S5')
  expect(story.at(-1)).toMatchInlineSnapshot(
    `"S5 has asked for votes, but reaches only 2 of 5 servers. That is no majority, so every try fails."`,
  )
})

it('a refusal by a server that knows no leader is told in detail', async () => {
  const { story } = await linkedRun('refusal-without-leader')
  expect(sentences(inDetail(story))).toMatchSnapshot()
})

it('a reply that arrives after its server’s crash is told in the past tense', async () => {
  const { story } = await linkedRun('reply-before-crash')
  expect(sentences(story)).toMatchSnapshot()
})

it.each(['S2', 'S3'])(
  'a read at %s that has waited for the no-op tells of its commit',
  async (id) => {
    const elected = 'crash S1; timeout S2; deliver RV; deliver RVR; deliver AE; drop AER'
    const story = await storyAfter(
      `${elected}; get A x @${id} mode=readindex; settle; hb S2; settle`,
      'noop=true forward=true',
    )
    expect(sentences(inDetail(story))).toMatchSnapshot()
  },
)

it('a second read does not hide what has released the first, and each has its own round', async () => {
  const story = await storyAfter(
    'crash S1; timeout S2; deliver RV; deliver RVR; deliver AE; drop AER; get A x @S2 mode=readindex; hb S2; deliver AE; deliver AER; get B x @S2 mode=readindex; settle',
    'noop=true',
  )
  const said = sentences(inDetail(story)).filter((text) => text.includes('notes its'))
  expect(said).toHaveLength(2)
  expect(said).toMatchInlineSnapshot(`
    [
      "S2 has committed an entry of its term. It now notes its commit index for get x, and asks the followers whether it still leads.",
      "S2 notes its commit index for get x (no. 2), and asks the followers whether it still leads.",
    ]
  `)
})

it('the replies to two overlapping reads of one key can be told apart', async () => {
  const { story } = await linkedRun('two-reads')
  const said = sentences(story).filter((text) => text.includes('has replied'))
  expect(said).toHaveLength(2)
  expect(said).toMatchInlineSnapshot(`
    [
      "S4 has replied to get x (no. 2) with x=1, after a majority has confirmed the leader. The read had waited for a new leader’s first commit.",
      "S3 has replied with x=1, after a majority has confirmed the leader and S3 has applied that leader’s commit index, 4.",
    ]
  `)
})

it('stickiness is named as the reason why a restarted server keeps its term', async () => {
  const { story } = await linkedRun('sticky-after-restart')
  expect(sentences(inDetail(story))).toMatchSnapshot()
})

describe('a read that a new leader has held', () => {
  const held =
    'crash S1; timeout S2; deliver RV; deliver RVR; deliver AE; drop AER; get A x @S2 mode=readindex; hb S2'

  it('tells of the commit by step too, also after a second read', async () => {
    const story = await storyAfter(
      `${held}; deliver AE; deliver AER; get B y @S2 mode=readindex; settle`,
      'noop=true',
    )
    expect(sentences(story)).toMatchInlineSnapshot(`
      [
        "The leader S1 crashes. 4 of 5 servers still run, which is a majority.",
        "S2 times out, asks for votes and wins term 2 with 3 of 5 votes.",
        "3 messages are dropped. They never arrive.",
        "S2 holds get x until it has committed an entry of its own term. Only then does it know what is committed.",
        "S2 has replied that x is absent, after a majority has confirmed the leader. The read had waited for a new leader’s first commit.",
        "S2 has replied that y is absent, after a majority has confirmed the leader.",
      ]
    `)
  })

  it('still waits if the majority is gone by the commit', async () => {
    const story = await storyAfter(
      `${held}; deliver AE; crash S3; crash S4; deliver AER; settle`,
      'noop=true',
    )
    expect(story.at(-1)?.sentence).toMatchInlineSnapshot(
      `"S2 has committed an entry of its term. It is now out of contact with a majority, so get x still waits."`,
    )
  })
})

it('two reads that pass a stuck one get different numbers', async () => {
  const story = await storyAfter(
    'crash S5; get A x @S3 mode=readindex; crash S3; settle; get B x @S1 mode=readindex; settle; get C x @S1 mode=lease; settle',
    'noop=true forward=true',
  )
  expect(
    sentences(story)
      .join(' ')
      .match(/no\. \d/gu),
  ).toEqual(['no. 2', 'no. 3'])
})

it('a follower forwards each of two reads once', async () => {
  const story = await storyAfter(
    'get A x @S3 mode=readindex; crash S5; get B y @S3 mode=readindex; settle',
    'noop=true forward=true',
  )
  const substeps = story.flatMap((step) => step.substeps ?? [])
  expect(substeps.filter(({ title }) => title === 'S3 asks the leader')).toHaveLength(2)
})

it('a follower with a read asks the leader for the commit index, not for the value', async () => {
  const story = await storyAfter('get A x @S3 mode=readindex', 'forward=true')
  expect(story.at(-1)?.sentence).toMatchInlineSnapshot(
    `"To answer get x, S3 asks S1 what is committed."`,
  )
})

it('a follower reads its store once it has applied the index that the leader names', async () => {
  const { story } = await linkedRun('two-reads')
  const said = sentences(inDetail(story)).filter((text) => text.includes(' applied'))
  expect(said).toHaveLength(2)
  expect(said).toMatchInlineSnapshot(`
    [
      "S4 reads its store for get x (no. 2): a majority has confirmed the leader, and what was committed is applied.",
      "S3 has replied with x=1, after a majority has confirmed the leader and S3 has applied that leader’s commit index, 4.",
    ]
  `)
})

it('the leader’s round is told although the follower that asked has crashed', async () => {
  const story = await storyAfter(
    'get A x @S3 mode=readindex; crash S3; settle',
    'noop=true forward=true',
  )
  expect(sentences(inDetail(story))).toMatchInlineSnapshot(`
    [
      "S3 has get x, but does not lead, so it asks the leader what is committed.",
      "S3 crashes. 4 of 5 servers still run, which is a majority.",
      "S1 notes its commit index for get x, and asks the followers whether it still leads.",
      "S2, S4 and S5 answer that S1 still leads. This round is for get x.",
    ]
  `)
})

describe('a command has three to five substeps', () => {
  const atLeader = (request: Request) => (world: World) => ({ ...request, server: leader(world) })
  const get = { type: 'get', key: 'x', server: null, mode: null, as: null } as const

  function substepsOfLastCommand(story: readonly StoryStep[]) {
    const step = story.findLast(({ kind }) => kind === 'command') ?? expect.unreachable()
    return sentences(inDetail(story).filter((part) => isPartOf(part, step)))
  }

  it.each(['local', 'lease'] as const)('if it is a %s read', async (mode) => {
    const { story } = await runOf([put('1'), atLeader({ ...get, mode })], 1, defaultRaftOptions)
    expect(substepsOfLastCommand(story)).toHaveLength(3)
    expect(substepsOfLastCommand(story)).toMatchSnapshot()
  })

  it('if a follower forwards it', async () => {
    const { story } = await runOf(
      [put('1'), (world) => ({ ...get, server: follower(world) })],
      1,
      defaultRaftOptions,
    )
    expect(substepsOfLastCommand(story)).toHaveLength(5)
    expect(substepsOfLastCommand(story)).toMatchInlineSnapshot(`
      [
        "The client sends get x to S1.",
        "S1 has get x, but does not lead, so it asks the leader what is committed.",
        "S4 notes its commit index for get x, and asks the followers whether it still leads.",
        "S1, S2, S3 and S5 answer that S4 still leads. This round is for get x.",
        "S1 has replied with x=1, after a majority has confirmed the leader and S1 has applied that leader’s commit index, 3.",
      ]
    `)
  })

  it('if it is a write that waits', async () => {
    const { story } = await runOf([put('1'), cutOffTwo, put('2')])
    const substeps = substepsOfLastCommand(story)
    expect(substeps.length).toBeLessThanOrEqual(5)
    expect(substeps.slice(0, 3)).toHaveLength(3)
    expect(substeps.slice(0, 3)).toMatchInlineSnapshot(`
      [
        "The client sends put x=2 to S4.",
        "S4 appends x=2 to its own log, and begins to copy it to the followers.",
        "x=2 is in the logs of 2 of 5 servers. That is no majority, so the client waits.",
      ]
    `)
  })
})

it('a read that is retried at a new leader is about that leader', async () => {
  const runs = await Promise.all(
    [1, 2, 3, 4, 5, 6].map((seed) => runOf([put('1'), crashLeader, read], seed)),
  )
  const checks = runs
    .flatMap(({ story }) => inDetail(story))
    .filter(({ title }) => title.endsWith('reads its store'))
  expect(checks).not.toEqual([])
  for (const { title, subject } of checks)
    expect(subject).toMatchObject({ type: 'read', leader: title.slice(0, 2) })
})

it('a follower’s read that misses a write names the index that it has waited for', async () => {
  const story = await told(
    'get A x @S3 mode=readindex; put B x=1 @S1; settle',
    'noop=true forward=true',
  )
  expect(story).toMatchInlineSnapshot(`
    [
      "S1 stores x=1 on all 5 servers. A majority is enough, so it is committed.",
      "S3 has replied that x is absent, after a majority has confirmed the leader and S3 has applied that leader’s commit index, 1. The read was sent before x=1 was committed.",
    ]
  `)
})

it('a catch-up after a dropped copy names a later write that arrives with it', async () => {
  const story = await told('put A x=1 @S1; drop AE S1>S5; put B x=2 @S1; settle; hb S1; settle')
  expect(story).toMatchInlineSnapshot(`
    [
      "x=1 is in the logs of 1 of 5 servers. It is committed once S1 knows that a majority has it on disk.",
      "S1’s copy of x=1 for S5 is dropped. It never arrives.",
      "S5 catches up: S1 sends it x=1 and x=2, which it lacked.",
      "S1 stores x=1 on all 5 servers. A majority is enough, so it is committed.",
      "S1 stores x=2 on all 5 servers. A majority is enough, so it is committed.",
    ]
  `)
})

it('a follower catches up only with the dropped copy, not with an earlier one', async () => {
  const dropped = 'put A x=1 @S1; put B x=2 @S1; drop AE S1>S5 nth=2; settle'
  const story = await told(`${dropped}; hb S1; settle`)
  const said = story.filter((each) => each.includes('catches up'))
  expect(said).toHaveLength(1)
  expect(said).toMatchInlineSnapshot(`
    [
      "S5 catches up: S1 sends it x=2, which it lacked.",
    ]
  `)
})

it('a write that takes the index of a dropped one is no catch-up', async () => {
  const lost = 'put A x=1 @S1; drop AE; crash S1; timeout S2; settle'
  const story = await told(`${lost}; put C y=1 @S2; settle`, 'noop=false')
  expect(story.at(-1)).toContain('y=1')
  expect(story.join(' ')).not.toMatch(/catch(es)? up/u)
})

it('a former leader does not catch up with its own write', async () => {
  const lost = 'put A x=1 @S1; put B x=2 @S1; drop AE; crash S1; timeout S2; settle'
  const story = await told(`${lost}; put C y=1 @S2; settle; timeout S3; settle`)
  expect(story).toMatchInlineSnapshot(`
    [
      "x=1 is in the logs of 1 of 5 servers. It is committed once S1 knows that a majority has it on disk.",
      "x=2 is in the logs of 1 of 5 servers. It is committed once S1 knows that a majority has it on disk.",
      "8 messages are dropped. They never arrive.",
      "The leader S1 crashes. 4 of 5 servers still run, which is a majority.",
      "S2 times out, asks for votes and wins term 2 with 3 of 5 votes.",
      "S2 stores y=1 on 4 of 5 servers. A majority is enough, so it is committed.",
      "S3 times out, asks for votes and wins term 3 with 3 of 5 votes. S2 has stepped down.",
    ]
  `)
  expect(story.join(' ')).not.toContain('S2 catches up')
})

it('a refusal for a gap is told in detail, unless a catch-up tells it', async () => {
  const writes = 'opt flow=true; put A x=1 @S1; put B x=2 @S1'
  const refusals = async (lines: string) =>
    sentences(inDetail(await storyAfter(`${writes}; ${lines}; settle`))).filter((each) =>
      each.includes('refuse'),
    )
  const said = await refusals('deliver AE S1>S4 nth=2; deliver AE S1>S5 nth=2')
  expect(said).toHaveLength(2)
  expect(said).toMatchInlineSnapshot(`
    [
      "S4 and S5 have refused S1’s later message, because it arrived before x=1. A log can have no gaps.",
      "S1 stores x=1 on all 5 servers. A majority is enough, so it is committed. S4 and S5 have refused S1’s later message, because it arrived before x=1.",
    ]
  `)
  const shown = await refusals('drop AE S1>S5 nth=1')
  expect(shown).toHaveLength(1)
  expect(shown).toMatchInlineSnapshot(`
    [
      "S5 refuses S1’s message, because its log ends at index 1, and the message continues after index 2.",
    ]
  `)
})

it('the title of a refusal for a gap does not say what the follower has by now', async () => {
  const writes = 'opt flow=true; put A x=1 @S1; put B x=2 @S1'
  const story = inDetail(await storyAfter(`${writes}; deliver AE S1>S5 nth=2; settle`))
  expect(story.find(({ sentence }) => sentence.includes('no gaps'))?.title).toMatchInlineSnapshot(
    `"A later message arrives before x=1"`,
  )
})
