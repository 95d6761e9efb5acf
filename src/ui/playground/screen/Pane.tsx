import { useId, useRef, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react'
import { useStore } from 'zustand'

import { useSize } from '../../parts/use-size'
import styles from './Pane.module.css'
import { defaultPane, panesStore, setPane, type PaneName } from './panes-store'

interface PaneProps {
  readonly name: PaneName
  /** Names the splitter, and the pane while it is folded. */
  readonly title: string
  /** The edge of its flex container at which the pane stands. The splitter is on its other side. */
  readonly edge: 'left' | 'right' | 'top'
  readonly children: ReactNode
}

const minSizes = { left: 240, right: 280, top: 96 }
const keyStep = 24

/** A part of the screen that the user can resize and fold. A folded pane leaves a button that brings it back. */
export function Pane({ name, title, edge, children }: PaneProps) {
  const { size, isFolded } = useStore(panesStore, (panes) => panes[name])
  const [box, measured] = useSize<HTMLDivElement>()
  const id = useId()
  const axis = edge === 'top' ? 'height' : 'width'
  const min = minSizes[edge]
  const fold = (folds: boolean) => setPane(name, { isFolded: folds })
  return (
    <div
      ref={box}
      id={id}
      className={styles.pane}
      style={isFolded || size === null ? undefined : { flexBasis: size }}
      data-pane={name}
      data-edge={edge}
      data-folded={isFolded}
    >
      {isFolded ? (
        <button
          type="button"
          className={styles.rail}
          aria-expanded={false}
          onClick={() => fold(false)}
        >
          {title}
        </button>
      ) : (
        children
      )}
      <Splitter
        title={title}
        edge={edge}
        controls={id}
        size={measured?.[axis] ?? 0}
        max={edge === 'top' ? innerHeight : innerWidth}
        onResize={(to) =>
          to < min / 2 ? fold(true) : setPane(name, { size: Math.max(min, to), isFolded: false })
        }
        onStep={(by) =>
          isFolded
            ? fold(by < 0)
            : setPane(name, { size: Math.max(min, (measured?.[axis] ?? 0) + by) })
        }
        onToggle={() => fold(!isFolded)}
        onReset={() => setPane(name, defaultPane)}
      />
    </div>
  )
}

interface SplitterProps extends Pick<PaneProps, 'title' | 'edge'> {
  /** The id of the pane. */
  readonly controls: string
  readonly size: number
  readonly max: number
  readonly onResize: (size: number) => void
  readonly onStep: (by: number) => void
  readonly onToggle: () => void
  readonly onReset: () => void
}

const keysOf = {
  left: ['ArrowLeft', 'ArrowRight'],
  right: ['ArrowRight', 'ArrowLeft'],
  top: ['ArrowUp', 'ArrowDown'],
}

/** Up to this many pixels, a press is a click and not a drag. */
const clickDistance = 4

/** ARIA's window splitter: a drag or the arrow keys resize, Enter or a click on the grip folds. */
function Splitter({ title, edge, controls, size, max, ...on }: SplitterProps) {
  const drag = useRef({ from: 0, size: 0, isClick: true, isOnGrip: false })
  const positionOf = ({ clientX, clientY }: PointerEvent) =>
    ({ left: clientX, right: -clientX, top: clientY })[edge]

  function onPointerDown(event: PointerEvent<HTMLDivElement>): void {
    if (event.button !== 0) return
    const isOnGrip = event.target !== event.currentTarget
    drag.current = { from: positionOf(event), size, isClick: true, isOnGrip }
    event.currentTarget.setPointerCapture(event.pointerId)
  }

  function onPointerMove(event: PointerEvent<HTMLDivElement>): void {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return
    const by = positionOf(event) - drag.current.from
    if (Math.abs(by) > clickDistance) drag.current.isClick = false
    if (!drag.current.isClick) on.onResize(Math.round(drag.current.size + by))
  }

  function onKeyDown(event: KeyboardEvent): void {
    const [shrink, grow] = keysOf[edge]
    if (event.key === 'Enter') on.onToggle()
    else if (event.key === shrink) on.onStep(-keyStep)
    else if (event.key === grow) on.onStep(keyStep)
    else return
    event.preventDefault()
    event.stopPropagation()
  }

  return (
    <div
      className={styles.splitter}
      role="separator"
      tabIndex={0}
      aria-label={`Size of ${title}`}
      aria-controls={controls}
      aria-orientation={edge === 'top' ? 'horizontal' : 'vertical'}
      aria-valuenow={Math.round((100 * size) / max)}
      title="Drag to resize, double-click to reset"
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={() => {
        if (drag.current.isClick && drag.current.isOnGrip) on.onToggle()
        drag.current.isOnGrip = false
      }}
      onDoubleClick={on.onReset}
      onKeyDown={onKeyDown}
    >
      <i title={`Fold or unfold ${title}`} />
    </div>
  )
}
