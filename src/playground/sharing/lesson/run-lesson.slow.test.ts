import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { defaultRaftOptions, paperOptions, serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { toldCluster } from '../../../runtime/cluster/testing/told-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import {
  add,
  crashFollower,
  crashLeader,
  disk,
  handOver,
  keepNoEntries,
  leader,
  link,
  mixedActs,
  put,
  randomActs,
  read,
  restart,
  runOf,
  snapshot,
  tear,
} from '../../testing/acted-run'
import { drawnRun } from '../../testing/drawn-run'
import { linkedRun, runOfLink } from '../../testing/linked-run'
import { exactFormOf } from './exact-form'
import { sayLine } from './lesson-lines'
import { narrate } from './narrate'
import { startRehearsal } from './rehearsal'
import { lessonOf, tellsStory } from './run-lesson'
import { tellRun, type ToldRun } from './told-run'

function simulatedRun(seed: number): ToldRun {
  const events = drawnRun(seed)
  const first = events[0]?.before ?? expect.fail('the run has events')
  const steps = events.map(({ step }) => step)
  return tellRun(first, steps, [])
}

function scenarioIn(text: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  return parsed.scenario
}

async function expectToRun(text: string): Promise<void> {
  const { failures } = await runScenario(scenarioIn(text), openSimulatedCluster(emptyHeader))
  expect(failures).toEqual([])
}

const sentencesIn = (text: string) => text.match(/^say /gmu)?.length

/** Plays a lesson. Returns its sentences after the first, and the numbers of the steps whose servers aren't the run's. */
async function played(text: string, { scenes }: ToldRun) {
  const statements = scenarioIn(text).lines.flatMap(({ statement }) => statement ?? [])
  const stage = startRehearsal(statements)
  const lines: string[] = []
  const differing: number[] = []
  const opening = statements.find(({ type }) => type === 'say')
  for (const statement of statements) {
    expect(await stage.play(statement)).toBe(true)
    if (statement.type !== 'say' || statement === opening) continue
    if (scenes[lines.length]?.differing(stage.world()).length !== 0)
      differing.push(lines.length + 2)
    lines.push(sayLine(statement.text))
  }
  await stage.close()
  return { lines, differing }
}

/** Makes a lesson, and checks that it tells the run from its start, and that it says so if it ends early. */
async function trueLessonOf(run: ToldRun) {
  const lesson = await lessonOf(run)
  const { lines, differing } = await played(lesson.text, run)
  const sentences = run.scenes.map(({ step }) => sayLine(step.sentence))
  expect({ lines, differing }).toEqual({ lines: sentences.slice(0, lines.length), differing: [] })
  const next = run.scenes[lines.length]
  const endings = lesson.notes.filter((note) => note.startsWith('The lesson ends'))
  expect(endings).toEqual(
    next === undefined ? [] : [expect.stringContaining(`before “${next.step.title}”, because`)],
  )
  return { ...lesson, isWhole: next === undefined }
}

