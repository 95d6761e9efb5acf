import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../../core/raft/index'
import { makeDeck } from '../../../deck/make-deck'
import { lessonIn } from '../../../deck/testing/played'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { firstPosition, type Position } from '../../../route'
import { openStores } from '../../parts/stores'
import { createLessonPlayer } from './use-lesson-player'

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
async function play(position: Partial<Position> = {}, lesson = text) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(emptyHeader), {})
  const read = lessonIn(lesson)
  const store = createStore(() => ({ ...firstPosition, ...position }))
  const player = createLessonPlayer(read, await makeDeck(read), cluster, store.getState())
  const screens: string[] = []
  player.subscribe(() => {
    const shown = player.state()
    const servers = Object.values(clusterStore.getState().world?.servers ?? {})
    const terms = servers.map(({ server }) => server?.raft.currentTerm).join('')
    const screen = `${shown.phase} ${terms} ${shown.problem ?? shown.text}`
    if (screen !== screens.at(-1)) screens.push(screen)
  })
  onTestFinished(player.start(store))
  const until = (screen: string) =>
    expect.poll(() => screens.at(-1), { interval: 1 }).toContain(screen)
  const events = () => clusterStore.getState().world?.count
  return { player, cluster, store, screens, until, events }
}

it('loses no Next that comes before the first picture', async () => {
  const { player, until } = await play()
  player.next()
  player.next()
  await until('ready 111 S1 leads.')
})

it('shows a sentence with its final values before its motion, also the second time', async () => {
  const { player, screens, until } = await play()
  for (let round = 0; round < 2; round++) {
    await until('ready 000')
    screens.length = 0
    player.next()
    await until('ready 100')
    expect(screens).toEqual(
      ['moving 000', 'moving 100', 'ready 100'].map((each) => `${each} S1 is in term 1.`),
    )
    player.previous()
  }
  await until('ready 000')
})

it('counts a right answer, but not a wrong or a revealed one', async () => {
  const { player, store, until } = await play({ step: 3 })
  await until('ready')
  const { answers = [] } = player.deck.slides[2]?.question ?? {}
  for (const answer of answers) if (!answer.isRight) player.answer(answer)
  expect(player.reveal()).toBe(true)
  expect(store.getState().solved).toEqual([])
  for (const answer of answers) player.answer(answer)
  expect(store.getState().solved).toEqual([3])
})

const puzzle = text.replace('mark start', 'goal "Elect S2." S2.role == leader\nmark start')

it('repeats saved moves, until the learner starts again', async () => {
  const { player, until } = await play(
    {
      moves: [{ type: 'timeout', server: serverId('S3'), timer: 'election' }],
    },
    puzzle,
  )
  await until('ready 001')
  player.setMoves([])
  player.puzzle.showMoves()
  await until('ready 000')
})

it('has the puzzle’s sentence while it still repeats the moves', async () => {
  const moves = [{ type: 'timeout', server: serverId('S3'), timer: 'election' }] as const
  const { screens, until } = await play({ moves }, puzzle)
  await until('ready 001')
  expect(screens).toContain('cut 000 Three servers.')
})

it('keeps the saved moves up to one that can no longer be made', async () => {
  const timeout = (id: string) =>
    ({ type: 'timeout', server: serverId(id), timer: 'election' }) as const
  const { player, until } = await play(
    { moves: [timeout('S3'), timeout('S9'), timeout('S2')] },
    puzzle,
  )
  await until('ready 001')
  expect(player.state().problem).toBeNull()
})

it('names the line of an expectation that fails, and can go back from it', async () => {
  const { player, until } = await play({ step: 3 }, text.replace('settle', 'expect leader=S2'))
  await until('Line 6 of the lesson')
  player.previous()
  await until('ready 100 S1 is in term 1.')
})

it('starts no server until the learner acts, and goes on without what they have changed', async () => {
  const { player, cluster, until } = await play({ step: 2 })
  await until('ready 100')
  const origins = () => cluster.state().branches.map(({ origin }) => origin)
  expect(origins().slice(1)).toEqual(['opened'])
  await cluster.request({ type: 'timeout', server: serverId('S3'), timer: 'election' })
  expect(origins().slice(1)).toEqual(['opened', 'fork'])
  player.next()
  await until('ready 111 S1 leads.')
})

const skipping = text.replace('settle', 'deliver RV\nskip "Both vote."\nsettle')

