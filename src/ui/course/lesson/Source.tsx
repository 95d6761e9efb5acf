import { Fragment } from 'react'

import { sourceLinks } from '../../../course/lesson/source-links'
import styles from './Glossary.module.css'

/** Where to read more. Sections and figures link to their page in the paper. */
export function Source({ text }: { readonly text: string }) {
  return (
    <span className={styles.source}>
      {sourceLinks(text).map((part, i) => (
        <Fragment key={i}>
          {i > 0 && ', '}
          {part.href === null ? (
            part.text
          ) : (
            <a href={part.href} target="_blank" rel="noreferrer">
              {part.text}
            </a>
          )}
        </Fragment>
      ))}
    </span>
  )
}
