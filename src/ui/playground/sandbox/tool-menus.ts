import { leaderOf } from '../../../core/world/queries'
import { offerOf, type Action, type Offer } from '../../actions/action'
import {
  clusterActions,
  lossActions,
  lossPercents,
  minorityOf,
  type ClusterSubject,
} from '../../actions/cluster-actions'
import { pageActions } from '../../actions/page-actions'
import { serverActions, type ServerSubject } from '../../actions/server-actions'
import { toolActions, type ToolSubject } from '../../actions/tool-actions'

/** One line of a menu. */
interface ToolItem {
  readonly offer: Offer
  readonly note?: string | undefined
  readonly isChosen?: boolean
}

interface MenuSubject extends ClusterSubject, ToolSubject {
  readonly isPresenting: boolean
}

export type MenuName = 'Crash' | 'Partition' | 'Drop' | 'More'
type Groups = readonly (readonly ToolItem[])[]

/** The items of each menu in the row of tools, in groups. */
export const toolMenus: Readonly<Record<MenuName, (subject: MenuSubject) => Groups>> = {
  Crash: (subject) => [
    forEachServer(serverActions.crashOrRestart, subject),
    items(subject, clusterActions.crashLeader, clusterActions.crashAll, clusterActions.restartAll),
    items(subject, clusterActions.splitVote),
  ],
  Partition: (subject) => [
    [
      { offer: offerOf(clusterActions.halves, subject), note: minorityOf(subject.world).join(' ') },
      ...items(subject, toolActions.sides),
    ],
    forEachServer(serverActions.cutOffOrReconnect, subject),
    items(subject, clusterActions.healAll),
  ],
  Drop: (subject) => [
    forEachServer(serverActions.dropNext, subject),
    lossPercents.map((percent) => ({
      offer: offerOf(lossActions.set, { ...subject, percent }),
      isChosen: percent === subject.world.links.servers.lossPercent,
    })),
    items(subject, clusterActions.unreliableNetwork, toolActions.network),
  ],
  More: (subject) => [
    [
      ...items(subject, toolActions.chaos, toolActions.load),
      ...(subject.loadRate === 0 ? [] : items(subject, toolActions.stopLoad)),
      ...items(subject, toolActions.disks),
    ],
    [
      { offer: offerOf(clusterActions.dropEntries, subject), note: 'for InstallSnapshot' },
      ...items(subject, clusterActions.addServer, toolActions.members),
    ],
    [
      // Present has no panels.
      ...(subject.isPresenting ? [] : items(subject, toolActions.commands)),
      ...items(subject, pageActions.settings, pageActions.newCluster),
    ],
  ],
}

function items(subject: MenuSubject, ...actions: readonly Action<MenuSubject>[]): ToolItem[] {
  return actions.map((action) => ({ offer: offerOf(action, subject) }))
}

/** The action for each server, under the name that the search has for it: "Crash S2". */
function forEachServer(action: Action<ServerSubject>, { world }: MenuSubject): ToolItem[] {
  return Object.values(world.servers).map((slot) => {
    const offer = offerOf(action, { world, slot })
    return {
      offer: { ...offer, label: offer.searchLabel ?? offer.label },
      note: slot.id === leaderOf(world) ? 'leader' : undefined,
    }
  })
}
