import { ReactFlow, ViewportPortal, type Node } from '@xyflow/react'
import '@xyflow/react/dist/base.css'
import { useMemo, type TouchEvent } from 'react'

import { select } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import { ClientLetters } from '../../picture/commands/ClientLetters'
import { divideOf } from '../../picture/layout/divide'
import { Flights } from '../../picture/links/Flights'
import { DrawnLine } from './DrawnLine'
import { HealedDivide } from './HealedDivide'
import { PointerOffer } from './PointerOffer'
import { Halves } from '../../picture/stage/Halves'
import { Links } from '../../picture/links/Links'
import { SelectionBar } from './SelectionBar'
import { ServerNode } from '../../picture/stage/server/ServerNode'
import styles from '../../picture/stage/Stage.module.css'
import { Partition } from '../../picture/links/Partition'
import { StageTools } from './StageTools'
import { BusyLinks, CardLoader } from '../../picture/stage/world/Traffic'
import { useStage } from '../../picture/layout/stage-context'
import type { StageLayout } from '../../picture/layout/stage-layout'
import { useMoving } from './use-moving'

const nodeTypes = { server: ServerNode }

/** Up to this many pixels, a press is a click and not a drag. */
const clickDistance = 4

/** The stage in React Flow, which drags, zooms and pans it. Without zoom, all of it is in view. */
export function Flow() {
  const { viewStore } = useStores()
  const { layout } = useStage()
  const { sides, handlers } = useMoving()
  const nodes = useMemo(() => flowNodes(layout), [layout])
  const { width, height } = layout.size
  return (
    <ReactFlow
      nodes={nodes}
      nodeTypes={nodeTypes}
      {...handlers}
      onPaneClick={() => select(viewStore, null)}
      onTouchStartCapture={leaveToLine}
      nodesDraggable={false}
      nodeDragThreshold={clickDistance}
      paneDragThreshold={clickDistance}
      // Three servers take both lower corners.
      attributionPosition={layout.servers.size === 3 ? 'top-left' : 'bottom-right'}
      minZoom={1}
      maxZoom={4}
      translateExtent={[
        [0, 0],
        [width, height],
      ]}
      // The wheel alone scrolls the page.
      zoomOnScroll={false}
      preventScrolling={false}
      zoomOnDoubleClick={false}
      // The page has keys and an order of focus of its own.
      elementsSelectable={false}
      nodesFocusable={false}
      disableKeyboardA11y
      selectionKeyCode={null}
      panActivationKeyCode={null}
    >
      <ViewportPortal>
        <div className={styles.below}>
          <Partition divide={divideOf(sides, layout)} />
          <HealedDivide />
          <BusyLinks />
          <Links />
          <Halves />
        </div>
        <DrawnLine />
        <ClientLetters />
        <PointerOffer />
        <SelectionBar />
        <Flights Card={CardLoader} />
      </ViewportPortal>
      <StageTools />
    </ReactFlow>
  )
}

function flowNodes({ servers, disc }: StageLayout): Node[] {
  return [...servers].map(([server, { x, y }]) => ({
    id: server,
    type: 'server',
    data: { server },
    position: { x: x - disc / 2, y: y - disc / 2 },
    width: disc,
    height: disc,
    draggable: true,
    dragHandle: 'button',
    domAttributes: { 'aria-roledescription': undefined },
  }))
}

/** One finger draws a line, unless it is on a server. Two fingers zoom and pan the stage. */
function leaveToLine(event: TouchEvent): void {
  const { target, touches } = event
  const isOnServer = target instanceof Element && target.closest('[data-server]') !== null
  if (touches.length === 1 && !isOnServer) event.stopPropagation()
}
