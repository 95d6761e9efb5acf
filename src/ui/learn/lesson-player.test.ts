import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'

import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { serverId } from '../../raft/index'
import { readLesson } from '../../scenario/lesson/course'
import { scenarioHeader } from '../../scenario/run/first-world'
import { firstPosition, type LessonPosition } from '../../store/route'
import { openStores } from '../parts/stores'
import { LessonPlayer } from './lesson-player'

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
  const player = new LessonPlayer(
    readLesson({ name: 'test', text: lesson }),
    createStore(() => ({ ...firstPosition, ...position })),
  )
  const screens: string[] = []
  player.playback.subscribe((shown) => {
    const servers = Object.values(clusterStore.getState().world?.servers ?? {})
    const terms = servers.map(({ server }) => server?.raft.currentTerm).join('')
    const screen = `${shown.phase} ${terms} ${shown.problem ?? shown.text}`
    if (screen !== screens.at(-1)) screens.push(screen)
  })
  player.attach(cluster)
  const until = (screen: string) =>
    expect.poll(() => screens.at(-1), { interval: 1 }).toContain(screen)
  return { player, screens, until }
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
  expect(screens.slice(-3, -1)).toEqual(['rewinding 111 S2 is first.', 'moving 000 S2 is first.'])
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
  player.restart()
  await until('ready 000')
})

it('names the line of an expectation that fails, and can go back from it', async () => {
  const { player, until } = play({ step: 3 }, text.replace('settle', 'expect leader=S2'))
  await until('Line 6 of the lesson')
  player.previous()
  await until('ready 100 S1 is in term 1.')
})
