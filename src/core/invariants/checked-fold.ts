import { apply, type Done } from '../world/apply'
import type { WorldRecord } from '../world/record'
import { pausedIfForked, type RecordedStep } from '../world/recorded-step'
import type { World } from '../world/world'
import { allCheckers } from './all-checkers'
import type { Checker, Violation } from './checker'

/** A broken invariant, and the first event after which it was broken. */
export interface ViolationAt extends Violation {
  readonly event: number
}

/** The world of a run's records so far, and every problem that was found on the way to it. */
export interface CheckedFold {
  world(): World
  /** Folds and checks the next record. */
  add(record: WorldRecord, done?: Done): RecordedStep
  /** Checks the next record, which is folded already. */
  check(step: RecordedStep): void
  /** Each broken invariant once, in order, beginning with those that the first world breaks. */
  violations(): readonly ViolationAt[]
  /** The first place where the fold and the recording disagree; null while they agree. */
  divergence(): string | null
  hashesCompared(): number
}

interface FoldOptions {
  /** See `pausedIfForked`. */
  readonly stood?: readonly number[]
  readonly checkers?: readonly Checker[]
}

/** The one loop in which live, simulated and opened runs are judged. */
export function createCheckedFold(
  first: World,
  { stood = [], checkers = allCheckers(first) }: FoldOptions = {},
): CheckedFold {
  let world = first
  let violations: readonly ViolationAt[] = []
  let divergence: string | null = null
  let hashesCompared = 0

  function report(violation: Violation | null): void {
    if (violation === null) return
    if (violations.some(({ invariant }) => invariant === violation.invariant)) return
    violations = [...violations, { ...violation, event: world.count }]
  }

  function check(step: RecordedStep): void {
    const { record, applied, event } = step
    world = applied.world
    if (record.type === 'hash') hashesCompared++
    if (applied.divergence !== null) divergence ??= `event ${event}: ${applied.divergence}`
    for (const checker of checkers) report(checker(step))
  }

  for (const { initial = null } of checkers) report(initial)
  return {
    world: () => world,
    add(record, done) {
      const applied = apply(pausedIfForked(world, stood), record, done)
      const step = { record, applied, event: applied.world.count }
      check(step)
      return step
    },
    check,
    violations: () => violations,
    divergence: () => divergence,
    hashesCompared: () => hashesCompared,
  }
}
