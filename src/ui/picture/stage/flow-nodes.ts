import type { Node } from '@xyflow/react'

import type { Side } from '../../../core/world/partition'
import type { Point } from '../layout/lane'
import { hullOf } from '../layout/outline'
import type { ServerPosition } from '../layout/ring'
import { pointsOf, sideRoom } from '../layout/sides'
import type { StageLayout } from '../layout/stage-layout'

export type ServerFlowNode = Node<
  { readonly server: string; readonly side: ServerPosition['side'] },
  'server'
>
export type ClientFlowNode = Node<{ readonly client: string }, 'client'>
/** A side of a partition. Its hull is measured from its own corner. */
export type SideFlowNode = Node<
  {
    readonly name: string
    readonly hull: readonly Point[]
    readonly room: number
  },
  'side'
>

/** Servers, clients and the sides of a partition as React Flow nodes. Only servers can be dragged. */
export function flowNodes(
  layout: StageLayout,
  sides: readonly Side[],
): (ServerFlowNode | ClientFlowNode | SideFlowNode)[] {
  const { disc } = layout
  const servers = [...layout.servers].map(([server, place]): ServerFlowNode => ({
    ...box(server, place, disc),
    type: 'server',
    data: { server, side: place.side },
    draggable: true,
    dragHandle: 'button',
  }))
  const clients = [...layout.clients].map(([client, place]): ClientFlowNode => ({
    ...box(client, place, place.width, place.height),
    type: 'client',
    data: { client },
  }))
  return [...sideNodes(layout, sides), ...servers, ...clients]
}

function sideNodes(layout: StageLayout, sides: readonly Side[]): readonly SideFlowNode[] {
  const room = sideRoom(sides, layout)
  return sides.map((side): SideFlowNode => {
    const points = pointsOf(side, layout)
    const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)]
    const corner = { x: Math.min(...xs) - room, y: Math.min(...ys) - room }
    const inside = ({ x, y }: Point) => ({ x: x - corner.x, y: y - corner.y })
    const name = side.join(' ')
    return {
      id: `side ${name}`,
      type: 'side',
      position: corner,
      width: Math.max(...xs) + room - corner.x,
      height: Math.max(...ys) + room - corner.y,
      zIndex: -1,
      domAttributes: { 'aria-roledescription': undefined },
      data: {
        name,
        hull: hullOf(points).map(inside),
        room,
      },
    }
  })
}

function box(id: string, { x, y }: Point, width: number, height = width) {
  return {
    id,
    position: { x: x - width / 2, y: y - height / 2 },
    width,
    height,
    domAttributes: { 'aria-roledescription': undefined },
  }
}
