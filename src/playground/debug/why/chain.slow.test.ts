import { describe, expect, it } from 'vitest'

import { grouped, peerName } from '../../../core/explain/words'
import { entries } from '../../../core/lib/persistent-map'
import { serverId } from '../../../core/raft/index'
import { ruleNames, ruleWords } from '../../../core/raft/rule-table'
import { partitionOf } from '../../../core/world/partition'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { Request } from '../../../core/world/request'
import type { InFlight } from '../../../core/world/world'
import { plainHeader } from '../../../core/world/testing/header'
import { clientHistoryFrom, foldClients, requestsOf } from '../../../linearizability/client-history'
import { flatHistory } from '../../../linearizability/history'
import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { inDetail, storyOf } from '../../story/story'
import { shownBranch } from '../../store/debug-store'
import { linkedRun } from '../../testing/linked-run'
import type { Fact } from '../../story/facts/fact'
import { lastFact } from '../../story/timeline/plot-versions'
import { extendTimeline, newTimeline } from '../../story/timeline/timeline'
import type { Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { chainOf, searchedEvents, type Link } from './chain'
import { effectOf } from './effect'
import { markMistake } from './mark-mistake'

async function ran(text: string): Promise<Debugger> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  return cluster
}

/** A broken invariant of the shown branch, if possible this one, or else its first wrong answer. */
async function symptomIn(cluster: Debugger, wanted = '') {
  const { violations } = shownBranch(cluster.state())
  const violation = violations.find(({ invariant }) => invariant === wanted) ?? violations[0]
  return violation ?? wrongAnswerIn(cluster)
}

async function wrongAnswerIn(cluster: Debugger) {
  const { id, earliest, length } = shownBranch(cluster.state())
  const steps = await cluster.events(earliest + 1, length, id)
  const first = clientHistoryFrom(await cluster.worldAt(earliest, id))
  const { initial, requests } = requestsOf(steps.reduce(foldClients, first))
  return findWrongAnswers(flatHistory({ initial, operations: requests })).wrong[0]
}

async function chainOfSymptom(cluster: Debugger, wanted = '') {
  const symptom = (await symptomIn(cluster, wanted)) ?? expect.unreachable('the run has no symptom')
  return chainOf(cluster, shownBranch(cluster.state()), symptom.event, symptom)
}

/**
 * What the event of each link is, whatever its sentence says. The sentences go into the transcript, each beside its event.
 */
async function eventsOf(
  source: Pick<Debugger, 'events'>,
  links: readonly Link[],
): Promise<readonly string[]> {
  const events: string[] = []
  for (const { event } of links) events.push(...(await source.events(event, event)).map(summaryOf))
  expect(links.map(({ sentence }, i) => `${events[i]} – ${sentence}`)).toMatchSnapshot()
  return events
}

/** The record's type or the decisions' types, with the server and the number that matter: `S3 voteGranted(S2)`. */
function summaryOf({ record, applied }: RecordedStep): string {
  switch (record.type) {
    case 'step': {
      const summaries = applied.decisions.map((decision) => {
        const fields = new Map(Object.entries(decision))
        const key = ['to', 'round', 'toIndex', 'index', 'term'].find((each) => fields.has(each))
        return `${record.server} ${decision.type}${key === undefined ? '' : `(${fields.get(key)})`}`
      })
      return summaries.join(', ')
    }
    case 'clientStep': {
      const summaries = [
        ...record.inputs.flatMap((input) =>
          input.type === 'submit' ? `submit(${input.server ?? 'any'})` : [],
        ),
        ...applied.sent.map(({ to }) => `send(${to})`),
        ...applied.settled.map(({ result }) => `settled(${result.type})`),
      ]
      return summaries.map((each) => `${peerName(record.client)} ${each}`).join(', ')
    }
    case 'discard':
      return applied.taken
        .map(({ message, to }) => `${message.type} to ${peerName(to)}: discard ${record.reason}`)
        .join(', ')
    case 'links':
      return partitionOf(applied.world).length > 0 ? 'partition' : 'links'
    default:
      return 'server' in record ? `${record.server} ${record.type}` : record.type
  }
}

