import { useCallback, useRef, useState, type KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'

import { useStore } from 'zustand'
import { count } from '../../../core/explain/words'
import { RequestError } from '../../../core/lib/request-error'
import {
  listedBranches,
  treeOf,
  type BranchNode,
} from '../../../playground/debug/branches/branch-list'
import { withFreeNames } from '../../../playground/debug/branches/free-names'
import { maxBranches } from '../../../playground/debug/branches/kept-branches'
import type { Branch } from '../../../playground/debug/debugger'
import { addNotice } from '../../../playground/store/cluster-store'
import { keptBranchesStore } from '../../../playground/store/kept-branches-store'
import { hasOwnRun } from '../../../route'
import type { KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { maxNameLength } from '../../../runtime/recording/shared-run'
import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import { branchActions, branchSubjectOf, debuggerActions } from '../../actions/debugger-actions'
import { usePerform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { keyOf } from '../../parts/pressed-key'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText, useRequest } from '../../parts/use-request'
import styles from './BranchesSection.module.css'

/** How often the lengths of branches are updated, in milliseconds. */
const restMs = 500

/** What the tree shows of a branch, apart from its length, which grows with every heartbeat. */
type Outline = Pick<Branch, 'id' | 'name' | 'parent' | 'divergence'>

function outlineOf({ id, name, parent, divergence }: Branch): Outline {
  return { id, name, parent, divergence }
}

/** The tree of branches, with the actions for each. */
export function BranchesSection() {
  const { debugStore, viewStore } = useStores()
  const list = useRef<HTMLUListElement>(null)
  const [chosen, setChosen] = useState<string | null>(null)
  // Read without waiting for the next frame, so that the focus can move at once.
  const renamed = useStore(viewStore, (state) => state.renamedBranch)
  const setRenamed = (renamedBranch: string | null) => viewStore.setState({ renamedBranch })
  const { perform } = usePerform('notice')
  const branches = useDataStore(debugStore, (state) => listedBranches(state).map(outlineOf))
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const live = useFrameStore(debugStore, (state) => state.live)
  const isSandbox = useFrameStore(viewStore, ({ route }) => !hasOwnRun(route))
  const own = useFrameStore(debugStore, (state) => (isSandbox ? state.own : null))
  const earlier = useEarlierBranches(isSandbox)

  /** Moves the focus back to the branch after its renaming. */
  function endNaming(id: string, isByKey: boolean): void {
    if (!isByKey) return setRenamed(null)
    flushSync(() => setRenamed(null))
    list.current?.querySelector<HTMLElement>(`[data-branch="${CSS.escape(id)}"] > button`)?.focus()
  }

  const tree: Tree = {
    open: branches.some(({ id }) => id === chosen) ? chosen : shown,
    renamed,
    shown,
    live,
    own,
    onOpen: setChosen,
    onRename: setRenamed,
    onRenamed: endNaming,
  }
  return (
    <div>
      <ReplayReportSection />
      <Section
        title="Branches"
        note={count(branches.length + earlier.length, 'branch', 'branches')}
      >
        <ul
          ref={list}
          className={styles.tree}
          aria-label="Branches"
          onKeyDown={(event) => roveBranches(event, list.current)}
        >
          {treeOf(branches).map((node) => (
            <BranchItem key={node.branch.id} node={node} tree={tree} />
          ))}
          <EarlierBranches branches={earlier} />
        </ul>
        {isSandbox && <KeptLimit />}
      </Section>
      <div className={controls.row}>
        <ActionButton
          className={controls.small}
          offer={offerOf(debuggerActions.resetToStart, null)}
          perform={perform}
        />
      </div>
      {branches.length === 1 && isSandbox && (
        <p className="kicker">
          You can safely go back: if you do something at an earlier moment, a new branch starts, and
          this one is kept.
        </p>
      )}
    </div>
  )
}

/** What all branches of the tree have in common: which of them is open, renamed, shown and live. */
interface Tree {
  readonly open: string | null
  readonly renamed: string | null
  readonly shown: string
  readonly live: string
  /** The branch in which the user last acted. Only the sandbox has one. */
  readonly own: string | null
  readonly onOpen: (id: string) => void
  readonly onRename: (id: string) => void
  readonly onRenamed: (id: string, isByKey: boolean) => void
}

/** A branch, and below it the branches that were forked from it. */
function BranchItem({ node, tree }: { readonly node: BranchNode<Outline>; readonly tree: Tree }) {
  const { id, name, divergence } = node.branch
  return (
    <li data-branch={id}>
      {id === tree.renamed ? (
        <BranchName id={id} name={name} onDone={(isByKey) => tree.onRenamed(id, isByKey)} />
      ) : (
        <BranchButton branch={node.branch} tree={tree} />
      )}
      {divergence !== null && (
        <p className={styles.problem}>
          From event {divergence.event} on the recording and what is computed from it part:{' '}
          {divergence.sentence}.
        </p>
      )}
      {id === tree.open && <BranchActions id={id} />}
      {node.children.length > 0 && (
        <ul>
          {node.children.map((child) => (
            <BranchItem key={child.branch.id} node={child} tree={tree} />
          ))}
        </ul>
      )}
    </li>
  )
}

interface BranchButtonProps {
  readonly branch: Outline
  readonly tree: Tree
}

/** Opens the actions of a branch. A double-click or F2 renames it. */
function BranchButton({ branch, tree }: BranchButtonProps) {
  const { id, name, parent } = branch
  const from = parent === null ? '' : `from event ${parent.event}, `
  return (
    <button
      type="button"
      className={styles.branch}
      tabIndex={id === tree.open ? 0 : -1}
      aria-expanded={id === tree.open}
      aria-keyshortcuts="F2"
      data-shown={id === tree.shown}
      onClick={() => tree.onOpen(id)}
      onFocus={() => tree.onOpen(id)}
      onDoubleClick={() => tree.onRename(id)}
      onKeyDown={(event) => {
        if (keyOf(event) === 'F2') tree.onRename(id)
      }}
    >
      <span className={styles.dot} data-live={id === tree.live} aria-hidden="true" />
      <b translate="no">{name}</b>
      <span>
        {from}
        <BranchLength id={id} />
      </span>
      {id === tree.shown && <em>shown</em>}
      {id === tree.own ? <em>your run</em> : id === tree.live && <em>active</em>}
    </button>
  )
}

function BranchLength({ id }: { readonly id: string }) {
  const length = useFrameStore(
    useStores().debugStore,
    ({ branches }) => branches.find((branch) => branch.id === id)?.length ?? 0,
    restMs,
  )
  return count(length, 'event')
}

/** The up and down keys move between branches, and skip their action buttons. */
function roveBranches(event: KeyboardEvent, list: HTMLElement | null): void {
  if (list === null) return
  const buttons = [...list.querySelectorAll<HTMLElement>('[data-branch] > button')]
  const at = buttons.findIndex((button) => button === document.activeElement)
  const places: Readonly<Record<string, number>> = {
    ArrowDown: at + 1,
    ArrowUp: at - 1,
    Home: 0,
    End: buttons.length - 1,
  }
  const to = places[keyOf(event)]
  if (at < 0 || to === undefined) return
  event.preventDefault()
  event.stopPropagation()
  buttons[to]?.focus()
}

/** The result of replaying a run without one of its inputs. Empty unless that replay is shown. */
function ReplayReportSection() {
  const { debugStore } = useStores()
  const report = useFrameStore(debugStore, (state) =>
    state.report?.branch === state.shown ? state.report : null,
  )
  if (report === null) return null
  const { without, instead, replayed, skipped } = report
  return (
    <Section title="Replay" note={`${replayed} done, ${skipped.length} skipped`}>
      {instead !== null && (
        <>
          <p className="kicker">In this replay:</p>
          <p className={styles.without}>{instead}</p>
        </>
      )}
      <p className="kicker">
        {instead === null ? 'The event to leave out:' : 'In the first run, by mistake:'}
      </p>
      <p className={styles.without}>{without}</p>
      {skipped.length > 0 && <p className="kicker">First skipped: {skipped[0]}</p>}
      {skipped.length > 1 && <p className="kicker">Last: {skipped.at(-1)}</p>}
    </Section>
  )
}

/** The sandbox's stored branches that this page has not opened. */
function useEarlierBranches(isSandbox: boolean): readonly KeptBranch[] {
  const { debugStore } = useStores()
  const kept = useFrameStore(keptBranchesStore, ({ branches }) => (isSandbox && branches) || [])
  const notHere = useFrameStore(debugStore, ({ branches }) =>
    kept.filter((each) => !branches.some(({ id }) => id === each.id)),
  )
  const names = useFrameStore(debugStore, ({ branches }) => branches.map(({ name }) => name))
  return withFreeNames(names, notHere)
}

/** Each is a button that opens the branch at its end. */
function EarlierBranches({ branches }: { readonly branches: readonly KeptBranch[] }) {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const [isOpening, setOpening] = useState(false)

  async function open(kept: KeptBranch): Promise<void> {
    setOpening(true)
    try {
      const text = await keptBranchesStore.getState().read(kept.id)
      if (text === null) throw new RequestError(`${kept.name} is no longer stored.`)
      const { openSaved } = await import('../../../playground/store/saved/open-saved')
      await openSaved(cluster, kept, text)
    } finally {
      setOpening(false)
    }
  }

  return branches.map((branch) => (
    <li key={branch.id} data-branch={branch.id}>
      <button
        type="button"
        className={styles.branch}
        tabIndex={-1}
        title="Open"
        disabled={isOpening}
        onClick={() => run(() => open(branch))}
      >
        <span className={styles.dot} data-live={false} aria-hidden="true" />
        <b translate="no">{branch.name}</b>
        <span>
          {count(branch.length, 'event')}, saved {savedAt(branch.at)}
        </span>
      </button>
    </li>
  ))
}

function savedAt(at: number): string {
  return new Date(at).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
}

/** Says how many branches are stored. Empty if branches can't be stored. */
function KeptLimit() {
  const isKept = useFrameStore(keptBranchesStore, ({ branches }) => branches !== null)
  if (!isKept) return null
  return (
    <p className="kicker">
      “Your run” is the branch in which you last acted. The others are runs that you have left,
      scenarios and chaos. The browser keeps {maxBranches} of them, named ones first.
    </p>
  )
}

/** The actions for one branch: show its end, continue there, compare it, rename it. */
function BranchActions({ id }: { readonly id: string }) {
  const { perform } = usePerform('notice')
  const branch = useFrameStore(useStores().debugStore, (state) => branchSubjectOf(state, id))
  return (
    <div className={styles.actions} data-untranslated={JSON.stringify([branch.otherName ?? ''])}>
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
function BranchName({ id, name, onDone }: BranchNameProps) {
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
        take(event.currentTarget.value)
        leave(false)
      }}
    />
  )
}
