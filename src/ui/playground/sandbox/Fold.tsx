import { useEffect, useEffectEvent, type ReactNode } from 'react'

import type { FoldId } from '../../../playground/store/selection-store'
import styles from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

interface FoldProps {
  readonly id: FoldId
  readonly title: string
  /** The state of what is inside, in a few words. */
  readonly note?: string
  /** It opens when this becomes true. */
  readonly isWanted?: boolean
  readonly children: ReactNode
}

/** A section that is folded at first, and stays as the user left it. */
export function Fold({ id, title, note, isWanted = false, children }: FoldProps) {
  const { viewStore } = useStores()
  const isOpen = useFrameStore(viewStore, ({ unfolded }) => unfolded.includes(id))
  const setOpen = (isNowOpen: boolean) =>
    viewStore.setState(({ unfolded }) => ({
      unfolded: [...unfolded.filter((other) => other !== id), ...(isNowOpen ? [id] : [])],
    }))
  const open = useEffectEvent(() => setOpen(true))
  useEffect(() => {
    if (isWanted) open()
  }, [isWanted])
  return (
    <details
      className={styles.folded}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        {title} <span>{note}</span>
      </summary>
      {children}
    </details>
  )
}
