import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { newWorld } from '../../../core/world/new-world'
import type { RunHeader, WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import type { Audit } from '../cluster'
import { createCausalMerge, type CausalMerge } from './causal-merge'
import { createTape, type Spill, type Tape } from './tape'

/** The data that the page receives once a frame. */
export type Batch =
  /**
   * The records as JSON, because text crosses to another thread several times as fast as objects.
   */
  | { readonly type: 'records'; readonly text: string; readonly audit: Audit }
  /** The page fell behind. It continues from this world. */
  | { readonly type: 'checkpoint'; readonly world: World; readonly audit: Audit }

export interface Recorder {
  /** Adds a source's records, and merges those that are ready. */
  add(source: string, records: readonly WorldRecord[]): void
  readonly merge: CausalMerge
  /** Folds at most `most` records; false when none is left. */
  fold(most: number): boolean
  /**
   * What the page has not received yet, which may be an audit without records; null if there is
   * nothing. While time is paused, records are checked first, so a step arrives with its verdict.
   */
  takeBatch(): Batch | null
  audit(): Audit
  /** All records of the run. */
  readonly tape: Tape
  /**
   * Reports a divergence if a record still waits for the same missing one as at the last call: that
   * one is lost.
   */
  checkBlocked(): void
}

/**
 * How many records the page may be behind before it gets a checkpoint instead; also the most in one
 * batch.
 */
const maxBehind = 20_000
/** The most bytes in a batch, unless a single record is larger. */
const maxBatchBytes = 4 * 1024 * 1024

/**
 * Merges the reports of all hosts into one causal order, numbers them, and folds them with the same
 * `step` that ran in the workers. Compares hashes and checks invariants on the way. Its memory is
 * bounded: old records are spilled, and a page that falls behind gets a checkpoint.
 */
export function createRecorder(header: RunHeader, spill: Spill | null): Recorder {
  const fold = createCheckedFold(newWorld(header))
  const merge = createCausalMerge(fold.world())
  const base = fold.world().count
  const tape = createTape(base, spill)
  /** The last event folded, and the last event that the page has received or skipped. */
  let folded = base
  let given = base
  /** The number of problems that the page has been told about. */
  let told = 0
  let isPaused = false
  const { gap, checkBlocked } = createGapDetector(merge.blocked)
  const divergence = () => fold.divergence() ?? gap()

  function audit(): Audit {
    const kept = tape.last() - tape.firstKept() + 1
    return {
      hashesCompared: fold.hashesCompared(),
      divergence: divergence(),
      violations: fold.violations(),
      records: tape.last(),
      keptRecords: kept,
      spilledRecords: tape.last() - base - kept,
      earliest: tape.earliest(),
    }
  }

  function foldNext(most: number): boolean {
    const until = Math.min(tape.last(), folded + most)
    for (; folded < until; folded++) {
      const record = tape.at(folded + 1)
      if (record !== undefined) fold.add(record)
    }
    tape.trim(folded)
    return folded < tape.last()
  }

  return {
    add(source, records) {
      merge.add(source, records)
      for (const record of merge.take()) {
        tape.push(record)
        if (record.type === 'speed') isPaused = record.perMille === 0
      }
    },
    merge,
    fold: foldNext,
    takeBatch() {
      if (isPaused) foldNext(Infinity)
      // A problem may be found after the page has received the last record for a long time, so it
      // is sent by itself.
      const problems = fold.violations().length + (divergence() === null ? 0 : 1)
      const isNews = problems > told
      told = problems
      // If this fold is slower than the page, a checkpoint would only set the page back.
      if (folded - given > maxBehind || given + 1 < tape.firstKept()) {
        given = folded
        return { type: 'checkpoint', world: fold.world(), audit: audit() }
      }
      const records = tape.slice(given + 1, given + maxBehind, maxBatchBytes)
      if (records.length === 0 && !isNews) return null
      given += records.length
      return { type: 'records', text: JSON.stringify(records), audit: audit() }
    },
    audit,
    tape,
    checkBlocked,
  }
}

function createGapDetector(findBlocked: () => WorldRecord | null) {
  let lastBlocked: WorldRecord | null = null
  let gap: string | null = null
  return {
    /** The first gap that was found, as a sentence. */
    gap: () => gap,
    checkBlocked() {
      const blocked = findBlocked()
      if (blocked !== null && blocked === lastBlocked)
        gap ??= `the recording has a gap: ${describe(blocked)} waits for a cause that never came`
      lastBlocked = blocked
    },
  }
}

function describe(record: WorldRecord): string {
  if ('server' in record) return `a ${record.type} of ${record.server}`
  return 'client' in record ? `a ${record.type} of ${record.client}` : `a ${record.type}`
}
