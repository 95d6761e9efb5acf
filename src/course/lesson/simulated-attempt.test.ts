import { expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import type { Request } from '../../core/world/request'
import { fileText, readLesson } from './course'
import { publishedPuzzle } from './published-goals'
import { puzzleOfMoves } from './simulated-attempt'

const name = 'no-refusal'
const today = readLesson({ name, text: fileText(name) ?? '' })
const published = publishedPuzzle(name, fileText) ?? expect.fail()

const timeout = (id: string) => ({ type: 'timeout', server: serverId(id), timer: 'election' })
const deliver = (message: string) => ({ type: 'deliver', message })
// Today the leader ignores S2's request, so there is no vote to deliver.
const election = [timeout('S2'), deliver('S2.1/2.0+0'), deliver('S1.1/2.0+0')]

it.each([
  { allowedBy: 'both puzzles', moves: election.slice(0, 2), chosen: 'today' },
  { allowedBy: 'the published puzzle alone', moves: election, chosen: 'published' },
  { allowedBy: 'neither puzzle', moves: [...election, timeout('S9')], chosen: 'today' },
] as const)('moves that are allowed by $allowedBy get $chosen', async ({ moves, chosen }) => {
  const puzzle = await puzzleOfMoves(moves as readonly Request[], today, published)
  expect(puzzle).toBe({ today, published }[chosen])
})
