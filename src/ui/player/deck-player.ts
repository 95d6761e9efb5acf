import { weakMemoize } from '../../core/lib/memoize'
import type { Request } from '../../core/world/request'
import type { Deck } from '../../deck/deck'
import type { Answer } from '../../deck/lesson'
import { ending, type Position } from '../../route'
import {
  createPlayerActor,
  openQuestion,
  untilResting,
  type PlayerContext,
  type PlayerInput,
  type PlayerSnapshot,
} from './player.machine'

/** What is on the screen. */
export interface PlayerState
  extends
    Position,
    Pick<PlayerContext, 'index' | 'before' | 'after' | 'chosen' | 'isPaused' | 'isAuto'> {
  /** Empty until there is a picture. */
  readonly text: string
  /** cut: the picture is being replaced. covered: a rewind or a skip stands behind `banner`. */
  readonly phase: 'cut' | 'covered' | 'moving' | 'ready'
  readonly banner: string | null
  /** Whether the slide has anything to play. */
  readonly hasMotion: boolean
  /** Whether the slide was reached without a motion, as by Back. */
  readonly isJump: boolean
  /** Whether the slide's question waits for the right answer. */
  readonly isAsking: boolean
  readonly problem: string | null
}

/** Where a page keeps the position: in its address, or in a store of its own. */
export interface PositionStore {
  readonly getState: () => Position
  readonly setState: (position: Position) => void
  readonly subscribe: (listener: () => void) => () => void
}

/** The machine's events as functions. Steps are counted from 1. */
export interface DeckPlayer {
  readonly deck: Deck
  readonly state: () => PlayerState
  readonly subscribe: (listener: () => void) => () => void
  /** Plays from now on, and keeps its position equal to the store's. Returns a function that ends it. */
  readonly start: (store: PositionStore) => () => void
  /** Stays at the slide. A motion to it jumps to its end. Resolves once the picture stands still. */
  readonly stop: () => Promise<void>
  readonly goTo: (step: number) => void
  /** Goes on. A question is not passed unseen: the motion before it is finished instead. Returns false at the last step. */
  readonly next: () => boolean
  /** The same, but at the last step it shows the answer first. Returns false if nothing is left. */
  readonly nextOrReveal: () => boolean
  readonly previous: () => void
  /** Goes to the closing slide. */
  readonly finish: () => void
  /** Shows the slide anew, without its motion. */
  readonly cut: () => void
  /** Takes the slide that something else has put on the screen as the position. */
  readonly follow: (index: number) => void
  readonly replay: () => void
  /** Does nothing unless the picture moves. Any other step, and a replay, end the pause. */
  readonly setPaused: (isPaused: boolean) => void
  /** Pauses, goes on after a pause, or replays a motion that has ended. */
  readonly toggleMotion: () => void
  /** Lets the deck go on by itself, up to the next open question. */
  readonly setAuto: (isAuto: boolean) => void
  readonly answer: (chosen: Answer) => void
  /** Shows the right answer without counting it. Returns false if no open question is on the screen. */
  readonly reveal: () => boolean
  readonly setMoves: (moves: readonly Request[]) => void
}

