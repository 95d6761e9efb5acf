import { digest } from '../lib/digest'
import type { Entry } from '../raft/index'

/** Servers share the entries that came from one leader, so each entry is digested only once. */
const entryDigests = new WeakMap<Entry, number>()

export function entryDigest(entry: Entry): number {
  const known = entryDigests.get(entry)
  if (known !== undefined) return known
  const made = digest(entry)
  entryDigests.set(entry, made)
  return made
}
