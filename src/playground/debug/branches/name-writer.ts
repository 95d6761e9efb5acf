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
  const written = new Map<string, Branch>()
  const claims = new Map<string, Promise<void>>()

  return async (branch) => {
    const { id, name, isNamed, origin } = branch
    const last = written.get(id)
    written.set(id, branch)
    if (last === undefined && origin === 'opened')
      claims.set(id, moveAside(store, id).catch(ignoreStorageError))
    await claims.get(id)
    if (last?.name !== name || last.isNamed !== isNamed)
      void saveName(store, branch, () => textOf(cluster, id))
  }
}

/** Frees an id for another run, as when the user names the same link's run on two visits. */
async function moveAside(store: BranchStore, id: string): Promise<void> {
  const kept = (await store.list()).find((each) => each.id === id)
  const text = kept === undefined ? null : await store.read(id)
  if (kept !== undefined && text !== null)
    await store.put({ ...kept, id: `${id}.${kept.at}` }, text, [id])
}
