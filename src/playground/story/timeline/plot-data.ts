import type { List } from '../../../core/lib/persistent-list'
import type { Plot } from '../plot/plot'

/** The plot of a run, as it was after each event that changed it. A branch continues from the version at its event. */
export type PlotVersions = List<PlotVersion>

export interface PlotVersion {
  readonly event: number
  readonly plot: Plot
  /** Keeps the list from hashing the plot. */
  readonly digest: 0
}
