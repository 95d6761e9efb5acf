import { shallow } from 'zustand/vanilla/shallow'

import { peerName } from '../../core/explain/words'
import { isCut, isServer, ruleOf } from '../../core/server/links'
import type { Peer } from '../../core/server/messages'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'
import { plainKey, type Action } from './action'

export interface LinkSubject {
  readonly world: World
  readonly a: Peer
  readonly b: Peer
}

/** What the user can do to the link between two peers. The search lists only cutting and healing, because there are many links. */
export const linkActions = {
  cutOrHeal: {
    label: (link) => (cutsOf(link) > 0 ? 'Heal' : 'Cut'),
    searchLabel: (link) => `${cutsOf(link) > 0 ? 'Heal' : 'Cut'} ${link.a} – ${link.b}`,
    key: plainKey('X', 'cut or heal the selected link'),
    requests: (link) => inBothWays(cutsOf(link) > 0 ? 'heal' : 'cut', link),
  },
  cutBothWays: {
    label: 'Cut both ways',
    searchLabel: null,
    whyNot: (link) => (cutsOf(link) === 2 ? 'The link is cut already.' : null),
    requests: (link) => inBothWays('cut', link),
  },
  healBothWays: {
    label: 'Heal both ways',
    searchLabel: null,
    whyNot: (link) => (cutsOf(link) === 0 ? 'The link is not cut.' : null),
    requests: (link) => inBothWays('heal', link),
  },
  /** Only the direction from `a` to `b`. */
  cutOrHealOneWay: {
    label: ({ world, a, b }) =>
      `${isCut(world.links, a, b) ? 'Heal' : 'Cut'} ${peerName(a)} → ${peerName(b)}`,
    requests: ({ world, a, b }) => [
      { type: isCut(world.links, a, b) ? 'heal' : 'cut', from: a, to: b },
    ],
  },
  dropHalfOrNone: {
    label: (link) => (isLossy(link) ? 'Drop none' : 'Drop half'),
    searchLabel: null,
    requests: (link) => setLoss(link, isLossy(link) ? 0 : 50),
  },
} satisfies Readonly<Record<string, Action<LinkSubject>>>

export function bothWays(a: Peer, b: Peer) {
  return [
    { from: a, to: b },
    { from: b, to: a },
  ]
}

/** How many of the link's two directions are cut. */
function cutsOf({ world, a, b }: LinkSubject): number {
  return bothWays(a, b).filter(({ from, to }) => isCut(world.links, from, to)).length
}

function inBothWays(type: 'cut' | 'heal', { a, b }: LinkSubject): readonly Request[] {
  return bothWays(a, b).map((way) => ({ type, ...way }))
}

function isLossy({ world, a, b }: LinkSubject): boolean {
  return bothWays(a, b).some(({ from, to }) => ruleOf(world.links, from, to).lossPercent > 0)
}

function setLoss({ world: { links }, a, b }: LinkSubject, lossPercent: number): readonly Request[] {
  const general = isServer(a) && isServer(b) ? links.servers : links.clients
  return bothWays(a, b).map(({ from, to }) => {
    const rule = { ...ruleOf(links, from, to), lossPercent }
    // A link that is like the others again follows their later changes.
    return {
      type: 'link',
      which: { type: 'one', from, to },
      rule: shallow(rule, general) ? null : rule,
    }
  })
}
