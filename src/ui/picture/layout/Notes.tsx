import {
  createContext,
  useContext,
  useLayoutEffect,
  useRef,
  type ComponentProps,
  type ReactNode,
} from 'react'
import type { StoreApi } from 'zustand/vanilla'

import type { Disc, Point } from './lane'
import styles from './Notes.module.css'
import { needsTie, placeNotes, type Box, type NoteWish } from './place-notes'
import type { StageLayout } from './stage-layout'

interface NotesProps {
  readonly layout: StageLayout
  /** Is told the places of the notes whenever they change. */
  readonly places?: StoreApi<readonly Box[]>
  /** The points of lines that should stay in view. */
  readonly linePoints?: readonly Point[] | undefined
  readonly children: ReactNode
}

const LayoutContext = createContext<StageLayout | null>(null)

const noPoints: readonly Point[] = []

/**
 * The layer of everything that is written beside the picture. It measures each `Note` in it, and places them so that
 * nothing overprints. Earlier notes get the better places.
 */
export function Notes({ layout, places, linePoints = noPoints, children }: NotesProps) {
  const layer = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const { current } = layer
    if (current === null) return
    const arrange = () => {
      const boxes = arrangeNotes(current, layout, linePoints)
      places?.setState(boxes, true)
    }
    const observer = new MutationObserver(arrange)
    const changes = { childList: true, characterData: true, attributeFilter: ['data-note'] }
    observer.observe(current, { ...changes, subtree: true })
    // Text changes its size when its font arrives. Not every document has fonts.
    const { fonts } = document as Partial<Document>
    fonts?.addEventListener('loadingdone', arrange)
    arrange()
    return () => {
      observer.disconnect()
      fonts?.removeEventListener('loadingdone', arrange)
    }
  }, [layout, linePoints, places])
  return (
    <div ref={layer} className={styles.layer}>
      <LayoutContext value={layout}>{children}</LayoutContext>
    </div>
  )
}

interface NoteProps extends ComponentProps<'div'> {
  /** The id of a server, or a point on the stage. */
  readonly at: string | Point
  /** By default, a server's note stands outside the ring. */
  readonly towards?: Point | undefined
  readonly isMenu?: boolean
  readonly isOptional?: boolean
}

/** Something that is written beside a server or at a point. A `path` with `data-tail` in it becomes a line to there. */
export function Note({
  at,
  towards,
  isMenu = false,
  isOptional = false,
  className = '',
  ...attributes
}: NoteProps) {
  const layout = useContext(LayoutContext)
  const point = typeof at === 'string' ? layout?.servers.get(at) : at
  if (layout === null || point === undefined) return null
  const isServer = typeof at === 'string'
  const anchor = { ...point, radius: isServer ? layout.disc / 2 : 0 }
  const wish = {
    anchor,
    isMenu,
    isOptional,
    towards: towards ?? (isServer ? outside(point, layout) : point),
  }
  return (
    <div
      {...attributes}
      className={`${styles.note} ${className}`}
      data-note={JSON.stringify(wish)}
    />
  )
}

function outside({ x, y }: Point, { size, disc }: StageLayout): Point {
  return { x: x + (x < size.width / 2 - 1 ? -2 : 2) * disc, y }
}

/** The corner in which React Flow names itself. */
const credit = { width: 150, height: 44 }

function arrangeNotes(
  layer: HTMLElement,
  { servers, size, disc, font }: StageLayout,
  linePoints: readonly Point[],
): readonly Box[] {
  const elements = [...layer.querySelectorAll<HTMLElement>('[data-note]')]
  const wishes = elements.map(({ dataset, offsetWidth, offsetHeight }): NoteWish => ({
    ...(JSON.parse(dataset['note'] ?? '') as Omit<NoteWish, 'width' | 'height'>),
    width: offsetWidth,
    height: offsetHeight,
  }))
  // A timer runs around each disc.
  const discs = [...servers.values()].map((at) => ({ ...at, radius: disc / 2 + 0.8 * font }))
  const hasCredit = layer.closest('.react-flow') !== null
  const boxes = hasCredit ? [{ x: size.width, y: size.height, ...credit }] : []
  const placed = placeNotes(wishes, { size, discs, boxes, linePoints })
  placed.forEach((box, i) => {
    const [element, wish] = [elements[i], wishes[i]]
    if (element === undefined || wish === undefined) return
    element.style.visibility = box === null ? '' : 'inherit'
    if (box === null) return
    element.style.left = `${Math.round(box.x - box.width / 2)}px`
    element.style.top = `${Math.round(box.y - box.height / 2)}px`
    element.toggleAttribute('data-needs-tie', needsTie(box, wish.anchor, discs))
    for (const tail of element.querySelectorAll('[data-tail]'))
      tail.setAttribute('d', tailOf(box, wish.anchor))
  })
  return placed.filter((box) => box !== null)
}

/** A path from the edge of a box to the edge of a disc, measured from the corner of the box. */
function tailOf({ x, y, width, height }: Box, to: Disc): string {
  const end = { x: to.x - x + width / 2, y: to.y - y + height / 2 }
  const from = { x: Math.max(0, Math.min(width, end.x)), y: Math.max(0, Math.min(height, end.y)) }
  const part = 1 - to.radius / (Math.hypot(end.x - from.x, end.y - from.y) || 1)
  return `M${from.x} ${from.y}l${(end.x - from.x) * part} ${(end.y - from.y) * part}`
}
