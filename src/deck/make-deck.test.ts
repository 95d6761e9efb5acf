import { expect, it } from 'vitest'

import joined from '../runtime/scenario/testing/pasted/two-lessons-joined.raft?raw'
import { replayDeck } from './deck'
import { makeDeck } from './make-deck'
import { deckOf, lessonIn } from './testing/played'

it('is plain data', async () => {
  const deck = await deckOf('cluster S1 S2 S3\nsay "A."\ntimeout S1\nsettle\nsay "{S1.role}."')
  expect(structuredClone(deck)).toEqual(deck)
  expect(deck.slides.map(({ sentence }) => sentence)).toEqual(['A.', 'leader.'])
})

it('keeps a cue for a timer that runs out, and none for a line that moves nothing', async () => {
  const { slides } = await deckOf(
    'cluster S1 S2\nsay "A."\nopt prevote=true\ntimeout S2\ncrash S1\nsay "B."',
  )
  expect(slides[1]?.cues).toMatchObject([{ type: 'timeout', server: 'S2' }, { type: 'request' }])
})

it.each([
  ['', '↺ Back in time'],
  ['skip "S1 runs again."', '↺ Back in time. S1 runs again.'],
])('gives no reason of its own for going back in time: %s', async (skip, banner) => {
  const { slides } = await deckOf(
    `cluster S1\nmark start\ncrash S1\nsay "Down."\nfork start\n${skip}\nsay "From the beginning."`,
  )
  expect(slides[1]?.banner).toBe(banner)
})

it('names the line of an expectation that fails, and has no picture after it', async () => {
  const deck = await deckOf('cluster S1 S2\nsay "A."\nexpect leader=S2\nsay "B."')
  expect(deck.problem).toMatch(/^Line 3 of the lesson: /u)
  expect(deck.slides.map(({ point }) => point !== null)).toEqual([true, false])
})

it('stops after the slides that are wanted', async () => {
  const deck = await makeDeck(lessonIn('cluster S1 S2\nsay "A."\nexpect leader=S2\nsay "B."'), {
    count: 1,
  })
  expect(deck).toMatchObject({ problem: null, slides: [{ sentence: 'A.' }] })
})

it('has each of two joined lessons in a recording of its own', async () => {
  const deck = await deckOf(joined)
  const at = replayDeck(deck)
  function rolesAt(index: number) {
    const { world } = at(deck.slides[index]?.point ?? expect.fail('no picture'))
    return Object.values(world.servers)
      .map(({ server }) => server?.raft.role.type ?? 'down')
      .join(' ')
  }
  expect([6, 7, 3].map(rolesAt)).toEqual([
    'follower leader follower',
    'follower down follower',
    'leader follower follower',
  ])
  expect(deck.slides[5]).toMatchObject({ before: null, cues: [] })
})
