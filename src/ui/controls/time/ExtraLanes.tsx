import type { ComponentType } from 'react'
import { createStore } from 'zustand/vanilla'

import { useFrameStore } from '../../parts/use-frame-store'
import type { View } from './timeline-view'

/** `xOf(view, width, event)` is where the time bar draws an event. */
export interface LaneProps {
  readonly view: View
  readonly width: number
}

const lanes = createStore<Readonly<Record<string, ComponentType<LaneProps>>>>(() => ({}))

/** Adds a lane above the time bar’s line, on the same axis. It renders nothing while it has nothing to show. */
export function addLane(name: string, Lane: ComponentType<LaneProps>): void {
  lanes.setState({ [name]: Lane })
}

export function useHasLanes(): boolean {
  return useFrameStore(lanes, (all) => Object.keys(all).length > 0)
}

/** The lanes that lazily loaded parts have added. */
export function ExtraLanes({ view, width }: LaneProps) {
  const all = useFrameStore(lanes, (state) => state)
  if (width === 0) return null
  return (
    <div style={{ maxWidth: width, overflowX: 'clip' }}>
      {Object.entries(all).map(([name, Lane]) => (
        <Lane key={name} view={view} width={width} />
      ))}
    </div>
  )
}
