import {
  entriesOf,
  logIndex,
  term,
  type Entry,
  type Log,
  type Position,
  type Term,
} from '../raft/index'

/**
 * The terms of a log from index 1 on, as the last position of each term. By Log Matching (§5.3), all logs are paths
 * in one tree. A path is as long as the number of its terms, so 10,000 entries cost no more than ten.
 */
export type Path = readonly Position[]

const origin: Position = { index: logIndex(0), term: term(0) }

/** The last position of each term among the entries that a log holds. */
export function termEndsOf(log: Log): readonly Position[] {
  return termEndsAfter(log.baseIndex, entriesOf(log))
}

/** The same for entries that follow an index. */
export function termEndsAfter(before: number, entries: readonly Entry[]): readonly Position[] {
  const ends: Position[] = []
  entries.forEach(({ term }, place) => {
    if (term !== entries[place + 1]?.term) ends.push({ index: logIndex(before + place + 1), term })
  })
  return ends
}

export function tipOf(path: Path): Position {
  return path.at(-1) ?? origin
}

/** Negative if the first log is less up-to-date than the second, and 0 if they end alike (§5.4.1). */
export function compareTips(one: Path, other: Path): number {
  const [a, b] = [tipOf(one), tipOf(other)]
  return a.term - b.term || a.index - b.index
}

export function holds(path: Path, { index, term }: Position): boolean {
  return index === 0 || path.find((end) => end.index >= index)?.term === term
}

/** The path up to and including an index. */
export function through(path: Path, index: number): Path {
  if (index === 0) return []
  const place = path.findIndex((end) => end.index >= index)
  const end = path[place]
  if (end === undefined) return path
  return [...path.slice(0, place), { index: logIndex(index), term: end.term }]
}

/** The path, continued up to each of these positions. Those that it has passed already are skipped. */
export function continued(path: Path, ends: readonly Position[]): Path {
  const longer = [...path]
  for (const end of ends) {
    const tip = tipOf(longer)
    if (end.index <= tip.index) continue
    if (end.term === tip.term) longer.pop()
    longer.push(end)
  }
  return longer
}

/** The path after a leader of this term has appended an entry. */
export function withEntryOf(path: Path, term: Term): Path {
  return continued(path, [{ index: logIndex(tipOf(path).index + 1), term }])
}

/** How many entries two paths share. */
function sharedLength(one: Path, other: Path): number {
  let shared = 0
  for (const [place, end] of one.entries()) {
    const otherEnd = other[place]
    if (otherEnd?.term !== end.term) break
    shared = Math.min(end.index, otherEnd.index)
    if (end.index !== otherEnd.index) break
  }
  return shared
}

/** The entries that all of these paths share. */
export function sharedBy([first = [], ...others]: readonly Path[]): Path {
  const lengths = others.map((other) => sharedLength(first, other))
  return through(first, Math.min(tipOf(first).index, ...lengths))
}

/** A follower's path once it has accepted a single entry that it lacked. This may make it less up-to-date. */
export function afterOneEntry(follower: Path, leader: Path): Path {
  return through(leader, sharedLength(follower, leader) + 1)
}

export function hasFallingTerms(path: Path): boolean {
  return path.some(({ term }, place) => term < (path[place - 1]?.term ?? 0))
}

/** Whether two paths hold the same entry after they have parted, which Log Matching forbids. */
export function meetAgain(one: Path, other: Path): boolean {
  const shared = sharedLength(one, other)
  const isInBoth = (end: Position) => end.index > shared && holds(one, end) && holds(other, end)
  return one.some(isInBoth) || other.some(isInBoth)
}
