import type { Configuration } from '../configuration'
import { term } from '../ids'
import type { Entry } from '../log'

/** Entries with these terms. Their commands contain index and term. Complete entries are used as given. */
export function entriesOf(terms: readonly (number | Entry)[], firstAt = 1): readonly Entry[] {
  return terms.map((n, i) =>
    typeof n === 'number' ? { type: 'command', term: term(n), command: `${firstAt + i}@${n}` } : n,
  )
}

/** A configuration entry. */
export const changeTo = (n: number, configuration: Configuration): Entry => ({
  type: 'configuration',
  term: term(n),
  configuration,
})
