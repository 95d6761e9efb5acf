import type { ReactNode } from 'react'

import styles from './Choices.module.css'

interface ChoicesProps<T> {
  readonly legend: string
  /** Each value with its label. */
  readonly options: readonly (readonly [T, ReactNode])[]
  /** One value gives radio buttons, and a list gives checkboxes. */
  readonly chosen: T | readonly T[]
  readonly onChoose: (value: T) => void
  readonly children?: ReactNode
}

/** A group of radio buttons or checkboxes. */
export function Choices<T extends string>(props: ChoicesProps<T>) {
  const { legend, options, chosen, onChoose, children } = props
  return (
    <fieldset className={styles.choices}>
      <legend className="kicker">{legend}</legend>
      {options.map(([value, label]) => (
        <label key={value}>
          <input
            type={typeof chosen === 'string' ? 'radio' : 'checkbox'}
            name={legend}
            checked={typeof chosen === 'string' ? chosen === value : chosen.includes(value)}
            onChange={() => onChoose(value)}
          />
          {label}
        </label>
      ))}
      {children}
    </fieldset>
  )
}
