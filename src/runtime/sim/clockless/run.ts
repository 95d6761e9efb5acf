import { createCheckedFold } from '../../../core/invariants/checked-fold'
import type { FoldedRecord } from '../../../core/invariants/checker'
import { clientHistoryFrom, foldClients } from '../../../linearizability/client-history'
import { reasonOf } from '../../../core/lib/reason-of'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { checkHistory, checkLocalInvariants, createReadIndexCheck, type Found } from '../oracles'
import { clientOf, createScheduler } from './draw-moves'
import { execute, newExecution, takeControl } from './execution'
import { heal } from './heal'
import type { FuzzMove } from './moves'

export interface Schedule {
  /** These come first. */
  readonly moves?: readonly FuzzMove[]
  /** Further moves are drawn from this seed; without it, none are. */
  readonly seed?: number
  /** How many moves are drawn. */
  readonly length?: number
  /** Sees every record. The messages in flight are not in its worlds. */
  readonly watch?: (folded: FoldedRecord) => void
}

export interface ClocklessRun {
  readonly first: World
  readonly last: World
  readonly moves: readonly FuzzMove[]
  /** The gravest failure, or null. */
  readonly finding: Found | null
  /** If only a look inside the servers shows the failure: after how many moves. Otherwise null. */
  readonly latentAfter: number | null
  readonly steps: number
  /** The input of `recordingOf`. */
  readonly records: readonly WorldRecord[]
}

/**
 * Runs a schedule from any world, checks every step, and then requires that the healed cluster commits. The
 * same arguments give the same run. It uses nothing of Node or the DOM.
 */
export function runClockless(first: World, schedule: Schedule): ClocklessRun {
  const { moves: given = [], seed, length = 400, watch } = schedule
  const moves: FuzzMove[] = []
  const checked = createCheckedFold(first)
  const checkReadIndex = createReadIndexCheck()
  let history = clientHistoryFrom(first, 'leftOut')
  let latent: Found | null = null
  let latentAfter = 0
  const execution = newExecution(first, (folded) => {
    const { record, applied } = folded
    checked.check({ record, applied, event: applied.world.count })
    history = foldClients(history, folded)
    if (latent === null) latentAfter = moves.length
    latent ??= checkLocalInvariants(folded) ?? checkReadIndex(folded)
    watch?.(folded)
  })

  function violation(): Found | null {
    const found = checked.violations()[0]
    return found === undefined ? null : { what: found.invariant, detail: found.detail }
  }

  function play(): Found | null {
    takeControl(execution)
    const draw = seed === undefined ? null : createScheduler(execution, first, seed)
    while (violation() === null && moves.length < given.length + length) {
      const move = given[moves.length] ?? draw?.()
      if (move === undefined) break
      moves.push(move)
      execute(execution, move)
    }
    // A given schedule may be a failure's last form, which is shorter without the healing.
    const unsafe = violation() ?? (draw === null ? checkHistory(history) : null)
    if (unsafe !== null) return unsafe
    const stalled = heal(execution, clientOf(first, 'Healed'))
    return violation() ?? checkHistory(history) ?? stalled
  }

  let finding: Found | null
  try {
    finding = play()
  } catch (error) {
    finding = violation() ?? { what: 'Exception', detail: reasonOf(error) }
  }
  const { world: last, steps, records } = execution
  const isLatent = finding === null && latent !== null
  return {
    first,
    last,
    moves,
    finding: finding ?? latent,
    latentAfter: isLatent ? latentAfter : null,
    steps,
    records,
  }
}
