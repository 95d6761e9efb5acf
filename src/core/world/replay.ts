import { newWorld } from './new-world'
import type { RunHeader, WorldRecord } from './record'
import { pausedIfForked, recordedStep, type RecordedStep } from './recorded-step'
import type { World } from './world'

/** The recording of a branch from its first input on. */
export interface Recorded {
  readonly header: RunHeader
  /** They may include hashes. */
  readonly records: readonly WorldRecord[]
  /** The events after which time was paused although no record says so, because a fork began there. */
  readonly stood: readonly number[]
}

export interface ReplayedStep extends RecordedStep {
  /** The world that the record was applied to. */
  readonly before: World
}

/** Folds a recording, one event at a time. */
export function replay(run: Recorded): Generator<ReplayedStep, void> {
  return replayFrom(newWorld(run.header), run)
}

/** The same for the records that follow a world. */
export function* replayFrom(
  first: World,
  { records, stood }: Omit<Recorded, 'header'>,
): Generator<ReplayedStep, void> {
  let world = first
  for (const record of records) {
    const before = pausedIfForked(world, stood)
    const step = recordedStep(before, record)
    world = step.applied.world
    yield { ...step, before }
  }
}