const rules = ruleNames.filter((rule) => ruleWords[rule].protects !== 'liveness')

it.each(rules)('the chain of the prepared run without %s ends at that rule', async (rule) => {
  const links = await chainOfSymptom(await ran(ruleScenarios(rule).off), ruleWords[rule].protects)
  expect(links.at(-1)?.mistake?.rule).toBe(rule)
  expect(links.length).toBeLessThanOrEqual(6)
})

describe('Figure 8 without its rule', () => {
  it('leads from the win through a vote to the commit', async () => {
    const cluster = await ran(ruleScenarios('commitOnlyOwnTerm').off)
    const links = await chainOfSymptom(cluster)
    expect(await eventsOf(cluster, links)).toEqual([
      expect.stringContaining('S5 becameLeader(5)'),
      expect.stringContaining('voteGranted(S5)'),
      // S1’s crash is no cause: S4 doesn’t hear it, so an election comes anyway.
      expect.stringContaining('S5 timedOut'),
      expect.stringContaining('S1 committed(2)'),
    ])
  })

  it('is safe in a replay with the rule on', async () => {
    const cluster = await ran(ruleScenarios('commitOnlyOwnTerm').off)
    const mistake = (await chainOfSymptom(cluster)).at(-1)?.mistake ?? expect.unreachable()
    await cluster.replayWithout(mistake.from, mistake)
    const { id, length, violations, divergence } = shownBranch(cluster.state())
    const { servers, rules: now } = await cluster.worldAt(length, id)
    expect({ violations, divergence }).toEqual({ violations: [], divergence: null })
    expect(now.commitOnlyOwnTerm).toBe(true)
    expect(Object.values(servers).at(-1)?.server?.raft.role.type).toBe('leader')
  })
})

it.each(rules)('a replay with %s on is safe, and says what happens instead', async (rule) => {
  const cluster = await ran(ruleScenarios(rule).off)
  const links = await chainOfSymptom(cluster, ruleWords[rule].protects)
  const mistake = links.at(-1)?.mistake ?? expect.unreachable()
  await cluster.replayWithout(mistake.from, mistake)
  const { without, instead } = cluster.state().report ?? expect.unreachable()
  expect(shownBranch(cluster.state()).violations).toEqual([])
  expect(instead).toMatch(/^S\d /u)
  expect(instead).not.toBe(without)
})

const elected = 'cluster S1 S2 S3\nready\ntimeout S1\n'
const noMistake = 'Replays have found no single rule or disk that explains this.'

it('a rule that is off is no mistake if the symptom does not depend on it', async () => {
  const erased = `${elected}deliver RV S1>S2\ndeliver RVR\nget A x @S1 mode=readindex\ndrop *\ncrash S2 erase\nrestart S2`
  const text = `${erased}\ntimeout S3\ndeliver RV S3>S2\ndeliver RVR`
  const cluster = await ran(
    text.replace('ready', 'opt noop=false confirmReads=false readAfterOwnTermCommit=false\nready'),
  )
  const links = await chainOfSymptom(cluster)
  expect((await eventsOf(cluster, links)).at(-1)).toBe('S2 crash')
  expect(links.at(-1)?.mistake?.rule).toBeNull()
})

it('a chain says what was tried, if the mistake lies before the stored events', async () => {
  const cluster = await ran(`${elected}settle\ncrash S2 erase\nrestart S2`)
  const branch = shownBranch(cluster.state())
  const [symptom = expect.unreachable()] = branch.violations
  const later = { ...branch, earliest: symptom.event - 1 }
  expect(await chainOf(cluster, later, symptom.event, symptom)).toMatchObject([
    { proof: `${noMistake} Events before ${symptom.event} were not tried.` },
  ])
})

