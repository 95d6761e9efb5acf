import type { BranchName } from '../../../runtime/adapters/branch-record'
import type { BranchStore } from '../../../runtime/adapters/branches-indexeddb'
import { ignoreStorageError } from '../../../runtime/cluster/reload/live-disks'
import type { Branch, Debugger } from '../debugger'
import { textOf } from './branch-file'
import { saveName } from './save-branch'

/**
 * Returns a function that stores a branch's name if it is new. That resolves once no other stored run has the branch's id,
 * so that its recording may be written.
 */
export function createNameWriter(
  cluster: Debugger,
  store: BranchStore,
): (branch: Branch) => Promise<void> {
  /** Each branch with the name that was asked for last, and a promise that resolves once its write has begun. */
  const latest = new Map<string, { readonly branch: Branch; readonly begun: Promise<void> }>()

  async function write(branch: Branch, earlier: Promise<void> | undefined): Promise<void> {
    const { id, origin } = branch
    if (earlier !== undefined) await earlier
    else if (origin === 'opened') await moveAside(store, id).catch(ignoreStorageError)
    else if (origin === 'stored' && isSame(branch, await store.readName(id).catch(() => null)))
      return
    void saveName(store, branch, () => textOf(cluster, id))
  }

  return (branch) => {
    const last = latest.get(branch.id)
    if (last !== undefined && isSame(branch, last.branch)) return last.begun
    const begun = write(branch, last?.begun)
    latest.set(branch.id, { branch, begun })
    return begun
  }
}

function isSame({ name, isNamed }: Branch, other: BranchName | null): boolean {
  return other?.name === name && other.isNamed === isNamed
}

/** Frees an id for another run, as when the user names the same link's run on two visits. */
async function moveAside(store: BranchStore, id: string): Promise<void> {
  const kept = (await store.list()).find((each) => each.id === id)
  const text = kept === undefined ? null : await store.read(id)
  if (kept !== undefined && text !== null)
    await store.put({ ...kept, id: `${id}.${kept.at}` }, text, [id])
}
