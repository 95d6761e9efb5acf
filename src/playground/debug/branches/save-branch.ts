import type { BranchName, BranchRecord, KeptBranch } from '../../../runtime/adapters/branch-record'
import type { BranchStore } from '../../../runtime/adapters/branches-indexeddb'
import { saveWork } from '../../../runtime/storage/work-writer'

/** Called after a branch is written, with the branches that it has displaced. */
export type OnWritten = (deleted: readonly KeptBranch[]) => Promise<void> | void

/** The most branches in one store that the user has not named. Named ones are never deleted. */
export const maxBranches = 20

/**
 * Stores a branch, and resolves with the user's branches that had to go for it. The demos that an earlier release has
 * stored go first, and then the oldest.
 */
export async function putBranch(
  store: BranchStore,
  record: BranchRecord,
  text: string,
): Promise<readonly KeptBranch[]> {
  const [stored, name] = await Promise.all([store.list(), store.readName(record.id)])
  const others =
    (name ?? record).isNamed === true ? [] : stored.filter(({ id }) => id !== record.id)
  const unnamed = others.filter((other) => !other.isNamed)
  const ofUser = unnamed.filter(({ isPrepared }) => isPrepared !== true)
  const prepared = unnamed.filter(({ isPrepared }) => isPrepared === true)
  const deleted = [...ofUser, ...prepared].slice(maxBranches - 1)
  const ids = deleted.map(({ id }) => id)
  await store.put(record, text, ids)
  return deleted.filter((other) => ofUser.includes(other))
}

/** Resolves with whether the store has the branch. If not, the page says so under this name, and offers the file. */
export function saveBranch(
  store: BranchStore,
  { id, length, at, summary, text }: BranchRecord & { readonly text: string },
  name: string,
  onWritten: OnWritten,
): Promise<boolean> {
  return saveWork({
    id: workIdOf(id),
    what: `the branch “${name}”`,
    write: async () => onWritten(await putBranch(store, { id, length, at, summary }, text)),
    file: () => runFileOf(name, text),
  })
}

/** `text` gives the branch's recording, because a name alone is not worth a file. */
export function saveName(
  store: BranchStore,
  { id, name, isNamed }: BranchName,
  text: () => Promise<string>,
): Promise<boolean> {
  return saveWork({
    id: `name of ${workIdOf(id)}`,
    what: `the name “${name}”`,
    write: () => store.putName({ id, name, isNamed }),
    file: async () => runFileOf(name, await text()),
  })
}

export function workIdOf(branch: string): string {
  return `branch ${branch}`
}

export function runFileOf(name: string, text: string): File {
  return new File([text], `${name}.raftrun.json`, { type: 'application/json' })
}
