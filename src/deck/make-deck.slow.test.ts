import { expect, it } from 'vitest'

import { worldHash } from '../core/world/hash'
import { lessonMoments } from '../runtime/scenario/testing/lesson-moments'
import { lessons } from '../runtime/scenario/testing/scenario-files'
import { replayDeck } from './deck'
import { serversOf } from './lesson'
import { makeDeck } from './make-deck'
import { lessonIn } from './testing/played'

// The stories of Figure 2 are played by another Raft.
const files = import.meta.glob<string>(['../**/*.raft', '!../course/figure-2/**'], {
  query: '?raw',
  import: 'default',
  eager: true,
})
const withSentences = Object.entries(files).filter(([, text]) => /^say /mu.test(text))

it.each(withSentences)('each slide of %s is the world that its lines lead to', async (_, text) => {
  const lesson = lessonIn(text)
  const deck = await makeDeck(lesson)
  const at = replayDeck(deck)
  const replayed = deck.slides.map(({ point }) => point && worldHash(at(point).world))
  expect(replayed).toEqual((await lessonMoments(lesson.scenario)).map(worldHash))
})

it.each(lessons)(
  '$name has whole sentences, and the servers that it declares',
  async ({ text }) => {
    const lesson = lessonIn(text)
    const deck = await makeDeck(lesson)
    for (const { sentence } of deck.slides) {
      expect(sentence).not.toMatch(/[{}]|nil|undefined/)
      expect(sentence.length).toBeGreaterThan(20)
    }
    const { world } = replayDeck(deck)(deck.slides[0]?.point ?? expect.fail('no picture'))
    expect(Object.keys(world.servers)).toEqual(serversOf(lesson.scenario).map(({ id }) => id))
  },
)
