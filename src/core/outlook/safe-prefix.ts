import { compareTips, sharedBy, through, tipOf, type Path } from './path'

/**
 * The entries that every future leader has. `lowest` is the least up-to-date log that each voter can have before the
 * next election, and `logs` are all that a candidate can have.
 *
 * The argument is that of §5.4.3. Every majority includes a voter whose log is at least as up-to-date as the
 * `needed`th lowest. Call that log the bar: a winner must reach it, so it has the entries that all such logs share.
 *
 * But the bar can sink. If the possible winners' logs part, one of them can overwrite the end of another's log with a
 * single entry of an older term. So the bar sinks to the oldest entry right after the fork, more logs reach it, and
 * they may part earlier. This repeats until the bar stays. No leader can push a voter below it then, because every
 * leader has the shared entries, and whatever follows them in its log is not below the bar.
 *
 * For one log on each server, this is exact: `electLoser` loses every other entry.
 */
export function safePrefix(lowest: readonly Path[], logs: readonly Path[], needed: number): Path {
  let bar = barOf(lowest, needed)
  for (;;) {
    const winners = logs.filter((path) => compareTips(path, bar) >= 0)
    const { shared, oldest } = forkOf([bar, ...winners])
    if (oldest === null || compareTips(oldest, bar) >= 0) return shared
    bar = oldest
  }
}

/** The least up-to-date log that wins an election among these voters. */
export function barOf(voters: readonly Path[], needed: number): Path {
  return voters.toSorted(compareTips)[needed - 1] ?? []
}

export interface Fork {
  readonly shared: Path
  /** `shared` with the oldest entry that follows it in any of the logs; null if none does. */
  readonly oldest: Path | null
}

export function forkOf(logs: readonly Path[]): Fork {
  const shared = sharedBy(logs)
  const { index } = tipOf(shared)
  const [oldest = null] = logs
    .filter((path) => tipOf(path).index > index)
    .map((path) => through(path, index + 1))
    .sort(compareTips)
  return { shared, oldest }
}