describe('a lesson that is made from a run', () => {
  it('tells the partition demo in a page of text', async () => {
    const run = await linkedRun('partition-demo')
    const { text, form } = await lessonOf(run)
    expect(form).toBe('short')
    expect(text.split('\n').length).toBeLessThan(100)
    expect(text).toMatch(/^part [^]*^put [^]*^put [^]*^heal$[^]*^say ".*replace/mu)
    expect(sentencesIn(text)).toBe(run.scenes.length + 1)
    await expectToRun(text)
    // The proof notices a missing line and a false sentence.
    expect(await tellsStory(text, run)).toBe(true)
    expect(await tellsStory(text.replace(/^heal\n/mu, ''), run)).toBe(false)
    expect(await tellsStory(text.replace(/^(say ".*)replace/mu, '$1keep'), run)).toBe(false)
  })

  it('tells a handover that is given up in the short form', async () => {
    const lesson = await trueLessonOf(await runOf([crashFollower, handOver, put('1')]))
    expect(lesson).toMatchObject({ form: 'short', isWhole: true })
    expect(lesson.text).toMatch(/^abort S\d$/mu)
  })

  it('tells each step once where a read waits at an old leader until the network heals', async () => {
    const run = await linkedRun('waiting-read')
    const { text, form, notes } = await lessonOf(run)
    expect(form).toBe('short')
    expect(notes).toEqual([expect.stringContaining('retries are left out')])
    expect(text).toMatch(/^pace 2$/mu)
    expect(await played(text, run)).toEqual({
      lines: run.scenes.map(({ step }) => sayLine(step.sentence)),
      differing: [],
    })
  })

  it.each([
    ['a snapshot', [put('1'), put('2'), snapshot], /^snapshot S\d$/mu],
    ['a torn write', [put('1'), tear, restart], /^crash S\d tear$/mu],
    [
      'a write between a torn write and the restart',
      [put('1'), tear, put('2'), restart],
      /^restart S\d$/mu,
    ],
    ['a read at any server', [read], /^get C1 x @S\d/mu],
    ['a new member', [put('1'), add, put('2')], /^add S6$/mu],
    ['a new leader', [put('1'), crashLeader, put('2'), restart], /^restart S\d$/mu],
  ])('is short for %s', async (_, acts, line) => {
    for (const options of [paperOptions, defaultRaftOptions]) {
      const run = await runOf(acts, 1, options)
      const { text, form, notes } = await lessonOf(run)
      expect([form, notes]).toEqual(['short', []])
      expect(text).toMatch(line)
      expect(text.split('\n').length).toBeLessThan(80)
      expect(sentencesIn(text)).toBe(run.scenes.length + 1)
    }
  })

  it('says how it writes a value that a line can’t hold', async () => {
    const { text, notes, isWhole } = await trueLessonOf(await runOf([put('two "words" {S1.term}')]))
    expect(isWhole).toBe(true)
    expect(notes).toContainEqual(expect.stringContaining('is written as two_'))
    expect(text).toMatch(/^put C1\S* x=two_/mu)
  })

  it.each([
    ['lossy', /^say "[^\n]*25 % are lost[^]*^say "The leader S2 crashes/mu],
    ['snapshot-and-loss', /^say "[^\n]*snapshot[^]*^deliver IS S4>S1/mu],
    ['snapshot-and-full-disk', /^disk S1 full$[^]*^say "[^\n]*z=6[^\n]*committed/mu],
  ])('tells the whole of a run on real servers: %s', async (name, lines) => {
    const { text, notes, isWhole } = await trueLessonOf(await linkedRun(name))
    expect(isWhole).toBe(true)
    expect(notes).toEqual([expect.stringContaining('a line for each message')])
    expect(text).toMatch(lines)
    expect(text).not.toContain('by hand')
  })

  it.each([
    ['a server takes a vote before it learns of a cut', 'vote-across-cut'],
    ['a server discards a message before it learns of the repair', 'cut-after-heal'],
    ['an ignored vote request is recorded late', 'late-vote-request'],
    ['the leader’s own write commits an entry in the next step', 'removed-candidate'],
    ['an election begins before all servers have started', 'slow-start'],
  ])('is whole where %s', async (_, name) => {
    expect((await trueLessonOf(await linkedRun(name))).isWhole).toBe(true)
  })

  it('needs no lines for the heartbeats of a long pause', async () => {
    const pause = Array.from({ length: 20 }, () => () => ({ type: 'step' }) as const)
    const run = await runOf([put('1'), ...pause, crashLeader], 1, defaultRaftOptions)
    const { steps } = await exactFormOf(run, async () => {})
    expect(steps.length).toBe(run.scenes.length)
    expect(steps.flat().length).toBeLessThan(500)
  })

  it('labels faulty links from the step that tells of them until their repair', async () => {
    const { text } = await trueLessonOf(await runOf([link(25, 10), put('1'), link(0, 0)]))
    expect(text.match(/^label .*/gmu)).toEqual(['label servers loss=25 dup=10', 'label servers'])
    expect(text).toMatch(/^say ".*25 % are lost.*\nlabel servers loss/mu)
  })

  it('gives the reason of each violation, as the story does', async () => {
    const { text, isWhole } = await trueLessonOf(await linkedRun('lost-entry'))
    expect(isWhole).toBe(true)
    expect(text).toMatch(/^say "Leader Completeness is broken\. S1 led term 6 without /mu)
    expect(text).toMatch(/^say "State Machine Safety is broken\. S\d and S\d applied different /mu)
    const narrated = await narrate(scenarioIn(text.replaceAll(/^say .*\n/gmu, '')))
    expect(narrated).toContainEqual(expect.stringContaining('is broken. S1 led term 6 without '))
  })

  it('goes on after a violation whose reason names a client of the run', async () => {
    const { first, steps, scenes } = await linkedRun('lost-entry')
    const event = scenes.findLast(({ step }) => step.kind === 'violation')?.step.event ?? 0
    const earlier = scenes.find(({ step }) => step.kind === 'violation')?.step.event ?? 0
    const detail = 'C1.3xzz4x/4 was executed at 6 and at 7.'
    const run = tellRun(first, steps, [
      { event: earlier, invariant: 'Leader Completeness', detail },
      { event, invariant: 'State Machine Safety', detail },
    ])
    const { text, isWhole } = await trueLessonOf(run)
    expect(isWhole).toBe(true)
    expect(text).toContain('is broken. C1’s command 4 was executed')
  })

  it('follows a leader that took several commands in one step, and sent them in one message', async () => {
    const run = await linkedRun('batches')
    const { steps, differing } = await exactFormOf(run, async () => {})
    expect([steps.length, differing]).toEqual([run.scenes.length, []])
  })

  it('repeats a write that a crash cuts short', async () => {
    const run = simulatedRun(1)
    const { steps } = await exactFormOf(run, async () => {})
    expect(steps.length).toBe(run.scenes.length)
    expect(steps.flat().join('\n')).toMatch(/^opt disk=hand$[^]*^crash S2$[^]*^opt disk=auto$/mu)
  })

  it('goes on after a crash during a write that reaches the disk', async () => {
    const links = readFileSync('src/playground/testing/faults.links.txt', 'utf8').split('\n')
    const whole = await runOfLink(links[3] ?? '')
    // The story of the whole run is so long that it sums up its start, with this crash.
    const start = tellRun(whole.first, whole.steps.slice(0, 1400), [])
    const { steps } = await exactFormOf(start, async () => {})
    expect(steps.flat()).toContain('crash S3')
  })

  it('repeats a write that a full disk refuses', async () => {
    const acts = [
      keepNoEntries,
      crashFollower,
      link(20, 0),
      disk(leader, 0, true),
      put('1'),
      restart,
    ]
    expect((await trueLessonOf(await runOf(acts, 1, defaultRaftOptions))).isWhole).toBe(true)
  })

  it('ends before a step that no line can repeat, and says where and why', async () => {
    const server = serverId('S1')
    const fault = { type: 'flipBit', record: 0, bit: 1 } as const
    const run = await runOf([put('1'), () => ({ type: 'crash', server, fault }), restart, put('2')])
    const { text, notes } = await trueLessonOf(run)
    expect(notes[0]).toMatch(
      /^The lesson ends before “S1 does not start”, because a lesson can’t bring S1 into/u,
    )
    expect(notes).toContain('The disk of S1 is damaged in a way that a scenario cannot say.')
    expect(text.endsWith(`# Note: ${notes[0]}\n`)).toBe(true)
  })

  it.each([
    { faults: 'crashes and partitions', actsOf: randomActs, runs: 10 },
    { faults: 'mixed faults', actsOf: mixedActs, runs: 12 },
  ])(
    'has the sentences and the servers of random runs with $faults',
    async ({ actsOf, runs }) => {
      let whole = 0
      for (let seed = 1; seed <= runs; seed++) {
        const options = seed % 3 === 0 ? paperOptions : defaultRaftOptions
        if ((await trueLessonOf(await runOf(actsOf(seed), seed, options))).isWhole) whole++
      }
      expect(whole).toBe(runs)
    },
    300_000,
  )

  it.each([1, 2, 5])(
    'is true as far as it goes under the simulator’s load and faults: seed %i',
    async (seed) => {
      const { text } = await trueLessonOf(simulatedRun(seed))
      expect(sentencesIn(text)).toBeGreaterThan(5)
    },
  )

  it('is refused while nothing has happened', async () => {
    const { first } = toldCluster(plainHeader)
    await expect(lessonOf(tellRun(first, [], []))).rejects.toThrow('Nothing has happened')
  })
})

it('a scenario gets the sentences of its story in each branch, and keeps its own lines', async () => {
  const text =
    'title "Mine"\ncluster S1 S2 S3\nmark m\ntimeout S1 # first\nsettle\nfork m\ntimeout S2\nsettle'
  const lines = await narrate(scenarioIn(text))
  expect(lines.filter((line) => !/^(say|about|show|pace) /u.test(line))).toEqual(text.split('\n'))
  expect(lines.join('\n')).toMatch(
    /S3\nsay "The run begins with 3 servers."\n[^]*settle\nsay "S1 .*\nfork m\n[^]*settle\nsay "S2 /u,
  )
})
