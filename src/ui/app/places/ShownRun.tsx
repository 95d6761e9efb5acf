import type { ReactNode } from 'react'
import { useStore } from 'zustand'

import { ReopeningContext, StoresContext } from '../../parts/stores'
import type { Places } from './open-places'

interface ShownRunProps {
  readonly places: Places
  readonly children?: ReactNode
}

/** Gives its children the stores of the run that the user is in. */
export function ShownRun({ places, children }: ShownRunProps) {
  const { stores, isReopening } = useStore(places.shown)
  return (
    <StoresContext value={stores}>
      <ReopeningContext value={isReopening}>{children}</ReopeningContext>
    </StoresContext>
  )
}
