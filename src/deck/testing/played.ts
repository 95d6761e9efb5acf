import { expect } from 'vitest'

import { newWorld } from '../../core/world/new-world'
import type { World } from '../../core/world/world'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { endOf, replayDeck, type Deck, type Replayed } from '../deck'
import { lessonOf, type Lesson } from '../lesson'
import { makeDeck } from '../make-deck'

export function lessonIn(text: string): Lesson {
  const parsed = parseScenario(text)
  return parsed.type === 'bad'
    ? expect.fail(JSON.stringify(parsed.errors))
    : lessonOf(parsed.scenario)
}

export function deckOf(text: string): Promise<Deck> {
  return makeDeck(lessonIn(text))
}

/** The first world of a scenario, its steps, and the world that they lead to. */
export async function played(text: string): Promise<Replayed & { readonly first: World }> {
  const deck = await deckOf(text)
  expect(deck.problem).toBeNull()
  const { header } = deck.recordings[0] ?? expect.fail('no recording')
  return { first: newWorld(header), ...replayDeck(deck)(endOf(deck, 0)) }
}
