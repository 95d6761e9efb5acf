import { createStore } from 'zustand/vanilla'

import type { Request } from '../world/request'

/** Where the learner is in a lesson, and what they have done in it. */
export interface LessonPosition {
  /** Counted from 1, or `ending`. */
  readonly step: number
  /** The steps whose question was answered correctly. */
  readonly solved: readonly number[]
  /** The requests that repeat the learner's moves in a puzzle. */
  readonly moves: readonly Request[]
}

interface LessonState extends LessonPosition {
  /** The lesson's name in addresses, such as `figure-8`, or the link that contains it. Null on the list of lessons. */
  readonly name: string | null
  /** Whether the lesson editor is open. */
  readonly isEditing: boolean
}

/** The step of the closing slide, which follows the last sentence. */
export const ending = Infinity

export const firstPosition: LessonPosition = { step: 1, solved: [], moves: [] }

/** The only owner of the open lesson's step. Keys and buttons write it; the player and the address follow it. */
export const lessonStore = createStore<LessonState>(() => ({
  ...firstPosition,
  name: null,
  isEditing: false,
}))

/** Opens a lesson, or the list of lessons. */
export function openLesson(name: string | null, step = 1): void {
  lessonStore.setState({ ...firstPosition, name, step, isEditing: false })
}

/** A player's view of the step. The editor's preview has a store of its own. */
export interface PositionStore {
  readonly getState: () => LessonPosition
  readonly setState: (change: Partial<LessonPosition>) => void
  readonly subscribe: (listener: () => void) => () => void
}

/**
 * The position in one lesson. It stands still once another lesson is open, because the old lesson's player lives until
 * the next render and must not act on the new one's step.
 */
export function positionIn(name: string): PositionStore {
  let last = firstPosition
  const isOpen = () => lessonStore.getState().name === name
  return {
    getState: () => (isOpen() ? (last = lessonStore.getState()) : last),
    setState: (change) => void (isOpen() && lessonStore.setState(change)),
    subscribe: lessonStore.subscribe,
  }
}

/** Whether a lesson is not one of the page's own. */
export function isLinked(name: string): boolean {
  return name.startsWith('#')
}

export function lessonAddress({ name, step }: Pick<LessonState, 'name' | 'step'>): string {
  if (name === null) return '#/learn'
  const label = step === ending ? 'end' : step
  if (isLinked(name)) return `${name}&step=${label}`
  return step === 1 ? `#/learn/${name}` : `#/learn/${name}/${label}`
}
