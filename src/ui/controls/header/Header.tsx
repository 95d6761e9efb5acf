import { useRef } from 'react'

import { setPresenting } from '../../../playground/store/navigate'
import { sectionOf, sections } from '../../../route'
import { Icon, Logo } from '../../parts/Icon'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsPhone } from '../../parts/use-media'
import styles from './Header.module.css'
import { Popover } from '../../parts/menu/Popover'

/** Loaded later, because the first page doesn't show them. */
const Verdicts = lazy(async () => (await import('../verdicts/Verdicts')).Verdicts)
const MenuItems = lazy(async () => (await import('./MenuItems')).MenuItems)

interface HeaderProps {
  /** Whether the page shows the user's cluster, which has a verdict and can be shared. */
  readonly hasCluster: boolean
  readonly canPresent: boolean
}

/** The top of every page: the site's sections, and what applies to the page. A phone has its buttons in the menu. */
export function Header({ hasCluster, canPresent }: HeaderProps) {
  const { viewStore, place } = useStores()
  const isPhone = useIsPhone()
  const menu = useRef<HTMLDivElement>(null)
  const showsPresent = canPresent && !isPhone
  const showsShare = hasCluster && !isPhone
  return (
    <header className={styles.header}>
      <div className={styles.brand}>
        <Logo />
        <span>Raft playground</span>
      </div>
      <Sections />
      {hasCluster && (
        <Region key={place?.visit} name="The verdict" isSmall>
          <Verdicts />
        </Region>
      )}
      {showsPresent && <PresentButton />}
      {showsShare && (
        <button type="button" onClick={() => viewStore.setState({ dialog: 'share' })}>
          Share
        </button>
      )}
      <button type="button" aria-label="Menu" title="Menu" popoverTarget="menu">
        <Icon name="menu" />
      </button>
      <Popover id="menu" ref={menu} aria-label="Menu">
        <Region name="The menu">
          <MenuItems
            hasPresent={canPresent && !showsPresent}
            hasShare={!showsShare}
            onLeave={() => menu.current?.hidePopover()}
          />
        </Region>
      </Popover>
    </header>
  )
}

function Sections() {
  const current = useFrameStore(useStores().viewStore, ({ route }) => sectionOf(route))
  return (
    <nav className={styles.sections} aria-label="Site">
      {Object.entries(sections).map(([name, address]) => (
        <a key={name} href={address} aria-current={name === current ? 'page' : undefined}>
          {name}
        </a>
      ))}
    </nav>
  )
}

export function PresentButton() {
  const { viewStore } = useStores()
  return (
    <button type="button" title="Present (P)" onClick={() => setPresenting(viewStore, true)}>
      Present
    </button>
  )
}
