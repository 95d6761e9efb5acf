import { Fragment } from 'react'

import { glossary } from '../../../course/lesson/glossary'
import { sourceLinks } from '../../../course/lesson/source-links'
import { dialogOf } from '../../parts/Dialog'
import styles from './Glossary.module.css'

/** All words of the course. */
export const GlossaryDialog = dialogOf('Glossary', () => (
  <dl className={styles.list}>
    {glossary
      .toSorted((a, b) => a.word.localeCompare(b.word, 'en'))
      .map(({ word, meaning, source }) => (
        <div key={word}>
          <dt>{word}</dt>
          <dd>
            {meaning} <Source text={source} />
          </dd>
        </div>
      ))}
  </dl>
))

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
