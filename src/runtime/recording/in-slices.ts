import { yieldToBrowser } from '../adapters/yield-to-browser'

export type OnProgress = (done: number) => void

/**
 * Runs a long task in slices of some milliseconds, so that the page stays responsive. Reports its
 * progress now and then, from 0 to 1.
 */
export async function inSlices<T>(
  work: Generator<number, T>,
  onProgress: OnProgress = () => {},
): Promise<T> {
  let began = performance.now()
  for (;;) {
    const next = work.next()
    if (next.done === true) return next.value
    if (performance.now() - began < sliceMs) continue
    onProgress(next.value)
    await yieldToBrowser()
    began = performance.now()
  }
}

const sliceMs = 12
