import type { KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { beforeReload } from '../../../playground/debug/branches/branch-names'
import { withFreeNames } from '../../../playground/debug/branches/free-names'
import { maxBranches, maxEvents } from '../../../playground/debug/branches/kept-branches'
import { count, grouped } from '../../../core/explain/words'
import { addNotice } from '../../../playground/store/cluster-store'
import { keptBranchesStore } from '../../../playground/store/kept-branches-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { openRunFile } from '../sharing/show-run'
import { useOpenRun } from '../sharing/use-open-run'
import styles from './BranchesSection.module.css'

/** Stored branches of earlier visits. Each is a button that opens the branch at its end. */
export function KeptBranches() {
  const { clusterStore, debugStore } = useStores()
  const { open, opening } = useOpenRun(openRunFile)
  const kept = useFrameStore(keptBranchesStore, ({ branches }) => branches ?? [])
  const here = useFrameStore(debugStore, ({ branches }) => branches.map(({ id }) => id))
  const names = useFrameStore(debugStore, ({ branches }) => branches.map(({ name }) => name))

  async function openKept({ id, name }: KeptBranch): Promise<void> {
    const text = await keptBranchesStore.getState().read(id)
    if (text === null) addNotice(clusterStore, `${name} is no longer stored.`)
    else await open(new File([text], name))
  }

  return withFreeNames(
    names,
    kept.filter(({ id }) => !here.includes(id)),
  ).map((branch) => (
    <li key={branch.id} data-branch={branch.id}>
      <button
        type="button"
        className={styles.branch}
        tabIndex={-1}
        title="Open"
        disabled={opening !== null}
        onClick={() => void openKept(branch)}
      >
        <span className={styles.dot} data-live={false} aria-hidden="true" />
        <b>{branch.name}</b>
        <span>{count(branch.length, 'event')}, from before</span>
      </button>
    </li>
  ))
}

/** Says how many branches are stored, and how much of each. Empty if branches can't be stored. */
export function KeptLimit() {
  const isKept = useFrameStore(keptBranchesStore, ({ branches }) => branches !== null)
  if (!isKept) return null
  return (
    <p className="kicker">
      {maxBranches} branches survive a reload, named ones first, each with its last{' '}
      {grouped(maxEvents)} events. Your cluster’s run is kept as “{beforeReload}”.
    </p>
  )
}
