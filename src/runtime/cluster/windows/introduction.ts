import type { ServerId } from '../../../core/raft/index'

/** How a tab introduces itself: as the window of a server, or with null as the page that runs the cluster. */
export interface Introduction {
  readonly cluster: string
  readonly server: ServerId | null
}
