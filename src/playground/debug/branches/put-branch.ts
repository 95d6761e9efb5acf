import type {
  BranchRecord,
  BranchStore,
  KeptBranch,
} from '../../../runtime/adapters/branches-indexeddb'
import { isNamed, isPrepared } from './earlier-releases'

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
  const unnamed = others.filter((other) => !isNamed(other))
  const ofUser = unnamed.filter((other) => !isPrepared(other))
  const deleted = [...ofUser, ...unnamed.filter(isPrepared)].slice(maxBranches - 1)
  const ids = deleted.map(({ id }) => id)
  await store.put(record, text, ids)
  return deleted.filter((other) => !isPrepared(other))
}
