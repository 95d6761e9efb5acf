import type { Audit } from '../cluster'
import { yieldToBrowser } from '../../adapters/yield-to-browser'
import { frameMs } from '../task-queue'
import type { Batch, Recorder } from './recorder'

/**
 * How many posts each source has sent. Browsers keep no order between ports: in WebKit, a question to the recorder often
 * overtakes a report that was posted before it.
 */
export type PostCounts = readonly (readonly [source: string, posts: number])[]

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

/**
 * Keeps a recorder working on its thread: new records are folded between messages, and callers get
 * their answers as soon as the recorder has them. After `close`, nothing is folded or answered.
 */
export class RecorderLoop {
  readonly #recorder: Recorder
  readonly #watch: ReturnType<typeof setInterval>
  readonly #unread: { readonly source: string; readonly post: string }[] = []
  /** How many posts of each source have arrived. */
  readonly #received = new Map<string, number>()
  /** Each tries to answer one caller, and returns false if the answer is not there yet. */
  #callers: (() => boolean)[] = []
  /** How many callers wait for records that are on their way, so that posts are read at once. */
  #hurried = 0
  /** When the last fold began. */
  #foldedAt = -Infinity
  #isFolding = false
  #isClosed = false

  constructor(recorder: Recorder) {
    this.#recorder = recorder
    this.#watch = setInterval(() => {
      recorder.checkBlocked()
      this.#answer()
    }, watchMs)
  }

  /** Takes a post with records of one source, as JSON. */
  onPost(source: string, post: string): void {
    if (this.#isClosed) return
    this.#unread.push({ source, post })
    this.#received.set(source, this.#countOf(source) + 1)
    if (this.#hurried > 0) {
      this.#read()
      this.#answer()
    }
    if (this.#isFolding) return
    this.#isFolding = true
    // Waking up costs more than folding a few more records.
    setTimeout(() => this.#fold(), Math.max(restMs, this.#foldedAt + frameMs - performance.now()))
  }

  /** Resolves with the next batch for the page, soon after there is one. */
  next(): Promise<Batch> {
    return this.#found(() => this.#recorder.takeBatch())
  }

  /** The number of the last event, once these posts and all that have arrived are recorded. */
  async lastEvent(posted: PostCounts): Promise<number> {
    this.#hurried++
    const hasReceived = () => posted.every(([source, posts]) => this.#countOf(source) >= posts)
    await this.#found(() => hasReceived() || null)
    this.#read()
    const isRecorded = this.#recorder.merge.mark()
    const last = await this.#found(() => (isRecorded() ? this.#recorder.tape.last() : null))
    this.#hurried--
    return last
  }

  /**
   * Resolves when the queued posts of a source whose thread has ended have arrived. Firefox delivers only one message of
   * a port in each turn of the event loop, so this waits for a turn that brings none.
   */
  async drain(source: string): Promise<void> {
    let before: number
    do {
      before = this.#countOf(source)
      await yieldToBrowser()
    } while (this.#countOf(source) > before)
  }

  /** Stops waiting for posts of a source whose thread has ended. Returns the last step that it has reported. */
  endSource(source: string): number {
    this.#received.set(source, Infinity)
    this.#read()
    return this.#recorder.merge.lastStepOf(source)
  }

  /**
   * Resolves when all records are folded, and at least `hashes` hashes have been compared in total:
   * a hash may itself wait for a record that has not arrived.
   */
  settle(hashes: number): Promise<Audit> {
    return this.#found(() => {
      if (this.#isFolding) return null
      const audit = this.#recorder.audit()
      return audit.hashesCompared >= hashes || audit.divergence !== null ? audit : null
    })
  }

  /** Ends the run, and spills its records. */
  close(): void {
    this.#read()
    this.#isClosed = true
    this.#callers = []
    clearInterval(this.#watch)
    this.#recorder.tape.flush()
  }

  #countOf(source: string): number {
    return this.#received.get(source) ?? 0
  }

  #read(): void {
    for (const { source, post } of this.#unread.splice(0))
      this.#recorder.add(source, JSON.parse(post))
  }

  #fold(): void {
    if (this.#isClosed) return
    this.#foldedAt = performance.now()
    this.#read()
    this.#isFolding = this.#recorder.fold(foldSlice)
    if (this.#isFolding) yieldToBrowser().then(this.#fold.bind(this)).catch(reportError)
    this.#answer()
  }

  /** Resolves with the first result of `find` that is not null. */
  #found<T>(find: () => T | null): Promise<T> {
    return new Promise((resolve) => {
      this.#callers.push(() => {
        const result = find()
        if (result !== null) resolve(result)
        return result !== null
      })
      this.#answer()
    })
  }

  #answer(): void {
    this.#callers = this.#callers.filter((isAnswered) => !isAnswered())
  }
}
