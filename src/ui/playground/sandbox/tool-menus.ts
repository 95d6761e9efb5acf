import type { Selection } from '../../../playground/store/selection-store'
import { offerOf, type Action, type Offer } from '../../actions/action'
import { boardActions } from '../../actions/board-actions'
import {
  clusterActions,
  lossActions,
  lossPercents,
  minorityOf,
  type ClusterSubject,
} from '../../actions/cluster-actions'
import { pageActions } from '../../actions/page-actions'
import { itemForSelected } from '../../actions/selected-server'
import { toolActions, type ToolSubject } from '../../actions/tool-actions'

/** One line of a menu. */
interface ToolItem {
  readonly offer: Offer
  readonly note?: string | undefined
  readonly isChosen?: boolean
}

interface MenuSubject extends ClusterSubject, ToolSubject {
  readonly isPresenting: boolean
  readonly selection: Selection | null
}

export type MenuName = 'Crash' | 'Partition' | 'Drop' | 'More'
type Groups = readonly (readonly ToolItem[])[]

/** The items of each menu in the row of tools, in groups. */
export const toolMenus: Readonly<Record<MenuName, (subject: MenuSubject) => Groups>> = {
  Crash: (subject) => [
    [...items(subject, clusterActions.crashLeader), itemForSelected('crashOrRestart', subject)],
    items(subject, clusterActions.crashAll, clusterActions.restartAll),
    items(subject, clusterActions.splitVote),
  ],
  Partition: (subject) => [
    [{ offer: offerOf(clusterActions.halves, subject), note: minorityOf(subject.world).join(' ') }],
    // Together, these two make any partition.
    [itemForSelected('cutOffOrReconnect', subject), itemForSelected('changeSide', subject)],
    items(subject, clusterActions.healAll),
  ],
  Drop: (subject) => [
    [itemForSelected('dropNext', subject)],
    lossPercents.map((percent) => ({
      offer: offerOf(lossActions.set, { ...subject, percent }),
      isChosen: percent === subject.world.links.servers.lossPercent,
    })),
    items(subject, clusterActions.unreliableNetwork, toolActions.network),
  ],
  More: (subject) => [
    items(subject, boardActions.whoCanWin, boardActions.whatIsSafe),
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
