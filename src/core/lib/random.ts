/**
 * The state of a seeded random number generator. It is a plain value that can be stored, copied and hashed.
 */
export type RandomState = number

/** A generator for a seed. Equal seeds give equal numbers on every platform. */
export function randomFrom(seed: number): RandomState {
  return seed >>> 0
}

/** Each draw adds this to the state. Times its inverse, it is 1, modulo 2³². */
const increment = 0x6d2b79f5
const inverseIncrement = 0xdc58aa5d

/** The state after so many draws, or before them if the number is negative. */
export function skipDraws(state: RandomState, draws: number): RandomState {
  return (state + Math.imul(draws, increment)) >>> 0
}

/** How many draws lead from one state to another. */
export function drawsBetween(from: RandomState, to: RandomState): number {
  return Math.imul(to - from, inverseIncrement) >>> 0
}

/** Returns a fraction in [0, 1) and the next state (mulberry32). */
export function draw(state: RandomState): {
  readonly fraction: number
  readonly state: RandomState
} {
  const next = (state + increment) >>> 0
  let t = next
  t = Math.imul(t ^ (t >>> 15), t | 1)
  t ^= t + Math.imul(t ^ (t >>> 7), t | 61)
  return { fraction: ((t ^ (t >>> 14)) >>> 0) / 4294967296, state: next }
}

/** Returns an integer from `min` to `max`, both included, and the next state. */
export function drawInteger(
  state: RandomState,
  min: number,
  max: number,
): { readonly integer: number; readonly state: RandomState } {
  const { fraction, state: next } = draw(state)
  return { integer: min + Math.floor(fraction * (max - min + 1)), state: next }
}
