import { worldHash } from '../core/world/hash'
import { defaultView, firstEventOf, type SharedRun } from '../runtime/recording/shared-run'
import { endOf, replayDeck, type Deck, type DeckPoint, type Replay } from './deck'

interface Opening {
  /** The name of the run, which stays the same at every visit. */
  readonly run: string
  /** What the branch of each recording is called. */
  readonly names: readonly [string, string]
  readonly opensAt: DeckPoint
}

/** The first two recordings of a deck, as a run that the debugger opens. The second one must continue the first. */
export function sharedRunOf(
  deck: Deck,
  { run, names, opensAt }: Opening,
  at: Replay = replayDeck(deck),
): SharedRun {
  const [main, other] = deck.recordings
  if (main === undefined) throw new Error('Nothing happens in this deck.')
  const isOtherShown = opensAt.run === 1
  const beside = other && {
    name: names[1],
    parting: firstEventOf(other.header),
    records: other.records,
    stood: [],
    isShown: isOtherShown,
    isFirst: isOtherShown,
    hash: worldHash(at(endOf(deck, isOtherShown ? 0 : 1)).world),
  }
  return {
    header: { ...main.header, run },
    records: main.records,
    stood: [],
    name: names[0],
    beside: beside ?? null,
    moment: opensAt.event,
    hash: worldHash(at(opensAt).world),
    ...defaultView,
  }
}
