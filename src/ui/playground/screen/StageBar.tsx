import { listedBranches } from '../../../playground/debug/branches/branch-list'
import type { StageView } from '../../../runtime/recording/shared-run'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { SandboxFaults } from '../stage/SandboxFaults'
import { LazySpaceTime } from '../views/lazy-space-time'
import styles from './Screen.module.css'
import type { Sheet } from './use-sheet'

interface StageBarProps {
  readonly isPresenting: boolean
  readonly sheet: Sheet | null
}

/** The line above the stage: the faults, the choice of the view, and on a phone the button of the sheet. */
export function StageBar({ isPresenting, sheet }: StageBarProps) {
  return (
    <div className={styles.bar}>
      <SandboxFaults className={styles.faults} />
      {!isPresenting && <ViewMenu />}
      {!isPresenting && sheet !== null && (
        <button
          type="button"
          className={styles.handle}
          aria-expanded={sheet.isOpen}
          onClick={sheet.toggle}
        >
          {sheet.isOpen ? 'Hide details' : 'Details'}
        </button>
      )}
    </div>
  )
}

const viewWords: Readonly<Record<StageView, string>> = {
  ring: 'Ring',
  space: 'Space-time',
  history: 'History',
  compare: 'Compare',
}
const views: readonly StageView[] = ['ring', 'space', 'history', 'compare']

/** Chooses what the stage shows. */
function ViewMenu() {
  const { debugStore, viewStore } = useStores()
  const shown = useFrameStore(viewStore, (state) => state.stage)
  const hasBranches = useFrameStore(debugStore, (state) => listedBranches(state).length > 1)
  return (
    <MenuButton name="View" text={viewWords[shown]} onOpen={() => void LazySpaceTime.preload()}>
      {views.map((view) => (
        <MenuItem
          key={view}
          label={viewWords[view]}
          isChosen={view === shown}
          whyNot={view === 'compare' && !hasBranches ? 'Compare needs two branches.' : null}
          onChoose={() => viewStore.setState({ stage: view })}
        />
      ))}
    </MenuButton>
  )
}
