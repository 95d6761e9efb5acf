import { useReactFlow, useStore } from '@xyflow/react'
import { useEffect } from 'react'

import { Icon } from '../../../parts/Icon'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useMedia } from '../../../parts/use-media'
import styles from './StageTools.module.css'

/** Buttons for a stage that was pinched to zoom, or whose servers were moved. Otherwise there are none. */
export function StageTools() {
  const { viewStore } = useStores()
  const { zoomTo, getZoom, setViewport } = useReactFlow()
  const isZoomed = useStore(({ transform: [, , zoom] }) => zoom > 1)
  const isMoved = useFrameStore(viewStore, ({ moved }) => Object.keys(moved).length > 0)
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  // While the stage is resized, React Flow centres it in the old size and leaves it there.
  const isShifted = useStore(({ transform: [x, y, zoom] }) => zoom === 1 && (x !== 0 || y !== 0))
  useEffect(() => {
    if (isShifted) void setViewport({ x: 0, y: 0, zoom: 1 })
  }, [isShifted, setViewport])
  const how = { duration: isCalm ? 0 : 180 }
  return (
    <div className={styles.tools}>
      {isMoved && (
        <Tool
          name="Arrange as a ring"
          icon="ring"
          onClick={() => viewStore.setState({ moved: {} })}
        />
      )}
      {isZoomed && (
        <>
          <Tool
            name="Fit"
            icon="fit"
            onClick={() => void setViewport({ x: 0, y: 0, zoom: 1 }, how)}
          />
          <Tool
            name="Zoom out"
            icon="slower"
            onClick={() => void zoomTo(getZoom() / zoomStep, how)}
          />
          <Tool
            name="Zoom in"
            icon="faster"
            onClick={() => void zoomTo(getZoom() * zoomStep, how)}
          />
        </>
      )}
    </div>
  )
}

const zoomStep = 1.5

interface ToolProps {
  readonly name: string
  readonly icon: 'ring' | 'fit' | 'slower' | 'faster'
  readonly onClick: () => void
}

function Tool({ name, icon, onClick }: ToolProps) {
  return (
    <button type="button" aria-label={name} title={name} onClick={onClick}>
      <Icon name={icon} />
    </button>
  )
}
