import { useEffect, useLayoutEffect, useMemo, useState, useSyncExternalStore } from 'react'

import { partingOf } from '../../../../playground/debug/branches/branch-relations'
import type { Debugger, Point } from '../../../../playground/debug/debugger'
import { saveInEntry, savedInEntry } from '../../../../playground/store/address'
import { isLinked, type Page } from '../../../../route'
import { storageKeys } from '../../../../runtime/storage/keys'
import { openStored } from '../../../../runtime/storage/stored'
import { jsonFile, openStoredWork } from '../../../../runtime/storage/stored-work'
import { requestsOfRun } from '../../../../runtime/scenario/from-run/requests-in'
import type { Goal, Lesson } from '../../../../deck/lesson'
import { progressIn, type Progress } from '../../../../course/lesson/puzzle'
import type { PlayedRun } from '../../../../course/lesson/puzzle-moves'
import { puzzleOfMoves } from '../../../../course/lesson/simulated-attempt'
import { codesIn } from '../../../../course/lesson/solution-link'
import type { Request } from '../../../../core/world/request'
import type { World } from '../../../../core/world/world'
import type { Overwrites } from '../../../parts/picture-context'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { overwritesIn } from '../../../picture/logs/world/log-changes'
import type { PositionStore } from '../../../player/deck-player'
import { pointShown } from './puzzle-run'
import type { LessonPlayer } from '../use-lesson-player'

/**
 * What the board shows. attempt: the learner's kept moves. solution: their last solution. other: another moment or
 * branch. timed: a run in which the clocks ran, which moves can't repeat.
 */
export type ShownRun = 'attempt' | 'solution' | 'other' | 'timed'

export interface BoardProgress extends Progress {
  /** The moves of a solution, for its link. Null before the goal, and if a move wasn't one of the board's. */
  readonly codes: readonly string[] | null
  /** The world before the last move, which the picture marks its changes against. Null if there was no move. */
  readonly worldBefore: World | null
  readonly overwrites: Overwrites
}

type ShownProgress = (BoardProgress & { readonly shown: ShownRun }) | 'elsewhere' | null

/**
 * How far the learner has come at the moment that is shown. `elsewhere`: that moment doesn't continue the puzzle's
 * first picture. Null without a goal, and until the moves are read.
 */
export function useProgress(
  player: LessonPlayer,
  goal: Goal | null,
  kept: KeptMoves,
  isDelivering: boolean,
): ShownProgress {
  const { cluster, debugStore } = useStores()
  const point = useFrameStore(debugStore, () => pointShown(cluster))
  const isWorking = useFrameStore(debugStore, ({ work }) => work !== null)
  const [progress, setProgress] = useState<ShownProgress>(null)
  if (goal === null && progress !== null) setProgress(null)
  // It changes when the player has brought the servers somewhere, however quickly.
  const end = useFrameStore(player.puzzle.store, (state) => [state.end])
  useEffect(() => followActions(player, cluster, kept), [player, cluster, kept])
  useEffect(() => {
    const { start, end: endOfMoves } = player.puzzle.store.getState()
    if (goal === null || start === null || isWorking) return
    let isStale = false
    const isTheirTurn = player.puzzle.learnersTurn()
    const runs = [readRun(player, cluster), readRun(player, cluster, endOfMoves)] as const
    void Promise.all(runs).then(([run, attempt]) => {
      if (isStale || !isTheirTurn()) return
      if (run === null) return setProgress('elsewhere')
      const moves = movesIn(run, player)
      const shown = shownRun(player, moves, attempt && movesIn(attempt, player))
      const reached = progressOf(player.lesson, isDelivering ? withoutEnd(goal) : goal, run)
      if (moves !== null && shown === 'attempt' && reached.isReached) kept.setSolution(moves)
      setProgress({ ...reached, shown })
    })
    return () => {
      isStale = true
    }
  }, [goal, player, cluster, kept, end, point, isWorking, isDelivering])
  return progress
}

/**
 * The attempt follows what the learner does to the servers, with whichever button, key or script, and never what they
 * only look at. Returns a function that unsubscribes.
 */
function followActions(player: LessonPlayer, cluster: Debugger, kept: KeptMoves): () => void {
  let last = cluster.state().actedTo
  return cluster.watch(({ actedTo, work }) => {
    // A long task is kept once, at its end.
    if (actedTo === undefined || actedTo === last || work !== null) return
    last = actedTo
    void keepUpTo(actedTo, player, cluster, kept)
  })
}

