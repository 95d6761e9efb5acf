import { createStore, type StoreApi } from 'zustand/vanilla'

import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { RequestError } from '../../../core/lib/request-error'
import type { Debugger, Point } from '../../../playground/debug/debugger'
import { lessonQueue } from '../../../playground/store/debug-store'
import type { Answer, Lesson, LessonStep, Question } from '../../../course/lesson/lesson'
import { ending } from '../../../route'
import { problemText } from '../../parts/problem-text'
import type { Scene } from '../../picture/scene/scene'
import { pointShown, type LessonRun, type Pacer } from './lesson-run'
import { MotionClock, bannerMs, restBefore, restMs, restWithin } from './pace'
import type { PositionStore } from './position'
import type { Rehearsal, RehearsedStep } from './rehearsal'

/** What is on the screen. It follows the position. */
export interface Playback {
  /** The step that `text` belongs to, counted from 0. */
  readonly index: number
  readonly text: string
  /** loading: the servers catch up with the step, unseen. covered: they rewind or skip, behind `banner`. */
  readonly phase: 'loading' | 'covered' | 'moving' | 'ready'
  readonly banner: string | null
  /** Whether the step has anything to play, and whether that is paused. */
  readonly hasMotion: boolean
  readonly isPaused: boolean
  /** Whether `still` already shows the end of the motion, so that there is nothing to pause. */
  readonly isAhead: boolean
  /** A rehearsed picture that is shown while the servers are elsewhere. */
  readonly still: Scene | null
  /** The world that the servers' changes are marked against. Null while they may be in another step. */
  readonly before: World | null
  /** The world that the step's motion leads to. Null at rest. */
  readonly after: World | null
  /** The answer whose reason is shown. */
  readonly chosen: Answer | null
  readonly problem: string | null
  /** Whether a saved move could not be repeated. */
  readonly hasRefusedMove?: boolean
  /** Whether a puzzle shows other moves than the position's. */
  readonly hasOtherMoves?: boolean
  /** Where a puzzle's moves end. The learner may be looking at another moment. */
  readonly end?: Point
  /** The events between which the latest *Deliver everything* has acted, so that one *Undo* takes it back. */
  readonly deliveredAll?: { readonly from: number; readonly to: number } | null
}

/** What the player reads of a lesson. A run of Figure 2 has no more than this. */
export interface Playable extends Pick<Lesson, 'pace' | 'goal'> {
  readonly steps: readonly Pick<LessonStep, 'question'>[]
}

/** Makes sentences and servers follow a position in a lesson. The position may change at any time. */
export class LessonPlayer<Played extends Playable = Lesson> {
  readonly lesson: Played
  readonly position: PositionStore
  readonly playback: StoreApi<Playback> = createStore<Playback>(() => nothingShown)
  private readonly rehearsed: Rehearsal
  /** Null while the player is not attached. */
  private live: { readonly cluster: Debugger; readonly run: LessonRun } | null = null
  /** The clock of the latest call of `show`. Those of earlier calls are hurried. */
  private clock: MotionClock | null = null
  /** Identifies the learner's turn at the servers. Null while the player moves them. */
  private turn: symbol | null = null
  /** The step whose picture the closing slide has. The learner may finish before the optional steps. */
  private lastStep: number | null = null

  constructor(lesson: Played, position: PositionStore, rehearsed: Rehearsal) {
    this.lesson = lesson
    this.position = position
    this.rehearsed = rehearsed
  }

