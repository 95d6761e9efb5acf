import type { ReactNode } from 'react'

import type { FoldId } from '../../../playground/store/selection-store'
import styles from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

interface FoldProps {
  readonly id: FoldId
  readonly title: string
  readonly children: ReactNode
}

/** A section that is folded at first, and stays as the user left it. */
export function Fold({ id, title, children }: FoldProps) {
  const { viewStore } = useStores()
  const isOpen = useFrameStore(viewStore, ({ unfolded }) => unfolded.includes(id))
  const setOpen = (isNowOpen: boolean) =>
    viewStore.setState(({ unfolded }) => ({
      unfolded: [...unfolded.filter((other) => other !== id), ...(isNowOpen ? [id] : [])],
    }))
  return (
    <details
      className={styles.folded}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{title}</summary>
      {children}
    </details>
  )
}
