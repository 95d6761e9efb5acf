import { digest } from '../lib/digest'
import { apply } from './apply'
import type { WorldRecord } from './record'
import type { World } from './world'

/**
 * Folds a run again from its recording, and runs every step again. A sentence if that doesn't end in the same
 * world, or null. `first` is the world before the records.
 */
export function whyNotRefolded(
  first: World,
  records: readonly WorldRecord[],
  world: World,
): string | null {
  const folded = refold(first, records)
  if (folded === digest(world)) return null
  return typeof folded === 'string' ? folded : 'The recording comes to another world.'
}

/**
 * Returns the digest of the last world, or a sentence if the fold differs from the run. The records go through
 * JSON first, to prove that they are complete.
 */
export function refold(first: World, records: readonly WorldRecord[]): number | string {
  let world = first
  for (let from = 0; from < records.length; from += recordsPerText) {
    for (const record of copy(records.slice(from, from + recordsPerText))) {
      const applied = apply(world, record)
      world = applied.world
      if (applied.divergence !== null) return applied.divergence
    }
  }
  return digest(world)
}

/** Encoding each record on its own would take a third longer. */
const recordsPerText = 64

function copy<T>(value: T): T {
  const read: T = JSON.parse(JSON.stringify(value))
  return read
}