  /** Plays a run on its cluster from now on. Returns a function that stops it. */
  attach(cluster: Debugger, run: LessonRun): () => void {
    this.live = { cluster, run }
    let index = this.index()
    const unsubscribe = this.position.subscribe(() => {
      if (index === this.index()) return
      index = this.index()
      void this.show()
    })
    void this.show()
    return () => {
      unsubscribe()
      run.close()
      this.live = null
      this.supersede(null)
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
    if (playback.problem !== null) void this.show()
    else if (isMoving(playback) && this.openQuestion() !== null) void this.show()
    else if (index === this.lesson.steps.length - 1) return false
    else this.goTo(index + 2)
    return true
  }

  /** The same, but at the last step it shows the answer first. Returns false if nothing is left. */
  nextOrReveal(): boolean {
    return this.next() || this.reveal()
  }

  /** Goes from the step that is shown to the closing slide. */
  finish(): void {
    this.lastStep = this.index() + 1
    this.position.setState({ step: ending })
  }

  previous(): void {
    this.goTo(this.index() + (this.position.getState().step === ending ? 1 : 0))
  }

  /** Does nothing unless the picture moves. Any other step, and a replay, end the pause. */
  setPaused(isPaused: boolean): void {
    if (!isMoving(this.playback.getState())) return
    this.clock?.setPaused(isPaused)
    this.playback.setState({ isPaused })
  }

  /** Plays the motion of the step from its beginning. */
  replay(): void {
    const { hasMotion, index } = this.playback.getState()
    if (hasMotion && index === this.index()) void this.show(true)
  }

  /** Pauses, goes on after a pause, or replays a motion that has ended. */
  toggleMotion(): void {
    const playback = this.playback.getState()
    if (isPausable(playback)) this.setPaused(!playback.isPaused)
    else this.replay()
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

  /** Shows a puzzle after these moves, by default the position's. The position stays as it is. */
  showMoves(moves?: readonly Request[]): void {
    void this.show(false, moves)
  }

  /** Returns a function that tells whether the player has left the servers to the learner ever since. */
  learnersTurn(): () => boolean {
    const { turn } = this
    return () => turn !== null && this.turn === turn
  }

  /** The picture that a puzzle begins with; null before it was shown. */
  firstPicture(): ReturnType<LessonRun['picture']> {
    return this.live?.run.picture(0) ?? null
  }

  private index(): number {
    const { step } = this.position.getState()
    const wanted = step === ending ? (this.lastStep ?? step) : step
    return Math.min(wanted, this.lesson.steps.length) - 1
  }

  private supersede(clock: MotionClock | null): void {
    this.turn = null
    this.clock?.hurry()
    this.clock = clock
  }

  /** Shows the sentences of the position at once, then brings the servers there. */
  private async show(isReplay = false, otherMoves?: readonly Request[]): Promise<void> {
    const clock = new MotionClock(isReplay)
    this.supersede(clock)
    const index = this.index()
    const isLatest = () => this.clock === clock
    const set = (change: Partial<Playback>) => {
      if (isLatest()) this.playback.setState(change)
    }
    try {
      const step = await this.rehearsed(index)
      const first = await this.startOf(index, isReplay)
      // Servers that are still busy with an earlier step could not keep the pace.
      const isBusy = this.playback.getState().phase !== 'ready'
      const isBehind = this.lesson.pace !== null && isBusy && !isReplay
      const skipsMotion = (clock.isInstant || isBehind) && isMoving(first)
      const start = skipsMotion ? { ...first, ...aheadAt(step) } : first
      // A pause may have come meanwhile, for the motion before.
      clock.setPaused(false)
      set(start)
      if (this.live === null) return
      const { cluster, run } = this.live
      const pacer = this.pacerOf(start, step, clock, set)
      await lessonQueue(cluster).run(async () => {
        // The page's cluster may still be opening.
        if (run.picture(0) === null) await cluster.caughtUp()
        if (!isLatest()) return
        const text = await run.show(index, isMoving(start) ? pacer : undefined)
        const moves = index > 0 ? [] : (otherMoves ?? this.position.getState().moves)
        const isRepeated = await this.repeatMoves(moves, cluster, isLatest)
        const hasOtherMoves = otherMoves !== undefined
        const hasRefusedMove = !isRepeated && !hasOtherMoves
        const end = pointShown(cluster)
        // The last event has happened, so there is nothing left to pause.
        clock.setPaused(false)
        const before = run.picture(index)?.before ?? null
        if (isLatest()) this.turn = Symbol()
        set({
          ...atRest,
          text,
          still: null,
          before,
          hasRefusedMove,
          hasOtherMoves,
          end,
          deliveredAll: null,
        })
      })
    } catch (error) {
      set({ ...atRest, index, before: null, problem: problemText(error) })
    }
  }

  /** Stops with false at a move that the cluster refuses, because the puzzle may have changed since the moves were saved. */
  private async repeatMoves(
    moves: readonly Request[],
    cluster: Debugger,
    isLatest: () => boolean,
  ): Promise<boolean> {
    try {
      for (const move of moves) if (isLatest()) await cluster.request(move)
      return true
    } catch (error) {
      if (!(error instanceof RequestError)) throw error
      return false
    }
  }

  /** Gives each event its time. If the lesson has a pace and the servers are too slow for it, the picture goes ahead. */
  private pacerOf(
    { banner, isAhead }: Playback,
    step: RehearsedStep,
    clock: MotionClock,
    set: (change: Partial<Playback>) => void,
  ): Pacer {
    const { pace } = this.lesson
    const coveredMs = banner === null ? 0 : bannerMs(banner)
    const uncovered = clock.rest(coveredMs)
    let events = 0
    let isLate = false
    return {
      async begin() {
        await uncovered
        set({ phase: 'moving', banner: null, still: isAhead ? step.scene : null })
      },
      async before(request) {
        const nth = events++
        if (pace === null) {
          if (nth === 0) await clock.rest(restMs.sentence)
          return restBefore(request, nth, clock)
        }
        const ms = coveredMs + 1000 * pace - clock.playedMs()
        if (ms > 0) return restWithin(request, { ms, events: step.events - nth }, clock)
        if (!isLate) set(aheadAt(step))
        isLate = true
      },
    }
  }

  /** What is shown of a step before the servers move. Only the step after the shown one, and a replay, are played. */
  async startOf(index: number, isReplay: boolean): Promise<Playback> {
    const { text, scene, events, banner } = await this.rehearsed(index)
    const hasMotion = events > 0
    const before = this.playback.getState()
    const isSolved = this.position.getState().solved.includes(index + 1)
    const { answers = [] } = this.lesson.steps[index]?.question ?? {}
    const chosen = isReplay
      ? before.chosen
      : (answers.find(({ isRight }) => isRight && isSolved) ?? null)
    const start = { ...atRest, index, text, chosen, hasMotion, before: null, problem: null }
    const isReady = before.phase === 'ready'
    if (!isReplay && (before.text === '' || index !== before.index + 1)) {
      const isRecorded = isReady && this.live?.run.picture(index) != null
      return { ...start, phase: 'loading', still: isRecorded ? null : scene }
    }
    const { scene: still } = await this.rehearsed(index - 1)
    const { world: after } = scene
    return banner === null
      ? {
          ...start,
          phase: 'moving',
          still: isReady && !isReplay ? null : still,
          before: scene.before ?? null,
          after,
        }
      : { ...start, phase: 'covered', banner, still, after }
  }
}

const atRest = {
  phase: 'ready',
  banner: null,
  after: null,
  isPaused: false,
  isAhead: false,
} as const

function aheadAt({ scene }: RehearsedStep): Pick<Playback, 'still' | 'isAhead'> {
  return { still: scene, isAhead: true }
}

const nothingShown: Playback = {
  ...atRest,
  index: 0,
  text: '',
  phase: 'loading',
  hasMotion: false,
  still: null,
  before: null,
  chosen: null,
  problem: null,
}

export function isMoving({ phase }: Pick<Playback, 'phase'>): boolean {
  return phase === 'moving' || phase === 'covered'
}

export function isPausable(playback: Pick<Playback, 'phase' | 'isAhead'>): boolean {
  return isMoving(playback) && !playback.isAhead
}