it('a chain says what was tried, if the mistake lies too far back in a long run', async () => {
  const written = 'cluster S1 S2 S3; seed 1; opt noop=true; timeout S1; settle; part S1,S2|S3'
  const lost = 'put A x=1 @S1; settle; crash S2 erase; restart S2; part S1|S2,S3; timeout S3'
  const read = `${'run 10s; '.repeat(18)}get B x @S3 mode=readindex; settle`
  const cluster = await ran(`${written}; ${lost}; ${read}`.replaceAll('; ', '\n'))
  const wrong = (await wrongAnswerIn(cluster)) ?? expect.unreachable()
  const [link] = await chainOf(cluster, shownBranch(cluster.state()), wrong.event, wrong)
  expect(link?.proof).toBe(
    `${noMistake} Events before ${grouped(wrong.event - searchedEvents + 1)} were not tried.`,
  )
})

it('a lying disk leads to a win through its server’s vote', async () => {
  const written = 'cluster S1 S2 S3 S4 S5; timeout S1; settle; part S1,S2,S3|S4,S5; put A x=1 @S1'
  const lost = 'settle; crash S2 erase; restart S2; crash S1; crash S3; heal; timeout S4; settle'
  const cluster = await ran(`${written}; ${lost}`.replaceAll('; ', '\n'))
  expect(await eventsOf(cluster, await chainOfSymptom(cluster, 'Leader Completeness'))).toEqual([
    expect.stringContaining('S4 becameLeader'),
    expect.stringContaining('S2 voteGranted(S4)'),
    'S2 crash',
  ])
})

it('the chain of a win ends at the crash before it, and has no mistake', async () => {
  const cluster = await ran(`${elected}settle\ncrash S1\ntimeout S2\nsettle`)
  const branch = shownBranch(cluster.state())
  const world = await cluster.worldAt(branch.length, branch.id)
  const effect = effectOf({ type: 'server', server: serverId('S2') }, branch.timeline, world)
  const links = await chainOf(cluster, branch, effect?.event ?? 0, null)
  expect(await eventsOf(cluster, links)).toEqual([
    expect.stringContaining('S2 becameLeader(2)'),
    expect.stringContaining('S3 voteGranted(S2)'),
    expect.stringContaining('S2 timedOut'),
    expect.stringContaining('S1 crash'),
  ])
  expect(links.some(({ mistake }) => mistake !== undefined)).toBe(false)
})

it('the chain of a stale read ends at the fault that keeps its server behind', async () => {
  const missed = 'part S1,S2|S3\nput B x=2 @S1\nsettle\nhb S1\nsettle\nget C x @S3 mode=local'
  const cluster = await ran(`${elected}settle\n${missed}`)
  const links = await chainOfSymptom(cluster)
  expect(await eventsOf(cluster, links)).toEqual([
    expect.stringContaining('S3 readAnswered'),
    'partition',
  ])
})

describe('a commit on a minority', () => {
  const led = `cluster S1 S2 S3
node S1 role=leader term=1 vote=S1 log=1:x~1 commit=1
node S2 term=1 vote=S1 log=1:x~1 commit=1
node S3 term=1 vote=S1 log=1:x~1 commit=1
ready`
  const byMinority = {
    rule: 'majorityCommits',
    decision: expect.stringMatching(/^S1 commits x=2 .* 1 of 3\b/u),
  }

  async function mistakesAfter(lines: string) {
    const cluster = await ran(`${led}; ${lines}`.replaceAll('; ', '\n'))
    const mistakes = []
    for (const violation of shownBranch(cluster.state()).violations) {
      const links = await markMistake(
        cluster,
        shownBranch(cluster.state()),
        violation.event,
        violation,
      )
      mistakes.push([violation.invariant, links.at(-1)?.mistake])
    }
    return Object.fromEntries(mistakes)
  }

  it('is the mistake of each violation after it, although the rule is on again', async () => {
    const committed =
      'part S1|S2,S3; opt majorityCommits=false; put A x=2 @S1; opt majorityCommits=true'
    const later = 'timeout S2; settle; put B x=3 @S2; settle'
    expect(await mistakesAfter(`${committed}; ${later}`)).toMatchObject({
      Durability: byMinority,
      'Leader Completeness': byMinority,
      'State Machine Safety': byMinority,
    })
  })

  it('by a replaced leader is the mistake of all that breaks at once', async () => {
    const replaced = 'part S1|S2,S3; timeout S2; settle; put B x=3 @S2; settle'
    const mistakes = await mistakesAfter(`${replaced}; opt majorityCommits=false; put A x=2 @S1`)
    expect(Object.keys(mistakes).length).toBeGreaterThan(1)
    for (const mistake of Object.values(mistakes)) {
      expect(mistake).toMatchObject(byMinority)
      expect((mistake as NonNullable<Link['mistake']>).decision).toMatchInlineSnapshot(
        `"S1 commits x=2 with copies on only 1 of 3 servers; it should have waited for a majority."`,
      )
    }
  })

  it('that has reached a majority since is not blamed for what a disk loses', async () => {
    const committed = 'opt majorityCommits=false; crash S3; put A x=2 @S1; settle'
    const lost = 'crash S1; crash S2 lose=1; restart S2; restart S3; timeout S3; settle'
    expect(await mistakesAfter(`${committed}; ${lost}`)).toMatchObject({
      'Leader Completeness': { rule: null, decision: expect.stringContaining('S2 crashes') },
    })
  })
})

