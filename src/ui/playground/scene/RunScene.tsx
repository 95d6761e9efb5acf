import { useLayoutEffect, useMemo, useState, type ReactNode } from 'react'
import { createStore } from 'zustand/vanilla'

import { select, toggleMenu } from '../../../playground/store/selection-store'
import { lazy, Region } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import type { Gestures, Scene } from '../../picture/scene/scene'
import { LiveSceneProvider } from '../../picture/scene/SceneProvider'
import { sceneSourceOf } from './scene-source'

const RunCard = lazy(async () => (await import('../message-card/RunCard')).RunCard)

interface RunSceneProps {
  /** A scene to draw instead of the run's. It still has the page's selection and marks. */
  readonly still?: Scene | null | undefined
  readonly children?: ReactNode
}

/** Gives the picture in it the scene of the page's run, and turns its gestures into changes of the page's view. */
export function RunScene({ still = null, children }: RunSceneProps) {
  const stores = useStores()
  const { viewStore } = stores
  // The picture keeps its source, so that it moves from one still to the next.
  const [stills] = useState(() => createStore(() => still))
  useLayoutEffect(() => stills.setState(still, true), [stills, still])
  const source = useMemo(() => sceneSourceOf(stores, stills), [stores, stills])
  const gestures = useMemo(
    (): Gestures => ({
      select: (selection) => select(viewStore, selection),
      toggle: (clicked, isSelected) => toggleMenu(viewStore, clicked, isSelected),
    }),
    [viewStore],
  )
  return (
    <LiveSceneProvider source={source} gestures={gestures} Card={RunCardLoader}>
      {children}
    </LiveSceneProvider>
  )
}

/** Loads the card of a message once a page may need it. It also catches messages, so the sandbox always does. */
function RunCardLoader({ layer }: { readonly layer: HTMLElement }) {
  const needsCard = useFrameStore(useStores().viewStore, ({ route: { page }, selection }) => {
    return page === 'sandbox' || page === 'debug' || selection?.type === 'message'
  })
  return (
    needsCard && (
      <Region name="The message card" isSmall>
        <RunCard layer={layer} />
      </Region>
    )
  )
}