describe('in real time', () => {
  beforeEach(() => {
    vi.stubGlobal('matchMedia', () => ({ matches: false }))
    vi.stubGlobal('document', { querySelectorAll: () => [] })
    vi.stubGlobal('CSS', { escape: String })
    vi.useFakeTimers()
  })
  afterEach(() => void vi.useRealTimers())
  const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)

  it('announces a rewind, then shows the state that it goes back to', async () => {
    const { player, screens, until } = await play({ step: 3 })
    await until('ready 111')
    player.next()
    await pass(60_000)
    await until('ready 010')
    expect(screens.slice(-4, -2)).toEqual(['covered 111 S2 is first.', 'moving 000 S2 is first.'])
  })

  it('runs skipped lines behind a banner, also the second time', async () => {
    const { player, screens, until } = await play({ step: 2 }, skipping)
    const banners = new Set<string | null>()
    player.subscribe(() => banners.add(player.state().banner))
    for (let round = 0; round < 2; round++) {
      await until('ready 100')
      player.next()
      await pass(60_000)
      await until('ready 111')
      expect(screens.slice(-3, -1)).toEqual(['covered 100 S1 leads.', 'moving 111 S1 leads.'])
      player.previous()
    }
    expect([...banners]).toEqual([null, 'Skipped: Both vote.'])
  })

  it.each([100, 1500, 2300])('nothing happens in a pause that begins after %d ms', async (ms) => {
    const { player, screens, events } = await play({ step: 2 }, skipping)
    await pass(100)
    player.next()
    await pass(ms)
    player.toggleMotion()
    const paused = [events(), screens.at(-1)]
    await pass(60_000)
    expect([events(), screens.at(-1)]).toEqual(paused)
    expect(player.state().isPaused).toBe(true)
    player.toggleMotion()
    await pass(60_000)
    expect(screens.at(-1)).toBe('ready 111 S1 leads.')
  })

  it('stops at the end of a paused motion, where a “what if” begins', async () => {
    const { player, screens } = await play({ step: 2 })
    await pass(100)
    player.next()
    await pass(100)
    player.setPaused(true)
    await Promise.all([player.stop(), pass(100)])
    expect(screens.at(-1)).toBe('ready 111 S1 leads.')
  })

  it('goes on from a pause to another step', async () => {
    const { player, screens } = await play({ step: 2 })
    await pass(100)
    player.next()
    await pass(100)
    player.setPaused(true)
    player.previous()
    await pass(100)
    expect(screens.at(-1)).toBe('ready 100 S1 is in term 1.')
    expect(player.state().isPaused).toBe(false)
  })

  it('replays a step that a link has opened, also with reduced motion, and keeps its answer', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }))
    const { player, screens, events } = await play({ step: 3 })
    await pass(100)
    const end = events() ?? 0
    player.reveal()
    player.toggleMotion()
    await pass(100)
    expect(player.state()).toMatchObject({ phase: 'moving' })
    expect(events()).toBeLessThan(end)
    await pass(60_000)
    expect([screens.at(-1), events()]).toEqual(['ready 111 S1 leads.', end])
    expect(player.state().isAsking).toBe(false)
  })

  const long = `cluster S1 S2 S3 S4 S5\ntimeout S1\nsay "A."\n${'settle\nhb S1\n'.repeat(4)}say "B."`

  it.each([
    ['in its time with a pace', 'pace 2', 'ready'],
    ['event by event without one', '', 'moving'],
  ])('plays a long step %s', async (_, pace, phase) => {
    const { player } = await play({}, `${pace}\n${long}`)
    await pass(100)
    player.next()
    await pass(1000)
    expect(player.state()).toMatchObject({ phase: 'moving' })
    await pass(1100)
    expect(player.state()).toMatchObject({ phase })
  })

  it('replays a step with a pace from its start, also during its motion', async () => {
    const { player } = await play({}, `pace 2\n${long}`)
    await pass(100)
    player.next()
    await pass(300)
    player.replay()
    await pass(100)
    expect(player.state()).toMatchObject({ phase: 'moving' })
  })

  it('does not count a pause towards the pace', async () => {
    const { player } = await play({}, `pace 2\n${long}`)
    await pass(100)
    player.next()
    await pass(300)
    player.toggleMotion()
    await pass(60_000)
    player.toggleMotion()
    await pass(1000)
    expect(player.state()).toMatchObject({ phase: 'moving' })
  })

  it('shows only the end of a motion with reduced motion', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }))
    const { player, cluster, events } = await play({}, long)
    await pass(100)
    const first = events()
    const shown = new Set([first])
    cluster.watch(({ moment }) => shown.add(moment?.event))
    player.next()
    await pass(100)
    expect([...shown]).toEqual([first, events()])
  })

  it('plays by itself up to the open question, and on from its answer to the end', async () => {
    const { player, screens } = await play()
    player.setAuto(true)
    await pass(120_000)
    expect(screens.at(-1)).toBe('ready 111 S1 leads.')
    player.reveal()
    await pass(120_000)
    expect(screens.at(-1)).toBe('ready 010 S2 is first.')
    expect(player.state().isAuto).toBe(false)
  })

  it('does not wait in a step without events', async () => {
    const { player } = await play({}, 'cluster S1\nsay "A."\nopt prevote=true\nsay "B."')
    await pass(100)
    player.next()
    await pass(100)
    expect(player.state()).toMatchObject({
      text: 'B.',
      phase: 'ready',
      hasMotion: false,
    })
  })
})
