import { createDice } from '../../lib/dice'

/** A generated question. */
export interface Exercise {
  /** Scenario lines that make the picture. */
  readonly opening: readonly string[]
  readonly situation: string
  readonly question: string
  readonly right: Choice
  readonly wrong: readonly Choice[]
  /** Scenario lines that show the answer. */
  readonly solution: readonly string[]
}

export interface Choice {
  readonly text: string
  readonly why: string
}

/**
 * Makes a question, or returns null if the situation that it drew is of no use. `variant`, from 0 to 3, stays the same
 * over all attempts, so that rare outcomes are asked as often as common ones.
 */
export type ExerciseGenerator = (random: Random, variant: number) => Exercise | null

export interface Random {
  /** From `min` to `max`, both included. */
  integer(min: number, max: number): number
  pick<T>(items: readonly T[]): T
  /** `count` of the items, in their order. */
  sample<T>(items: readonly T[], count: number): readonly T[]
}

export function createRandom(seed: number): Random {
  const { integer } = createDice(seed, '')
  return {
    integer,
    pick(items) {
      const item = items[integer(0, items.length - 1)]
      if (item === undefined) throw new Error('there is nothing to pick from')
      return item
    },
    sample(items, count) {
      const kept = [...items]
      while (kept.length > count) kept.splice(integer(0, kept.length - 1), 1)
      return kept
    },
  }
}

/** `S1, S2 and S3` */
export function listOf(names: readonly string[]): string {
  return names.join(', ').replace(/, (?=[^,]*$)/u, ' and ')
}
