import { useId, useState, type ChangeEvent, type KeyboardEvent } from 'react'

import styles from './Panel.module.css'
import { keyOf } from './pressed-key'

export interface DialProps {
  readonly label: string
  readonly value: number
  readonly max: number
  readonly unit: string
  readonly min?: number
  readonly step?: number
  readonly onCommit: (value: number) => void
}

/**
 * A slider with a number field. `onCommit` is called when the slider is released, and on Enter or blur in the
 * field.
 */
export function Dial({ label, value, min = 0, max, step = 1, unit, onCommit }: DialProps) {
  const id = useId()
  const field = useNumberField(value, onCommit)
  return (
    <div className={styles.dial}>
      <label htmlFor={id}>{label}</label>
      <input
        type="range"
        aria-label={`${label}, slider`}
        min={min}
        max={max}
        step={step}
        value={field.value}
        onChange={field.onChange}
        onPointerUp={field.onBlur}
        onKeyUp={field.onBlur}
        onBlur={field.onBlur}
      />
      <input
        id={id}
        className={styles.input}
        type="number"
        inputMode="decimal"
        step="any"
        {...field}
      />
      <span>{unit}</span>
    </div>
  )
}

interface TypedNumber {
  readonly text: string
  /** The field's value at the time when the text was committed. Null until then. */
  readonly committedAt: number | null
}

/**
 * The props of a number field that commits on Enter, or when it loses the focus. After Enter the text stays until the
 * value changes, so that a refused number can be corrected. Without the focus, the field shows the value in force.
 */
export function useNumberField(value: number, onCommit: (value: number) => void) {
  const [typed, setTyped] = useState<TypedNumber | null>(null)
  if (typed !== null && typed.committedAt !== null && typed.committedAt !== value) setTyped(null)
  function commit(): void {
    if (typed === null || typed.committedAt !== null) return
    const chosen = Number(typed.text)
    const isNew = typed.text.trim() !== '' && Number.isFinite(chosen) && chosen !== value
    setTyped(isNew ? { ...typed, committedAt: value } : null)
    if (isNew) onCommit(chosen)
  }
  return {
    value: typed?.text ?? String(value),
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) =>
      setTyped({ text: target.value, committedAt: null }),
    onKeyDown: (event: KeyboardEvent) => keyOf(event) === 'Enter' && commit(),
    onBlur: () => {
      commit()
      setTyped(null)
    },
  }
}
