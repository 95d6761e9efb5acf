import type { ComponentProps } from 'react'

import styles from './Menu.module.css'

/** A group of controls that a button opens by its `popoverTarget`. */
export function Popover({ className = '', ...attributes }: ComponentProps<'div'>) {
  return (
    <div popover="auto" role="group" className={`${styles.menu} ${className}`} {...attributes} />
  )
}

interface ItemProps {
  readonly label: string
  readonly onChoose: () => void
}

/** A button directly in a `Popover`, which it closes. */
export function Item({ label, onChoose }: ItemProps) {
  return (
    <button
      type="button"
      className={styles.item}
      onClick={({ currentTarget }) => {
        currentTarget.parentElement?.hidePopover()
        onChoose()
      }}
    >
      {label}
    </button>
  )
}
