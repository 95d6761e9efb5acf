import { draw, randomFrom } from './random'

/** Random choices from a seed. They depend only on the seed and on the choices made before. */
export interface Dice {
  fraction(): number
  /** From `min` to `max`, both included. */
  integer(min: number, max: number): number
  chance(percent: number): boolean
  /** Picks an item of a list that is not empty. */
  pick<T>(choices: readonly [T, ...T[]]): T
  /** Picks an item of a list that may be empty. */
  oneOf<T>(choices: readonly T[]): T | undefined
}

/** The dice for one purpose of a run. Dice with different names are independent. */
export function createDice(seed: number, name: string): Dice {
  let state = randomFrom(seed)
  for (const letter of name) state = draw(state ^ (letter.charCodeAt(0) * 0x9e3779b1)).state
  const fraction = () => {
    const drawn = draw(state)
    state = drawn.state
    return drawn.fraction
  }
  const place = (size: number) => Math.floor(fraction() * size)
  return {
    fraction,
    integer: (min, max) => min + place(max - min + 1),
    chance: (percent) => fraction() * 100 < percent,
    pick: (choices) => choices[place(choices.length)] ?? choices[0],
    oneOf: (choices) => choices[place(choices.length)],
  }
}
