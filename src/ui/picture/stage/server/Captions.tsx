import type { ReactNode } from 'react'

import { serverId, type ServerId } from '../../../../core/raft/index'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useStage } from '../../layout/stage-context'
import styles from './ServerNode.module.css'

/** One short word for each server of a ring without rows. */
export function Captions({ after }: { readonly after?: (id: ServerId) => ReactNode }) {
  return [...useStage().layout.servers.keys()].map(serverId).map((id) => (
    <Caption key={id} id={id}>
      {after?.(id)}
    </Caption>
  ))
}

/** It is hidden from screen readers, because the name of the server's button says the same. */
function Caption({ id, children }: { readonly id: ServerId; readonly children: ReactNode }) {
  const { ring, layout } = useStage()
  const word = useFrameStore(ring, ({ captionOf }) => captionOf?.(id) ?? '')
  const { size, disc, font } = layout
  const { x = 0, y: top = 0 } = layout.captions.get(id) ?? {}
  // Near an edge it reaches inwards, so that it stays on the stage however long it is.
  const shift = Math.min(x, size.width - x) < 4.5 * font ? Math.sign(size.width / 2 - x) : 0
  const left = x - (shift * disc) / 2
  return (
    <span
      className={styles.caption}
      style={{ left, top, translate: `${50 * shift - 50}% -50%` }}
      data-label={id}
      data-quiet={word === 'follower'}
      aria-hidden="true"
    >
      {word}
      {children}
    </span>
  )
}
