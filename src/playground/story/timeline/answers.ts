import { weakMemoize } from '../../../core/lib/memoize'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import {
  extendWindows,
  newWindow,
  operationsOf,
  windowUntil,
  type ClientWindow,
} from '../../../linearizability/client-windows'
import { findWrongAnswers, type WrongAnswer } from '../../../linearizability/wrong-answers'

/** What the clients of a run were told, as far as the linearizability check still needs it. Its size is bounded. */
export interface Answers {
  /** The latest windows, oldest first. If there are none, one begins at the next event. */
  readonly windows: readonly ClientWindow[]
  /** The wrong answers up to the event `checkedUntil`, at which the last closed window ends. */
  readonly wrong: readonly WrongAnswer[]
  readonly checkedUntil: number
}

const limits = {
  /** The open window is checked whenever the story is drawn, so windows are small and a search is short. */
  windowSize: 100,
  searchSteps: 2000,
  /** A branch can continue from any of these windows. */
  windows: 32,
  /** The most wrong answers that are kept: the very first one, and the latest ones. */
  wrong: 100,
}

const none: readonly WrongAnswer[] = []

export function answersFrom(world: World): Answers {
  return { windows: [newWindow(world)], wrong: none, checkedUntil: world.count }
}

/** Adds one event. Returns the same value if the event concerns no client. */
export function answersWithStep(before: Answers, step: RecordedStep): Answers {
  if (before.windows.length === 0) return answersWithJump(before, step.applied.world)
  const windows = extendWindows(before.windows, step, limits.windowSize)
  if (windows === before.windows) return before
  const previous = windows.at(-2)
  if (previous?.until !== step.event) return { ...before, windows }
  const wrong = withWrongIn(before, previous)
  return { windows: windows.slice(-limits.windows), wrong, checkedUntil: step.event }
}

/** Continues at a later world. The events in between may have had any writes, so nothing else is carried over. */
export function answersWithJump(before: Answers, world: World): Answers {
  return { ...answersFrom(world), wrong: wrongAnswersOf(before) }
}

/** The part up to an event. */
export function answersUntil(answers: Answers, event: number): Answers {
  const begun = answers.windows.filter(({ from }) => from <= event)
  const windows = begun.map((part) =>
    part.until !== null && part.until <= event ? part : windowUntil(part, event),
  )
  const checkedUntil =
    windows.findLast(({ until }) => until !== null)?.until ?? windows[0]?.from ?? event
  return {
    windows,
    wrong: answers.wrong.filter((each) => each.event <= checkedUntil),
    checkedUntil,
  }
}

/** The answers that are not linearizable, earliest first. */
export const wrongAnswersOf = weakMemoize((answers: Answers): readonly WrongAnswer[] => {
  // Of two open windows, the earlier one judges all answers, because it knows more.
  const open = answers.windows.find(({ until }) => until === null)
  return open === undefined ? answers.wrong : withWrongIn(answers, open)
})

function withWrongIn({ wrong, checkedUntil }: Answers, part: ClientWindow): readonly WrongAnswer[] {
  const found = findWrongAnswers(operationsOf(part), limits.searchSteps).wrong
  const fresh = found.filter(({ event }) => event > checkedUntil)
  if (fresh.length === 0) return wrong
  const all = [...wrong, ...fresh]
  return all.toSpliced(1, Math.max(0, all.length - limits.wrong))
}
