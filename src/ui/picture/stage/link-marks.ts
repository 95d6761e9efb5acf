import { peerName, shortOperation } from '../../../core/explain/words'
import type { ServerId } from '../../../core/raft/index'
import { isCut, linkKey, ruleOf } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import { serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { ruleWords } from '../../actions/active-faults'
import { linkState } from '../links/LinkLine'

/** A link that is drawn over, with the lines of its label. */
export interface LinkMark {
  readonly a: Peer
  readonly b: Peer
  /** faulty: it drops, doubles or delays. waiting: a command waits for its server. picked: the next one goes there. */
  readonly kind: 'faulty' | 'waiting' | 'picked'
  readonly lines: readonly string[]
}

/** With more servers, a fault of all links is too many labels. */
const maxLabelledServers = 5

/** The links that have faults, and those that show where commands go. `target` is the server that the user picked. */
export function linkMarks(world: World, target: ServerId | null): readonly LinkMark[] {
  const servers = serversOf(world)
  const between = servers.flatMap((a, i) =>
    servers.slice(i + 1).flatMap((b): LinkMark[] => {
      if (faultLines(world, a, b).length === 0) return []
      return [{ a, b, kind: 'faulty', lines: labelOf(world, a, b, servers.length) }]
    }),
  )
  const ofClients = Object.values(world.clients).flatMap(({ id: a, pending }, i) =>
    servers.flatMap((b): LinkMark[] => {
      const [first, ...more] = pending.filter(({ askedOf }) => askedOf === b)
      const isPicked = i === 0 && b === target
      const isDrawn = isPicked || hasOwnRule(world, a, b) || linkState(world, a, b, true) !== 'none'
      const isFaulty = isDrawn && faultLines(world, a, b).length > 0
      const faults = isFaulty ? labelOf(world, a, b, servers.length) : []
      if (first !== undefined) {
        const text =
          more.length > 0 ? `${more.length + 1} wait` : `${shortOperation(first.operation)} waits`
        return [{ a, b, kind: 'waiting', lines: [text, ...faults] }]
      }
      if (isPicked) return [{ a, b, kind: 'picked', lines: [`to ${b}`, ...faults] }]
      return isFaulty ? [{ a, b, kind: 'faulty', lines: faults }] : []
    }),
  )
  return [...between, ...ofClients]
}

/** The faults of both directions, for screen readers. A direction that is cut has no others. */
export function faultLines({ links }: World, a: Peer, b: Peer): readonly string[] {
  return bothWays(a, b, (from, to) =>
    isCut(links, from, to) ? [] : ruleWords(ruleOf(links, from, to)),
  )
}

/** A link's own faults in full. Of those that all links have, only the loss fits on each. */
function labelOf({ links }: World, a: Peer, b: Peer, servers: number): readonly string[] {
  const own = bothWays(a, b, (from, to) => {
    const rule = links.single[linkKey(from, to)]
    return rule === undefined || isCut(links, from, to) ? [] : ruleWords(rule)
  })
  const loss = Math.max(ruleOf(links, a, b).lossPercent, ruleOf(links, b, a).lossPercent)
  return own.length > 0 || loss === 0 || servers > maxLabelledServers ? own : [`${loss} %`]
}

function bothWays(a: Peer, b: Peer, wordsOf: (from: Peer, to: Peer) => readonly string[]) {
  const [there, back] = [wordsOf(a, b), wordsOf(b, a)]
  const toward = (words: readonly string[], to: Peer) =>
    words.length === 0 ? [] : [...words, `to ${peerName(to)}`]
  return there.join() === back.join() ? there : [...toward(there, b), ...toward(back, a)]
}

function hasOwnRule({ links }: World, a: Peer, b: Peer): boolean {
  return linkKey(a, b) in links.single || linkKey(b, a) in links.single
}
