import { useState, type ReactNode } from 'react'

import { grouped } from '../../../core/explain/words'
import { timeActions } from '../../actions/time-actions'
import { keyOf } from '../../parts/pressed-key'
import styles from './Transport.module.css'

interface NumberFieldProps {
  readonly label: string
  readonly value: number
  readonly onSubmit: (wanted: number) => void
  readonly children?: ReactNode
}

/** A number that shows a position, and takes another one to go to. */
export function NumberField({ label, value, onSubmit, children }: NumberFieldProps) {
  const [written, setWritten] = useState<string | null>(null)
  const text = written ?? grouped(value)
  const wanted = Number((written ?? '').replaceAll(/[\s,]/g, ''))
  return (
    <form
      className={styles.event}
      onSubmit={(submitted) => {
        submitted.preventDefault()
        if (written === null || !Number.isFinite(wanted)) return
        setWritten(null)
        onSubmit(wanted)
      }}
    >
      <input
        id="go-to-event"
        className={styles.number}
        aria-label={label}
        aria-invalid={!Number.isFinite(wanted)}
        title={`${label} (${timeActions.goToEvent.key.shown})`}
        inputMode="numeric"
        autoComplete="off"
        spellCheck={false}
        style={{ width: `${Math.max(2, text.length) + 1.6}ch` }}
        value={text}
        onChange={({ target }) => setWritten(target.value)}
        onFocus={({ target }) => target.select()}
        onBlur={() => setWritten(null)}
        onKeyDown={(event) => {
          if (keyOf(event) === 'Escape') setWritten(null)
        }}
      />
      {children}
    </form>
  )
}
