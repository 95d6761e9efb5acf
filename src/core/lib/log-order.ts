interface LogEnd {
  readonly term: number
  readonly index: number
}

/**
 * Whether a log that ends at `a` is more up to date than one that ends at `b` (§5.4.1). Checkers use this instead of
 * the servers' `isUpToDate`, so that a mistake there can't hide from them.
 */
export function isMoreUpToDate(a: LogEnd, b: LogEnd): boolean {
  return a.term === b.term ? a.index > b.index : a.term > b.term
}
