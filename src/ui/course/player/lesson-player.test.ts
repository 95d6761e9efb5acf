import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../../core/raft/index'
import { readLesson } from '../../../course/lesson/course'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { firstPosition, type LessonPosition } from '../../../route'
import { openStores } from '../../parts/stores'
import { LessonPlayer } from './lesson-player'
import { startLessonRun } from './lesson-run'
import { rehearse } from './rehearsal'

const text = `cluster S1 S2 S3
mark start
say "Three servers."
timeout S1
say "S1 is in term {S1.term}."
settle
say "S1 leads."
ask "Who voted?"
right "All" "Yes."
wrong "None" "No."
fork start
timeout S2
say "S2 is first."
`

beforeEach(() => void vi.stubGlobal('matchMedia', () => ({ matches: true })))
afterEach(() => void vi.unstubAllGlobals())

/** `screens` lists each phase with its text and the terms of the servers at that time. */
function play(position: Partial<LessonPosition> = {}, lesson = text) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(scenarioHeader), {})
  const read = readLesson({ name: 'test', text: lesson })
  const player = new LessonPlayer(
    read,
    createStore(() => ({ ...firstPosition, ...position })),
    rehearse(read),
  )
  const screens: string[] = []
  player.playback.subscribe((shown) => {
    const servers = Object.values(clusterStore.getState().world?.servers ?? {})
    const terms = servers.map(({ server }) => server?.raft.currentTerm).join('')
    const screen = `${shown.phase} ${terms} ${shown.problem ?? shown.text}`
    if (screen !== screens.at(-1)) screens.push(screen)
  })
  player.attach(cluster, startLessonRun(read, cluster))
  const until = (screen: string) =>
    expect.poll(() => screens.at(-1), { interval: 1 }).toContain(screen)
  const events = () => clusterStore.getState().world?.count
  return { player, screens, until, events }
}

it('loses no Next that comes before the servers have started', async () => {
  const { player, until } = play()
  player.next()
  player.next()
  await until('ready 111 S1 leads.')
})

it('shows a sentence with its final values before its motion, also the second time', async () => {
  const { player, screens, until } = play()
  for (let round = 0; round < 2; round++) {
    await until('ready 000')
    screens.length = 0
    player.next()
    await until('ready 100')
    expect(screens).toEqual(['moving 000 S1 is in term 1.', 'ready 100 S1 is in term 1.'])
    player.previous()
  }
  await until('ready 000')
})

it('announces a rewind, then shows the state that it goes back to', async () => {
  const { player, screens, until } = play({ step: 3 })
  await until('ready 111')
  player.next()
  await until('ready 010')
  expect(screens.slice(-3, -1)).toEqual(['covered 111 S2 is first.', 'moving 000 S2 is first.'])
})

it('counts a right answer, but not a wrong or a revealed one', async () => {
  const { player, until } = play({ step: 3 })
  await until('ready')
  const { answers = [] } = player.openQuestion() ?? {}
  for (const answer of answers) if (!answer.isRight) player.answer(answer)
  expect(player.reveal()).toBe(true)
  expect(player.position.getState().solved).toEqual([])
  for (const answer of answers) player.answer(answer)
  expect(player.position.getState().solved).toEqual([3])
})

it('repeats saved moves, until the learner starts again', async () => {
  const { player, until } = play({
    moves: [{ type: 'timeout', server: serverId('S3'), timer: 'election' }],
  })
  await until('ready 001')
  player.position.setState({ moves: [] })
  player.showMoves()
  await until('ready 000')
})

it('keeps the saved moves up to one that can no longer be made', async () => {
  const timeout = (id: string) =>
    ({ type: 'timeout', server: serverId(id), timer: 'election' }) as const
  const { player, until } = play({ moves: [timeout('S3'), timeout('S9'), timeout('S2')] })
  await until('ready 001')
  expect(player.playback.getState().problem).toBeNull()
})

it('names the line of an expectation that fails, and can go back from it', async () => {
  const { player, until } = play({ step: 3 }, text.replace('settle', 'expect leader=S2'))
  await until('Line 6 of the lesson')
  player.previous()
  await until('ready 100 S1 is in term 1.')
})

const skipping = text.replace('settle', 'deliver RV\nskip "Both vote."\nsettle')

it('runs skipped lines behind a banner, also the second time', async () => {
  const { player, screens, until } = play({ step: 2 }, skipping)
  const banners = new Set<string | null>()
  player.playback.subscribe(({ banner }) => banners.add(banner))
  for (let round = 0; round < 2; round++) {
    await until('ready 100')
    player.next()
    await until('ready 111')
    expect(screens.slice(-3, -1)).toEqual(['covered 100 S1 leads.', 'moving 111 S1 leads.'])
    player.previous()
  }
  expect([...banners]).toEqual([null, 'Skipped: Both vote.'])
})

