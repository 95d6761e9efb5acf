import { readFileSync } from 'node:fs'

import { beforeAll, describe, expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { clientId } from '../../core/server/messages'
import { newWorld } from '../../core/world/new-world'
import { pausedIfForked, recordedStep, type RecordedStep } from '../../core/world/recorded-step'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { openDebugger } from '../debug/open-debugger'
import { countsOf, total } from './plot/episodes'
import { openLink } from '../sharing/read-run-link'
import { linkedRun } from '../testing/linked-run'
import { lastPlot } from './timeline/plot-versions'
import {
  eventTimeOf,
  extendTimeline,
  jumpTo,
  newTimeline,
  timelineUntil,
} from './timeline/timeline'
import type { Timeline } from './timeline/timeline-data'
import { stepAt, storyOf } from './story'
import type { StoryStep } from './story-step'

const sentences = (story: readonly StoryStep[]) => story.map(({ sentence }) => sentence)
const titles = (story: readonly StoryStep[]) => story.map(({ title }) => title)

describe('the story of a partition with a write on each side', () => {
  const steps: RecordedStep[] = []
  /** The timeline and the world after each event. */
  const timelines: Timeline[] = []
  const worlds: World[] = []
  const at = <T>(items: readonly T[], event: number): T => items.at(event) ?? expect.unreachable()
  const storyAt = (event: number) => storyOf(at(timelines, event))

  beforeAll(async () => {
    const link = readFileSync('src/playground/testing/partition-demo.link.txt', 'utf8')
    const opened = await openLink(link.trim())
    if (opened?.type !== 'opened') throw new Error(opened?.refusal)
    const { header, records, stood } = opened.run
    worlds.push(newWorld(header))
    timelines.push(newTimeline(at(worlds, 0)))
    for (const record of records) {
      const step = recordedStep(pausedIfForked(at(worlds, -1), stood), record)
      steps.push(step)
      worlds.push(step.applied.world)
      timelines.push(extendTimeline(at(timelines, -1), step))
    }
  })

  it('has six steps from the partition on', () => {
    expect(storyAt(-1).map(({ from, event, kind }) => [from, event, kind])).toEqual([
      [13, 38, 'election'],
      [120, 157, 'command'],
      [197, 197, 'fault'],
      [221, 235, 'election'],
      [467, 489, 'command'],
      [597, 623, 'command'],
      [1226, 1242, 'repair'],
      [1251, 1253, 'replacement'],
    ])
    expect(titles(storyAt(-1))).toMatchInlineSnapshot(`
      [
        "S1 wins term 1 with 3 of 5 votes",
        "put x=1 goes to S1, and is committed",
        "A partition splits the network: S1 S2 | S3 S4 S5",
        "S3 wins term 2 with 3 of 5 votes",
        "put x=2 goes to S1, and waits",
        "put x=3 goes to S3, and is committed",
        "The network heals; S1 steps down",
        "S1 and S2 replace x=2",
      ]
    `)
  })

  it('says each with its cause', () => {
    expect(sentences(storyAt(-1))).toHaveLength(8)
    expect(sentences(storyAt(-1))).toMatchInlineSnapshot(`
      [
        "S1 times out, asks for votes and wins term 1 with 3 of 5 votes. S4 and S5 also tried.",
        "S1 stores x=1 on all 5 servers. A majority is enough, so it is committed.",
        "A partition splits the network. S1 still leads, but reaches only S2.",
        "S3 times out, asks for votes and wins term 2 with 3 of 5 votes. S1 does not know, and still acts as leader.",
        "x=2 is in the logs of 2 of 5 servers. That is no majority, so the client waits.",
        "S3 stores x=3 on 3 of 5 servers, so it is committed. x=2 still waits.",
        "The network heals. S1 hears of term 2 from S3, and steps down.",
        "S1 and S2 replace x=2 with the leader’s entries. It was never committed, so no promise is broken.",
      ]
    `)
  })

  it('shows a write when every server knows of its commit, and explains it by the commit', () => {
    const { event, whyEvent } = at(storyAt(-1), 1)
    const known = Object.values(at(worlds, event).servers).map(
      ({ server }) => server?.raft.commitIndex,
    )
    expect(known).toEqual([3, 3, 3, 3, 3])
    expect(whyEvent).toBe(141)
  })

  it('says why S4 did not win', () => {
    expect(at(storyAt(-1), 0).votes?.[0]?.losers[0]).toMatchInlineSnapshot(
      `"In term 1, S4 got 1 of 5: S1 and S5 had voted for themselves; S2 and S3 had already voted for S1."`,
    )
  })

  it('keeps a step’s key while the step grows', () => {
    const latest = [120, 125, 141, 157].map((event) => at(storyAt(event), -1))
    expect(titles(latest.slice(0, 3))).toHaveLength(3)
    expect(titles(latest.slice(0, 3))).toMatchInlineSnapshot(`
      [
        "put x=1 goes to S1",
        "put x=1 goes to S1",
        "put x=1 goes to S1, and is committed",
      ]
    `)
    expect(new Set(latest.map(({ key }) => key)).size).toBe(1)
  })

  it('is the same array through heartbeats and retries', () => {
    expect(storyAt(1225)).toBe(storyAt(623))
    expect(storyAt(-1)).toBe(storyAt(1254))
    expect(lastPlot(at(timelines, 1800).plot) === lastPlot(at(timelines, 1300).plot)).toBe(true)
  })

  it('is the same in a branch, wherever that begins', () => {
    for (const event of [0, 20, 130, 230, 475, 610, 1230, 1251]) {
      const cut = timelineUntil(at(timelines, -1), eventTimeOf(at(worlds, event)))
      expect(storyOf(cut)).toEqual(storyAt(event))
      expect(storyOf(steps.slice(event).reduce(extendTimeline, cut))).toEqual(storyAt(-1))
    }
  })

  it('tells what it finds after skipped events, and that it missed some', () => {
    const jumped = jumpTo(at(timelines, 160), at(worlds, 700))
    expect(at(storyOf(jumped), -1).title).toMatchInlineSnapshot(
      `"A partition splits the network: S1 S2 | S3 S4 S5; S3 wins term 2 with 3 of 5 votes; Some events are not told"`,
    )
    expect(storyOf(jumpTo(at(timelines, 1300), at(worlds, 2000)))).toBe(storyAt(1300))
  })

  it('finds the step of an event', () => {
    expect([37, 38, 156, 157, 2000].map((event) => stepAt(storyAt(-1), event))).toEqual([
      -1, 0, 0, 1, 7,
    ])
  })
})

async function storyOfScenario(text: string): Promise<readonly StoryStep[]> {
  return storyOf((await branchOfScenario(text)).timeline)
}

async function branchOfScenario(text: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  await cluster.verify()
  return cluster.state().branches.at(-1) ?? expect.unreachable()
}

const led = `cluster S1 S2 S3
node S1 role=leader term=1 vote=S1 log=1:x~1 commit=1
node S2 term=1 vote=S1 log=1:x~1 commit=1
node S3 term=1 vote=S1 log=1:x~1 commit=1
ready`

describe('the story of', () => {
  it.each<{ what: string; lines: string; kinds: string }>([
    {
      what: 'a snapshot that keeps a tail',
      lines: 'opt tail=1; put A x=2 @S1; settle; hb S1; settle; snapshot S2; snapshot S3',
      kinds: 'options command snapshot',
    },
    {
      what: 'a snapshot that is sent',
      lines: 'crash S3; put A x=2 @S1; settle; snapshot S1; restart S3; hb S1; settle',
      kinds: 'fault command snapshot repair snapshot',
    },
    {
      what: 'a torn write',
      lines: 'put A x=2 @S1; settle; crash S3 tear; restart S3; hb S1; settle; hb S1; settle',
      kinds: 'command fault repair repair',
    },
    {
      what: 'a new member, and one that goes',
      lines: 'add S4; settle; remove S2; settle',
      kinds: 'members members members',
    },
    {
      what: 'a change of leader on request',
      lines: 'transfer S1>S2; settle',
      kinds: 'election',
    },
    {
      what: 'a handover that is given up',
      lines: 'crash S2; transfer S1>S2; settle; put A x=2 @S1; abort S1',
      kinds: 'fault election command election',
    },
    {
      what: 'a disk that is full for a while',
      lines: 'hb S1; disk S2 full; settle; disk S2 ok',
      kinds: 'fault repair',
    },
    {
      what: 'a disk that is changed twice at one moment',
      lines: 'hb S1; disk S2 full; disk S2 ok',
      kinds: 'fault repair',
    },
    {
      what: 'a full disk in a new branch',
      lines:
        'hb S1; disk S2 full; settle; mark m; crash S3; fork m; hb S1; settle; put A x=2 @S1; settle',
      kinds: 'fault command fault outcome',
    },
    {
      what: 'writes that are held',
      lines: 'opt disk=hand; opt disk=auto',
      kinds: 'fault repair',
    },
    {
      what: 'a write whose leader crashes',
      lines: 'opt noop=true; put A x=2 @S1; deliver AE *>S2; crash S1; timeout S2; settle',
      kinds: 'options command fault election outcome',
    },
    {
      what: 'reads',
      lines: 'get A x @S1; settle; get B y @S2 mode=local; settle',
      kinds: 'command command',
    },
    {
      what: 'a write to a follower',
      lines: 'put A x=2 @S2; settle',
      kinds: 'command',
    },
    {
      what: 'a write whose replies are cut off',
      lines: 'cut S2>S1; cut S3>S1; put A x=2 @S1; settle',
      kinds: 'fault command',
    },
    {
      what: 'a leader that cannot send',
      lines: 'cut S1>S2; cut S1>S3',
      kinds: 'fault',
    },
    {
      what: 'a leader with one cut in each direction',
      lines: 'cut S1>S2; cut S3>S1',
      kinds: 'fault',
    },
    {
      what: 'a candidate that cannot hear',
      lines: 'cut S1>S3; cut S2>S3; timeout S3',
      kinds: 'fault election',
    },
    {
      what: 'a removal that is undone',
      lines:
        'part S1|S2,S3; remove S3; timeout S2; settle; put A x=2 @S2; settle; heal; hb S2; settle',
      kinds: 'fault members election command repair replacement',
    },
    {
      what: 'an old leader that restarts',
      lines: 'opt noop=true; crash S1; timeout S2; settle; restart S1; hb S2; settle',
      kinds: 'options fault election repair repair',
    },
    {
      what: 'a candidate whose voters still hear their leader',
      lines: 'opt sticky=true; hb S1; settle; timeout S3; settle; hb S1; settle; timeout S1',
      kinds: 'options election election',
    },
    {
      what: 'a candidate that loses again and again',
      lines:
        'crash S3; put A x=2 @S1; settle; crash S1; restart S3; timeout S3; settle; wait 400; timeout S3; settle; wait 400; timeout S3; settle; restart S1; timeout S3; settle',
      kinds: 'fault command fault repair election repair election',
    },
    {
      what: 'a candidate that is timed out by hand, and loses each time',
      lines:
        'crash S3; put A x=2 @S1; settle; crash S1; restart S3; timeout S3; settle; timeout S3; settle',
      kinds: 'fault command fault repair election election',
    },
    {
      what: 'snapshots that keep no entries',
      lines: 'opt tail=1; put A x=2 @S1; settle; opt tail=0',
      kinds: 'options command options',
    },
    {
      what: 'a rule and an option that change together',
      lines: 'opt rememberVote=false prevote=true',
      kinds: 'options',
    },
    {
      what: 'three changes, which leave no room for the rule’s text',
      lines: 'opt rememberVote=false prevote=true tail=1',
      kinds: 'options',
    },
    {
      what: 'a pre-vote that is refused',
      lines: 'opt prevote=true; hb S1; settle; timeout S3; settle; hb S1; settle',
      kinds: 'options election',
    },
    {
      what: 'a restart that forgets',
      lines:
        'opt rememberVote=false; crash S2; restart S2; opt rememberTerm=false; crash S3; restart S3',
      kinds: 'options fault violation options fault repair',
    },
    {
      what: 'a pre-vote',
      lines: 'opt prevote=true; crash S1; timeout S2',
      kinds: 'options fault election',
    },
    {
      what: 'a lease read without a lease',
      lines: 'get A x @S1 mode=lease; settle',
      kinds: 'command',
    },
    {
      what: 'a leader that steps down, and then asks for votes itself',
      lines: 'timeout S3; deliver RV S3>S1; timeout S1',
      kinds: 'election election',
    },
    {
      what: 'a frozen leader',
      lines: 'freeze S1; timeout S2; settle',
      kinds: 'fault election',
    },
    {
      what: 'a freeze',
      lines: 'freeze S2; thaw S2',
      kinds: 'fault repair',
    },
    {
      what: 'a majority that crashes and restarts',
      lines: 'crash S2; crash S3; restart S3; restart S2',
      kinds: 'fault repair',
    },
    {
      what: 'a server that times out alone',
      lines: 'part S3|S1,S2; timeout S3; settle; wait 400; timeout S3; settle',
      kinds: 'fault election',
    },
    {
      what: 'a server that is alone, and is timed out by hand twice',
      lines: 'part S3|S1,S2; timeout S3; settle; timeout S3; settle',
      kinds: 'fault election election',
    },
  ])('$what', async ({ lines, kinds }) => {
    const story = await storyOfScenario(`${led}\n${lines.replaceAll('; ', '\n')}`)
    expect(story.map(({ kind }) => kind).join(' ')).toBe(kinds)
    expect(sentences(story)).toMatchSnapshot()
  })

  it('a committed write that a disk loses has the violation, and the broken promise', async () => {
    const loss =
      'crash S3; put A x=2 @S1; settle; crash S1; crash S2 lose=1; restart S2; restart S3'
    const rest = 'timeout S3; settle; put B y=1 @S3; settle; restart S1; hb S3; settle'
    const story = await storyOfScenario(`${led}; ${loss}; ${rest}`.replaceAll('; ', '\n'))
    expect(titles(story).slice(0, 7)).toHaveLength(7)
    expect(titles(story).slice(0, 7)).toMatchInlineSnapshot(`
      [
        "S3 crashes",
        "put x=2 goes to S1, and is committed",
        "The leader S1 crashes",
        "S2 crashes with a damaged disk",
        "S2 restarts without x=2",
        "S3 restarts",
        "S3 wins term 2 with 2 of 3 votes; Leader Completeness is broken",
      ]
    `)
    expect(story[6]?.kind).toBe('violation')
    expect(story.at(-1)?.sentence).toMatchInlineSnapshot(
      `"S1 replaces x=2 with the leader’s entries. Index 2 was committed, so a promise is broken."`,
    )
  })

  it('an entry that a follower took for committed has the broken promise', async () => {
    const story = await storyOfScenario(`${ruleScenarios('commitOnlyMatched').off}\nsettle`)
    expect(sentences(story)).toMatchInlineSnapshot(`
      [
        "S1 times out, asks for votes and wins term 2 with 2 of 3 votes.",
        "x=3 is in the logs of 1 of 3 servers. It is committed once S1 knows that a majority has it on disk.",
        "S1’s copy of x=3 for S3 is dropped. It never arrives.",
        "S1 stores x=3 on 2 of 3 servers, so it is committed.",
        "A rule is switched off: “A follower commits only up to the last entry that the AppendEntries covers”.",
        "State Machine Safety is broken. S3 and S1 applied different entries at index 2.",
        "S3 replaces x=2 with the leader’s entries. Index 2 was committed, so a promise is broken.",
      ]
    `)
  })

  it.each(['answerOwnEntry', 'confirmReads', 'confirmByNewRounds'] as const)(
    'a run without %s does not vouch for that rule',
    async (rule) => {
      expect(sentences(await storyOfScenario(ruleScenarios(rule).off))).toMatchSnapshot()
    },
  )

  const storyAfter = (lines: string) => storyOfScenario(`${led}; ${lines}`.replaceAll('; ', '\n'))

  it.each([
    ['settle', false],
    ['abort S1; transfer S1>S2; settle', false],
    ['crash S1; settle', false],
    ['abort S1; settle', true],
    ['abort S1; crash S1; settle', true],
    ['deliver TN S1>S2; abort S1; settle', true],
    ['transfer S1>S3; settle', true],
    ['deliver TN S1>S2; abort S1', false],
    ['abort S1; deliver TN S1>S2', true],
  ])('a handover says whether the leader still wanted it: %s', async (lines, isLate) => {
    const story = await storyAfter(`transfer S1>S2; ${lines}`)
    const { title, sentence } = story.findLast(({ votes }) => votes) ?? expect.unreachable()
    expect(/late/iu.test(title)).toBe(isLate)
    expect([title, sentence]).toMatchSnapshot()
  })

  it('a crash keeps its sentence and its kind when a disk is changed at the same moment', async () => {
    const { sentence, kind } = (await storyAfter('crash S1')).at(-1) ?? expect.unreachable()
    for (const lines of ['disk S2 full', 'disk S2 full; disk S2 ok']) {
      const story = await storyAfter(`crash S1; ${lines}`)
      expect(story).toContainEqual(expect.objectContaining({ kind, sentence }))
      expect(story.at(-1)?.title).toContain('S2’s disk')
    }
  })

  it('a frozen server with a full disk does not say that it runs', async () => {
    expect(
      sentences(await storyAfter('freeze S2; hb S1; disk S2 full')).at(-1),
    ).toMatchInlineSnapshot(`"S2’s disk is full. S2 will crash when a write fails."`)
  })

  it('a sound disk that is made normal has no step', async () => {
    expect(sentences(await storyAfter('hb S1; disk S2 ok'))).toEqual(
      sentences(await storyAfter('hb S1')),
    )
  })

  it('a slow disk has its delay', async () => {
    const cluster = openDebugger(openSimulatedCluster(plainHeader))
    await cluster.request({ type: 'step' })
    await cluster.request({ type: 'disk', server: serverId('S2'), delayMs: 200, isFull: false })
    const { timeline } = cluster.state().branches.at(-1) ?? expect.unreachable()
    expect(sentences(storyOf(timeline)).at(-1)).toMatchInlineSnapshot(
      `"S2’s disk is slow. It is set to take 200 ms longer for each write."`,
    )
  })

  it('a commit without a majority is told as that, although all servers get the entry later', async () => {
    const lines = `${led}; opt majorityCommits=false; put A x=2 @S1; settle; hb S1; settle`
    const { timeline } = await branchOfScenario(lines.replaceAll('; ', '\n'))
    expect(titles(storyOf(timeline)).at(-1)).toMatchInlineSnapshot(
      `"put x=2 goes to S1, and is committed; Durability is broken"`,
    )
    expect(sentences(storyOf({ ...timeline, violations: [] })).at(-1)).toMatchInlineSnapshot(
      `"S1 commits x=2 with confirmed copies on the disks of 1 of 3 servers, although that is no majority."`,
    )
  })

  it.each([
    'crash S3; put A x=2 @S1; deliver AE S1>S2',
    'put A x=2 @S1; deliver AE S1>S2; deliver AE S1>S3',
  ])('a torn write leaves the number of copies open after %s', async (lines) => {
    expect(
      sentences(await storyAfter(`${lines}; crash S2 tear; settle`)).at(-1),
    ).toMatchInlineSnapshot(
      `"S1 commits x=2. S2 has a damaged disk, so the number of copies is not known."`,
    )
  })

  it('a disk that was damaged before a write leaves no doubt', async () => {
    expect(
      sentences(await storyAfter('crash S2 tear; put A x=2 @S1; settle')).at(-1),
    ).toMatchInlineSnapshot(`"S1 stores x=2 on 2 of 3 servers, so it is committed."`)
  })

  it('a server that lacks two equal commands lacks their number', async () => {
    const twice = 'put A x=2 @S1; settle; put B x=2 @S1; settle'
    const story = await storyAfter(`crash S3; ${twice}; restart S3; hb S1; settle`)
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S3 catches up: S1 sends it 2 commands, which it lacked."`,
    )
  })

  it('a server does not lack a command of which it only gets a retry', async () => {
    const stored = 'put c7.a x=2 @S1 seq=1; deliver AE S1>S2; deliver AE S1>S3; crash S1'
    const retried = 'timeout S2; settle; put c7.b x=2 @S2 seq=1; settle; put B y=3 @S2; settle'
    const story = await storyAfter(`${stored}; ${retried}; restart S1; hb S2; settle`)
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S1 catches up: S2 sends it y=3, which it lacked."`,
    )
  })

  it('a write that waits in joint consensus needs a majority of both', async () => {
    const story = await storyAfter('part S1,S2|S3; joint S1 S1,S3; put A x=2 @S1; settle')
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"x=2 is in the logs of 2 of the old 3 and 1 of the new 2 servers. That is not a majority of both, so the client waits."`,
    )
  })

  it('a local read says that it is local, and waits for no majority', async () => {
    const story = await storyAfter('part S1|S2,S3; get A x @S1 mode=local; settle')
    expect(titles(story).at(-1)).toMatchInlineSnapshot(`"get x (local) returns 1"`)
  })

  describe('a server that restarts in an old term, without no-ops', () => {
    const back = 'crash S3; timeout S2; settle; restart S3'
    const catchUps = async (lines: string) =>
      sentences(await storyAfter(`${back}; ${lines}`)).filter((each) => each.includes('catches up'))

    it('catches up with the first heartbeat', async () => {
      const later = 'timeout S1; settle; put A x=2 @S1; settle'
      const said = await catchUps(`hb S2; settle; ${later}`)
      expect(said).toHaveLength(1)
      expect(said).toMatchInlineSnapshot(`
        [
          "S3 catches up: it now follows S2 in term 2.",
        ]
      `)
    })

    it('does not catch up once it has led', async () => {
      const leads = 'timeout S3; settle; timeout S3; settle'
      expect(await catchUps(`${leads}; timeout S1; settle; put A x=2 @S1; settle`)).toEqual([])
    })
  })

  it('a lease read waits for a majority if the leader has no lease', async () => {
    const story = await storyAfter('part S1|S2,S3; get A x @S1 mode=lease; settle')
    expect(titles(story).at(-1)).toMatchInlineSnapshot(`"get x goes to S1, and waits"`)
  })

  it('snapshots at different indexes are one step, and an install says what it discards', async () => {
    const split =
      'part S1|S2,S3; put A x=2 @S1; remove S3; timeout S2; settle; put B y=1 @S2; settle'
    const story = await storyAfter(`${split}; snapshot S2; snapshot S1; heal; hb S2; settle`)
    const said = sentences(story.filter(({ kind }) => kind === 'snapshot'))
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "S1 and S2 take a snapshot of what each has applied. Each drops the entries that the snapshot holds.",
        "S1 steps down. S1 installs S2’s snapshot up to index 2. It discards its old log, with x=2 and a change of members.",
      ]
    `)
  })

  it('a violation names a command that the story has not followed by its number, and keeps its cause in the title', async () => {
    const { timeline } = await branchOfScenario(`${led}\ncrash S3`)
    const event = storyOf(timeline)[0]?.event ?? 0
    const detail = 'C1’s command 4 was executed at index 6 and at index 7.'
    const command = {
      client: clientId('C1.3xzz4x'),
      serial: 4,
      before: '',
      after: ' was executed at index 6 and at index 7.',
    }
    const names = ['Exactly Once', 'Durability', 'Log Matching'] as const
    const violations = names.map(
      (invariant) => ({ type: 'violation', event, invariant, detail, command }) as const,
    )
    const [step] = storyOf({ ...timeline, violations })
    expect(step?.title).toMatchInlineSnapshot(
      `"S3 crashes; Exactly Once, Durability and Log Matching are broken"`,
    )
    expect(step?.sentence).toMatchInlineSnapshot(
      `"Exactly Once, Durability and Log Matching are broken. C1’s command 4 was executed at index 6 and at index 7."`,
    )
  })

  it.each([
    ['Second.', 'First. Second.'],
    ['A long reason. '.repeat(6), 'First.'],
  ])(
    'rules that break at one event are all named, with the reasons that fit: %s',
    async (detail, reasons) => {
      const { timeline } = await branchOfScenario(led)
      const violations = [
        { type: 'violation', event: 1, invariant: 'Leader Completeness', detail: 'First.' },
        { type: 'violation', event: 1, invariant: 'Durability', detail },
      ] as const
      const told = sentences(storyOf({ ...timeline, violations }))
      expect(told.map((each) => each.slice(each.indexOf('First.')))).toEqual([reasons])
      expect(told).toMatchSnapshot()
    },
  )

  it('a command that is executed twice is named, with both indexes', async () => {
    const story = await storyOfScenario(ruleScenarios('executeOnce').off)
    expect(story.find(({ kind }) => kind === 'violation')?.sentence).toMatchInlineSnapshot(
      `"Exactly Once is broken. The command “increment x by 1” was executed at index 2 and at index 3."`,
    )
  })

  it.each(['timeout S3', 'opt sticky=true; timeout S3; settle'])(
    'a removed server that campaigns is called no member: %s',
    async (lines) => {
      const removal = 'remove S3; deliver AE S1>S2; deliver AER; drop AE S1>S3'
      expect(sentences(await storyAfter(`${removal}; ${lines}`)).at(-1)).toMatchSnapshot()
    },
  )

  it('a server whose removal is not committed is still a member', async () => {
    const story = await storyAfter('remove S3; drop AE; timeout S3')
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S3 times out and asks for votes in term 2."`,
    )
  })

  it('a split vote names the votes and the requests that are lost', async () => {
    const story = await storyOfScenario(`cluster S1 S2 S3 S4 S5
timeout S1
timeout S4
deliver RV S1>S2
drop RVR S2>S1
deliver RV S4>S3
drop RV S1>S5
drop RV S4>S5
settle`)
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"The votes split in term 1: S1 has 1 and S4 has 2. S2’s vote is lost. No request reaches S5. None has enough to win."`,
    )
  })

  it('a split vote has a step of its own, with the tallies', async () => {
    const story = await storyOfScenario(`cluster S1 S2 S3 S4
timeout S1
timeout S4
deliver RV S1>S2
deliver RV S4>S3
settle
timeout S4
settle`)
    expect(sentences(story)).toHaveLength(2)
    expect(sentences(story)).toMatchInlineSnapshot(`
      [
        "The votes split in term 1: S1 has 2 and S4 has 2. None has enough to win.",
        "S4 times out, asks for votes and wins term 2 with 3 of 4 votes.",
      ]
    `)
    expect(story[0]?.votes?.flatMap(({ losers }) => losers)).toHaveLength(2)
    expect(story[0]?.votes?.flatMap(({ losers }) => losers)).toMatchInlineSnapshot(`
      [
        "In term 1, S1 got 2 of 4: S3 had already voted for S4; S4 had voted for itself.",
        "In term 1, S4 got 2 of 4: S1 had voted for itself; S2 had already voted for S1.",
      ]
    `)
  })

  it('votes that nobody has cast are not said to split', async () => {
    const story = await storyOfScenario(`cluster S1 S2 S3 S4 S5
opt sticky=true
timeout S4
settle
crash S4
timeout S1
timeout S3
settle`)
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"No candidate has enough votes in term 2: S1 has 1 and S3 has 1. S2 and S5 had heard from S4 too recently to vote."`,
    )
  })

  it('a majority that runs is not said to be one if it is partitioned', async () => {
    const story = await storyOfScenario(`${led}\npart S1,S2|S3\ncrash S1`)
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"The leader S1 crashes. 2 of 3 servers still run, but no majority can exchange messages."`,
    )
  })

  it('a crash in a partition names the servers that make a majority', async () => {
    const story = await storyOfScenario('cluster S1 S2 S3 S4 S5\npart S1,S2|S3,S4,S5\ncrash S1')
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S1 crashes. 4 of 5 servers still run. Of these, S3 is connected to S4 and S5, which makes a majority."`,
    )
  })

  describe('a cluster whose latest leader crashes while an older one is cut off', () => {
    const five = 'cluster S1 S2 S3 S4 S5; opt noop=true; timeout S3; settle'
    const replaced = `${five}; part S3|S1,S2,S4,S5; timeout S1; settle`
    const toldAfter = async (lines: string) =>
      sentences(await storyOfScenario(`${replaced}; ${lines}`.replaceAll('; ', '\n')))

    it('does not count a removed server', async () => {
      expect((await toldAfter('remove S2; settle; crash S1')).at(-1)).toMatchInlineSnapshot(
        `"The leader S1 crashes. 3 of 4 voters still run, but no majority can exchange messages."`,
      )
    })

    it('counts an added server, which reaches both sides', async () => {
      const told = await toldAfter('add S6; settle; crash S1')
      expect(told).toMatchInlineSnapshot(`
        [
          "S3 times out, asks for votes and wins term 1 with 3 of 5 votes.",
          "A partition splits the network. S3 still leads, but reaches no other voter.",
          "S1 times out, asks for votes and wins term 2 with 3 of 5 votes. S3 does not know, and still acts as leader.",
          "S6 starts. None of its links is cut, so it reaches both sides of the partition.",
          "S6 joins as a learner. It gets the log, but does not count for a majority.",
          "S6 becomes a voter, because it has caught up. A majority is now 4 of 6.",
          "The leader S1 crashes. 5 of 6 servers still run. Of these, S6 is connected to S2, S3, S4 and S5, which makes a majority.",
        ]
      `)
      expect(told.at(-1)).toMatchInlineSnapshot(
        `"The leader S1 crashes. 5 of 6 servers still run. Of these, S6 is connected to S2, S3, S4 and S5, which makes a majority."`,
      )
    })

    it('does not say that the older one stays the leader', async () => {
      const stuck = 'add S6; settle; crash S1; crash S2; timeout S4; settle'
      const told = await toldAfter(`${stuck}; cut S6>S3; timeout S6; settle; timeout S4; settle`)
      const healed = await toldAfter(
        `${stuck}; timeout S6; timeout S4; timeout S4; deliver RV S4>S6`,
      )
      expect([...told, ...healed].join('\n')).not.toContain('stays the leader')
    })

    it('does not call the older one the leader when links change', async () => {
      expect((await toldAfter('crash S1; cut S4>S5')).at(-1)).toMatchInlineSnapshot(
        `"The link S4 → S5 is cut."`,
      )
    })
  })

  it('a crash does not count by a change of members that only the crashed server has', async () => {
    expect(
      sentences(await storyAfter('part S1|S2,S3; remove S3; crash S1')).at(-1),
    ).toMatchInlineSnapshot(
      `"The leader S1 crashes. 2 of 3 servers still run, which is a majority."`,
    )
  })

  it('a removal that has waited ends with a step of its own', async () => {
    const lines = `${led}; crash S2; remove S3; settle; restart S2; hb S1; settle; hb S1; settle`
    const { timeline } = await branchOfScenario(lines.replaceAll('; ', '\n'))
    expect(titles(storyOf(timeline))).toHaveLength(4)
    expect(titles(storyOf(timeline))).toMatchInlineSnapshot(`
      [
        "S2 crashes",
        "The removal of S3 waits",
        "S2 restarts",
        "S3 is removed",
      ]
    `)
    expect(total(lastPlot(timeline.plot).episodes.map(countsOf)).changes).toBe(1)
  })

  it.each(['', '; remove S4; settle'])(
    'a removal is not undone if the new leader has made it too%s',
    async (more) => {
      const five = 'cluster S1 S2 S3 S4 S5; opt noop=true; timeout S1; settle'
      const twice = 'part S1|S2,S3,S4,S5; remove S5; timeout S2; settle; remove S5; settle'
      const lines = `${five}; ${twice}${more}; heal; hb S2; settle`
      expect(
        sentences(await storyOfScenario(lines.replaceAll('; ', '\n'))).at(-1),
      ).toMatchInlineSnapshot(
        `"S1 steps down. S1 replaces index 2 with the leader’s entries. What stood there was never committed, so no promise is broken."`,
      )
    },
  )

  it('a write counts voters once a server is removed', async () => {
    const story = await storyAfter('remove S3; settle; remove S2; settle; put A x=2 @S1; settle')
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S1 stores x=2 on the only voter, so it is committed."`,
    )
  })

  it('a pre-candidate that is cut off keeps its term', async () => {
    const story = await storyAfter('opt prevote=true; part S3|S1,S2; timeout S3; settle')
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S3 has asked for pre-votes, but reaches no other voter. Without a majority, it does not raise its term."`,
    )
  })

  it('voters that have just restarted are not said to wait for a lease', async () => {
    const restarted = 'crash S1; crash S2; crash S3; restart S1; restart S2; restart S3'
    const story = await storyAfter(
      `opt sticky=true; opt safeLeases=true; ${restarted}; timeout S2; settle`,
    )
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S2 gets only 1 of 3 votes in term 2: S1 and S3 had restarted or heard from a leader too recently to vote."`,
    )
  })

  it('a rival with an old log has its reason in the winner’s sentence', async () => {
    const behind = 'crash S3; put A x=2 @S1; settle; crash S1; restart S1; restart S3'
    const tries = 'timeout S3; settle; timeout S2; settle'
    expect(sentences(await storyAfter(`opt prevote=true; ${behind}; ${tries}`)))
      .toMatchInlineSnapshot(`
        [
          "The option “Pre-vote” is now on.",
          "S3 crashes. 2 of 3 servers still run, which is a majority.",
          "S1 stores x=2 on 2 of 3 servers, so it is committed.",
          "The leader S1 crashes. Only 1 of 3 servers still runs. That is no majority.",
          "S1 and S3 restart as followers, with the terms and the logs from their disks.",
          "S3 times out and asks for pre-votes for term 2. S1 had a newer log.",
          "S2 times out, asks for votes and wins term 2 with 2 of 3 votes. S3 also tried, but S1 had a newer log.",
          "x=2 is committed, but S2 does not know that. It is from an earlier term, so S2 must first commit an entry of its own term.",
          "S3 catches up: S2 sends it x=2, which it lacked.",
        ]
      `)
  })

  it('a refusal for an old log is not the reason of a loss that it did not decide', async () => {
    const ahead =
      'timeout S4; settle; part S4 | S1 S2 S3 S5; put A x=1 @S4; settle; crash S4; restart S4; heal'
    const asked = 'deliver RV S2>S3; deliver RV S2>S5; deliver RV S2>S4; deliver RV S1>S4'
    const lines = `cluster S1 S2 S3 S4 S5; ${ahead}; timeout S2; timeout S1; ${asked}; settle`
    expect(sentences(await storyOfScenario(lines.replaceAll('; ', '\n')))).toMatchInlineSnapshot(`
      [
        "S4 times out, asks for votes and wins term 1 with 3 of 5 votes.",
        "A partition splits the network. S4 still leads, but reaches no other voter.",
        "x=1 is in the logs of 1 of 5 servers. That is no majority, so the client waits.",
        "The leader S4 crashes. 4 of 5 servers still run, which is a majority.",
        "S4 restarts as a follower, with the term and the log from its disk.",
        "The network heals. No link is cut any more.",
        "S2 times out, asks for votes and wins term 2 with 3 of 5 votes. S1 also tried.",
      ]
    `)
  })

  it('a refusal for an old log is told, although other reasons are commoner', async () => {
    const behind = 'opt sticky=true; timeout S4; settle; crash S1; put A x=1 @S4; settle'
    const lines = `${behind}; crash S2; crash S5; restart S5; restart S1; timeout S1; settle`
    const story = await storyOfScenario(`cluster S1 S2 S3 S4 S5; ${lines}`.replaceAll('; ', '\n'))
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"S1 gets only 1 of 5 votes in term 2: S2 was down; S5 had a newer log."`,
    )
  })

  it.each([
    'put A x=2 @S1; settle; hb S1; settle; snapshot S2; crash S2 lose=1',
    'opt disk=hand; put A x=2 @S1; crash S1 losevote; restart S1',
    'snapshot S2; crash S2 lose=1 losevote',
    'snapshot S2; put A x=2 @S1; settle; crash S2 lose=2 losevote',
    'snapshot S2; crash S2 lose=1 losevote; restart S2',
    'crash S1 erase; crash S2 erase; crash S3',
  ])('a disk fault is blamed only for what it has cost: %s', async (lines) => {
    expect(sentences(await storyAfter(lines)).at(-1)).toMatchSnapshot()
  })

  it('a violation keeps its cause where both sentences are too long', async () => {
    expect(sentences(await storyAfter('crash S3 erase; restart S3')).at(-1)).toMatchInlineSnapshot(
      `"S3 restarts with an empty disk. “Terms and Votes” is broken. S3 went back from term 1 to 0."`,
    )
  })

  it('a leader that yields to the leader of a later term is not said to lead that term', async () => {
    const replaced = 'opt stepDownOnHigherTerm=false; part S1|S2,S3; timeout S2; settle'
    const story = await storyAfter(`${replaced}; heal; hb S2; settle`)
    expect(sentences(story)).toMatchInlineSnapshot(`
      [
        "A rule is switched off: “A higher term in any message makes a server a follower of that term”.",
        "A partition splits the network. S1 still leads, but reaches no other voter.",
        "S2 times out, asks for votes and wins term 2 with 2 of 3 votes. S1 does not know, and still acts as leader.",
        "The network heals. No link is cut any more.",
        "S1 steps down, because S2 leads term 2.",
      ]
    `)
  })

  it('a long sentence is told to its end', async () => {
    const story = await storyAfter('opt tail=1000000 answerOwnEntry=false')
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"1 rule is switched off and future snapshots will leave up to 1000000 of their entries in the log. The rule: “A client gets the result of its own entry, not that of another entry that has replaced it at the same index”."`,
    )
  })

  it('a leader with a learner on its side reaches only some of the voters', async () => {
    const lines =
      'cluster S1 S2 S3 S4 S5; timeout S1; settle; put A x=1 @S1; settle; add S6 as=learner; settle; part S1 S2 S6 | S3 S4 S5'
    expect(
      sentences(await storyOfScenario(lines.replaceAll('; ', '\n'))).at(-1),
    ).toMatchInlineSnapshot(
      `"A partition splits the network. S1 still leads, but reaches only S2 among the voters."`,
    )
  })

  it('a majority of votes, of which one is lost and one is late, is no split vote', async () => {
    const asked =
      'timeout S1; timeout S5; deliver RV S1>S2; deliver RV S1>S3; deliver RV S5>S4; deliver RV S1>S4'
    const replies = 'deliver RVR S4>S1; drop RVR S2>S1; hold RVR S3>S1'
    const lines = `cluster S1 S2 S3 S4 S5; ${asked}; ${replies}; timeout S2; settle`
    const story = await storyOfScenario(lines.replaceAll('; ', '\n'))
    expect(sentences(story).at(-1)).toMatchInlineSnapshot(
      `"A vote is lost, and term 1 has no winner. S2 wins term 2 with 3 of 5 votes."`,
    )
  })

  it.each(['', 'deliver RV S1>S2; deliver RV S1>S3; '])(
    'a candidate’s crash, and not a lost vote, is why its term has no winner (%s)',
    async (asked) => {
      const lines = `cluster S1 S2 S3 S4 S5; timeout S1; ${asked}crash S1; settle; timeout S2; settle`
      const story = await storyOfScenario(lines.replaceAll('; ', '\n'))
      expect(sentences(story).at(-1)).toBe(
        'S1 has crashed, and term 1 has no winner. S2 wins term 2 with 3 of 5 votes.',
      )
    },
  )

  it('a sole voter has no plural', async () => {
    const story = await storyOfScenario('cluster S1\ntimeout S1\nsettle')
    expect(titles(story)).toHaveLength(1)
    expect(titles(story)).toMatchInlineSnapshot(`
      [
        "S1 wins term 1 with the only vote",
      ]
    `)
  })

  it('an election keeps its place before a dropped vote, and names that vote at its end', async () => {
    const story = await storyOfScenario(`cluster S1 S2 S3
crash S3
timeout S1
deliver RV S1>S2
drop RVR S2>S1
timeout S2
settle`)
    expect(titles(story)).toHaveLength(4)
    expect(titles(story)).toMatchInlineSnapshot(`
      [
        "S3 crashes",
        "S1 asks for votes in term 1",
        "S2’s vote for S1 is dropped",
        "S2 wins term 2 with 2 of 3 votes",
      ]
    `)
    expect(story[3]?.sentence).toMatchInlineSnapshot(
      `"A vote is lost, and term 1 has no winner. S2 wins term 2 with 2 of 3 votes."`,
    )
    expect(story[3]?.votes?.[0]?.losers).toHaveLength(1)
    expect(story[3]?.votes?.[0]?.losers).toMatchInlineSnapshot(`
      [
        "In term 1, S1 got 1 of 3: S2 said yes, but its vote was lost; S3 was down.",
      ]
    `)
  })

  it('a heal comes before the violation that it causes', async () => {
    const { story } = await linkedRun('heal-and-violation')
    const named = titles(story).filter((title) => /heals|State Machine|S3 steps/u.test(title))
    expect(named).toHaveLength(3)
    expect(named).toMatchInlineSnapshot(`
      [
        "The network heals",
        "State Machine Safety is broken",
        "S3 steps down",
      ]
    `)
    expect(sentences(story).join(' ')).not.toMatch(/C1\./u)
    expect(story.find(({ title }) => title.includes('Durability'))?.sentence).toMatchInlineSnapshot(
      `"Durability is broken. S3 answered the command “append b to k”, entry 4, which only S3, S4 have on disk."`,
    )
  })

  it('a replacement is marked from its first server on, though the old leader steps down after it', async () => {
    const five = 'cluster S1 S2 S3 S4 S5; opt noop=true; timeout S1; settle'
    const parted = 'part S1,S2|S3,S4,S5; put A x=2 @S1; settle; timeout S3; settle'
    const lines = `${five}; ${parted}; heal; hb S3; drop AE S3>S1; settle; hb S1; settle; hb S3; settle`
    const story = await storyOfScenario(lines.replaceAll('; ', '\n'))
    const [stepDown, replacement] = story.slice(-2)
    expect(titles(story).slice(-2)).toHaveLength(2)
    expect(titles(story).slice(-2)).toMatchInlineSnapshot(`
      [
        "S1 steps down",
        "S1 and S2 replace x=2",
      ]
    `)
    expect(replacement?.changesFrom).toBeLessThan(stepDown?.event ?? 0)
  })

  it('does not say that a term from before the run had no winner', async () => {
    const story = await storyOfScenario(`cluster S1 S2 S3
node S1 term=1 log=1
node S2 term=2 vote=S2 log=1,2
node S3 term=2 vote=S2 log=1,2
ready
timeout S1
timeout S2
settle`)
    expect(sentences(story)).toMatchInlineSnapshot(`
      [
        "S1 times out and asks for votes in term 2.",
        "S2 times out, asks for votes and wins term 3 with 2 of 3 votes.",
        "Index 2 is in the logs of 2 of 3 servers, but is from an earlier term. So S2 may commit it only together with an entry of its own term.",
      ]
    `)
    expect(sentences(story).join(' ')).not.toMatch(/no winner|votes split/u)
  })

  it('a candidate with an old log names the refusal', async () => {
    const lines =
      'crash S3\nput A x=2 @S1\nsettle\ncrash S1\nrestart S3\ntimeout S3\nsettle\ntimeout S2\nsettle'
    const story = await storyOfScenario(`${led}\n${lines}`)
    const election = story.find(({ kind }) => kind === 'election')
    expect(election?.votes?.[0]?.losers).toHaveLength(1)
    expect(election?.votes?.[0]?.losers).toMatchInlineSnapshot(`
      [
        "In term 2, S3 got 1 of 3: S1 was down; S2 had a newer log.",
      ]
    `)
    expect(election?.sentence).toMatchInlineSnapshot(
      `"S3 gets only 1 of 3 votes in term 2: S1 was down; S2 had a newer log."`,
    )
  })

  it('a refused candidate keeps its step when another tries the same term', async () => {
    const refused = 'opt sticky=true; hb S1; settle; crash S1; timeout S3; settle; timeout S2'
    const story = await storyOfScenario(`${led}; ${refused}`.replaceAll('; ', '\n'))
    expect(titles(story).slice(-2)).toHaveLength(2)
    expect(titles(story).slice(-2)).toMatchInlineSnapshot(`
      [
        "S3 gets too few votes in term 2",
        "S2 asks for votes in term 2",
      ]
    `)
  })

  it('a candidate that is overtaken before all have replied names the refusal', async () => {
    const behind = 'crash S3; put A x=2 @S1; settle; restart S3; timeout S3; deliver RV S3>S2'
    const lines = `${led}; ${behind}; timeout S2`
    expect(
      sentences(await storyOfScenario(lines.replaceAll('; ', '\n'))).at(-1),
    ).toMatchInlineSnapshot(
      `"S3 has not won term 2 yet: S2 had a newer log. S2 asks for votes in term 3."`,
    )
  })

  it('many writes in a row is their sum, and a write after a fault is told again', async () => {
    const puts = Array.from({ length: 40 }, (_, i) => `put P${i} x=${i} @S1\nsettle`).join('\n')
    const story = await storyOfScenario(`${led}\n${puts}\ncrash S3\nput A y=1 @S1\nsettle`)
    expect(titles(story)).toHaveLength(3)
    expect(titles(story)).toMatchInlineSnapshot(`
      [
        "40 writes committed",
        "S3 crashes",
        "put y=1 goes to S1, and is committed",
      ]
    `)
  })
})

