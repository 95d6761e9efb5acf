import { useReactFlow } from '@xyflow/react'
import { useRef, useState } from 'react'

import { useDocumentEvent } from '../../parts/use-document-event'
import { useRequest } from '../../parts/use-request'
import { distance, pairOf, type Point } from '../../picture/layout/lane'
import { useStage } from '../../picture/layout/stage-context'
import linkStyles from '../../picture/links/LinkLine.module.css'
import styles from './ByHand.module.css'
import { sidesOfStroke, type Stroke } from './stroke'

/** Up to this many pixels, a press is a click and not a line. */
const clickDistance = 10

/**
 * Lets the user draw a line across the ring, and partitions the network along it when the pointer is released. The line
 * is grey until it separates servers. On a zoomed stage, a drag pans instead.
 */
export function DrawnLine() {
  const { servers } = useStage().layout
  const { screenToFlowPosition, getZoom } = useReactFlow()
  const { send } = useRequest('notice')
  const layer = useRef<SVGSVGElement>(null)
  const start = useRef<Point | null>(null)
  const [drawn, setDrawn] = useState<Stroke | null>(null)

  function strokeTo({ x, y }: PointerEvent): Stroke | null {
    if (start.current === null) return null
    const stroke = { from: start.current, to: screenToFlowPosition({ x, y }) }
    return distance(stroke.from, stroke.to) > clickDistance ? stroke : null
  }
  function end(): void {
    start.current = null
    setDrawn(null)
  }

  useDocumentEvent('pointerdown', ({ x, y, button, isPrimary, target }) => {
    // A second finger ends the line, because two fingers zoom.
    end()
    if (isPrimary && button === 0 && getZoom() === 1 && isOnGround(target, layer.current))
      start.current = screenToFlowPosition({ x, y })
  })
  useDocumentEvent('pointermove', (event) => {
    if (start.current !== null) setDrawn(strokeTo(event))
  })
  useDocumentEvent('pointerup', (event) => {
    const stroke = strokeTo(event)
    const groups = stroke === null ? [] : sidesOfStroke(stroke, servers)
    if (groups.length > 0) send({ type: 'partition', groups })
    end()
  })
  useDocumentEvent('pointercancel', end)
  // A context menu takes the release of the button.
  useDocumentEvent('contextmenu', end)

  return (
    <svg ref={layer} className={linkStyles.layer} aria-hidden="true">
      {drawn !== null && (
        <path
          className={styles.stroke}
          d={`M${pairOf(drawn.from)}L${pairOf(drawn.to)}`}
          data-stroke={sidesOfStroke(drawn, servers).length > 0 ? 'separates' : 'open'}
        />
      )}
    </svg>
  )
}

/** Whether a press is on the stage of this layer, and not on a control or a menu there. */
function isOnGround(target: EventTarget | null, layer: Element | null): boolean {
  if (!(target instanceof Element) || layer === null) return false
  return target.closest('button, a, [role=group]') === layer.closest('[data-stage]')
}
