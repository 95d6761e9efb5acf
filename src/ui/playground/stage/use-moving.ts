import type { Node, NodeChangeset } from '@xyflow/react'
import { useState, type KeyboardEvent } from 'react'

import { serverId, type ServerId } from '../../../core/raft/index'
import { changeSide, withServerOn } from '../../../core/world/partition'
import { hasModifier, keyOf } from '../../parts/pressed-key'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import type { Point } from '../../picture/layout/lane'
import { sideAt } from '../../picture/layout/sides'
import { useStage } from '../../picture/layout/stage-context'

/** How far one press of a key moves a server, in pixels. */
const stepPx = 12
const steps: Readonly<Record<string, Point>> = {
  w: { x: 0, y: -stepPx },
  a: { x: -stepPx, y: 0 },
  s: { x: 0, y: stepPx },
  d: { x: stepPx, y: 0 },
}

/**
 * Lets servers be dragged, and moved by keys while they have the focus. A server that is dropped on another side of a
 * partition belongs to it from then on. `sides` are those that the network would have if it were dropped now.
 */
export function useMoving() {
  const { clusterStore, viewStore } = useStores()
  const { layout, sides } = useStage()
  const { send: ask } = useRequest('notice')
  const [drag, setDrag] = useState<{ readonly server: ServerId; readonly from: Point } | null>(null)

  const middleOf = ({ x, y }: Point) => ({ x: x + layout.disc / 2, y: y + layout.disc / 2 })
  const moveTo = (server: string, point: Point) =>
    viewStore.setState(({ moved }) => ({ moved: { ...moved, [server]: layout.spotAt(point) } }))
  const joinedAt = (to: Point | undefined) =>
    drag === null || to === undefined
      ? null
      : sideAt(sides, drag.server, { from: drag.from, to }, layout)

  const joined = joinedAt(drag === null ? undefined : layout.servers.get(drag.server))
  return {
    sides: drag === null || joined === null ? sides : withServerOn(sides, drag.server, joined),
    handlers: {
      onNodesChange(changes: NodeChangeset) {
        for (const change of changes) {
          if (change.type === 'position' && change.position !== undefined)
            moveTo(change.id, middleOf(change.position))
        }
      },
      onNodeDragStart(_: unknown, { id, position }: Node) {
        setDrag({ server: serverId(id), from: middleOf(position) })
      },
      onNodeDragStop(_: unknown, { id, position }: Node) {
        const { world } = clusterStore.getState()
        const to = joinedAt(middleOf(position))
        if (world !== null && to !== null) ask(...changeSide(world, serverId(id), to))
        setDrag(null)
      },
      onKeyDown(event: KeyboardEvent) {
        const step = steps[keyOf(event)]
        const server = event.target instanceof HTMLElement ? event.target.dataset['server'] : ''
        const place = layout.servers.get(server ?? '')
        if (step === undefined || server === undefined || place === undefined) return
        const { hasKeys, moved } = viewStore.getState()
        if (!hasKeys || hasModifier(event)) return
        event.preventDefault()
        // The layout may be older than the last press.
        const { x, y } = moved[server] === undefined ? place : layout.placeAt(moved[server])
        moveTo(server, { x: x + step.x, y: y + step.y })
      },
    },
  }
}
