import { useCallback, useSyncExternalStore } from 'react'
import { useShallow } from 'zustand/shallow'

/** Its state is a new object after every change that a selector can see. */
export interface ReadableStore<S> {
  readonly getState: () => S
  readonly subscribe: (listener: () => void) => () => void
}

/**
 * Reads a store at most once per frame, and once in each period of `restMs` milliseconds. The result keeps its identity
 * while it is shallowly equal, so a component renders only if something it shows has changed.
 */
export function useFrameStore<S, T>(
  store: ReadableStore<S>,
  selector: (state: S) => T,
  restMs = 0,
): T {
  const select = useShallow(selector)
  const read = cachedReader(store, select)
  const subscribe = useCallback(
    (listener: () => void) => onFrame(store, restMs, listener),
    [store, restMs],
  )
  return useSyncExternalStore(subscribe, read, read)
}

/** React asks again after each render whether the store has changed. For the same state, the selector need not run. */
function cachedReader<S, T>(store: ReadableStore<S>, select: (state: S) => T): () => T {
  let last: { readonly state: S; readonly value: T } | null = null
  return () => {
    const state = store.getState()
    if (last === null || last.state !== state) last = { state, value: select(state) }
    return last.value
  }
}

interface Frames {
  readonly listeners: Set<() => void>
  readonly stop: () => void
}

const framesOf = new WeakMap<object, Map<number, Frames>>()

/** Follows a store without rendering. All subscribers share one animation frame. */
function onFrame<S>(store: ReadableStore<S>, restMs: number, listener: () => void): () => void {
  const byRest = framesOf.get(store) ?? new Map<number, Frames>()
  framesOf.set(store, byRest)
  const frames = byRest.get(restMs) ?? startFrames(store, restMs)
  byRest.set(restMs, frames)
  frames.listeners.add(listener)
  return () => {
    frames.listeners.delete(listener)
    if (frames.listeners.size > 0) return
    frames.stop()
    byRest.delete(restMs)
  }
}

function startFrames<S>(store: ReadableStore<S>, restMs: number): Frames {
  const listeners = new Set<() => void>()
  let isPending = false
  let nextAt = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const tell = () => {
    isPending = false
    // A multiple of the rest, so that other rates and the stage share the frame.
    if (restMs > 0) nextAt = (Math.floor((performance.now() + 1) / restMs) + 1) * restMs
    for (const listener of listeners) listener()
  }
  const ask = () => inNextFrame(tell)
  const stopListening = store.subscribe(() => {
    if (isPending) return
    isPending = true
    const wait = nextAt - performance.now()
    if (wait > 0) timer = setTimeout(ask, wait)
    else ask()
  })
  const stop = () => {
    stopListening()
    clearTimeout(timer)
    leaveNextFrame(tell)
  }
  return { listeners, stop }
}

const due = new Set<() => void>()
let frame = 0

/** React renders after each callback of a frame, and the page is measured after each render. So all stores share one callback. */
function inNextFrame(task: () => void): void {
  if (due.size === 0) frame = requestAnimationFrame(runDue)
  due.add(task)
}

function leaveNextFrame(task: () => void): void {
  if (due.delete(task) && due.size === 0) cancelAnimationFrame(frame)
}

function runDue(): void {
  const tasks = [...due]
  due.clear()
  for (const task of tasks) task()
}
