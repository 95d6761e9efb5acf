import type { ReactNode } from 'react'
import { useStore } from 'zustand'

import { select } from '../../playground/store/selection-store'
import { CloseButton } from './Icon'
import styles from './Panel.module.css'
import { useStores } from './stores'

interface PanelHeadProps {
  readonly title: string
  readonly icon?: ReactNode
  readonly children?: ReactNode
}

/** The heading of the inspector: what is selected, and a button that clears the selection. */
export function PanelHead({ title, icon, children }: PanelHeadProps) {
  const { viewStore } = useStores()
  const hasSelection = useStore(viewStore, ({ selection }) => selection !== null)
  return (
    <div className={styles.who}>
      {icon}
      <h2>{title}</h2>
      {children}
      {hasSelection && (
        <CloseButton
          className={styles.close}
          label="Clear the selection"
          title="Clear the selection (Esc)"
          onClick={() => select(viewStore, null)}
        />
      )}
    </div>
  )
}
