import { useEffect } from 'react'

import { panelOf } from '../../../playground/store/navigate'
import type { Selection } from '../../../playground/store/selection-store'
import type { Route } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsSmallWindow } from '../../parts/use-media'

export interface Sheet {
  readonly isOpen: boolean
  readonly toggle: () => void
}

/**
 * On a phone, the pane is a sheet over the ring. Returns null in a larger window, where the pane is always shown.
 * The sheet opens for a panel that the user asks for, and for a selection that only the pane can show. It closes when
 * the view changes, because it would hide the new one.
 */
export function useSheet(): Sheet | null {
  const { viewStore } = useStores()
  const isPhone = useIsSmallWindow()
  const isOpen = useFrameStore(viewStore, (state) => state.isSheetOpen)
  useEffect(() => {
    viewStore.setState({ isSheetOpen: namesPanel(viewStore.getState().route) })
    return viewStore.subscribe(({ stage, selection, route }, before) => {
      const isNewPanel = panelOf(route) !== panelOf(before.route) && namesPanel(route)
      const isNewSelection = selection !== before.selection && needsPane(selection)
      if (stage !== before.stage) viewStore.setState({ isSheetOpen: false })
      else if (isNewPanel || isNewSelection) viewStore.setState({ isSheetOpen: true })
    })
  }, [viewStore])
  const toggle = () => viewStore.setState(({ isSheetOpen }) => ({ isSheetOpen: !isSheetOpen }))
  return isPhone ? { isOpen, toggle } : null
}

/** A link to a run names a panel too, but its reader wants to see the run first. */
function namesPanel(route: Route): boolean {
  return route.page === 'debug' && route.link === null
}

/** A server and a link have a menu on the ring, and a message has a card. */
function needsPane(selection: Selection | null): boolean {
  return selection !== null && ['entry', 'event', 'client'].includes(selection.type)
}
