import type { Debugger } from './debugger'

/** Whether the live branch's time runs, or will run once the user is back from the past. */
export function isPlayingInPresent(cluster: Debugger): boolean {
  const { isPausedByMove, pausedAt } = cluster.state()
  return cluster.isPlaying() || (isPausedByMove && pausedAt === null)
}

/** Lets the live branch's time run: at once, or when the user is back from that branch's past. */
export async function playInPresent(cluster: Debugger): Promise<void> {
  const { moment, live } = cluster.state()
  if (moment === null) await cluster.requestLive({ type: 'play' })
  else if (moment.branch === live) cluster.markPausedByMove()
}
