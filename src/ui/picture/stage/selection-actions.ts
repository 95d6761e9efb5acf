import { shallow } from 'zustand/vanilla/shallow'

import type { ServerId } from '../../../core/raft/index'
import { isCut, isServer, ruleOf } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import type { Selection } from '../../../playground/store/selection-store'
import { serversOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { nextPut } from '../../actions/command-target'

interface SelectionAction {
  readonly label: string
  /** Completes the label for screen readers. */
  readonly object: string
  readonly requests: readonly Request[]
}

/** The sandbox's main actions for the selected server or link. */
export function selectionActions(
  world: World | null,
  selection: Selection,
): readonly SelectionAction[] {
  if (world === null) return []
  if (selection.type === 'server') return serverActions(world, selection.server)
  return selection.type === 'link' ? linkActions(world, selection.a, selection.b) : []
}

function serverActions(world: World, server: ServerId): readonly SelectionAction[] {
  const slot = world.servers[server]
  if (slot === undefined) return []
  const object = 'this server'
  if (slot.status === 'down' || slot.status === 'refused')
    return [action('Restart', object, { type: 'restart', server })]
  return [
    action('Crash', object, { type: 'crash', server, fault: null }),
    ...isolation(world, server),
    action('Put', 'to this server', nextPut(world, server)),
  ]
}

/** Cuts or heals all links of a server, and no others. One request does that if no other link is cut. */
function isolation(world: World, server: ServerId): readonly SelectionAction[] {
  const others = serversOf(world).filter((id) => id !== server)
  if (others.length === 0) return []
  const ways = others.flatMap((other) => bothWays(server, other))
  const cuts = ways.filter(({ from, to }) => isCut(world.links, from, to)).length
  const type = cuts === ways.length ? 'heal' : 'cut'
  const atOnce: Request =
    type === 'heal'
      ? { type, from: null, to: null }
      : { type: 'partition', groups: [[server], others] }
  const requests =
    cuts === world.links.cuts.length ? [atOnce] : ways.map((way): Request => ({ type, ...way }))
  return [action(type === 'heal' ? 'Reconnect' : 'Cut off', 'this server', ...requests)]
}

function linkActions({ links }: World, a: Peer, b: Peer): readonly SelectionAction[] {
  const ways = bothWays(a, b)
  const type = ways.some(({ from, to }) => isCut(links, from, to)) ? 'heal' : 'cut'
  const isLossy = ways.some(({ from, to }) => ruleOf(links, from, to).lossPercent > 0)
  const general = isServer(a) && isServer(b) ? links.servers : links.clients
  const losses = ways.map(({ from, to }): Request => {
    const rule = { ...ruleOf(links, from, to), lossPercent: isLossy ? 0 : 50 }
    // A link that is like the others again follows their later changes.
    return {
      type: 'link',
      which: { type: 'one', from, to },
      rule: shallow(rule, general) ? null : rule,
    }
  })
  return [
    action(
      type === 'heal' ? 'Heal' : 'Cut',
      'this link',
      ...ways.map((way): Request => ({ type, ...way })),
    ),
    action(isLossy ? 'Drop none' : 'Drop half', 'of its messages', ...losses),
  ]
}

function bothWays(a: Peer, b: Peer) {
  return [
    { from: a, to: b },
    { from: b, to: a },
  ]
}

function action(label: string, object: string, ...requests: readonly Request[]): SelectionAction {
  return { label, object, requests }
}
