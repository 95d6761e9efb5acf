import { createDice } from '../../core/lib/dice'

/** A generated question, as scenario lines. It can be asked in at least one of the two forms. */
export interface Exercise {
  /** The lines that make the picture. */
  readonly opening: readonly string[]
  /** Its words decide the order of the answers, and so the letters on a printed key. */
  readonly situation: string
  /** Takes its place in the built form, whose answers are in the order of their numbers. */
  readonly pickSituation?: string
  /** The form in which one answer is chosen. */
  readonly ask?: readonly string[]
  /** The form in which the answer is built. */
  readonly pick?: readonly string[] | undefined
  /** The steps that show the answer. Their number doesn't depend on it. */
  readonly solution: readonly string[]
}

export interface Choice {
  /** A text, or a log as the terms of its entries. */
  readonly text: string | readonly number[]
  readonly why: string
}

export function askLines(
  question: string,
  right: Choice,
  wrong: readonly Choice[],
): readonly string[] {
  const words = ({ text, why }: Choice) =>
    `${typeof text === 'string' ? `"${text}"` : `log=${text.join(',')}`} "${why}"`
  return [
    `ask "${question}"`,
    `right ${words(right)}`,
    ...wrong.map((each) => `wrong ${words(each)}`),
  ]
}

/** Something that the learner can mark. */
interface Mark {
  /** As the language writes it: `S1`, `S1.log[2]`, or a text in quotation marks. */
  readonly answer: string
  readonly isRight: boolean
  readonly why: string
}

/** Undefined if marking everything, or nothing, would be right. */
export function pickLines(question: string, marks: readonly Mark[]): readonly string[] | undefined {
  if (new Set(marks.map(({ isRight }) => isRight)).size < 2) return undefined
  return [
    `pick "${question}"`,
    ...marks.map(({ answer, isRight, why }) => `${isRight ? 'right' : 'wrong'} ${answer} "${why}"`),
  ]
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
