import type { Debugger } from './debugger'

/** Whether the live branch's time runs, or will run once the user is back from the past. */
export function isPlayingInPresent(cluster: Debugger): boolean {
  const { isPausedByMove, pausedAt } = cluster.state()
  return cluster.isPlaying() || (isPausedByMove && pausedAt === null)
}

/** Lets the live branch's time run: at once, or when the user is back from the past. */
export async function playInPresent(cluster: Debugger): Promise<void> {
  if (cluster.state().moment === null) await cluster.requestLive({ type: 'play' })
  else cluster.markPausedByMove()
}
