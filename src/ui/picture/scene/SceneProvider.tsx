import { createContext, use, useMemo, useState, type ComponentType, type ReactNode } from 'react'

import type { Selection } from '../../../runtime/recording/shared-run'
import { useFrameStore, type ReadableStore } from '../../parts/use-frame-store'
import type { Gestures, Scene } from './scene'

interface SceneProviderProps {
  readonly value: Scene
  readonly children?: ReactNode
}

/** Gives the parts in it a scene to draw. A click in the picture changes the selection here, and nothing else. */
export function SceneProvider({ value, children }: SceneProviderProps) {
  const [clicked, setClicked] = useState<Selection | null>()
  const source = useMemo(
    () => constantStore(clicked === undefined ? value : { ...value, selection: clicked }),
    [value, clicked],
  )
  const [gestures] = useState<Gestures>({
    select: setClicked,
    toggle: (selection, isSelected) => setClicked(isSelected ? null : selection),
  })
  return (
    <LiveSceneProvider source={source} gestures={gestures}>
      {children}
    </LiveSceneProvider>
  )
}

/** Gives the scene of each moment, and says when there is a new one. */
export type SceneSource = ReadableStore<Scene>

interface SceneSupply {
  readonly source: SceneSource
  readonly gestures: Gestures
  /** Stands in the place of the selected message's plain card. It gets the stage's layer of messages. */
  readonly Card?: ComponentType<{ readonly layer: HTMLElement }> | undefined
}

const SceneContext = createContext<SceneSupply | null>(null)

/** Gives the parts in it a scene that changes without a render of the page, and reports their gestures. */
export function LiveSceneProvider(props: SceneSupply & { readonly children?: ReactNode }) {
  const { source, gestures, Card, children } = props
  const supply = useMemo(() => ({ source, gestures, Card }), [source, gestures, Card])
  return <SceneContext value={supply}>{children}</SceneContext>
}

/** Selects from the scene, at most once per frame and once in `restMs`. The component renders only if the result differs. */
export function useScene<T>(selector: (scene: Scene) => T, restMs = 0): T {
  return useFrameStore(useSceneSource(), selector, restMs)
}

/** For a part that reads the scene outside a render, such as in a timer. */
export function useSceneSource(): SceneSource {
  return useSceneSupply().source
}

export function useGestures(): Gestures {
  return useSceneSupply().gestures
}

export function constantStore<S>(state: S): ReadableStore<S> {
  return { getState: () => state, subscribe: () => () => {} }
}

export function useSceneSupply(): SceneSupply {
  const supply = use(SceneContext)
  if (supply === null) throw new Error('A part of the picture is outside a SceneProvider.')
  return supply
}
