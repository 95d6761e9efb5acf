import { quoted } from '../../../core/explain/words'
import { entries, get } from '../../../core/lib/persistent-map'
import { entriesOf } from '../../../core/raft/index'
import { operationIn } from '../../../core/server/execute'
import { leaderOf, logOf } from '../../../core/world/queries'
import type { RecentState } from '../../../core/world/recent-steps'
import type { Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Selection } from '../../../playground/store/selection-store'
import { offerOf, type Action, type Offer } from '../../actions/action'
import { clusterActions, type ClusterSubject } from '../../actions/cluster-actions'
import { lastWrittenKey } from '../../actions/command-target'
import { itemForSelected, type SelectedAction } from '../../actions/selected-server'
import { isLeader } from '../../actions/server-actions'
import type { Parts } from '../../parts/picture-context'
import { scenarioCommands } from '../../picture/commands/client-requests'

interface WhatIfItem extends Pick<Offer, 'label' | 'whyNot' | 'requests'> {
  readonly note?: string | undefined
}

interface MenuSubject extends Pick<RecentState, 'recent'> {
  readonly world: World
  readonly parts: Parts
  readonly selection: Selection | null
}

export type MenuName = 'Write' | 'Crash' | 'Cut' | 'More'
type Groups = readonly (readonly WhatIfItem[])[]

/** The four menus of a “what if”, in groups. They name no part of the picture that is hidden. */
export const whatIfMenus: Readonly<Record<MenuName, (subject: MenuSubject) => Groups>> = {
  Write: ({ world, recent, parts }) => [
    toEachLeader(world, parts, `Write x=${newValue(world)}`, (server) => {
      const write = { type: 'put', key: 'x', value: newValue(world), isOnce: true } as const
      return { ...write, server, mode: null, as: freeClient({ world, recent }) }
    }),
  ],
  Crash: (subject) => [
    [
      ...(subject.parts.has('roles') ? [onCluster(clusterActions.crashLeader, subject)] : []),
      onSelected('crashOrRestart', subject),
    ],
    [onCluster(clusterActions.crashAll, subject), onCluster(clusterActions.restartAll, subject)],
  ],
  Cut: (subject) => [
    [{ ...onCluster(clusterActions.halves, subject), label: 'Split in two' }],
    [onSelected('cutOffOrReconnect', subject), onSelected('changeSide', subject)],
    [onCluster(clusterActions.healAll, subject)],
  ],
  More(subject) {
    const { world, parts } = subject
    const key = lastWrittenKey(world)
    return [
      toEachLeader(world, parts, `Read ${quoted(key)}`, (server) => {
        return { type: 'get', key, server, mode: null, as: freeClient(subject) }
      }),
      parts.has('timers') ? [onSelected('timeOut', subject)] : [],
    ]
  },
}

function onCluster(action: Action<ClusterSubject>, { world }: MenuSubject): WhatIfItem {
  return offerOf(action, { world, isPaused: true })
}

function onSelected(name: SelectedAction, subject: MenuSubject): WhatIfItem {
  const { offer, note } = itemForSelected(name, subject)
  return { ...offer, note }
}

/** One more than the highest number that a server has for x, in its log or among its values. */
function newValue({ servers }: World): string {
  const values = Object.values(servers).flatMap((slot) => [
    slot.server === null ? undefined : get(slot.server.store.values, 'x'),
    ...entriesOf(logOf(slot))
      .map(operationIn)
      .map((each) => (each?.type === 'put' ? each.value : undefined)),
  ])
  return String(1 + Math.max(0, ...values.map(Number).filter(Number.isSafeInteger)))
}

/** Where two servers lead, the user chooses between them. Without roles in the picture, the newest one gets the command. */
function toEachLeader(
  world: World,
  parts: Parts,
  label: string,
  requestTo: (server: ServerSlot['id']) => Request,
): readonly WhatIfItem[] {
  const leaders = Object.values(world.servers).filter(
    (slot) => isLeader(slot) && (parts.has('roles') || slot.id === leaderOf(world)),
  )
  if (leaders.length === 0) {
    const note = parts.has('roles') ? 'needs a leader' : 'not now'
    return [{ label, note, whyNot: 'No server takes commands now. Let time go on.', requests: [] }]
  }
  return leaders.map(({ id }) => ({
    label: parts.has('roles') ? `${label} at ${id}` : label,
    whyNot: null,
    requests: [requestTo(id)],
  }))
}

/**
 * The first of the scenario's clients A, B… that has a session and no open command. Null is the page's own client, which
 * may have several. No earlier command has the number of this event as its serial number.
 */
function freeClient(
  state: Pick<MenuSubject, 'world' | 'recent'>,
): { readonly client: string; readonly serial: number } | null {
  const { servers, count } = state.world
  const waiting = scenarioCommands(state).filter(({ result }) => result === null)
  const client = Object.values(servers)
    .flatMap(({ server }) => (server === null ? [] : [...entries(server.store.sessions)]))
    .map(([name]) => name)
    .toSorted()
    .find((name) => /^[A-Z]$/u.test(name) && !waiting.some((each) => each.client === name))
  return client === undefined ? null : { client, serial: count + 1 }
}
