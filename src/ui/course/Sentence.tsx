import { useId, useState } from 'react'

import { splitAtGlossaryWords, type GlossaryEntry } from '../../scenario/lesson/glossary'
import styles from './Glossary.module.css'
import { Source } from './Source'

/** More would make the sentence hard to read, and slow to tab through. */
const maxMarkedWords = 3

/** A lesson's text, inline. Its most advanced glossary words show their meaning when pressed. */
export function Sentence({ text, level = 1 }: { readonly text: string; readonly level?: number }) {
  return splitAtGlossaryWords(text, maxMarkedWords, level).map((part) =>
    part.entry === null ? (
      part.text
    ) : (
      <GlossaryWord key={part.entry.word + text} text={part.text} entry={part.entry} />
    ),
  )
}

function GlossaryWord({ text, entry }: { readonly text: string; readonly entry: GlossaryEntry }) {
  const id = useId()
  // A closed popover is empty, so that the meaning is no part of the sentence's text.
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <button type="button" className={styles.word} popoverTarget={id}>
        {text}
      </button>
      <span
        id={id}
        popover="auto"
        role="status"
        className={styles.meaning}
        onToggle={({ newState }) => setIsOpen(newState === 'open')}
      >
        {isOpen && (
          <>
            <b>{entry.word}</b> {entry.meaning} <Source text={entry.source} />
          </>
        )}
      </span>
    </>
  )
}