/** Makes the run up to a point the learner's attempt, if it is their turn in a puzzle. */
export async function keepUpTo(
  end: Point,
  player: LessonPlayer,
  cluster: Debugger,
  kept: KeptMoves,
): Promise<void> {
  const { store, learnersTurn } = player.puzzle
  const isTheirTurn = learnersTurn()
  const isAtPuzzle = player.deck.goal !== null && player.state().index === 0
  if (!isAtPuzzle || store.getState().hasOtherMoves || !isTheirTurn()) return
  store.setState({ end, hasRefusedMove: false, deliveredAll: null })
  const run = await readRun(player, cluster, end)
  const moves = run && movesIn(run, player)
  if (moves !== null && isTheirTurn() && store.getState().end === end) kept.setAttempt(moves)
}

function shownRun(
  player: LessonPlayer,
  moves: readonly Request[] | null,
  attempt: readonly Request[] | null,
): ShownRun {
  if (moves === null) return 'timed'
  if (player.puzzle.store.getState().hasOtherMoves) return 'solution'
  return attempt !== null && areSameMoves(moves, attempt) ? 'attempt' : 'other'
}

/** The run up to a point. Null if it doesn't continue the puzzle's first picture, or if its events are no longer kept. */
export async function readRun(
  player: LessonPlayer,
  cluster: Debugger,
  end = pointShown(cluster),
): Promise<PlayedRun | null> {
  const { start } = player.puzzle.store.getState()
  if (start === null || !leadsTo(cluster, start, end)) return null
  const steps = await cluster.events(start.event + 1, end.event, end.branch).catch(() => null)
  return steps && { start: start.world, steps }
}

export function leadsTo(cluster: Debugger, from: Point, to: Point): boolean {
  const shared = partingOf(cluster.state().branches, from.branch, to.branch)?.event ?? -1
  return from.event <= Math.min(shared, to.event)
}

/** A step of the debugger that moves the clock more often than this has let the servers run on by themselves. */
const mostNewAdvances = 10

const countAdvances = (requests: readonly Request[]): number =>
  requests.filter(({ type }) => type === 'advance').length

/** The requests that repeat a run. Null if its time has run, because running servers take their inputs in batches. */
function movesIn({ start, steps }: PlayedRun, player: LessonPlayer): readonly Request[] | null {
  const requests = requestsOfRun(start, steps).map(({ request }) => request)
  const newAdvances = countAdvances(requests) - countAdvances(player.state().moves)
  const isSolution = player.puzzle.store.getState().hasOtherMoves
  const isLongStep = !isSolution && newAdvances > mostNewAdvances
  if (isLongStep || requests.some(({ type }) => type === 'play')) return null
  return requests.filter(({ type }) => type !== 'pause' && type !== 'setSpeed')
}

/** *Deliver everything* is one action, so the moments on its way neither solve nor lose a puzzle. */
function withoutEnd(goal: Goal): Goal {
  return { ...goal, condition: { type: 'boolean', value: false }, lost: [] }
}

/** On the board, the goal must hold where the learner has stopped. */
export function boardProgress(goal: Goal, { start, steps }: PlayedRun): Progress {
  return progressIn(goal, start, steps, steps.length - 1)
}

/** Whether the goal is reached with safety broken, which no later move can undo. */
export function isHarmDone(goal: Goal, { start, steps }: PlayedRun): boolean {
  return progressIn(goal, start, steps, Infinity).isReached
}

function progressOf(lesson: Lesson, goal: Goal, run: PlayedRun): BoardProgress {
  const { start: world, steps } = run
  const progress = boardProgress(goal, run)
  const codes = progress.isReached ? codesIn(lesson, world, steps) : null
  const stepBefore = steps.find((step) => step.event === progress.before)
  const worldBefore = progress.before === null ? null : (stepBefore?.applied.world ?? world)
  const overwrites = overwritesIn([world, ...steps.map(({ applied }) => applied.world)])
  return { ...progress, codes, worldBefore, overwrites }
}

