import { type SharedRun, type BesideBranch, lastOf } from './shared-run'

/** How much of a run could be read, as far as it matters for the moment to show. */
export interface Extents {
  readonly first: number
  readonly last: number
  readonly beside: BesideBranch | null
  /** Set if nothing could be read of the branch beside it. */
  readonly lost: Pick<BesideBranch, 'isShown' | 'parting'> | null
}

/** The last event of the branch that is shown. */
export function lastShown({ last, beside }: Extents): number {
  return beside?.isShown ? lastOf(beside) : last
}

/**
 * The moment at which to open a run. If the run's own moment is not valid, another one is used,
 * whose hash is unknown (NaN).
 */
export function openingMoment(
  extents: Extents,
  moment: unknown,
  hash: number,
): Pick<SharedRun, 'moment' | 'hash'> {
  const { first, last, lost } = extents
  const end = lastShown(extents)
  const isThere = isWithin(moment, first, end)
  // The moment belongs to a branch that could not be read. It is only valid if it is in the part
  // that both share.
  if (lost?.isShown === true && !(isThere && moment <= lost.parting))
    return { moment: Math.min(lost.parting, last), hash: NaN }
  return isThere ? { moment, hash } : { moment: end, hash: NaN }
}

/** Whether a value is a whole number from `first` to `last`. */
export function isWithin(value: unknown, first: number, last: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= first && value <= last
}

/** A hash as links and files write it: eight hexadecimal digits. NaN if it is anything else. */
export function readHash(text: string): number {
  return /^[0-9a-f]{8}$/.test(text) ? Number.parseInt(text, 16) : NaN
}
