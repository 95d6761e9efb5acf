import type { Recorded } from '../../core/world/replay'
import { defaultView, type SharedRun } from '../../runtime/recording/shared-run'

/** A single branch as it is shared, with default settings for everything that a user could choose. */
export function handedOn(recorded: Recorded, moment: number, hash = NaN): SharedRun {
  return { ...recorded, ...defaultView, name: null, beside: null, moment, hash }
}