describe('the story marks a mistake', () => {
  async function storyWithout(rule: (typeof rules)[number]) {
    const cluster = await ran(ruleScenarios(rule).off)
    const symptom = (await symptomIn(cluster, ruleWords[rule].protects)) ?? expect.unreachable()
    const links = await markMistake(cluster, shownBranch(cluster.state()), symptom.event, symptom)
    const story = storyOf(shownBranch(cluster.state()).timeline)
    return { cluster, story, links, event: links.at(-1)?.event }
  }

  it.each(rules)('once, at its event, without %s', async (rule) => {
    const { story, links, event } = await storyWithout(rule)
    for (const steps of [story, inDetail(story)]) {
      const marked = steps.filter(({ isMistake }) => isMistake === true)
      expect(marked).toMatchObject([{ event, sentence: expect.stringContaining('mistake') }])
      expect(marked[0]?.sentence).toContain(links.at(-1)?.sentence)
      expect(marked[0]?.sentence).toContain(ruleWords[rule].text)
      const events = steps.map((step) => step.event)
      expect(events).toEqual([...new Set(events)].toSorted((a, b) => a - b))
    }
  })

  it('in the middle of an election, and keeps the substeps before it', async () => {
    const { story } = await storyWithout('voteOnlyForUpToDateLog')
    const named = inDetail(story)
      .map(({ title }) => title)
      .slice(-4)
    expect(named).toHaveLength(4)
    expect(named).toMatchInlineSnapshot(`
      [
        "S3 asks for votes",
        "The mistake: S2 votes for S3",
        "The voters answer",
        "S3 wins term 2 with 2 of 3 votes; Leader Completeness is broken",
      ]
    `)
  })

  it('only once in a fork that searches again', async () => {
    const { cluster } = await storyWithout('commitOnlyOwnTerm')
    await cluster.goTo(shownBranch(cluster.state()).length)
    await cluster.fork()
    const symptom = (await symptomIn(cluster)) ?? expect.unreachable()
    await markMistake(cluster, shownBranch(cluster.state()), symptom.event, symptom)
    expect(shownBranch(cluster.state()).timeline.mistakes).toHaveLength(1)
  })

  it('in a fork only if that has the symptom', async () => {
    const { cluster, event = 0 } = await storyWithout('commitOnlyOwnTerm')
    await cluster.goTo(event + 1)
    await cluster.fork()
    expect(shownBranch(cluster.state()).timeline.mistakes).toEqual([])
  })
})

/** The chain of the last step with this title, in a stored run. */
async function linksIn(name: string, title: string) {
  const { first, steps, story } = await linkedRun(name)
  const { event, whyEvent = event } =
    story.findLast((step) => step.title.split('; ').includes(title)) ?? expect.unreachable()
  const source = {
    events: async (from: number, to: number) =>
      steps.filter(({ event }) => event >= from && event <= to),
    worldAt: async (at: number) => steps.find(({ event }) => event === at)?.applied.world ?? first,
  }
  const timeline = steps.reduce(extendTimeline, newTimeline(first))
  const links = await chainOf(source, { id: name, timeline, earliest: 0 }, whyEvent, null)
  return { source, links }
}

