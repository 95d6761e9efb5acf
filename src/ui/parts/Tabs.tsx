import type { ComponentProps, KeyboardEvent } from 'react'

import { keyOf } from './pressed-key'

interface TabsProps<T extends string> {
  /** The prefix of the ids of the tabs and their panel. */
  readonly name: string
  readonly label: string
  readonly className: string | undefined
  readonly tabs: readonly { readonly id: T; readonly words: string }[]
  readonly chosen: T
  readonly onChoose: (id: T) => void
}

/** A row of tabs with the keyboard pattern of ARIA: arrow keys move between them. */
export function Tabs<T extends string>({
  name,
  label,
  className,
  tabs,
  chosen,
  onChoose,
}: TabsProps<T>) {
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[keyOf(event)] ?? 0
    const place = tabs.findIndex(({ id }) => id === chosen)
    const next = tabs[(place + step + tabs.length) % tabs.length]
    if (step === 0 || next === undefined) return
    event.preventDefault()
    onChoose(next.id)
    event.currentTarget.querySelector<HTMLElement>(`#${name}-${next.id}`)?.focus()
  }
  return (
    <div className={className} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(({ id, words }) => (
        <button
          key={id}
          id={`${name}-${id}`}
          type="button"
          role="tab"
          aria-selected={id === chosen}
          aria-controls={`${name}-panel`}
          tabIndex={id === chosen ? 0 : -1}
          onClick={({ detail, currentTarget }) => {
            // After a click with a pointer, the arrow keys step through the run as before.
            if (detail > 0) currentTarget.blur()
            onChoose(id)
          }}
        >
          {words}
        </button>
      ))}
    </div>
  )
}

type TabPanelProps = Pick<TabsProps<string>, 'name' | 'chosen'> & ComponentProps<'div'>

/** The panel of the `Tabs` that have the same name. */
export function TabPanel({ name, chosen, ...rest }: TabPanelProps) {
  return (
    <div id={`${name}-panel`} role="tabpanel" aria-labelledby={`${name}-${chosen}`} {...rest} />
  )
}