/** What is kept of a puzzle: the learner's attempt, which the player's position repeats, and their last solution. */
export interface KeptMoves {
  /** The name under which the learner's work is stored. Null if it isn't stored. */
  readonly name: string | null
  /** Only a move of the learner's, *Undo* and *Start again* may call this. */
  readonly setAttempt: (moves: readonly Request[]) => void
  readonly setSolution: (moves: readonly Request[]) => void
  readonly solution: () => readonly Request[] | null
}

const attempts = openStoredWork(storageKeys.puzzleMoves, {
  what: (name) => `your moves in “${name}”`,
  file: (moves, name) => jsonFile(moves, `${name}-moves`),
})

/** The attempts without the moves that the storage has refused. */
const storedAttempts = openStored(storageKeys.puzzleMoves)

const solutions = openStoredWork(storageKeys.puzzleSolution, {
  what: (name) => `your solution of “${name}”`,
  file: (moves, name) => jsonFile(moves, `${name}-solution`),
})

/**
 * A puzzle of the course has one attempt, which is stored. Every tab and history entry shows that one, so a move
 * never continues an outdated copy. The moves of a history entry count only if the storage lacks or has refused them.
 */
export function useKeptMoves(player: LessonPlayer): KeptMoves {
  const { lesson } = player
  const { viewStore } = useStores()
  // The name is read once for each lesson, because the address may name the next one before this one is gone.
  const name = useMemo(
    () => (lesson.goal === null ? null : keptName(viewStore.getState().route)),
    [lesson, viewStore],
  )
  // The moves must be there before the player repeats them.
  useLayoutEffect(() => {
    if (name === null) return
    const load = (): boolean => {
      const own = player.state().moves
      const moves = readAttempt(name, own)
      if (areSameMoves(moves, own)) return false
      player.setMoves(moves)
      return true
    }
    load()
    return attempts.subscribe(() => {
      if (load() && player.state().step === 1) player.puzzle.showMoves()
    })
  }, [name, player])

  return useMemo(() => {
    return {
      name,
      setAttempt(moves) {
        player.setMoves(moves)
        if (name === null) return
        const isSaved = attempts.write(name, moves)
        const outdatedMoves = isSaved ? '' : JSON.stringify(storedAttempts.read(name))
        if (outdatedMoves !== savedInEntry().outdatedMoves) saveInEntry({ outdatedMoves })
      },
      setSolution(moves) {
        if (name !== null) solutions.write(name, moves)
      },
      solution: () => (name === null ? null : solutions.read(name)),
    }
  }, [name, player])
}

/**
 * The lesson to play. Moves that an earlier release has saved may need the puzzle as it was `published`. The choice is
 * made when the moves are read, and it holds until the learner starts again or leaves the board.
 */
export function usePuzzleOfMoves(
  name: string,
  position: PositionStore,
  today: Lesson,
  published: Lesson | null,
): Lesson {
  const showsMoves = useSyncExternalStore(position.subscribe, () => {
    const { step, moves } = position.getState()
    return step === 1 && moves.length > 0
  })
  const [chosen, setChosen] = useState<Lesson | null>(null)
  useEffect(() => {
    if (published === null || !showsMoves) return undefined
    let latest: readonly Request[] | null = null
    const choose = async (): Promise<void> => {
      const moves = readAttempt(name, position.getState().moves)
      latest = moves
      const puzzle = await puzzleOfMoves(moves, today, published)
      if (latest === moves) setChosen(puzzle)
    }
    void choose()
    const unsubscribe = attempts.subscribe(() => void choose())
    return () => {
      unsubscribe()
      latest = null
      setChosen(null)
    }
  }, [name, position, today, published, showsMoves])
  return showsMoves ? (chosen ?? today) : today
}

/** The stored moves, or those of the history entry if the storage lacks or has refused them. */
function readAttempt(name: string, own: readonly Request[]): readonly Request[] {
  const stored = attempts.read(name)
  const isOutdated = own.length > 0 && JSON.stringify(stored) === savedInEntry().outdatedMoves
  return stored === null || isOutdated ? own : stored
}

function areSameMoves(a: readonly Request[], b: readonly Request[]): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

/** Null in the editor, for a puzzle from a link, and in a frame, which stores nothing. */
function keptName(page: Page): string | null {
  // The build draws a puzzle too, without a browser.
  if (typeof location === 'undefined') return null
  const isFrame = new URLSearchParams(location.search).has('embed')
  return page.page !== 'lesson' || isLinked(page.name) || isFrame ? null : page.name
}