async function chainIn(name: string, title: string): Promise<readonly string[]> {
  const { source, links } = await linksIn(name, title)
  return eventsOf(source, links)
}

it.each([
  ['mixed-faults', 'S1 and S2 replace x=8', 'partition'],
  ['mixed-faults', 'S1 catches up', 'discard byHand'],
  ['mixed-faults', 'get x goes to S1, and waits', 'partition'],
  ['mixed-faults', 'S1 refuses get x', 'partition'],
  ['copy-with-commit', '“increment n by 1” goes to S4', 'submit(any)'],
  ['two-waiting-writes', 'put x=2 is committed', 'S2 boot'],
  ['restart-all', 'put x=1 is committed', 'S2 boot'],
  ['needless-restart', 'put x=1 is committed', 'S1 boot'],
  ['retry-while-waiting', 'put x=1 is committed', 'S1 boot'],
  ['returning-leader', 'S3 catches up', 'S3 boot'],
])('in %s, the chain of “%s” ends at its own cause', async (name, title, cause) => {
  expect((await chainIn(name, title)).at(-1)).toContain(cause)
})

it('the chain of a read has the leader’s confirmation', async () => {
  expect(await chainIn('mixed-faults', 'get x returns nothing')).toEqual([
    expect.stringContaining('C1 settled(done)'),
    expect.stringContaining('S3 readConfirmed(6)'),
    expect.stringContaining('C1 submit'),
  ])
})

it('the chain of a write that is sent once and never answered has its leader’s end', async () => {
  const [, cause] = await chainIn('forgotten-client', 'The client gives up on put x=3')
  expect(cause).toContain('S3 becameFollower')
})

it('the chain of a split vote begins with a refusal, which names the rival', async () => {
  const [first] = await chainIn('mixed-faults', 'The votes split in term 8')
  expect(first).toContain('voteRefused')
})

it('a split vote is explained by a vote for the rival, although a refusal for the log came later', async () => {
  const cluster = await ran(`cluster S1 S2 S3 S4 S5
node S1 term=1
node S2 term=1
node S5 term=1 log=1
ready
timeout S1
timeout S2
deliver RV S1>S3
deliver RV S2>S4
settle`)
  const branch = shownBranch(cluster.state())
  const split = storyOf(branch.timeline).findLast(({ title }) => title.includes('votes split'))
  const [first] = await chainOf(cluster, branch, split?.whyEvent ?? expect.unreachable(), null)
  expect(first?.sentence).toMatch(/voted for S\d/u)
})

it('a link says once that a server refuses several tries of a read', async () => {
  const { links } = await linksIn('mixed-faults', 'S1 refuses get x')
  expect(links[1]?.sentence.match(/S1 refuses/gu)).toHaveLength(1)
})

const isReply = ({ message }: InFlight) =>
  message.type === 'ClientResponse' && message.serial === 1 && message.outcome.type === 'done'
const isRequest = ({ message }: InFlight) =>
  message.type === 'ClientRequest' && message.serial === 1
const isCopy = ({ message }: InFlight) =>
  message.type === 'AppendEntries' && JSON.stringify(message.entries).includes('put')

type Fault = readonly [(flying: InFlight) => boolean, (flying: InFlight) => Request[]]

const drop = ({ id }: InFlight): Request[] => [{ type: 'drop', message: id }]
const [s1, s2, s3] = [serverId('S1'), serverId('S2'), serverId('S3')]
const crash = (): Request[] => [{ type: 'crash', server: s2, fault: null }]
const isolate = (): Request[] => [{ type: 'partition', groups: [[s2], [s1, s3]] }]

/**
 * Sends a write, and causes each fault when its message is in flight. Returns the chains of the step whose title has these
 * words, and of the write's end.
 */
