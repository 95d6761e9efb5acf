import { useRef } from 'react'

import { Icon, Logo } from '../../parts/Icon'
import { Region, lazy } from '../../parts/Region'
import { useIsPhone } from '../../parts/use-media'
import styles from './Header.module.css'
import menuStyles from '../../parts/Menu.module.css'

/** Loaded later, because the first page doesn't have it. */
const HeaderState = lazy(async () => ({ default: (await import('./HeaderState')).HeaderState }))
const ModeSwitch = lazy(async () => ({ default: (await import('./HeaderState')).ModeSwitch }))
const HeaderTools = lazy(async () => ({ default: (await import('./HeaderState')).HeaderTools }))
const MenuItems = lazy(async () => ({ default: (await import('./MenuItems')).MenuItems }))

interface HeaderProps {
  /** Whether to leave out the cluster's state, as the first page does. */
  readonly isPlain: boolean
}

/** The top bar: the mode, the state of the invariants, and buttons for sharing, help and menu. */
export function Header({ isPlain }: HeaderProps) {
  const isPhone = useIsPhone()
  const showsState = isPhone && !isPlain
  return (
    <header className={styles.header} data-plain={isPlain}>
      <div className={styles.brand}>
        <Logo />
        {!showsState && 'Raft playground'}
      </div>
      <Region name="The state" isSmall loading={<div className={styles.push} />}>
        {isPlain ? <div className={styles.push} /> : <HeaderState isPhone={isPhone} />}
      </Region>
      <div className={styles.tools}>
        {!isPhone && !isPlain && (
          <Region name="Share and help" isSmall loading={null}>
            <HeaderTools />
          </Region>
        )}
        <Menu hasModes={showsState} />
      </div>
    </header>
  )
}

/** The menu, a native popover: actions that are rarely needed, and the page's settings. On a phone also the modes. */
export function Menu({ hasModes = false }: { readonly hasModes?: boolean }) {
  const menu = useRef<HTMLDivElement>(null)
  const close = () => menu.current?.hidePopover()
  return (
    <>
      <button type="button" aria-label="Menu" title="Menu" popoverTarget="menu">
        <Icon name="menu" />
      </button>
      <div
        id="menu"
        ref={menu}
        popover="auto"
        className={menuStyles.menu}
        role="group"
        aria-label="Menu"
      >
        <Region name="The menu">
          {hasModes && <ModeSwitch onChoose={close} />}
          <MenuItems onLeave={close} />
        </Region>
      </div>
    </>
  )
}
