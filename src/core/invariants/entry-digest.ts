import { digest } from '../lib/digest'
import { weakMemoize } from '../lib/memoize'
import type { Entry } from '../raft/index'

/** Servers share the entries that came from one leader, so each entry is digested only once. */
export const entryDigest = weakMemoize((entry: Entry): number => digest(entry))
