import { useCallback, useRef, type KeyboardEvent } from 'react'

import { maxNameLength } from '../../../runtime/recording/shared-run'
import { addNotice } from '../../../playground/store/cluster-store'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { branchActions, branchSubjectOf } from '../../actions/debugger-actions'
import { usePerform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import styles from './BranchesSection.module.css'

/** The actions for one branch: show its end, continue there, compare it, rename it. */
export function BranchActions({ id }: { readonly id: string }) {
  const { perform } = usePerform('notice')
  const branch = useFrameStore(useStores().debugStore, (state) => branchSubjectOf(state, id))
  return (
    <div className={styles.actions}>
      {(['show', 'continue', 'compare', 'rename'] as const).map((name) => {
        const offer = offerOf(branchActions[name], branch)
        if (offer.whyNot !== null) return null
        return (
          <ActionButton
            key={name}
            className={controls.small}
            offer={offer}
            perform={perform}
            onClickCapture={({ currentTarget }) => {
              if (name === 'show' || name === 'continue') focusBranch(currentTarget)
            }}
          />
        )
      })}
    </div>
  )
}

/** Moves the focus to the branch itself, because the pressed button disappears. */
function focusBranch(pressed: HTMLElement): void {
  pressed.closest('[data-branch]')?.querySelector<HTMLElement>('button')?.focus()
}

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
    if (event.key !== 'Enter' && event.key !== 'Escape') return
    event.preventDefault()
    if (event.key === 'Escape' || take(event.currentTarget.value)) leave(true)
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
        take(event.currentTarget.value)
        leave(false)
      }}
    />
  )
}
