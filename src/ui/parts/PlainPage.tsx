import { Logo } from './Icon'
import styles from './PlainPage.module.css'

/** A link to continue with. */
export interface Way {
  readonly words: string
  readonly address: string
  /** Whether the link opens a tab of its own. */
  readonly isNewTab?: boolean
}

interface PlainPageProps {
  readonly title: string
  readonly text: string
  readonly way: Way | null
  /** The names and addresses of the site's other pages, if they work here. */
  readonly sections?: Readonly<Record<string, string>>
}

/** The page that explains why nothing can run here, such as another tab that has it open. */
export function PlainPage({ title, text, way, sections = {} }: PlainPageProps) {
  const links = Object.entries(sections)
  return (
    <main className={styles.page}>
      <Logo />
      {links.length > 0 && (
        <nav className={styles.sections} aria-label="Site">
          {links.map(([name, address]) => (
            <a key={name} href={address}>
              {name}
            </a>
          ))}
        </nav>
      )}
      <h1>{title}</h1>
      <p>{text}</p>
      {way !== null && (
        <a
          className={styles.way}
          href={way.address}
          target={way.isNewTab === true ? '_blank' : undefined}
        >
          {way.words}
        </a>
      )}
    </main>
  )
}
