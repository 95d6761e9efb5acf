import type { Recorded } from '../../core/world/replay'
import type { SharedRun } from '../../runtime/recording/shared-run'

/** A single branch as it is shared, with default settings for everything that a user could choose. */
export function handedOn(recorded: Recorded, moment: number, hash = NaN): SharedRun {
  const view = {
    name: null,
    beside: null,
    selection: null,
    stage: 'ring',
    breakpoints: [],
  } as const
  return { ...recorded, ...view, moment, hash }
}
