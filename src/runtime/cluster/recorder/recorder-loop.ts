import type { Audit } from '../cluster'
import { frameMs, yieldToBrowser } from '../task-queue'
import { createPostBuffer, type PostCounts } from './post-buffer'
import type { Batch, Recorder } from './recorder'

/**
 * Keeps a recorder working on its thread: new records are folded between messages, and callers get
 * their answers as soon as the recorder has them. After `close`, nothing is folded or answered.
 */
export interface RecorderLoop {
  /** Takes a post with records of one source, as JSON. */
  onPost(source: string, post: string): void
  /** Resolves with the next batch for the page, soon after there is one. */
  next(): Promise<Batch>
  /** The number of the last event, once these posts and all that have arrived are recorded. */
  lastEvent(posted: PostCounts): Promise<number>
  /**
   * Resolves when the queued posts of a source whose thread has ended have arrived. Firefox delivers only one message of
   * a port in each turn of the event loop, so this waits for a turn that brings none.
   */
  drain(source: string): Promise<void>
  /** Stops waiting for posts of a source whose thread has ended. */
  endSource(source: string): void
  /**
   * Resolves when all records are folded, and at least `hashes` hashes have been compared in total:
   * a hash may itself wait for a record that has not arrived.
   */
  settle(hashes: number): Promise<Audit>
  /** The last step that a source has reported. */
  lastStepOf(source: string): number
  close(): void
}

/**
 * How long new posts wait before they are read and folded, in milliseconds of real time. The threads
 * that sent them are still busy, and there are fewer cores than threads.
 */
const restMs = 5
/** The number of records folded before this thread handles messages again. */
const foldSlice = 200
/**
 * How often the recorder checks for records that wait for a lost one, in milliseconds of real time.
 */
const watchMs = 5000

export function startRecorderLoop(recorder: Recorder): RecorderLoop {
  let isFolding = false
  let isClosed = false
  /** When the last fold began. */
  let foldedAt = -Infinity
  /** How many callers wait for records that are on their way, so that posts are read at once. */
  let hurried = 0
  const { push, read, countOf, hasReceived, endSource } = createPostBuffer(recorder)
  const { found, answer, forget } = createCallers()
  const watch = setInterval(() => {
    recorder.checkBlocked()
    answer()
  }, watchMs)

  function fold(): void {
    if (isClosed) return
    foldedAt = performance.now()
    read()
    isFolding = recorder.fold(foldSlice)
    if (isFolding) yieldToBrowser().then(fold).catch(reportError)
    answer()
  }

  return {
    onPost(source, post) {
      if (isClosed) return
      push(source, post)
      if (hurried > 0) {
        read()
        answer()
      }
      if (isFolding) return
      isFolding = true
      // Waking up costs more than folding a few more records.
      setTimeout(fold, Math.max(restMs, foldedAt + frameMs - performance.now()))
    },
    next: () => found(() => recorder.takeBatch()),
    async lastEvent(posted) {
      hurried++
      await found(() => hasReceived(posted) || null)
      read()
      const isRecorded = recorder.mark()
      const last = await found(() => (isRecorded() ? recorder.tape.last() : null))
      hurried--
      return last
    },
    drain: (source) => yieldWhileGrowing(() => countOf(source)),
    endSource,
    settle: (hashes) =>
      found(() => {
        if (isFolding) return null
        const audit = recorder.audit()
        return audit.hashesCompared >= hashes || audit.divergence !== null ? audit : null
      }),
    lastStepOf(source) {
      read()
      return recorder.lastStepOf(source)
    },
    close() {
      read()
      isClosed = true
      forget()
      clearInterval(watch)
    },
  }
}

async function yieldWhileGrowing(count: () => number): Promise<void> {
  let before: number
  do {
    before = count()
    await yieldToBrowser()
  } while (count() > before)
}

/** Callers whose answers are not there yet. */
interface Callers {
  /** Resolves with the first result of `find` that is not null. */
  found<T>(find: () => T | null): Promise<T>
  /** Answers those whose answers are there now. */
  answer(): void
  forget(): void
}

function createCallers(): Callers {
  /** Each tries to answer one caller, and returns false if the answer is not there yet. */
  let waiting: (() => boolean)[] = []

  function answer(): void {
    waiting = waiting.filter((isAnswered) => !isAnswered())
  }

  return {
    found: (find) =>
      new Promise((resolve) => {
        waiting.push(() => {
          const result = find()
          if (result !== null) resolve(result)
          return result !== null
        })
        answer()
      }),
    answer,
    forget() {
      waiting = []
    },
  }
}
