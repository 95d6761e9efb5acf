import type { ReactNode } from 'react'

import headerStyles from '../controls/header/Header.module.css'
import styles from './Workshop.module.css'

interface WorkshopHeaderProps {
  /** The name and address of the page above this one. */
  readonly back: string
  readonly href: string
  readonly title: string
  readonly children?: ReactNode
}

/** Takes the place of the site's header, whose state and buttons are about the user's cluster. */
export function WorkshopHeader({ back, href, title, children }: WorkshopHeaderProps) {
  return (
    <header className={`${headerStyles.header} ${styles.header}`}>
      <a href={href} aria-label={`Back to ${back}`}>
        ‹ <span>{back}</span>
      </a>
      <h1>{title}</h1>
      {children}
    </header>
  )
}
