import type { ClusterState } from '../../playground/store/cluster-store'

/** Whether a request finds time paused. In the past it does, because it starts a branch, which begins paused. */
export function isTimePaused({ world, present }: ClusterState): boolean {
  return present !== null || world?.perMille === 0
}

export function whyNotPaused({ isPaused }: { readonly isPaused: boolean }): string | null {
  return isPaused ? null : 'Pause first.'
}
