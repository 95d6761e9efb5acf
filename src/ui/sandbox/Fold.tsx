import type { ReactNode } from 'react'

import styles from '../parts/Controls.module.css'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'

interface FoldProps {
  readonly title: string
  /** The state of what is inside, in a few words. */
  readonly note?: string
  readonly children: ReactNode
}

/** A section that is folded at first, and stays as the user left it. */
export function Fold({ title, note, children }: FoldProps) {
  const { viewStore } = useStores()
  const isOpen = useFrameStore(viewStore, ({ unfolded }) => unfolded.includes(title))
  const setOpen = (open: boolean) =>
    viewStore.setState(({ unfolded }) => ({
      unfolded: [...unfolded.filter((other) => other !== title), ...(open ? [title] : [])],
    }))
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
