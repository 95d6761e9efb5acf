/** Runs asynchronous tasks one after the other, in the order in which they were added. */
export interface TaskQueue {
  /** Runs a task once all earlier ones have settled. */
  run<T>(task: () => Promise<T>): Promise<T>
}

export function createTaskQueue(): TaskQueue {
  let last: Promise<unknown> = Promise.resolve()
  return {
    run(task) {
      const mine = last.then(task, task)
      last = mine.catch(() => undefined)
      return mine
    },
  }
}

/** The time of a frame, in milliseconds: to do more often what only leads to a picture would be wasted. */
export const frameMs = 16

/** Resolves after this many milliseconds of real time. */
export function afterMs(ms: number): Promise<null> {
  return new Promise((resolve) => setTimeout(() => resolve(null), ms))
}

/**
 * Returns a function that loads something when it is first needed. If that fails, as without a network, the next call
 * tries again.
 */
export function loadOnce<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | null = null
  return () =>
    (loading ??= load().catch((error: unknown) => {
      loading = null
      throw error
    }))
}
