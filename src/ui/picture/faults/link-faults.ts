import { peerName } from '../../../core/explain/words'
import { isCut, ruleOf } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import type { World } from '../../../core/world/world'
import { ruleWords } from '../../../core/explain/active-faults'

/** The faults of both directions of a link, for screen readers. A direction that is cut has no others. */
export function faultLines({ links }: World, a: Peer, b: Peer): readonly string[] {
  const wordsOf = (from: Peer, to: Peer) =>
    isCut(links, from, to) ? [] : ruleWords(ruleOf(links, from, to))
  const [there, back] = [wordsOf(a, b), wordsOf(b, a)]
  const toward = (words: readonly string[], to: Peer) =>
    words.length === 0 ? [] : [...words, `to ${peerName(to)}`]
  return there.join() === back.join() ? there : [...toward(there, b), ...toward(back, a)]
}
