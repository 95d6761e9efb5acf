import { realNow, type ClockMapping } from './clock-world'

/** How far another thread's `realNow()` is ahead of this thread's. */
export interface ClockOffset {
  /** Compares the two clocks. Resolves with true if the offset had to be corrected. */
  measure(): Promise<boolean>
  /** The same mapping on the other thread's scale. */
  translate(mapping: ClockMapping): ClockMapping
}

/** Firefox and WebKit round each of the two clocks to a millisecond. */
const resolutionMs = 2
/** A round trip this short is enough to confirm the offset. */
const quickRoundTripMs = 20
const maxSamples = 4

/**
 * Threads usually agree on the time. They don't after a laptop's sleep, which a new thread counts and the older ones
 * don't, nor under a test's fake clock, which only the page has.
 *
 * The other thread reads its clock between our question and its answer, so each round trip gives two bounds for the
 * offset. The offset only moves if it is outside them: a slow answer never makes it worse.
 */
export function createClockOffset(readRemote: () => Promise<number>): ClockOffset {
  let offsetMs = 0
  return {
    async measure() {
      let isCorrected = false
      for (let sample = 0; sample < maxSamples; sample++) {
        const sentAt = realNow()
        const remote = await readRemote()
        const [min, max] = [remote - realNow(), remote - sentAt]
        const bounded = Math.min(Math.max(offsetMs, min), max)
        isCorrected ||= Math.abs(bounded - offsetMs) > resolutionMs
        if (isCorrected) offsetMs = bounded
        else if (max - min <= quickRoundTripMs) break
      }
      return isCorrected
    },
    translate: (mapping) => ({ ...mapping, realMs: mapping.realMs + offsetMs }),
  }
}