async function storyOfLink(name: string): Promise<readonly StoryStep[]> {
  const { first, steps } = await linkedRun(name)
  return storyOf(steps.reduce(extendTimeline, newTimeline(first)))
}

it('tells a commit once, although its client gives up much later', async () => {
  const story = await storyOfLink('late-give-up')
  const named = titles(story).filter((title) => title.includes('put y=2'))
  expect(named).toHaveLength(3)
  expect(named).toMatchInlineSnapshot(`
    [
      "put y=2 goes to S5, and waits",
      "put y=2 is committed",
      "The client gives up on put y=2",
    ]
  `)
  expect(story.map(({ sentence }) => sentence)).toMatchSnapshot()
})

it('tells that a server catches up when it has the entries, not when it learns the term', async () => {
  const story = await storyOfLink('late-give-up')
  // S5 accepts its first heartbeat at event 848.
  expect(story.find(({ title }) => title === 'S5 catches up')?.event).toBe(857)
})

it('tells no reply and no refusal before it has happened', async () => {
  const story = await storyOfLink('late-replies')
  expect(story.find(({ event }) => event === 395)?.sentence).toMatchInlineSnapshot(
    `"The client has sent “increment x by 1” again. S5 stores “increment x by 1” on 3 of 5 servers, so it is committed."`,
  )
  // S2 asks at event 679.
  const refusal = story.find(({ title }) => title.endsWith('in vain'))
  expect(refusal?.event).toBe(683)
  expect(refusal?.sentence).toMatchInlineSnapshot(
    `"S2 asks for pre-votes for term 3, but S5 stays the leader. S3 and S4 had heard from S5 too recently to vote."`,
  )
})
