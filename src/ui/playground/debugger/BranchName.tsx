import { useCallback, useRef, type KeyboardEvent } from 'react'

import { addNotice } from '../../../playground/store/cluster-store'
import { maxNameLength } from '../../../runtime/recording/shared-run'
import { keyOf } from '../../parts/pressed-key'
import { problemText } from '../../parts/problem-text'
import { useStores } from '../../parts/stores'
import styles from './BranchesSection.module.css'

interface BranchNameProps {
  readonly id: string
  readonly name: string
  /** `isByKey` tells whether the keyboard ended the renaming, so that the focus returns to the branch. */
  readonly onDone: (isByKey: boolean) => void
}

/** The field for a branch's new name. Enter accepts it, Esc cancels. */
export function BranchName({ id, name, onDone }: BranchNameProps) {
  const { cluster, clusterStore } = useStores()
  const isDone = useRef(false)
  const begin = useCallback((field: HTMLInputElement | null) => {
    field?.focus()
    field?.select()
  }, [])
  const leave = (isByKey: boolean) => {
    isDone.current = true
    onDone(isByKey)
  }
  const take = (text: string) => {
    if (text.trim() === name) return true
    try {
      cluster.rename(id, text)
      return true
    } catch (error) {
      addNotice(clusterStore, problemText(error))
      return false
    }
  }
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    event.stopPropagation()
    const key = keyOf(event)
    if (key !== 'Enter' && key !== 'Escape') return
    event.preventDefault()
    if (key === 'Escape' || take(event.currentTarget.value)) leave(true)
  }
  return (
    <input
      ref={begin}
      className={styles.name}
      aria-label={`Name of ${name}`}
      defaultValue={name}
      maxLength={maxNameLength}
      autoComplete="off"
      spellCheck={false}
      onKeyDown={onKeyDown}
      onBlur={(event) => {
        if (isDone.current) return
        // A name that is refused stays in its field.
        if (take(event.currentTarget.value)) leave(false)
      }}
    />
  )
}
