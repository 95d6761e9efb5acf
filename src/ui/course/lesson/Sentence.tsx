import { useId, useState } from 'react'

import { splitAtGlossaryWords, type GlossaryEntry } from '../../../course/lesson/glossary'
import styles from './Glossary.module.css'
import { Source } from './Glossary'

/** More would make the sentence hard to read, and the way to the answers slow to tab through. */
const maxMarkedWords = { alone: 3, withQuestion: 1 }

interface SentenceProps {
  readonly text: string
  readonly level?: number
  readonly hasQuestion?: boolean
}

/** A lesson's text, inline. Its most advanced glossary words show their meaning when pressed. */
export function Sentence({ text, level = 1, hasQuestion = false }: SentenceProps) {
  const limit = hasQuestion ? maxMarkedWords.withQuestion : maxMarkedWords.alone
  const parts = splitAtGlossaryWords(text, limit, level)
  // A line may break after a button, so each word takes the signs that follow it along.
  const signsAfter = (i: number) => /^[.,:;?!)’]+s?/u.exec(parts[i + 1]?.text ?? '')?.[0] ?? ''
  return parts.map(({ text: piece, entry }, i) =>
    entry === null ? (
      piece.slice(i === 0 ? 0 : signsAfter(i - 1).length)
    ) : (
      <GlossaryWord key={entry.word + text} text={piece} entry={entry} signs={signsAfter(i)} />
    ),
  )
}

interface GlossaryWordProps {
  readonly text: string
  readonly entry: GlossaryEntry
  readonly signs: string
}

function GlossaryWord({ text, entry, signs }: GlossaryWordProps) {
  const id = useId()
  // A closed popover is empty, so that the meaning is no part of the sentence's text.
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <span className={styles.unbroken}>
        <button type="button" className={styles.word} popoverTarget={id}>
          {text}
        </button>
        {signs}
      </span>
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