export function createDeckPlayer(input: PlayerInput): DeckPlayer {
  const actor = createPlayerActor(input)
  const { deck } = input
  const { send } = actor
  const state = () => stateOf(actor.getSnapshot())
  const subscribe = (listener: () => void) => {
    const subscription = actor.subscribe(listener)
    return () => subscription.unsubscribe()
  }

  function goTo(step: number): void {
    if (step >= 1 && step <= deck.slides.length) send({ type: 'go', change: { step } })
  }

  function next(): boolean {
    const { index, problem, isAsking, phase } = state()
    if (problem !== null || (isAsking && isMoving({ phase }))) send({ type: 'cut' })
    else if (index === deck.slides.length - 1) return false
    else goTo(index + 2)
    return true
  }

  function reveal(): boolean {
    const chosen = openQuestion(actor.getSnapshot().context)?.answers.find(({ isRight }) => isRight)
    if (chosen === undefined || isMoving(state())) return false
    send({ type: 'answer', chosen, counts: false })
    return true
  }

  function replay(): void {
    if (state().hasMotion) send({ type: 'replay' })
  }

  const setPaused = (isPaused: boolean) => send({ type: 'pause', isPaused })
  return {
    deck,
    state,
    subscribe,
    start(store) {
      const unlink = link(store, { subscribe, state }, (change) => send({ type: 'go', change }))
      actor.start()
      return () => {
        unlink()
        actor.stop()
      }
    },
    stop() {
      send({ type: 'auto', isAuto: false })
      if (isMoving(state())) send({ type: 'cut' })
      return untilResting(actor)
    },
    goTo,
    next,
    nextOrReveal: () => next() || reveal(),
    previous: () => goTo(state().index + (state().step === ending ? 1 : 0)),
    finish: () => send({ type: 'finish' }),
    cut: () => send({ type: 'cut' }),
    follow: (index) => send({ type: 'follow', index }),
    replay,
    setPaused,
    toggleMotion: () => (isMoving(state()) ? setPaused(!state().isPaused) : replay()),
    setAuto: (isAuto) => send({ type: 'auto', isAuto }),
    answer: (chosen) => send({ type: 'answer', chosen, counts: true }),
    reveal,
    setMoves: (moves) => send({ type: 'go', change: { moves } }),
  }
}

export function isMoving({ phase }: Pick<PlayerState, 'phase'>): boolean {
  return phase === 'moving' || phase === 'covered'
}

const stateOf = weakMemoize((snapshot: PlayerSnapshot): PlayerState => {
  const { context } = snapshot
  const { deck, position, index, hasPicture, before, after, chosen, isPaused, isAuto } = context
  const slide = deck.slides[index]
  const phase = phaseOf(snapshot)
  return {
    ...position,
    index,
    before,
    after,
    chosen,
    isPaused,
    isAuto,
    phase,
    text: hasPicture ? (slide?.sentence ?? '') : '',
    banner: phase === 'covered' ? (slide?.banner ?? null) : null,
    hasMotion: (slide?.cues.length ?? 0) > 0,
    isJump: context.way === 'cut',
    isAsking: openQuestion(context) !== null,
    problem: context.failure ?? (slide?.point === null ? deck.problem : null),
  }
})

function phaseOf(snapshot: PlayerSnapshot): PlayerState['phase'] {
  if (snapshot.matches('resting')) return 'ready'
  if (snapshot.matches({ travelling: { playing: 'covered' } })) return 'covered'
  return snapshot.matches({ travelling: 'playing' }) ? 'moving' : 'cut'
}

/** Each side tells the other of its own changes, and of no others, so that neither undoes what the other has just done. */
function link(
  store: PositionStore,
  player: Pick<DeckPlayer, 'state' | 'subscribe'>,
  go: (position: Position) => void,
): () => void {
  const own = (): Position => {
    const { step, solved, moves } = player.state()
    return { step, solved, moves }
  }
  let [stored, played] = [own(), own()]
  function read(): void {
    const now = store.getState()
    const isNew = !isSamePosition(now, stored)
    stored = now
    if (isNew && !isSamePosition(now, own())) go(now)
  }
  function write(): void {
    const now = own()
    const isNew = !isSamePosition(now, played)
    played = now
    if (isNew && !isSamePosition(now, store.getState())) store.setState(now)
  }
  const stops = [store.subscribe(read), player.subscribe(write)]
  read()
  return () => stops.forEach((stop) => stop())
}

function isSamePosition(a: Position, b: Position): boolean {
  const isSame = (one: readonly unknown[], other: readonly unknown[]) =>
    one === other || JSON.stringify(one) === JSON.stringify(other)
  return a.step === b.step && isSame(a.solved, b.solved) && isSame(a.moves, b.moves)
}
