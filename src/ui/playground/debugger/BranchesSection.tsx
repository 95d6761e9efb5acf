import { useRef, useState, type KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'

import { useStore } from 'zustand'
import { count } from '../../../core/explain/words'
import { maxBranches } from '../../../playground/debug/branches/save-branch'
import { keptBranchesStore } from '../../../playground/store/kept-branches-store'
import { hasOwnRun } from '../../../route'
import { ActionButton } from '../../actions/ActionButton'
import { usePerform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { keyOf } from '../../parts/pressed-key'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { rowOffer, rowSubject } from './branch-offers'
import { actWords, beginningWords, branchRows, timeWords, type BranchRow } from './branch-rows'
import styles from './BranchesSection.module.css'
import { BranchName } from './BranchName'
import { ShownMoment } from './ShownMoment'

/** The list of branches, with the actions for each. */
export function BranchesSection() {
  const { debugStore, viewStore } = useStores()
  const element = useRef<HTMLUListElement>(null)
  const [chosen, setChosen] = useState<string | null>(null)
  // Read without waiting for the next frame, so that the focus can move at once.
  const renamed = useStore(viewStore, (state) => state.renamedBranch)
  const { perform } = usePerform('notice')
  const isSandbox = useFrameStore(viewStore, ({ route }) => !hasOwnRun(route))
  const kept = useFrameStore(keptBranchesStore, ({ branches }) => (isSandbox ? branches : null))
  const rows = useDataStore(debugStore, (state) => branchRows(state, kept ?? []))
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const own = useFrameStore(debugStore, (state) => (isSandbox ? state.own : null))

  /** Moves the focus back to the branch after its renaming. */
  function endNaming(id: string, isByKey: boolean): void {
    const end = () => viewStore.setState({ renamedBranch: null })
    if (!isByKey) return end()
    flushSync(end)
    const button = `[data-branch="${CSS.escape(id)}"] > button`
    element.current?.querySelector<HTMLElement>(button)?.focus()
  }

  const list: List = {
    rows,
    open: rows.some(({ id }) => id === chosen) ? chosen : shown,
    renamed,
    shown,
    own,
    onOpen: setChosen,
    onRenamed: endNaming,
  }
  return (
    <div>
      <ReplayReportSection />
      <Section title="Branches" note={count(rows.length, 'branch', 'branches')}>
        <ul
          ref={element}
          className={styles.list}
          aria-label="Branches"
          onKeyDown={(event) => roveBranches(event, element.current)}
        >
          {rows.map((row) => (
            <BranchItem key={row.id} row={row} list={list} />
          ))}
        </ul>
        {isSandbox && (
          <p className="kicker">
            “Your run” is the branch in which you last acted. If you go back in time and act there,
            a new branch splits off, and the old one stays here.
            {kept !== null &&
              ` The browser keeps all that you have named, and the last ${maxBranches} others.`}
          </p>
        )}
      </Section>
      <ShownMoment perform={perform} />
    </div>
  )
}

/** What all rows have in common: which of them is open, renamed and shown. */
interface List {
  readonly rows: readonly BranchRow[]
  readonly open: string | null
  readonly renamed: string | null
  readonly shown: string
  /** The branch in which the user last acted. Only the sandbox has one. */
  readonly own: string | null
  readonly onOpen: (id: string) => void
  readonly onRenamed: (id: string, isByKey: boolean) => void
}

interface RowProps {
  readonly row: BranchRow
  readonly list: List
}

function BranchItem({ row, list }: RowProps) {
  const { id, name, divergence } = row
  return (
    <li data-branch={id} data-untranslated={JSON.stringify(list.rows.map((each) => each.name))}>
      {id === list.renamed ? (
        <BranchName id={id} name={name} onDone={(isByKey) => list.onRenamed(id, isByKey)} />
      ) : (
        <BranchButton row={row} list={list} />
      )}
      {divergence !== null && (
        <p className={styles.problem}>
          From event {divergence.event} on the recording and what is computed from it part:{' '}
          {divergence.sentence}.
        </p>
      )}
      {id === list.open && <BranchActions row={row} list={list} />}
    </li>
  )
}

/** Opens the actions of a branch. A double-click or F2 renames it. */
function BranchButton({ row, list }: RowProps) {
  const { id, name, beginning } = row
  const { cluster } = useStores()
  const { perform } = usePerform('notice')
  const rename = () => perform(rowOffer('rename', rowSubject(cluster.state(), row, list.rows)))
  return (
    <button
      type="button"
      className={styles.branch}
      tabIndex={id === list.open ? 0 : -1}
      aria-expanded={id === list.open}
      aria-keyshortcuts="F2"
      onClick={() => list.onOpen(id)}
      onFocus={() => list.onOpen(id)}
      onDoubleClick={rename}
      onKeyDown={(event) => {
        if (keyOf(event) === 'F2') rename()
      }}
    >
      <b translate="no">{name}</b>
      {id === list.own && <em>your run</em>}
      {id === list.shown && <em>on screen</em>}
      <time>{timeWords(beginning.at)}</time>
      <span className={styles.beginning}>{beginningWords(beginning, list.rows)}</span>
      {row.acts.length > 0 && <span className={styles.acts}>{actWords(row)}</span>}
    </button>
  )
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
  const hasCounts = replayed + skipped.length > 0
  return (
    <Section
      title="Replay"
      note={hasCounts ? `${replayed} done, ${skipped.length} skipped` : undefined}
    >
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
      {report.hasOwnTimers !== true && (
        <p className="kicker">Timers fire only where they did in the first run.</p>
      )}
    </Section>
  )
}

/** The actions for one branch: show its end, continue there, compare it, rename it. */
function BranchActions({ row, list }: RowProps) {
  const { perform } = usePerform('notice')
  const subject = useFrameStore(useStores().debugStore, (state) =>
    rowSubject(state, row, list.rows),
  )
  return (
    <div className={styles.actions}>
      {(['show', 'continue', 'compare', 'rename'] as const).map((name) => {
        const offer = rowOffer(name, subject)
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
