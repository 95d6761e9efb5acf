/** What people are told is broken. Programs and scenarios read `invariant`, which may cover more than its name says. */
export function shownName(violation: {
  readonly invariant: string
  readonly shownAs?: string
}): string {
  return violation.shownAs ?? violation.invariant
}
