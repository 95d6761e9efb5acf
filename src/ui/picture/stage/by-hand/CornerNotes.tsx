import type { CSSProperties, ReactNode } from 'react'

import { useStage } from '../../layout/stage-context'
import type { StageLayout } from '../../layout/stage-layout'
import styles from './ByHand.module.css'

export type Corner = `${'top' | 'bottom'} ${'left' | 'right'}`

interface CornerNotesProps {
  readonly corner: Corner
  readonly children: ReactNode
}

/** A few words in a corner of the box around the ring, where no server sits. */
export function CornerNotes({ corner, children }: CornerNotesProps) {
  return (
    <div className={styles.notes} style={placeOf(corner, useStage().layout)}>
      {children}
    </div>
  )
}

/** In pixels: the space to the stage's edges, and the height of React Flow's credit in one of its corners. */
const edge = 8
const creditHeight = 24

function placeOf(corner: Corner, { servers, size, disc, font }: StageLayout): CSSProperties {
  const xs = Array.from(servers.values(), ({ x }) => x)
  const ys = Array.from(servers.values(), ({ y }) => y)
  const creditCorner: Corner = servers.size === 3 ? 'top left' : 'bottom right'
  const least = corner === creditCorner ? creditHeight : edge / 2
  // The notes stand as far outside the ring as the stage allows, up to about three lines.
  const reach = disc / 2 + 3 * font
  const vertical = corner.startsWith('top')
    ? { top: Math.max(least, Math.min(...ys) - reach) }
    : { bottom: Math.max(least, size.height - Math.max(...ys) - reach) }
  const isLeft = corner.endsWith('left')
  const inset = Math.max(
    edge,
    (isLeft ? Math.min(...xs) : size.width - Math.max(...xs)) - 2 * reach,
  )
  return {
    ...vertical,
    ...(isLeft ? { left: inset } : { right: inset, textAlign: 'right' }),
    maxWidth: size.width / 2 - disc / 2 - edge - inset,
  }
}
