import { useEffect } from 'react'

import { closeDialog } from '../../playground/store/navigate'
import type { DialogName } from '../../playground/store/selection-store'
import { useStores } from '../parts/stores'
import { useFullScreen } from '../playground/present/use-full-screen'
import { Dialogs } from './dialogs/Dialogs'
import { guardDoubleClicks, keepFocus } from './used-controls'

interface OverlaysProps {
  readonly dialog: DialogName | null
  readonly isPresenting: boolean
}

/** What every page needs once the user acts, but not for its first picture: dialogs, full screen, and care for the focus. */
export function Overlays({ dialog, isPresenting }: OverlaysProps) {
  const { viewStore } = useStores()
  useFullScreen(isPresenting)
  useEffect(() => guardDoubleClicks(document), [])
  useEffect(() => keepFocus(document), [])
  return <Dialogs open={dialog} onClose={(name) => closeDialog(viewStore, name)} />
}
