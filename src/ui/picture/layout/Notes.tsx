import {
  createContext,
  useContext,
  useLayoutEffect,
  useRef,
  type ComponentProps,
  type ReactNode,
} from 'react'
import type { StoreApi } from 'zustand/vanilla'

import { arrangeNotes, emptyArrangement, groundOf, pointOutsideRing } from './arrange-notes'
import type { Point } from './lane'
import styles from './Notes.module.css'
import type { Box, Ground } from './place-notes'
import type { StageLayout } from './stage-layout'

interface NotesProps extends Pick<Ground, 'mostFilled' | 'outline'> {
  readonly layout: StageLayout
  /** Is told the places of the notes whenever they change. */
  readonly places?: StoreApi<readonly Box[]>
  /** The points of lines that should stay in view. */
  readonly linePoints?: readonly Point[] | undefined
  /** While this stays the same and is not null, notes keep their places and what has given way doesn't come back. */
  readonly steadyKey?: string | null
  readonly children: ReactNode
}

const LayoutContext = createContext<StageLayout | null>(null)

const noPoints: readonly Point[] = []

/**
 * The layer of everything that is written beside the picture. It measures each `Note` in it, and places them so that
 * nothing overprints. Earlier notes get the better places, and are the last to be left out.
 */
export function Notes({
  layout,
  places,
  linePoints = noPoints,
  steadyKey = null,
  mostFilled,
  outline,
  children,
}: NotesProps) {
  const layer = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const { current } = layer
    if (current === null) return
    let last = emptyArrangement
    const arrange = () => {
      const ground = { ...groundOf(current, layout, linePoints), mostFilled, outline }
      last = arrangeNotes(current, ground, steadyKey === null ? emptyArrangement : last)
      const boxes = last.notes.flatMap(({ box }) => box ?? [])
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
  }, [layout, linePoints, places, steadyKey, mostFilled, outline])
  return (
    <div ref={layer} className={styles.layer} data-outline={outline !== undefined}>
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
    towards: towards ?? (isServer ? pointOutsideRing(point, layout) : point),
  }
  return (
    <div
      {...attributes}
      className={`${styles.note} ${className}`}
      data-note={JSON.stringify(wish)}
    />
  )
}
