import { useId, useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react'

import { keyOf } from '../pressed-key'
import { rove } from '../roving'
import type { Size } from '../use-size'
import styles from './MenuButton.module.css'

interface MenuButtonProps {
  /** The name of the menu, and the text of its button unless `text` is given. */
  readonly name: string
  readonly text?: string
  /** Replaces the button's plain look, for a menu among buttons of another kind. */
  readonly className?: string | undefined
  readonly onOpen?: () => void
  /** `MenuItem`s, `MenuGroup`s and `<hr>`s. They are drawn only while the menu is open. */
  readonly children: ReactNode
}

/** A button that opens a menu, as a native popover. Choosing an item closes it. */
export function MenuButton({
  name,
  text,
  className = styles.plain,
  onOpen,
  children,
}: MenuButtonProps) {
  const id = useId()
  const button = useRef<HTMLButtonElement>(null)
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <button
        ref={button}
        type="button"
        className={`${styles.button} ${className}`}
        aria-label={text === undefined ? undefined : `${name}: ${text}`}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        // The browser then doesn't take a click on this button for one outside the menu.
        popoverTarget={isOpen ? id : undefined}
        onClick={(event) => {
          event.preventDefault()
          if (!isOpen) onOpen?.()
          setOpen(!isOpen)
        }}
      >
        {text ?? name}
      </button>
      {isOpen && (
        <OpenMenu id={id} name={name} button={button} onClose={() => setOpen(false)}>
          {children}
        </OpenMenu>
      )}
    </>
  )
}

interface OpenMenuProps {
  readonly id: string
  readonly name: string
  readonly button: { readonly current: HTMLElement | null }
  readonly onClose: () => void
  readonly children: ReactNode
}

function OpenMenu({ id, name, button, onClose, children }: OpenMenuProps) {
  const menu = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const { current } = menu
    if (current === null) return
    function place(): void {
      if (current === null || button.current === null) return
      const room = { width: innerWidth, height: innerHeight }
      const anchor = button.current.getBoundingClientRect()
      Object.assign(current.style, placeMenu(anchor, current.offsetWidth, room))
    }
    current.showPopover()
    place()
    current.querySelector('button')?.focus()
    addEventListener('resize', place)
    return () => removeEventListener('resize', place)
  }, [button])

  function leave(): void {
    button.current?.focus()
    onClose()
  }

  function onKeyDown(event: KeyboardEvent): void {
    rove(event, menu.current)
    const key = keyOf(event)
    if (key === 'Escape') event.preventDefault()
    if (key === 'Escape' || key === 'Tab') leave()
  }

  return (
    <div
      ref={menu}
      id={id}
      popover="auto"
      className={styles.menu}
      role="menu"
      aria-label={name}
      tabIndex={-1}
      onToggle={({ newState }) => newState === 'closed' && onClose()}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        if (target instanceof Element && target.closest('button:not([aria-disabled=true])')) leave()
      }}
    >
      {children}
    </div>
  )
}

interface MenuGroupProps {
  readonly name: string
  readonly children: ReactNode
}

/** The items of a long menu that belong together, under a heading. */
export function MenuGroup({ name, children }: MenuGroupProps) {
  return (
    <div className={styles.group} role="group" aria-label={name}>
      <p aria-hidden>{name}</p>
      {children}
    </div>
  )
}

interface MenuItemProps {
  readonly label: string
  /** A few quiet words after the label. */
  readonly note?: string | undefined
  readonly hint?: string | undefined
  /** Why the item can't be chosen now. It stays in its place, and the keys still reach it. */
  readonly whyNot?: string | null
  /** For an item that is one of several choices. */
  readonly isChosen?: boolean | undefined
  readonly onChoose: () => void
}

export function MenuItem({ label, note, hint, whyNot = null, isChosen, onChoose }: MenuItemProps) {
  return (
    <button
      type="button"
      role={isChosen === undefined ? 'menuitem' : 'menuitemradio'}
      tabIndex={-1}
      aria-label={label}
      aria-description={whyNot ?? note}
      aria-checked={isChosen}
      aria-disabled={whyNot !== null}
      title={whyNot ?? hint}
      onClick={() => whyNot === null && onChoose()}
    >
      {label}
      {note !== undefined && <small>{note}</small>}
    </button>
  )
}

/** The pixels between a menu and its button, and between a menu and the edge of the window. */
const gap = 8

/** Where a menu opens, as styles: above or below its button, whichever has more room, and inside the window. */
export function placeMenu(
  button: Pick<DOMRect, 'left' | 'top' | 'bottom'>,
  menuWidth: number,
  room: Size,
): Readonly<Record<'left' | 'top' | 'bottom' | 'maxHeight', string>> {
  const above = button.top
  const below = room.height - button.bottom
  const opensUp = above > below
  const left = Math.max(gap, Math.min(button.left, room.width - menuWidth - gap))
  return {
    left: `${left}px`,
    top: opensUp ? 'auto' : `${button.bottom + gap}px`,
    bottom: opensUp ? `${room.height - button.top + gap}px` : 'auto',
    maxHeight: `${Math.max(above, below) - 2 * gap}px`,
  }
}
