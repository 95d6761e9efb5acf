import type { World } from '../../core/world/world'
import type { Selection } from '../../playground/store/selection-store'
import { offerOf, type Offer } from './action'
import { serverActions } from './server-actions'

/** The actions on a server that menus have, with their labels while no server is selected. */
const unselectedLabels = {
  crashOrRestart: 'Crash or restart a server',
  cutOffOrReconnect: 'Isolate a server',
  changeSide: 'Move a server to the other side',
  dropNext: 'Drop the next message to a server',
  timeOut: 'Time out a server',
} as const satisfies Partial<Record<keyof typeof serverActions, string>>

export type SelectedAction = keyof typeof unselectedLabels

/** An offer, and a few quiet words that stand after its label in a menu. */
interface NotedOffer {
  readonly offer: Offer
  readonly note?: string
}

/** A menu's item for the selected server, under the name that the search has for it: "Crash S2". */
export function itemForSelected(
  name: SelectedAction,
  { world, selection }: { readonly world: World; readonly selection: Selection | null },
): NotedOffer {
  const slot = selection?.type === 'server' ? world.servers[selection.server] : undefined
  if (slot === undefined) {
    const label = unselectedLabels[name]
    const offer = offerOf(
      { label, whyNot: () => 'Select a server first.', requests: () => [] },
      null,
    )
    // A finger sees no tooltip.
    return { offer, note: 'select one first' }
  }
  const offer = offerOf(serverActions[name], { world, slot })
  return { offer: { ...offer, label: offer.searchLabel ?? offer.label } }
}
