import type { ReactNode } from 'react'

import { Tool } from '../tools/Tool'
import toolStyles from '../tools/Tools.module.css'
import styles from './SpaceTime.module.css'
import type { Diagram } from './space-time'
import type { SpaceView } from './use-space-view'

interface ToolsProps {
  readonly model: Diagram
  readonly space: SpaceView
  /** Describes the visible part, or how many events come before and after the selection. */
  readonly summary: string
  /** Buttons that filter the events. */
  readonly children: ReactNode
  readonly isAtStart: boolean
  readonly isAtEnd: boolean
}

/** The line above the diagram: a summary, and buttons that choose the visible part. */
export function SpaceTimeTools(props: ToolsProps) {
  const { model, space, summary, children, isAtStart, isAtEnd } = props
  const button = (name: string, sign: string, isOff: boolean, onClick: () => void) => (
    <Tool name={name} disabled={isOff} onClick={onClick}>
      {sign}
    </Tool>
  )
  return (
    <div className={`${toolStyles.tools} ${styles.tools}`}>
      <p className="ellipsis">{summary}</p>
      {children}
      {button('Zoom in', '+', !space.canZoom(-1), () => space.zoom(-1))}
      {button('Zoom out', '−', !space.canZoom(1), () => space.zoom(1))}
      {button('Earlier events', '‹', isAtStart, () => space.move(model, -space.half))}
      {button('Later events', '›', isAtEnd, () => space.move(model, space.half))}
    </div>
  )
}
