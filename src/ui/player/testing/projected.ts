import { expect } from 'vitest'

import type { Deck } from '../../../deck/deck'
import { deckOf } from '../../../deck/testing/played'
import type { Debugger } from '../../../playground/debug/debugger'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { projectOnDebugger } from '../debugger-projector'
import type { Projector } from '../show-slide'

interface Projected {
  readonly deck: Deck
  readonly cluster: Debugger
  readonly projector: Projector
  /** Resolves with the slide's sentence. */
  readonly show: (index: number) => Promise<string>
}

/** The deck of a lesson on a debugger, without a player. */
export async function projected(
  text: string,
  cluster = openDebugger(openSimulatedCluster(emptyHeader)),
): Promise<Projected> {
  const deck = await deckOf(text)
  const projector = projectOnDebugger(cluster, deck)
  async function show(index: number): Promise<string> {
    const { point, sentence } = deck.slides[index] ?? expect.fail('no such slide')
    await projector.show(point ?? expect.fail(deck.problem ?? ''))
    return sentence
  }
  return { deck, cluster, projector, show }
}
