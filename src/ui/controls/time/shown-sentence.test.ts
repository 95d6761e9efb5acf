import { readFileSync } from 'node:fs'

import { beforeEach, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { runScenario } from '../../../runtime/scenario/run/run'
import { micros } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { storyOf } from '../../../playground/story/story'
import { shownBranch } from '../../../playground/store/debug-store'
import { openStores, type Stores } from '../../parts/stores'
import { sentenceOf } from './shown-sentence'

let stores: Stores

beforeEach(async () => {
  stores = openStores(openSimulatedCluster(plainHeader), {})
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
})

function caption(isReplaying = false): string {
  const { debugStore, clusterStore } = stores
  return sentenceOf(debugStore.getState(), clusterStore.getState(), isReplaying).text
}

async function captions(to: 'next' | 'previous', steps: number): Promise<string[]> {
  const said = [caption()]
  for (let i = 0; i < steps; i++) {
    await stores.cluster.move(to)
    said.push(caption())
  }
  return said
}

it('says what each step did, the same forwards and backwards', async () => {
  // The election's step ends on the latest candidate until it is won.
  await stores.cluster.move('next')
  const forwards = await captions('next', 120)
  expect(await captions('previous', 120)).toEqual(forwards.toReversed())
  expect([...new Set(forwards)]).toMatchSnapshot()
  expect(forwards.filter((text) => /^Time |hash/.test(text))).toEqual([])
})

it('steps over messages to a crashed server in both directions', async () => {
  await stores.cluster.request({ type: 'crash', server: s3, fault: null })
  const forwards = await captions('next', 40)
  expect(forwards.filter((text) => text.includes('its receiver has crashed'))).toEqual([])
  expect(await captions('previous', 40)).toEqual(forwards.toReversed())
})

const story = () => storyOf(shownBranch(stores.debugStore.getState()).timeline)

it('tells a step on its moment, and during a replay also after it', async () => {
  await captions('next', 30)
  await stores.cluster.request({ type: 'crash', server: s2, fault: null })
  await captions('next', 10)
  const { event = 0, sentence } = story().at(-1) ?? {}
  await stores.cluster.goTo(event)
  expect(caption()).toBe(sentence)
  await stores.cluster.move('next')
  expect(caption()).not.toBe(sentence)
  expect(caption(true)).toBe(sentence)
})

it('tells the last step while time runs', async () => {
  await captions('next', 60)
  const { debugStore, clusterStore } = stores
  const state = clusterStore.getState()
  const lately = state.lately.map((step) => ({
    ...step,
    applied: { ...step.applied, world: { ...step.applied.world, perMille: 50 } },
  }))
  const { text } = sentenceOf(debugStore.getState(), { ...state, lately }, false)
  expect(text).toBe(story().at(-1)?.sentence)
})

it('says that running on found nothing, until a single event is asked for', async () => {
  await captions('next', 60)
  await stores.cluster.move('nextStep')
  expect(caption()).toMatchInlineSnapshot(`"The story has no new step yet. S1 leads term 1."`)
  await stores.cluster.move('next')
  expect(caption()).toContain('(§5.')
})

it('does not say that time is paused while it runs on from its own pause', async () => {
  await captions('next', 60)
  await stores.cluster.move('previous')
  const state = stores.debugStore.getState()
  const { moment } = state
  const last = moment?.recent.at(-1)
  if (moment === null || last === undefined) return expect.unreachable()
  const pause = { ...last, record: { type: 'speed', at: moment.world.at, perMille: 0 } } as const
  const told = (work: typeof state.work) => {
    const held = { ...state, work, moment: { ...moment, recent: [pause] } }
    return sentenceOf(held, stores.clusterStore.getState(), false, 'message').text
  }
  expect(told(null)).toContain('Time is paused')
  expect(told({ what: 'Running on', done: 0, of: null })).toBe(story().at(-1)?.sentence)
})

function put(value: string): void {
  void stores.cluster.request({ type: 'put', key: 'x', value, server: s1, mode: null, as: null })
}

/** S1 leads, and a client has a session. */
async function afterFirstWrite(): Promise<void> {
  await captions('next', 60)
  put('1')
  await captions('next', 60)
}

it('tells the wait of a write that running on has passed', async () => {
  await afterFirstWrite()
  await stores.cluster.request({ type: 'crash', server: s2, fault: null })
  await stores.cluster.request({ type: 'crash', server: s3, fault: null })
  put('2')
  await expect.poll(() => caption()).toContain('A client sends put x=2')
  await stores.cluster.move('nextStep')
  expect(caption()).toMatchInlineSnapshot(
    `"x=2 is in the logs of 1 of 3 servers. That is no majority, so the client waits."`,
  )
})

it('says that elections go on failing', async () => {
  await captions('next', 60)
  await stores.cluster.request({ type: 'crash', server: s1, fault: null })
  await stores.cluster.request({ type: 'crash', server: s2, fault: null })
  await stores.cluster.move('nextStep')
  await stores.cluster.move('nextStep')
  const term = stores.clusterStore.getState().world?.servers[s3]?.server?.raft.currentTerm
  expect(caption()).toContain(`term ${term}.`)
  expect(caption()).toMatchInlineSnapshot(
    `"More elections find no winner, up to term 8. No leader: 2 of 3 must be running."`,
  )
  const whileRunning = new Set<string>()
  const before = caption()
  const end = stores.cluster.state().ranOn?.event
  stores.cluster.watch(
    ({ work, ranOn }) => work && ranOn?.event === end && whileRunning.add(caption()),
  )
  await stores.cluster.playNextStep('nextSubstep')
  expect([...whileRunning]).toEqual([before])
})

it('does not call a message with entries a heartbeat', async () => {
  const parsed = parseScenario(readFileSync('src/playground/demos/lost-message.raft', 'utf8'))
  if (parsed.type === 'bad') return expect.unreachable()
  await runScenario(parsed.scenario, stores.cluster)
  expect(await captions('previous', 6)).toMatchInlineSnapshot(`
    [
      "S1 knows that S3 has all entries up to index 2 (§5.3).",
      "S1 hears again that S2 has all entries up to index 2 (§5.3).",
      "S3 catches up: S1 sends it x=2, which it lacked.",
      "S1 stores x=2 on 2 of 3 servers, so it is committed.",
      "S1 sends heartbeats to S2 and entries to S3 as the leader (§5.2).",
      "S1 knows that S2 has all entries up to index 2 (§5.3). S1 commits index 2: stored on 2 of 3 (§5.3). S1 applies index 2: put x=2 (§5.3).",
      "S2 appends 1 entry from S1: its log now ends at index 2 (§5.3).",
    ]
  `)
})

it('does not tell that a client learns of a new server', async () => {
  await captions('next', 60)
  const state = stores.clusterStore.getState()
  const last = state.lately.at(-1) ?? expect.unreachable()
  const inputs = [{ type: 'servers', servers: [s1, s2, s3] }] as const
  const { at } = last.applied.world
  const record = { type: 'clientStep', client: clientId('C1'), n: 1, at, inputs } as const
  const lately = [...state.lately, { ...last, event: last.event + 1, record }]
  const { text } = sentenceOf(stores.debugStore.getState(), { ...state, lately }, false)
  expect(text).toBe(story().at(-1)?.sentence)
})

it('tells the last step after a pause, also if servers took more steps before they stopped', async () => {
  const simulated = openSimulatedCluster(plainHeader)
  let perMille = 50
  stores = openStores(
    {
      ...simulated,
      request: async (asked) =>
        asked.type === 'pause' ? { type: 'accepted' } : simulated.request(asked),
      subscribe: (listener) =>
        simulated.subscribe((event) =>
          listener('world' in event ? { ...event, world: { ...event.world, perMille } } : event),
        ),
    },
    {},
  )
  for (let i = 0; i < 60; i++) await simulated.request({ type: 'step' })
  await stores.cluster.request({ type: 'pause' })
  perMille = 0
  await simulated.request({ type: 'step' })
  await stores.cluster.caughtUp()
  expect(caption()).toBe(story().at(-1)?.sentence)
  await stores.cluster.move('next')
  expect(caption()).not.toBe(story().at(-1)?.sentence)
})

it('tells the last step at the end of a shared run, if only a late report follows its pause', async () => {
  await captions('next', 60)
  const state = stores.debugStore.getState()
  const cluster = stores.clusterStore.getState()
  const last = cluster.lately.at(-1) ?? expect.unreachable()
  const { world } = last.applied
  const endingWith = (record: typeof last.record) => {
    const recent = [...cluster.lately, { ...last, event: last.event + 1, record }]
    const moment = { branch: state.shown, event: last.event + 1, isEnd: true, world, recent }
    return sentenceOf({ ...state, live: 'another', moment }, cluster, false).text
  }
  const inputs = [{ type: 'wake' }] as const
  const step = { type: 'step', server: s1, incarnation: 1, n: 99, now: world.at, inputs } as const
  const { sentence } = story().at(-1) ?? expect.unreachable()
  expect(endingWith({ ...step, at: micros(world.at - 1) })).toBe(sentence)
  expect(endingWith({ type: 'advance', at: world.at })).toBe(sentence)
  expect(endingWith({ ...step, at: world.at })).not.toBe(sentence)
})

it('counts no copies of a write that is under way while time runs', async () => {
  await stores.cluster.move('nextStep')
  const put = { type: 'put', key: 'y', value: '2', server: s1, mode: null } as const
  await stores.cluster.request({ ...put, as: { client: 'A', serial: 1 } })
  expect(caption()).toMatchInlineSnapshot(
    `"y=2 is in the logs of 1 of 3 servers. It is committed once S1 knows that a majority has it on disk."`,
  )
  const paused = stores.clusterStore.getState()
  const running = { ...paused, world: paused.world && { ...paused.world, perMille: 50 } }
  expect(sentenceOf(stores.debugStore.getState(), running, false).text).toMatchInlineSnapshot(
    `"put y=2 goes to S1."`,
  )
})

it('does not tell a hash with which a run begins', async () => {
  await captions('next', 60)
  const state = stores.clusterStore.getState()
  const last = state.lately.at(-1) ?? expect.unreachable()
  const record = { type: 'hash', server: s1, incarnation: 1, n: 0, hash: 0 } as const
  const lately = [{ ...last, record }]
  const { text } = sentenceOf(stores.debugStore.getState(), { ...state, lately }, false)
  expect(text).toBe(story().at(-1)?.sentence)
})

it('tells a write by its events, if the user moves by event', async () => {
  const { cluster, debugStore, clusterStore } = stores
  void cluster.request({ type: 'put', key: 'x', value: '1', server: null, mode: null, as: null })
  const told = []
  for (let i = 0; i < 60; i++) {
    await cluster.move('next')
    told.push(sentenceOf(debugStore.getState(), clusterStore.getState(), false, 'event').text)
  }
  expect([...new Set(told)]).toMatchSnapshot()
})

it('says why the picture stands still while Next in detail finds only heartbeats', async () => {
  const { cluster, debugStore, clusterStore } = stores
  const said = new Set<string>()
  debugStore.subscribe((state) =>
    said.add(sentenceOf(state, clusterStore.getState(), false, 'substep').text),
  )
  const waits = 'The servers run on. The picture waits for something new…'
  await cluster.playNextStep('nextSubstep')
  expect(said).not.toContain(waits)
  await captions('next', 120)
  await cluster.playNextStep('nextSubstep')
  expect(said).toContain(waits)
})

it('keeps the sentence while Next in detail looks beyond a substep that is near', async () => {
  const { cluster, debugStore, clusterStore } = stores
  await captions('next', 120)
  await cluster.move('start')
  await cluster.move('nextSubstep')
  const state = debugStore.getState()
  const searching = { ...state, work: { what: 'Running on', done: 1000, of: null } }
  expect(
    sentenceOf(searching, clusterStore.getState(), false, 'substep').text,
  ).toMatchInlineSnapshot(`"S1 times out. It begins term 1, and votes for itself."`)
})
