import { emptyList } from '../../../core/lib/persistent-list'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Answers } from './answers'
import type { PlotVersions } from './plot-data'

/** The code that writes the story of a timeline: its plot and its answers. */
export interface Teller {
  readonly plotFrom: (world: World) => PlotVersions
  readonly plotWithStep: (before: PlotVersions, step: RecordedStep) => PlotVersions
  readonly plotWithJump: (before: PlotVersions, world: World, skipped: number) => PlotVersions
  readonly answersFrom: (world: World) => Answers
  readonly answersWithStep: (before: Answers, step: RecordedStep) => Answers
  readonly answersWithJump: (before: Answers, world: World) => Answers
  readonly answersUntil: (answers: Answers, event: number) => Answers
}

let teller: Teller | null = null
const waiting = new Set<() => void>()

/**
 * The first page and lessons show no story, so they start without the teller, and this is null. A timeline that begins
 * meanwhile has no story, which `debug/branches/late-story.ts` makes up for.
 */
export function loadedTeller(): Teller | null {
  return teller
}

/** `plot-versions.ts` calls this as it loads. All code that reads a story imports that file, so none runs earlier. */
export function provideTeller(loaded: Teller): void {
  teller = loaded
  for (const listener of waiting) listener()
  waiting.clear()
}

/** Calls the listener as soon as the teller is provided. */
export function onTeller(listener: () => void): void {
  waiting.add(listener)
}

/** For a timeline that has no story. They stay empty. */
export const noPlot: PlotVersions = emptyList()
export const noAnswers: Answers = { windows: [], wrong: [], checkedUntil: 0 }
