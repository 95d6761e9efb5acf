import { useCallback, useRef, type KeyboardEvent } from 'react'

import { nearestTo } from '../../../playground/debug/branches/branch-relations'
import type { DebugState } from '../../../playground/debug/debugger'
import { maxNameLength } from '../../../playground/debug/recording/shared-run'
import { addNotice } from '../../../playground/store/cluster-store'
import controls from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText, useRequest } from '../../parts/use-request'
import styles from './BranchesSection.module.css'

interface BranchActionsProps {
  readonly id: string
  readonly shown: string
  readonly live: string
  readonly onRename: () => void
}

/** The actions for one branch: show its end, fork there, compare it, rename it. */
export function BranchActions({ id, shown, live, onRename }: BranchActionsProps) {
  const { cluster, debugStore, viewStore } = useStores()
  const { run: go } = useRequest('notice')
  const { branches } = debugStore.getState()
  const isAtEnd = useFrameStore(debugStore, (state) => isShownAtEnd(state, id))
  const other = id === shown ? nearestTo(branches, id) : shown
  const otherName = branches.find((branch) => branch.id === other)?.name
  const lengthNow = () =>
    debugStore.getState().branches.find((branch) => branch.id === id)?.length ?? 0
  const show = () => (id === live ? cluster.backToPresent() : cluster.goTo(lengthNow(), id))

  async function goOn() {
    if (id === debugStore.getState().own) return cluster.backToOwn()
    await show()
    return cluster.fork()
  }

  return (
    <div className={styles.actions}>
      {!isAtEnd && (
        <button
          type="button"
          className={controls.small}
          onClick={({ currentTarget }) => {
            focusBranch(currentTarget)
            go(show)
          }}
        >
          {id === live ? 'Show present' : 'Show end'}
        </button>
      )}
      {id !== live && (
        <button
          type="button"
          className={controls.small}
          onClick={({ currentTarget }) => {
            focusBranch(currentTarget)
            go(goOn)
          }}
        >
          Continue here
        </button>
      )}
      {other !== null && otherName !== undefined && (
        <button
          type="button"
          className={controls.small}
          onClick={() => viewStore.setState({ stage: 'compare', compared: { a: other, b: id } })}
        >
          Compare with {otherName}
        </button>
      )}
      <button type="button" className={controls.small} onClick={onRename}>
        Rename
      </button>
    </div>
  )
}

/** Whether the branch's latest event is shown. */
function isShownAtEnd({ shown, live, moment }: DebugState, id: string): boolean {
  return shown === id && (id === live ? moment === null : moment?.isEnd === true)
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