describe('in real time', () => {
  beforeEach(() => {
    vi.stubGlobal('matchMedia', () => ({ matches: false }))
    vi.useFakeTimers()
  })
  afterEach(() => void vi.useRealTimers())
  const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)

  it.each([100, 1500, 2300])('nothing happens in a pause that begins after %d ms', async (ms) => {
    const { player, screens, events } = play({ step: 2 }, skipping)
    await pass(100)
    player.next()
    await pass(ms)
    player.toggleMotion()
    const paused = [events(), screens.at(-1)]
    await pass(60_000)
    expect([events(), screens.at(-1)]).toEqual(paused)
    expect(player.playback.getState().isPaused).toBe(true)
    player.toggleMotion()
    await pass(60_000)
    expect(screens.at(-1)).toBe('ready 111 S1 leads.')
  })

  it('goes on from a pause to another step', async () => {
    const { player, screens } = play({ step: 2 })
    await pass(100)
    player.next()
    await pass(100)
    player.setPaused(true)
    player.previous()
    await pass(100)
    expect(screens.at(-1)).toBe('ready 100 S1 is in term 1.')
    expect(player.playback.getState().isPaused).toBe(false)
  })

  it('replays a step that a link has opened, also with reduced motion, and keeps its answer', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }))
    const { player, screens, events } = play({ step: 3 })
    await pass(100)
    const end = events() ?? 0
    player.reveal()
    player.toggleMotion()
    await pass(100)
    expect(player.playback.getState()).toMatchObject({ phase: 'moving', still: null })
    expect(events()).toBeLessThan(end)
    await pass(60_000)
    expect([screens.at(-1), events()]).toEqual(['ready 111 S1 leads.', end])
    expect(player.openQuestion()).toBeNull()
  })

  const long = `cluster S1 S2 S3 S4 S5\ntimeout S1\nsay "A."\n${'settle\nhb S1\n'.repeat(4)}say "B."`

  it.each([
    ['in its time with a pace', 'pace 2', 'ready'],
    ['event by event without one', '', 'moving'],
  ])('plays a long step %s', async (_, pace, phase) => {
    const { player } = play({}, `${pace}\n${long}`)
    await pass(100)
    player.next()
    await pass(1000)
    expect(player.playback.getState()).toMatchObject({ phase: 'moving', still: null })
    await pass(1100)
    expect(player.playback.getState()).toMatchObject({ phase, still: null })
  })

  it('shows the picture of a step at once if the servers are behind its pace', async () => {
    const { player } = play({}, `pace 2\n${long}\ncrash S1\nsay "C."`)
    await pass(100)
    player.next()
    await pass(300)
    const shown: (string | undefined)[] = []
    player.playback.subscribe(({ text, still }) => {
      const world = still?.world
      if (text === 'C.') shown.push(world?.servers[serverId('S1')]?.status)
    })
    player.next()
    await pass(100)
    expect(shown[0]).toBe('down')
  })

  it('replays a step with a pace from its start, also during its motion', async () => {
    const { player } = play({}, `pace 2\n${long}`)
    await pass(100)
    player.next()
    await pass(300)
    player.replay()
    await pass(100)
    expect(player.playback.getState()).toMatchObject({ phase: 'moving', isAhead: false })
  })

  it('does not count a pause towards the pace', async () => {
    const { player } = play({}, `pace 2\n${long}`)
    await pass(100)
    player.next()
    await pass(300)
    player.toggleMotion()
    await pass(60_000)
    player.toggleMotion()
    await pass(1000)
    expect(player.playback.getState()).toMatchObject({ phase: 'moving', isAhead: false })
  })

  it('shows only the end of a motion with reduced motion', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }))
    const { player, events } = play({}, long)
    await pass(100)
    const shown = new Set<number | undefined>()
    player.playback.subscribe(({ still }) =>
      shown.add(still === null ? events() : still.world?.count),
    )
    player.next()
    await pass(100)
    expect([...shown]).toEqual([events()])
  })

  it('does not wait in a step without events', async () => {
    const { player } = play({}, 'cluster S1\nsay "A."\nopt prevote=true\nsay "B."')
    await pass(100)
    player.next()
    await pass(100)
    expect(player.playback.getState()).toMatchObject({
      text: 'B.',
      phase: 'ready',
      hasMotion: false,
    })
  })
})
