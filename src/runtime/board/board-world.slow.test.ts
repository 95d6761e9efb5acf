import { expect, it } from 'vitest'

import { describeEntry } from '../../core/explain/operation-words'
import { get } from '../../core/lib/persistent-map'
import { searchSeeds } from '../../core/lib/testing/search-size'
import { entriesOf, lastIndex, serverId } from '../../core/raft/index'
import { logOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'
import { openSimulatedCluster } from '../cluster/simulated/simulated-cluster'
import { parseScenario } from '../scenario/language/parse'
import { scenarioHeader } from '../scenario/run/first-world'
import { startScenario } from '../scenario/run/start-scenario'
import { drawWorld } from '../sim/clockless/draw-world'
import { runClockless } from '../sim/clockless/run'
import { boardOfLogs, maxBoardEntries } from './board'
import { printBoard } from './board-text'
import { boardOf, worldOf } from './board-world'
import { checkBoard } from './check-board'

async function worldAfter(text: string): Promise<World> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const running = startScenario(parsed.scenario, openSimulatedCluster(scenarioHeader))
  for (const line of parsed.scenario.lines) expect((await running.take(line)).failures).toEqual([])
  return running.world()
}

function slotOf(world: World, name: string) {
  return world.servers[serverId(name)] ?? expect.fail(`There is no ${name}.`)
}

const elected = 'cluster S1 S2 S3\nopt noop=true\ntimeout S1\nsettle\n'
const writes = (count: number): string =>
  Array.from({ length: count }, (_, i) => `put A.${i + 1} x=${i + 1} @S1\nsettle\n`).join('')

it('keeps the options, and the commands of entries that were not changed', async () => {
  const source = await worldAfter(`${elected}${writes(2)}crash S3`)
  expect(printBoard(boardOf(source))).toBe(
    'S1: 1 1 1 vote=S1\nS2: 1 1 1 vote=S1\nS3: 1 1 1 vote=S1 crashed',
  )
  const world = worldOf(boardOfLogs([[1, 1, 2], [1, 1, 1, 1], []]), source)
  const commandsOf = (name: string) => entriesOf(logOf(slotOf(world, name))).map(describeEntry)
  expect(commandsOf('S1')).toEqual(['no-op', 'put x=1', 'no command given'])
  expect(commandsOf('S2')).toEqual(['no-op', 'put x=1', 'put x=2', 'no command given'])
  expect(world.options).toEqual(source.options)
})

it('begins a long log at a committed index, and keeps the values before it', async () => {
  const source = await worldAfter(`${elected}crash S3\n${writes(60)}`)
  const board = boardOf(source)
  expect([board.first, ...board.rows.map(({ log }) => log.length)]).toEqual([22, 40, 40, 0])
  const { server } = slotOf(worldOf(board, source), 'S1')
  expect(server && get(server.store.values, 'x')).toBe('20')
})

it('refuses logs with too many entries that are not committed', async () => {
  const source = await worldAfter(`${elected}crash S2\ncrash S3\n${writes(51)}`)
  expect(() => boardOf(source)).toThrow('more than 50 of their entries are not committed')
})

function uncommitted({ servers, committed }: World): number {
  return Math.max(...Object.values(servers).map((slot) => lastIndex(logOf(slot)))) - committed.index
}

it('makes an accepted board of any moment of a fuzzed run, and Raft is safe from there', () => {
  for (const seed of searchSeeds({ usual: 60, nightly: 2000 })) {
    const worlds: World[] = []
    runClockless(drawWorld(seed), { seed, watch: ({ applied }) => worlds.push(applied.world) })
    const editable = worlds.filter((world) => uncommitted(world) <= maxBoardEntries)
    for (const source of editable.filter((_, i) => i % 20 === 0)) {
      const board = boardOf(source)
      expect(checkBoard(board)?.sentence, `${seed}\n${printBoard(board)}`).toBeUndefined()
    }
    const source = editable[Math.floor(editable.length / 2)] ?? expect.fail()
    // The fuzzer names its clients by the count, and these must not be the clients of the first run.
    const first: World = { ...worldOf(boardOf(source), source), count: source.count }
    expect(runClockless(first, { seed, length: 100 }).finding, `seed ${seed}`).toBeNull()
  }
})
