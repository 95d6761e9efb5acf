import { useLayoutEffect, useRef, type ComponentProps, type ReactNode } from 'react'

import { arrangeNotes, emptyArrangement, groundOf, pointOutsideRing } from './arrange-notes'
import type { Point } from './lane'
import styles from './Notes.module.css'
import type { Ground } from './place-notes'
import { useStage } from './stage-context'

interface NotesProps extends Pick<Ground, 'mostFilled' | 'outline'> {
  /** The points of lines that should stay in view. */
  readonly linePoints?: readonly Point[] | undefined
  /** While this stays the same and is not null, notes keep their places and what has given way doesn't come back. */
  readonly steadyKey?: string | null
  readonly children: ReactNode
}

const noPoints: readonly Point[] = []

/**
 * The layer of everything that is written beside the picture. It measures each `Note` in it, and places them so that
 * nothing overprints. Earlier notes get the better places, and are the last to be left out.
 */
export function Notes({
  linePoints = noPoints,
  steadyKey = null,
  mostFilled,
  outline,
  children,
}: NotesProps) {
  const { ring, layout, notes: places } = useStage()
  const layer = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const { current } = layer
    if (current === null) return
    let last = emptyArrangement
    const arrange = () => {
      const { perMille, flights, struck } = ring.getState()
      const standing = perMille === 0 ? [...(flights?.(layout) ?? []), ...(struck?.() ?? [])] : []
      const keepsMiddleFree = standing.some(({ tags }) => tags[0]?.cells[0] !== undefined)
      const ground = {
        ...groundOf(current, layout, linePoints),
        mostFilled,
        outline,
        keepsMiddleFree,
      }
      last = arrangeNotes(current, ground, steadyKey === null ? emptyArrangement : last)
      const boxes = last.notes.flatMap(({ box }) => box ?? [])
      places.setState(boxes, true)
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
  }, [ring, layout, linePoints, places, steadyKey, mostFilled, outline])
  return (
    <div ref={layer} className={styles.layer} data-outline={outline !== undefined}>
      {children}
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
  const { layout } = useStage()
  const point = typeof at === 'string' ? layout.servers.get(at) : at
  if (point === undefined) return null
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
