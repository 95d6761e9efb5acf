import { useReactFlow, useViewportStore } from '@xyflow/react'
import { useEffect, type ComponentProps } from 'react'

import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { Tool } from '../../picture/tools/Tool'
import toolStyles from '../../picture/tools/Tools.module.css'
import styles from './StageTools.module.css'

/** Buttons for a stage that was pinched to zoom, or whose servers were moved. Otherwise there are none. */
export function StageTools() {
  const { viewStore } = useStores()
  const { zoomTo, getZoom, setViewport } = useReactFlow()
  const isZoomed = useViewportStore(({ transform: [, , zoom] }) => zoom > 1)
  const isMoved = useFrameStore(viewStore, ({ moved }) => Object.keys(moved).length > 0)
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  // While the stage is resized, React Flow centres it in the old size and leaves it there.
  const isShifted = useViewportStore(
    ({ transform: [x, y, zoom] }) => zoom === 1 && (x !== 0 || y !== 0),
  )
  useEffect(() => {
    if (isShifted) void setViewport({ x: 0, y: 0, zoom: 1 })
  }, [isShifted, setViewport])
  const how = { duration: isCalm ? 0 : 180 }
  return (
    <div className={`${toolStyles.tools} ${styles.tools}`} data-screen-only>
      {isMoved && tool('Arrange as a ring', 'ring', () => viewStore.setState({ moved: {} }))}
      {isZoomed && (
        <>
          {tool('Fit', 'fit', () => void setViewport({ x: 0, y: 0, zoom: 1 }, how))}
          {tool('Zoom out', 'slower', () => void zoomTo(getZoom() / zoomStep, how))}
          {tool('Zoom in', 'faster', () => void zoomTo(getZoom() * zoomStep, how))}
        </>
      )}
    </div>
  )
}

const zoomStep = 1.5

function tool(name: string, icon: ComponentProps<typeof Icon>['name'], onClick: () => void) {
  return (
    <Tool className="icon-button" name={name} onClick={onClick}>
      <Icon name={icon} />
    </Tool>
  )
}