async function chainsAfter(faults: Fault[], words: string, how = {}) {
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  const branch = () => shownBranch(cluster.state())
  const outcome = () => storyOf(branch().timeline).findLast(({ title }) => title.includes(words))
  const isEnd = (fact: Fact) => fact.type === 'command' && fact.stage === 'ended'
  const end = () => lastFact(branch().timeline.plot, branch().length, isEnd)
  const operation = 'type' in how ? {} : { type: 'put', value: '1' }
  const command = { key: 'x', server: null, mode: null, as: null, ...operation, ...how }
  cluster.request(command as Request).catch(() => {})
  const waiting = [...faults]
  while ((end() === undefined || outcome() === undefined) && branch().length < 5000) {
    const { inFlight } = await cluster.worldAt(branch().length, branch().id)
    const found = [...entries(inFlight)].find(([, flying]) => waiting[0]?.[0](flying))
    const acts = found && waiting.shift()?.[1](found[1])
    for (const request of acts ?? [{ type: 'step' }]) await cluster.request(request)
  }
  const chainAt = async (event = 0) =>
    eventsOf(cluster, await chainOf(cluster, branch(), event, null))
  return {
    chain: await chainAt(outcome()?.whyEvent ?? outcome()?.event),
    endChain: () => chainAt(end()?.event),
  }
}

const sentOnce = { isOnce: true, server: s2 }

it.each([
  ['is a retry', {}],
  ['gives up', sentOnce],
])('the chain of “%s” ends at the dropped reply', async (words, how) => {
  const { chain, endChain } = await chainsAfter([[isReply, drop]], words, how)
  expect(chain.at(-1)).toContain('discard byHand')
  expect((await endChain()).at(-1)).toContain('discard byHand')
})

it('a leader’s crash after its reply is not why the client gives up', async () => {
  const fault: Fault = [isReply, ({ id }) => [{ type: 'hold', message: id }, ...crash()]]
  const { chain } = await chainsAfter([fault], 'gives up', sentOnce)
  expect(chain[1]).toContain('S2 committed')
  expect(chain.join(' ')).not.toContain('crash')
})

const droppedRequest: Fault = [isRequest, drop]
const freeze = (): Request[] => [{ type: 'freeze', server: s2 }]
const restartAlone = (): Request[] => [...crash(), { type: 'restart', server: s2 }, ...isolate()]
const cutLink = ({ from, to }: InFlight): Request[] => [{ type: 'cut', from, to }]
const heal = (): Request[] => [{ type: 'heal', from: null, to: null }]
const dropOneOfTwo = (flying: InFlight): Request[] => [
  { type: 'duplicate', message: flying.id },
  ...drop(flying),
]

it.each<[string, Fault[], string, RegExp]>([
  [
    'the last dropped request',
    [droppedRequest, droppedRequest],
    'is committed',
    /to S1: discard byHand/u,
  ],
  [
    'a crash, and not the drop of a duplicate',
    [
      [isRequest, dropOneOfTwo],
      [isRequest, crash],
    ],
    'is committed',
    /S2 crash/u,
  ],
  [
    'a reply that a cut loses after a drop',
    [droppedRequest, [isReply, cutLink], [isRequest, heal]],
    'is a retry',
    /^ClientResponse.*discard cut/u,
  ],
  ['a crash before the append', [[isRequest, crash]], 'is committed', /S2 crash/u],
  ['a crash before the commit', [[isCopy, crash]], 'is a retry', /S2 crash/u],
  ['a partition before the commit', [[isCopy, isolate]], 'is committed', /partition/u],
  [
    'the lost reply, and not a dropped retry',
    [[isReply, drop], droppedRequest],
    'is a retry',
    /^ClientResponse.*discard byHand/u,
  ],
  ['a frozen leader', [[isCopy, freeze]], 'is a retry', /S2 freeze/u],
  ['its dropped request', [droppedRequest], 'is committed', /^ClientRequest.*discard byHand/u],
  [
    'the second of two drops',
    [droppedRequest, [isReply, drop]],
    'is a retry',
    /^ClientResponse.*discard byHand/u,
  ],
  ['a crash after a drop', [droppedRequest, [isCopy, crash]], 'is a retry', /S2 crash/u],
])('a retry goes back to %s', async (_, faults, words, cause) => {
  const { chain } = await chainsAfter(faults, words)
  expect(chain.slice(-2)).toEqual([
    expect.stringMatching(/^C1 send/u),
    expect.stringMatching(cause),
  ])
})

