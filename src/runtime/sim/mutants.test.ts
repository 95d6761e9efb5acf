import { describe, expect, it } from 'vitest'

import { newCoverage } from './coverage'
import { findMutant, mutants } from './testing/mutants'
import { runSeed } from './testing/run-seed'

/**
 * Proves that the fuzzer can fail: if one of Raft's rules is off, a seed must violate what the rule protects.
 * With all rules on, the same seed finds nothing.
 */
describe('a rule that is off is found out by a seed', () => {
  it.each(mutants)('$rule', (mutant) => {
    const found = findMutant(mutant, [mutant.seed])
    expect(found, `a seed that breaks ${mutant.breaks.join(' or ')}`).not.toBeNull()
    expect(runSeed(found?.seed ?? 0, newCoverage()).finding).toBeNull()
  })
})
