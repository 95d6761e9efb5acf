import type { KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { maxNameLength } from '../../../runtime/recording/shared-run'

const suffix = ', earlier'

/** The new branch that a story becomes if its servers go on from newer disks. The old branch's name stays with these. */
export function earlierStory(
  { id, name, isNamed, length, at, summary }: KeptBranch,
  freeName: (name: string) => string,
): KeptBranch {
  const earlier = freeName(name.slice(0, maxNameLength - suffix.length) + suffix)
  return { id: `${id}.${at}`, name: earlier, isNamed, length, at, summary }
}