it('a retry names the crash, although an isolation would cause it too', async () => {
  const { chain } = await chainsAfter([[isCopy, restartAlone]], 'is committed')
  expect(chain.slice(-2)).toEqual([expect.stringMatching(/^C1 send/u), 'S2 crash'])
})

const isRound = ({ message }: InFlight) => message.type === 'AppendEntries' && message.round > 0
const isConfirmation = ({ message }: InFlight) =>
  message.type === 'AppendEntriesResponse' && message.success && message.matchIndex === 3
const reboot = ({ from }: Pick<InFlight, 'from'>): Request[] => [
  { type: 'crash', server: serverId(from), fault: null },
  { type: 'restart', server: serverId(from) },
]

it.each<[Fault, string]>([
  [[isReply, drop], 'discard byHand'],
  [[isRound, crash], 'S2 crash'],
])('a retried read goes back to its fault (%#)', async (fault, cause) => {
  const { chain } = await chainsAfter([fault], 'returns', { type: 'get' })
  expect(chain.at(-1)).toContain(cause)
})

it('the commit of an inherited entry goes back through the election to the crash', async () => {
  const { chain } = await chainsAfter([[isCopy, crash]], 'is committed')
  expect(chain[1]).toContain('S3 becameLeader(2)')
  expect(chain.at(-1)).toContain('S2 crash')
})

it('the commit of an inherited entry goes back to a restart that the new leader has needed', async () => {
  const isFromS3 = ({ message }: InFlight) =>
    message.type === 'AppendEntries' && message.from === s3
  const faults: Fault[] = [
    [isCopy, crash],
    [isFromS3, () => reboot({ from: s1 })],
  ]
  const { chain } = await chainsAfter(faults, 'is committed')
  expect(chain.at(-1)).toContain('S1 boot')
})

it('a retry leads through the try that has reached the leader', async () => {
  const { chain } = await chainsAfter([[isReply, drop]], 'is a retry')
  expect(chain.slice(1, 3)).toEqual(['C1 send(S2)', expect.stringContaining('C1 send(S1)')])
})

it('a follower’s read leads through the leader’s confirmation', async () => {
  expect(await chainIn('mixed-faults', 'get x returns 3')).toEqual([
    expect.stringContaining('C1 settled(done)'),
    expect.stringContaining('S4 readAnswered'),
    expect.stringContaining('S3 readConfirmed(34)'),
    expect.stringContaining('C1 submit(S4)'),
  ])
})

it('each of two reads that one round confirms leads to its own sending', async () => {
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  const branch = () => shownBranch(cluster.state())
  async function stepUntil(words: string) {
    const find = () => storyOf(branch().timeline).find(({ title }) => title.includes(words))
    while (find() === undefined && branch().length < 5000) await cluster.request({ type: 'step' })
    return find() ?? expect.unreachable(words)
  }
  await stepUntil('S2 wins')
  for (let i = 0; i < 100; i++) await cluster.request({ type: 'step' })
  for (const key of ['x', 'y'])
    cluster.request({ type: 'get', key, server: s1, mode: null, as: null }).catch(() => {})
  for (const key of ['x', 'y']) {
    const { event } = await stepUntil(`get ${key} returns`)
    const links = await chainOf(cluster, branch(), event, null)
    expect(links.at(-1)?.sentence).toContain(`get ${key}`)
    expect((await eventsOf(cluster, links)).at(-1)).toContain('C1 submit(S1)')
  }
})

it('a win leads to the vote that it has just counted', async () => {
  const asked = 'cluster S1 S2 S3 S4 S5; ready; timeout S1; deliver RV S1>S2; deliver RV S1>S3'
  const cluster = await ran(`${asked}; deliver RVR S3>S1; deliver RVR S2>S1`.replaceAll('; ', '\n'))
  const branch = shownBranch(cluster.state())
  const links = await chainOf(cluster, branch, storyOf(branch.timeline).at(-1)?.event ?? 0, null)
  expect((await eventsOf(cluster, links))[1]).toContain('S2 voteGranted(S1)')
})

