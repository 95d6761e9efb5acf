import type { InFlight } from '../../../core/world/world'

/** How far a message in flight has come, or why it doesn't move. `now` is in microseconds. */
export function progressText({ sentAt, due, isStray, isHeld }: InFlight, now: number): string {
  if (isStray) return 'lost: its receiver has crashed'
  if (isHeld) return 'held until it is released'
  if (now >= due) return 'waiting at its receiver'
  return `${ms(now - sentAt)} of ${ms(due - sentAt)} ms`
}

function ms(micros: number): string {
  return (Math.max(0, micros) / 1000).toFixed(1)
}
