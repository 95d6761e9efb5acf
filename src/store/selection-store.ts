import { createStore } from 'zustand/vanilla'
import type { StoreApi } from 'zustand/vanilla'

import type { StageView, Selection } from '../debug/recording/shared-run'

export type { Selection } from '../debug/recording/shared-run'

/** A phone shows one panel at a time; on a desktop the left column has tabs. */
export type PhoneTab = 'control' | 'logs' | 'events' | 'inspect'
/** What the page is for now: lessons, everything that can be done to a cluster, or one event after the other. */
export type Mode = 'learn' | 'sandbox' | 'debug'
/** The debugger tab in the left panel. */
export type DebugTab = 'next' | 'branches' | 'scenario'
export type Theme = 'auto' | 'light' | 'dark'
/** What a screen reader announces while the cluster runs. */
export type Speech = 'off' | 'milestones' | 'all'

/** A place on the stage as a part of its width and height, so that it fits every size of it. */
export interface Spot {
  readonly x: number
  readonly y: number
}

export interface ViewState {
  readonly selection: Selection | null
  readonly mode: Mode
  readonly debugTab: DebugTab
  /** The address of the foreign trace that is shown instead of the cluster, or null. */
  readonly trace: string | null
  readonly stage: StageView
  /** The branches that are compared; null: the one that is shown and the nearest one. */
  readonly compared: { readonly a: string; readonly b: string } | null
  /** The servers that the user has moved. All others are on the ring. */
  readonly moved: Readonly<Record<string, Spot>>
  /** The titles of the sandbox's sections that are open. */
  readonly unfolded: readonly string[]
  readonly phoneTab: PhoneTab
  /** Whether the page is a slide for a lecture hall. */
  readonly isPresenting: boolean
  readonly theme: Theme
  /** Whether single-key shortcuts are on. */
  readonly hasKeys: boolean
  readonly speech: Speech
  /** Whether the visitor has left the first-run page. */
  readonly hasStarted: boolean
  /** Whether the introduction explains what follows the visitor's first crash. */
  readonly isTouring: boolean
  /** The names of the lessons that were finished. */
  readonly lessonsDone: readonly string[]
}

export type ViewStore = StoreApi<ViewState>

export function createViewStore(initial: Partial<ViewState>): ViewStore {
  return createStore<ViewState>(() => ({
    selection: null,
    mode: 'sandbox',
    debugTab: 'next',
    trace: null,
    stage: 'ring',
    compared: null,
    moved: {},
    unfolded: [],
    phoneTab: 'control',
    isPresenting: false,
    theme: 'auto',
    hasKeys: true,
    speech: 'milestones',
    hasStarted: false,
    isTouring: false,
    lessonsDone: [],
    ...initial,
  }))
}

export function select(store: ViewStore, selection: Selection | null): void {
  store.setState({ selection })
}

/** Selects an event and opens its panel, which on a phone is in a tab of its own. */
export function lookAtEvent(store: ViewStore, event: number): void {
  store.setState({ selection: { type: 'event', event }, phoneTab: 'inspect' })
}
