import type { Request } from '../../world/request'
import { runOutTimer } from '../stage/timer-run-out'

/** How long the picture rests, in milliseconds. */
export const restMs = {
  /** With a new sentence, before its motion. */
  sentence: 900,
  /** On the ending that a rewind takes back. */
  rewind: 1400,
  /** Between two messages of a puzzle. */
  delivery: 160,
} as const

/** Waits until the time is over or the signal aborts. Doesn't wait if the user prefers less motion. */
export async function rest(ms: number, signal?: AbortSignal): Promise<void> {
  if (isHurried(signal)) return
  await new Promise((resolve) => {
    setTimeout(resolve, ms)
    signal?.addEventListener('abort', resolve, { once: true })
  })
}

/** Waits before the `nth` request of a motion. The rests get shorter, so that a long step doesn't take too long. */
export async function restBefore(
  request: Request,
  nth: number,
  signal?: AbortSignal,
): Promise<void> {
  if (nth > 0) await rest(request.type === 'step' ? 16 : Math.max(120, 500 - 20 * nth), signal)
  if (request.type === 'timeout' && request.timer === 'election' && !isHurried(signal))
    await runOutTimer(request.server)
}

function isHurried(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true || matchMedia('(prefers-reduced-motion: reduce)').matches
}
