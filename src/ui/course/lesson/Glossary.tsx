import { useState } from 'react'

import { glossary } from '../../../course/lesson/glossary'
import { Dialog } from '../../parts/Dialog'
import styles from './Glossary.module.css'
import { Source } from './Source'

/** A button that opens all words of the course. */
export function GlossaryButton() {
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <button type="button" className="btn" onClick={() => setIsOpen(true)}>
        Glossary
      </button>
      <GlossaryDialog isOpen={isOpen} onClose={() => setIsOpen(false)} />
    </>
  )
}

export function GlossaryDialog(props: { readonly isOpen: boolean; readonly onClose: () => void }) {
  return (
    <Dialog title="Glossary" {...props}>
      <GlossaryList />
    </Dialog>
  )
}

function GlossaryList() {
  return (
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
  )
}
