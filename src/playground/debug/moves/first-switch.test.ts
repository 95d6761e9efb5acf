import { describe, expect, it, onTestFinished } from 'vitest'

import { paperOptions, serverId, unchosenOptions } from '../../../core/raft/index'
import { leaderOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import { defaultSettings, readSettings } from '../../../runtime/cluster/reload/settings'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { readRun, writeRun } from '../../../runtime/recording/run-codec'
import { finish } from '../../../runtime/recording/shared-run'
import { createRaftApi } from '../../api/window-raft'
import { chaosSettings } from '../../chaos/settings'
import { testOfRun } from '../../sharing/recorded-test'
import { createClusterStore } from '../../store/cluster-store'
import { storyOf } from '../../story/story'
import { keptRun } from '../branches/branch-file'
import { openDebugger } from '../open-debugger'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const crash = (server: string): Request => ({
  type: 'crash',
  server: serverId(server),
  fault: null,
})

/** A new visitor's cluster, paused after its first election. */
async function openVisitor(seed = 1, options = unchosenOptions) {
  const debug = openDebugger(openSimulatedCluster({ ...plainHeader, servers, seed, options }))
  onTestFinished(() => debug.close())
  const store = createClusterStore(debug)
  const world = () => store.getState().world ?? expect.unreachable()
  const branch = () =>
    debug.state().branches.find(({ id }) => id === debug.state().shown) ?? expect.unreachable()
  async function pass(ms: number): Promise<void> {
    const end = world().at + ms * 1000
    while (world().at < end) await debug.request({ type: 'step' })
  }
  await debug.caughtUp()
  await pass(500)
  const story = () => storyOf(branch().timeline).map(({ sentence }) => sentence)
  return { debug, store, world, branch, pass, story }
}

describe('from a person’s first act on', () => {
  it.each([1, 2, 3, 4, 5, 6])(
    'no server ignores a follower that returns, seed %i',
    async (seed) => {
      const { debug, world, pass, story } = await openVisitor(seed)
      const follower = servers.filter((id) => id !== leaderOf(world())).slice(0, 1)
      await debug.request({ type: 'partition', groups: [follower] })
      await pass(1000)
      await debug.request({ type: 'heal', from: null, to: null })
      await pass(1000)
      expect(story().join(' ')).not.toMatch(/too recently/u)
      expect(leaderOf(world())).not.toBeNull()
    },
  )

  it('stickiness is off, once and before the act, without a step or a mark', async () => {
    const { debug, world, branch, story } = await openVisitor()
    const before = { event: world().count, story: story(), marks: branch().timeline.marks }
    await Promise.all(
      ['S1', 'S2'].map((id) => debug.request({ type: 'freeze', server: serverId(id) })),
    )
    const steps = await debug.events(before.event + 1, world().count)
    expect(steps.map(({ record }) => record.type).filter((type) => type !== 'step')).toEqual([
      'options',
      'freeze',
      'freeze',
    ])
    expect(world().options.sticky).toBe(false)
    expect(story().slice(before.story.length).join(' ')).toMatch(/^S1 [^.]*fr[eo]/u)
    expect(JSON.stringify(branch().timeline.marks)).not.toContain('options')
  })

  it('also in the past, where the same act leads to the same branch', async () => {
    const { debug, world, branch } = await openVisitor()
    const [main, event] = [branch().id, world().count]
    await debug.request(crash('S1'))
    for (let i = 0; i < 2; i++) {
      await debug.goTo(event, main)
      await debug.request(crash('S2'))
      expect(world().options.sticky).toBe(false)
      expect(debug.state().branches.map(({ parent }) => parent)).toEqual([
        null,
        { branch: main, event },
      ])
    }
  })

  it('also if that act sets only a timeout', async () => {
    const { debug, world, story } = await openVisitor()
    const options = { heartbeatInterval: paperOptions.electionTimeoutMin / 2 }
    await debug.request({ type: 'setOptions', options } as Request)
    expect(world().options).toMatchObject({ ...options, sticky: false })
    expect(story().at(-1)).toBe('A leader now sends a heartbeat every 75 ms.')
  })
})

describe('stickiness stays on', () => {
  it.each([
    ['the person has chosen it', { sticky: true }, 'screen'],
    ['a script has set any option', { noop: false }, 'script'],
  ] as const)('if %s', async (_, options, audience) => {
    const { debug, world } = await openVisitor()
    await debug.request({ type: 'setOptions', options }, audience)
    await debug.request(crash('S1'))
    expect(world().options.sticky).toBe(true)
  })

  it('in a run that came with its options', async () => {
    const { debug, world } = await openVisitor(1, paperOptions)
    await debug.request(crash('S1'))
    expect(world().options).toEqual(paperOptions)
  })

  it('for scripts, which see only the options themselves', async () => {
    const { debug, store, world } = await openVisitor()
    const raft = createRaftApi(debug, store, () => debug)
    await raft.crash('S1')
    await debug.requestLive(crash('S2'))
    expect(raft.state().options).toEqual(paperOptions)
    expect(chaosSettings(world(), {}).options).toEqual(paperOptions)
  })
})

it('a shared run keeps the switch, and a test made from it sets only stickiness', async () => {
  const { debug, world, branch } = await openVisitor()
  await debug.request(crash('S1'))
  const recording = await debug.recording(world().count)
  const bytes = finish(writeRun({ ...recording, beside: null }, Infinity)) ?? new Uint8Array()
  expect(finish(readRun(bytes))).toMatchObject({
    ending: null,
    recording: { records: recording.records },
  })
  const test = await testOfRun(keptRun(recording, branch()))
  expect(test.match(/setOptions.*/gu)).toEqual(['setOptions({"sticky":false})'])
})

it('stored settings say whether the options were chosen', () => {
  for (const options of [unchosenOptions, paperOptions])
    expect(readSettings({ ...defaultSettings, options })?.options).toEqual(options)
})
