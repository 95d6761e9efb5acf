import type { ReactNode } from 'react'

import styles from './SpaceTime.module.css'

interface ToolsProps {
  /** Describes the visible part, or how many events come before and after the selection. */
  readonly summary: string
  /** Buttons that filter the events. */
  readonly children: ReactNode
  /** Null if there is nothing earlier. */
  readonly onEarlier: (() => void) | null
  readonly onLater: (() => void) | null
  readonly onIn: (() => void) | null
  readonly onOut: (() => void) | null
}

/** The line above the diagram: a summary, and buttons that choose the visible part. */
export function SpaceTimeTools({ summary, children, onEarlier, onLater, onIn, onOut }: ToolsProps) {
  return (
    <div className={styles.tools}>
      <p>{summary}</p>
      {children}
      <MoveButton name="Zoom in" sign="+" onMove={onIn} />
      <MoveButton name="Zoom out" sign="−" onMove={onOut} />
      <MoveButton name="Earlier events" sign="‹" onMove={onEarlier} />
      <MoveButton name="Later events" sign="›" onMove={onLater} />
    </div>
  )
}

interface MoveProps {
  readonly name: string
  readonly sign: string
  readonly onMove: (() => void) | null
}

export function MoveButton({ name, sign, onMove }: MoveProps) {
  return (
    <button
      type="button"
      aria-label={name}
      title={name}
      disabled={onMove === null}
      onClick={onMove ?? undefined}
    >
      {sign}
    </button>
  )
}
