import { describe, expect, it } from 'vitest'

import { digest } from '../../core/lib/digest'
import { paperOptions, serverId } from '../../core/raft/index'
import { worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import { replay, type Recorded } from '../../core/world/replay'
import { plainHeader } from '../../core/world/testing/header'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { withoutQuiet } from '../../runtime/recording/quiet-stretches'
import { encodeRunFile } from '../../runtime/recording/run-file'
import { decodeRunFile } from '../../runtime/recording/testing/decode-run-file'
import { finish, type SharedRun } from '../../runtime/recording/shared-run'
import { verifyRun } from '../../runtime/recording/verify-run'
import { openDebugger } from '../debug/open-debugger'
import { restoreSandbox } from '../store/saved/restore-sandbox'
import { storyOf } from '../story/story'
import { extendTimeline, newTimeline } from '../story/timeline/timeline'
import { lecture } from '../testing/lecture'
import { playedCluster } from '../testing/played-cluster'
import { liveRuns, openWhole, storedLink } from '../testing/stored-runs'
import { recordForReload } from './before-reload'
import { lessonOf, storyOfRun } from './lesson/run-lesson'
import { shareAsLink, shareWithoutQuiet } from './share-run'
import { rangeOf, recordingOfRange } from './step-range'

function tell(run: Recorded) {
  let world = newWorld(run.header)
  let timeline = newTimeline(world)
  for (const step of replay(run)) {
    timeline = extendTimeline(timeline, step)
    world = step.applied.world
  }
  const story = storyOf(timeline)
  return { world, story, sentences: story.map(({ sentence }) => sentence) }
}

describe('a run that is cut at a step', () => {
  it.each(liveRuns)('verifies, and goes on as the whole run did: %s', async (name) => {
    const run = await openWhole(storedLink(name))
    const debug = openDebugger(openSimulatedCluster(plainHeader))
    await debug.open(run)
    const { world, story } = tell(run)
    for (const [i, { event }] of story.entries()) {
      const part = await debug.recording(world.count, undefined, world.count - event)
      const cut = { ...run, ...part, beside: null, moment: world.count, hash: worldHash(world) }
      expect(finish(verifyRun(cut)).divergences, `at event ${event}`).toEqual([])
      if (i === story.length >> 1) await openWhole(await shareAsLink(cut))
    }
  })

  it('opens without a complaint if 4acd1c23 cut it while a server was down', async () => {
    const { world } = tell(await openWhole(storedLink('cut-while-down')))
    expect(Object.values(world.servers).map(({ status }) => status)).toContain('down')
  })
})

describe('a range of steps', () => {
  const storyIn = (run: Recorded) => finish(storyOfRun(run)).story

  it('goes back by at most 100,000 events, and never into a long load', async () => {
    const run = lecture(1)
    const steps = [
      ['load', 1000, 150_000],
      ['fault', 200_000, 200_005],
      ['fault', 350_000, 350_005],
      ['outcome', 350_010, 350_015],
    ] as const
    const story = steps.map(([kind, from, event]) => ({
      key: `${from}`,
      kind,
      from,
      event,
      title: '',
      sentence: 'No cut tells this.',
    }))
    async function startsTried(step: number): Promise<number[]> {
      const starts = new Set<number>()
      const recording = async (until: number, _?: string, most = 0) => {
        starts.add(until - most)
        return run
      }
      await recordingOfRange({ recording }, 'main', rangeOf(story, step, step))
      return [...starts]
    }
    expect(await startsTried(1)).toEqual([199_999])
    expect(await startsTried(3)).toEqual([350_009, 349_999, 250_009])
  })

  it.each(liveRuns)(
    'ends with the sentence that its sender read, at each step: %s',
    async (name) => {
      const run = await openWhole(storedLink(name))
      const debug = openDebugger(openSimulatedCluster(plainHeader))
      const { branch } = await debug.open(run)
      const story = storyIn(run)
      expect(story).not.toEqual([])
      for (const [i, { event, sentence }] of story.entries()) {
        const told = storyIn(await recordingOfRange(debug, branch, rangeOf(story, i, i))).at(-1)
        // Later events may change how a step is told.
        const expected =
          told?.sentence === sentence
            ? sentence
            : storyIn(await debug.recording(event, branch)).at(-1)?.sentence
        expect(told?.sentence ?? 'no step', `step ${i + 1}`).toBe(expected)
      }
    },
  )
})

describe('a run without its quiet stretches', () => {
  const long = lecture(90)
  const whole = tell(long)

  it.each([
    ['with pre-votes', {}],
    ['while a follower raises its term', { options: paperOptions }],
    ['while two followers vote for each other', { options: paperOptions, minority: 2 }],
  ])(
    'has a link of at most twice the size after 90 minutes as after one, %s',
    async (_, setting) => {
      const long = lecture(90, setting)
      const whole = tell(long)
      expect(long.records.length).toBeGreaterThan(40_000)
      expect(whole.story.length).toBeGreaterThanOrEqual(10)
      const link = (await shareWithoutQuiet(long)) ?? ''
      const short = (await shareWithoutQuiet(lecture(1, setting))) ?? ''
      expect(link.length).toBeLessThanOrEqual(2 * short.length)
      const opened = tell(await openWhole(link))
      expect(opened.sentences).toEqual(whole.sentences)
      expect(digest(opened.world.servers)).toBe(digest(whole.world.servers))
    },
  )

  it('is a lesson with every step', async () => {
    const { text, leftOut } = await lessonOf(long)
    expect([leftOut, text.match(/^event /gmu)?.length]).toEqual([0, whole.story.length + 1])
    expect(text.length).toBeLessThan(10_000)
  })

  it('opens at the moment and the event that were chosen, also among heartbeats', async () => {
    const run = lecture(5)
    const [moment, event] = [1500, 700]
    const worlds = Array.from(replay(run), ({ applied }) => applied.world)
    const selection = { type: 'event', event } as const
    const opened = await openWhole(await shareWithoutQuiet({ ...run, moment, selection }))
    const steps = [...replay(opened)]
    expect(opened.moment).toBeLessThan(moment)
    expect(digest(steps[opened.moment - 1]?.applied.world.servers)).toBe(
      digest(worlds[moment - 1]?.servers),
    )
    const selected = opened.selection?.type === 'event' ? opened.selection.event : 0
    expect(opened.records[selected - 1]).toEqual(run.records[event - 1])
  })

  it.each(liveRuns)('has the story and the end of the whole run: %s', async (name) => {
    const run = await openWhole(storedLink(name))
    const shorter = finish(withoutQuiet(run))
    const [before, after] = [tell(run), tell(shorter)]
    expect([...replay(shorter)].flatMap(({ applied }) => applied.divergence ?? [])).toEqual([])
    expect(after.sentences).toEqual(before.sentences)
    expect(digest(after.world.servers)).toBe(digest(before.world.servers))
  })

  it('says so if the state after a gap is not that of the whole run', () => {
    const run = lecture(5)
    const records = finish(withoutQuiet(run)).records.map((record) =>
      record.type === 'skip' ? { ...record, servers: record.servers.slice(1) } : record,
    )
    const [first] = finish(verifyRun({ ...run, records, moment: 0, hash: NaN })).divergences
    expect(first?.sentence).toContain('the servers differ after a stretch that is left out')
  })

  it('keeps its whole story across a reload of a fork', async () => {
    const run = lecture(30)
    const first = openDebugger(openSimulatedCluster(plainHeader))
    const leave = recordForReload(first)
    await first.open(run)
    await first.fork()
    const sentences = () => {
      const opened = decodeRunFile(leave()?.at(-1)?.text ?? '')
      return (
        opened.type === 'opened' && opened.run.header.image === null && tell(opened.run).sentences
      )
    }
    await expect.poll(sentences, { timeout: 120_000, interval: 500 }).toEqual(tell(run).sentences)
  })

  async function play({ header, records }: Recorded) {
    const played = playedCluster(header, records)
    const first = openDebugger(played)
    const leave = recordForReload(first)
    while (played.world().count < records.length) {
      await first.recording(0)
      played.tell(500)
    }
    return { first, leave }
  }

  it('keeps its story across a reload although a frozen server has had no quiet moment for long', async () => {
    const run = lecture(1, { frozenMinutes: 30 })
    const opened = decodeRunFile((await play(run)).leave()?.at(-1)?.text ?? '')
    expect(opened.type === 'opened' && tell(opened.run).sentences).toEqual(tell(run).sentences)
  })

  it('keeps its whole story across a reload, and returns to the step that was shown', async () => {
    const { first, leave } = await play(long)
    await first.goTo(whole.story[2]?.event ?? 0)
    const debug = openDebugger(openSimulatedCluster(plainHeader))
    // A simulated cluster has no speed to restore.
    const keepsSpeed = true
    const own = leave()?.[0] ?? expect.fail('a run is left')
    await restoreSandbox(debug, { own, other: undefined }, null, keepsSpeed)
    const { branches, moment } = debug.state()
    const story = storyOf(branches.at(-1)?.timeline ?? expect.fail('there is a branch'))
    expect(story.map(({ sentence }) => sentence)).toEqual(whole.sentences)
    expect(moment?.event).toBe(story[2]?.event)
  })
})

describe('a slow or full disk', () => {
  const [s1, s2] = [serverId('S1'), serverId('S2')]

  it('is in links and files, and lasts in a branch from there until its server crashes', async () => {
    const author = openDebugger(openSimulatedCluster(plainHeader))
    await author.request({ type: 'disk', server: s1, delayMs: 0, isFull: true })
    await author.request({ type: 'disk', server: s2, delayMs: 200, isFull: false })
    const recorded = await author.recording(Infinity)
    const { world, sentences } = tell(recorded)
    const view = {
      name: null,
      beside: null,
      selection: null,
      stage: 'ring',
      breakpoints: [],
    } as const
    const run: SharedRun = { ...recorded, ...view, moment: world.count, hash: worldHash(world) }
    expect(sentences.join(' ')).toMatch(/S1’s disk is full.*S2’s disk is slow/u)
    expect(decodeRunFile(encodeRunFile(run))).toMatchObject({
      complaints: [],
      run: { records: run.records },
    })

    const reader = openDebugger(openSimulatedCluster({ ...plainHeader, run: 'reader' }))
    await reader.open(await openWhole(await shareAsLink(run)))
    await reader.request({ type: 'timeout', server: s1, timer: 'election' })
    const { servers } = tell(await reader.recording(Infinity)).world
    expect(servers[s1]).toMatchObject({ status: 'down', failure: expect.stringContaining('full') })
    expect([servers[s1]?.diskSetting, servers[s2]?.diskSetting]).toEqual([
      undefined,
      { delayMs: 200, isFull: false },
    ])
  })
})