it('a commit goes back to a restart between the sending and the append', async () => {
  const faults = (): Request[] => [
    { type: 'crash', server: s3, fault: null },
    ...reboot({ from: s1 }),
  ]
  const { chain } = await chainsAfter([[isRequest, faults]], 'is committed')
  expect(chain.at(-1)).toContain('S1 boot')
})

it('an early restart is not why an entry is committed, if the others are a majority', async () => {
  const isCopyToS3 = (flying: InFlight) => isCopy(flying) && flying.to === s3
  const faults: Fault[] = [
    [isRequest, () => reboot({ from: s1 })],
    [isCopyToS3, drop],
  ]
  const { chain } = await chainsAfter(faults, 'is committed')
  expect(chain.at(-1)).toContain('C1 submit(any)')
})

it('the drop of a duplicate is not why a read is retried', async () => {
  const isRead = ({ message }: InFlight) => message.type === 'ClientRead' && message.to === s2
  const fault: Fault = [isRead, (flying) => [...dropOneOfTwo(flying), ...crash()]]
  const awaitLeader: Fault = [({ message }) => message.type === 'AppendEntries', () => []]
  const { chain } = await chainsAfter([awaitLeader, fault], 'returns', { type: 'get' })
  expect(chain.at(-1)).toContain('S2 crash')
})

it('a restart after the follower’s reply is not why an entry is committed', async () => {
  const { chain } = await chainsAfter(
    [
      [isCopy, drop],
      [isConfirmation, reboot],
    ],
    'is committed',
  )
  expect(chain.at(-1)).toContain('C1 submit(any)')
})

it('a partition explains a commit only by way of the election that it has caused', async () => {
  const chain = await chainIn('commit-after-heal', 'put x=1 is committed')
  expect(chain[1]).toContain('S1 becameLeader(5)')
  expect(chain.at(-1)).toContain('partition')
})

it('the crash that has made a write wait is not why it is committed', async () => {
  const crashOf = (server: typeof s1): Request => ({ type: 'crash', server, fault: null })
  const faults: Fault[] = [
    [isRequest, () => [s1, s3].map(crashOf)],
    [(flying) => isRequest(flying) && flying.to !== s2, () => [{ type: 'restart', server: s1 }]],
    [
      ({ message }) => 'matchIndex' in message && (message.matchIndex ?? 0) >= 3,
      () => [crashOf(s1)],
    ],
  ]
  const { chain } = await chainsAfter(faults, 'is committed')
  expect(chain.at(-1)).toContain('S2 proposed(3)')
})

it('a retry is not why the first entry is committed, if one event executes both', async () => {
  const lostConfirmations = Array.from({ length: 40 }, (): Fault => [isConfirmation, drop])
  const { chain } = await chainsAfter(lostConfirmations, 'is committed')
  expect(chain).toEqual([
    expect.stringMatching(/S2 committed\(4\).*applied\(3\)/u),
    expect.stringContaining('S2 proposed(3)'),
    expect.stringContaining('C1 submit(any)'),
  ])
})

it('a commit is told, although a retry shares its event', async () => {
  const { story } = await linkedRun('retry-while-waiting')
  expect(story.find(({ event }) => event === 299)?.sentence).toMatchInlineSnapshot(
    `"put x=1 is committed. The client has sent x=1 again. S5 knows it from the client’s session, and does not execute it again."`,
  )
})

it('a write does not still wait if it is committed in the same event', async () => {
  const { story } = await linkedRun('two-waiting-writes')
  expect(
    story.find(({ title }) => title === 'put x=2 is committed')?.sentence,
  ).toMatchInlineSnapshot(`"S1 stores x=2 on 3 of 5 servers, so it is committed."`)
})

it('a restart, and not a retry, is why a waiting entry is committed', async () => {
  const chain = await chainIn('replies-out-of-order', '“increment x by 1” is committed')
  expect(chain.slice(1)).toEqual([expect.stringContaining('S2 boot')])
})
