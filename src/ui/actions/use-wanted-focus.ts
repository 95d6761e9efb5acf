import { useEffect } from 'react'
import { useStore } from 'zustand'

import type { ViewState } from '../../playground/store/selection-store'
import { useStores } from '../parts/stores'

/** Focuses the field with this id when an action has asked for it, perhaps before it was drawn. */
export function useWantedFocus(id: NonNullable<ViewState['wantedField']>): void {
  const { viewStore } = useStores()
  const isWanted = useStore(viewStore, ({ wantedField }) => wantedField === id)
  useEffect(() => {
    if (!isWanted) return
    document.getElementById(id)?.focus()
    viewStore.setState({ wantedField: null })
  }, [id, isWanted, viewStore])
}
