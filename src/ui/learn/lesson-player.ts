import { createStore, type StoreApi } from 'zustand/vanilla'

import { createTaskQueue, type TaskQueue } from '../../cluster/task-queue'
import type { Debugger } from '../../debug/debugger'
import type { Answer, Lesson, Question } from '../../scenario/lesson/lesson'
import { ending } from '../../store/route'
import type { Stores } from '../parts/stores'
import { problemText } from '../parts/use-request'
import { isRewind, startLessonRun, type LessonRun, type Pacer } from './lesson-run'
import { rest, restBefore, restMs } from './pace'
import type { PositionStore } from './position'
import { rehearse } from './rehearsal'

/** What is on the screen. It follows the position. */
export interface Playback {
  /** The step that `text` belongs to, counted from 0. */
  readonly index: number
  readonly text: string
  /** loading: the servers catch up with the step, unseen. */
  readonly phase: 'loading' | 'rewinding' | 'moving' | 'ready'
  /** A rehearsed picture that is shown while the servers are elsewhere. */
  readonly still: Stores | null
  /** The answer whose reason is shown. */
  readonly chosen: Answer | null
  readonly problem: string | null
}

/** Makes sentences and servers follow a position in a lesson. The position may change at any time. */
export class LessonPlayer {
  readonly lesson: Lesson
  readonly position: PositionStore
  readonly playback: StoreApi<Playback> = createStore<Playback>(() => nothingShown)
  private readonly rehearsed: ReturnType<typeof rehearse>
  /** Null while the player is not attached. */
  private live: { readonly cluster: Debugger; readonly run: LessonRun } | null = null
  /** Identifies the latest call of `show`. Aborting it skips the rests. */
  private latest = new AbortController()

  constructor(lesson: Lesson, position: PositionStore) {
    this.lesson = lesson
    this.position = position
    this.rehearsed = rehearse(lesson)
  }

  /** Plays on a cluster from now on. Returns a function that stops it. */
  attach(cluster: Debugger): () => void {
    const run = startLessonRun(this.lesson, cluster)
    this.live = { cluster, run }
    let index = this.index()
    const unsubscribe = this.position.subscribe(() => {
      if (index === this.index()) return
      index = this.index()
      this.restart()
    })
    void this.show()
    return () => {
      unsubscribe()
      run.close()
      this.live = null
      this.supersede()
    }
  }

  /** Goes to a step, counted from 1. */
  goTo(step: number): void {
    if (step >= 1 && step <= this.lesson.steps.length) this.position.setState({ step })
  }

  /** Goes on. A question is not passed unseen: the motion before it is finished instead. Returns false at the last step. */
  next(): boolean {
    const index = this.index()
    const playback = this.playback.getState()
    if (playback.problem !== null) this.restart()
    else if (isMoving(playback) && this.openQuestion() !== null) void this.show()
    else if (index === this.lesson.steps.length - 1) return false
    else this.goTo(index + 2)
    return true
  }

  previous(): void {
    this.goTo(this.index() + (this.position.getState().step === ending ? 1 : 0))
  }

  answer(chosen: Answer): void {
    const step = this.playback.getState().index + 1
    const { solved } = this.position.getState()
    this.playback.setState({ chosen })
    if (chosen.isRight && !solved.includes(step))
      this.position.setState({ solved: [...solved, step] })
  }

  /** Shows the right answer without counting it. Returns false if no open question is on the screen. */
  reveal(): boolean {
    const chosen = this.openQuestion()?.answers.find(({ isRight }) => isRight)
    if (chosen === undefined || isMoving(this.playback.getState())) return false
    this.playback.setState({ chosen })
    return true
  }

  /** The question of the step that is shown, until its right answer is known. */
  openQuestion(): Question | null {
    const { index, chosen } = this.playback.getState()
    const isSolved = chosen?.isRight === true || this.position.getState().solved.includes(index + 1)
    return isSolved ? null : (this.lesson.steps[index]?.question ?? null)
  }

  /** Shows the step anew, without the learner's moves. */
  restart(): void {
    this.position.setState({ moves: [] })
    void this.show()
  }

  /** The picture that a puzzle begins with; null before it was shown. */
  firstPicture(): ReturnType<LessonRun['picture']> {
    return this.live?.run.picture(0) ?? null
  }

  private index(): number {
    return Math.min(this.position.getState().step, this.lesson.steps.length) - 1
  }

  private supersede(): AbortSignal {
    this.latest.abort()
    this.latest = new AbortController()
    return this.latest.signal
  }

  /** Shows the sentences of the position at once, then brings the servers there. */
  private async show(): Promise<void> {
    const signal = this.supersede()
    const index = this.index()
    const set = (change: Partial<Playback>) => {
      if (!signal.aborted) this.playback.setState(change)
    }
    try {
      const start = await this.startOf(index)
      set(start)
      if (this.live === null) return
      const { cluster, run } = this.live
      const rewound = rest(start.phase === 'rewinding' ? restMs.rewind : 0, signal)
      let requests = 0
      const pacer: Pacer = {
        async begin() {
          await rewound
          set({ phase: 'moving', still: null })
          await rest(restMs.sentence, signal)
        },
        before: (request) => restBefore(request, requests++, signal),
      }
      await lessonQueue(cluster).run(async () => {
        // The page's cluster may still be opening.
        if (run.picture(0) === null) await cluster.caughtUp()
        if (signal.aborted) return
        const text = await run.show(index, isMoving(start) ? pacer : undefined)
        for (const move of this.position.getState().moves)
          if (!signal.aborted) await cluster.request(move)
        set({ text, phase: 'ready', still: null })
      })
    } catch (error) {
      set({ index, phase: 'ready', problem: problemText(error) })
    }
  }

  /** What is shown of a step before the servers move. Only the step after the shown one has a motion. */
  private async startOf(index: number): Promise<Playback> {
    const { text, stores } = await this.rehearsed(index)
    const before = this.playback.getState()
    const isSolved = this.position.getState().solved.includes(index + 1)
    const { answers = [] } = this.lesson.steps[index]?.question ?? {}
    const chosen = answers.find(({ isRight }) => isRight && isSolved) ?? null
    const start = { index, text, chosen, problem: null }
    const isReady = before.phase === 'ready'
    if (before.text === '' || index !== before.index + 1) {
      const isRecorded = isReady && this.live?.run.picture(index) != null
      return { ...start, phase: 'loading', still: isRecorded ? null : stores }
    }
    const { stores: still } = await this.rehearsed(index - 1)
    return isRewind(this.lesson, index)
      ? { ...start, phase: 'rewinding', still }
      : { ...start, phase: 'moving', still: isReady ? null : still }
  }
}

const nothingShown: Playback = {
  index: 0,
  text: '',
  phase: 'loading',
  still: null,
  chosen: null,
  problem: null,
}

export function isMoving({ phase }: Pick<Playback, 'phase'>): boolean {
  return phase === 'moving' || phase === 'rewinding'
}

const queues = new WeakMap<Debugger, TaskQueue>()

/** Lessons use a cluster one after the other: one that was closed may still be loading its servers. */
export function lessonQueue(cluster: Debugger): TaskQueue {
  const queue = queues.get(cluster) ?? createTaskQueue()
  queues.set(cluster, queue)
  return queue
}
