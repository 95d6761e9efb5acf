import {
  assign,
  createActor,
  fromCallback,
  sendTo,
  setup,
  waitFor,
  type Actor,
  type SnapshotFrom,
} from 'xstate'

import type { World } from '../../core/world/world'
import type { Deck } from '../../deck/deck'
import type { Answer, Question } from '../../deck/lesson'
import { ending, type Position } from '../../route'
import { problemText } from '../parts/problem-text'
import { readingMs } from './keyframes'
import { MotionClock } from './motion-clock'
import { showSlide, type Projector } from './show-slide'

export interface PlayerInput {
  readonly deck: Deck
  readonly projector: Projector
  readonly position: Position
  /** Whether the screen has the position's slide already. */
  readonly isShown?: boolean
}

export interface PlayerContext extends Omit<PlayerInput, 'isShown'> {
  /** The slide that is shown or on its way, from 0. The closing slide has the picture of the one that it followed. */
  readonly index: number
  /** Whether any slide has been on the screen. */
  readonly hasPicture: boolean
  /** How the slide was asked for. A replay takes its time even if the reader prefers less motion. */
  readonly way: 'cut' | 'next' | 'replay'
  /** The worlds that the slide's changes are marked against, and that its motion leads to. */
  readonly before: World | null
  readonly after: World | null
  /** The answer whose reason is shown. */
  readonly chosen: Answer | null
  readonly isPaused: boolean
  /** Whether it goes on by itself, up to the next open question. */
  readonly isAuto: boolean
  /** Why the slide could not be shown. */
  readonly failure: string | null
}

type PlayerEvent =
  /** A key, a button, the address or the page around a frame has changed the position. */
  | { readonly type: 'go'; readonly change: Partial<Position> }
  /** Something else has put another slide on the screen, such as a script. */
  | { readonly type: 'follow'; readonly index: number }
  /** Goes to the closing slide. */
  | { readonly type: 'finish' }
  /** Shows the same slide anew, by a cut or with its motion. */
  | { readonly type: 'cut' | 'replay' }
  | { readonly type: 'pause'; readonly isPaused: boolean }
  | { readonly type: 'auto'; readonly isAuto: boolean }
  /** A right answer that `counts` solves the question. */
  | { readonly type: 'answer'; readonly chosen: Answer; readonly counts: boolean }
  | WayEvent

type WayEvent =
  | { readonly type: 'moves'; readonly before: World | null; readonly after: World }
  | { readonly type: 'pictured' }
  | { readonly type: 'arrived'; readonly before: World | null }
  | { readonly type: 'failed'; readonly failure: string }

/** Takes the way to one slide. Stopping it stops the way where it is. */
const travel = fromCallback<PlayerEvent, PlayerContext>(({ input, sendBack, receive }) => {
  const { deck, index, projector, way } = input
  const tell = (event: WayEvent) => sendBack(event)
  const clock = way === 'cut' ? null : new MotionClock(way === 'replay')
  const controller = new AbortController()
  const onMotion = (before: World | null, after: World) => tell({ type: 'moves', before, after })
  const onPicture = () => tell({ type: 'pictured' })
  receive((event) => event.type === 'pause' && clock?.setPaused(event.isPaused))
  showSlide({ deck, index, projector, clock, signal: controller.signal, onMotion, onPicture }).then(
    (before) => tell({ type: 'arrived', before }),
    (error: unknown) => tell({ type: 'failed', failure: problemText(error) }),
  )
  return () => {
    controller.abort()
    clock?.hurry()
  }
})

function indexOf({ step }: Position, { slides }: Deck): number {
  return Math.min(step, slides.length) - 1
}

/** The question of the slide, until its right answer is known. */
export function openQuestion({ deck, index, chosen, position }: PlayerContext): Question | null {
  const isSolved = chosen?.isRight === true || position.solved.includes(index + 1)
  return isSolved ? null : (deck.slides[index]?.question ?? null)
}

/** The context at a position. A question that was solved shows its reason again. */
function at(position: Position, { deck }: Pick<PlayerContext, 'deck'>) {
  const index = indexOf(position, deck)
  const answers = position.solved.includes(index + 1) ? deck.slides[index]?.question?.answers : []
  return { position, index, chosen: answers?.find(({ isRight }) => isRight) ?? null }
}

function moved(context: PlayerContext, change: Partial<Position>): Partial<PlayerContext> {
  const next = at({ ...context.position, ...change }, context)
  return { ...next, way: context.hasPicture && next.index === context.index + 1 ? 'next' : 'cut' }
}

/**
 * The one player of all decks. It holds the position, and brings the screen there.
 *
 * The position changes at once, and the picture follows. In `travelling`, an actor takes the way to the slide: only the
 * next slide and a replay have a motion, which may begin `covered` by a banner, and every other slide is a `cut`. A new
 * position enters `travelling` again, which stops that actor, so a late picture never replaces a newer one. In `resting`,
 * the slide is ready, and a deck that plays by itself waits until its sentence is read.
 *
 * The surprise is that nothing here runs a server. The picture is a past moment of a recording, so going back costs what
 * going on does. Servers start when the reader acts on that moment, and the player only learns of it if it is told to follow.
 */
const playerMachine = setup({
  types: {} as { context: PlayerContext; input: PlayerInput; events: PlayerEvent },
  actors: { travel },
  guards: {
    hasPicture: ({ context }) => context.hasPicture,
    isCut: ({ context }) => context.way === 'cut',
    hasBanner: ({ context: { deck, index } }) => deck.slides[index]?.banner != null,
    goesOn: ({ context }) => context.isAuto && openQuestion(context) === null,
    isLast: ({ context: { deck, index } }) => index === deck.slides.length - 1,
  },
  delays: {
    reading: ({ context: { deck, index } }) => readingMs(deck.slides[index]?.sentence ?? ''),
  },
}).createMachine({
  id: 'player',
  context: ({ input: { deck, projector, position, isShown = false } }) => ({
    deck,
    projector,
    ...at(position, { deck }),
    hasPicture: isShown,
    way: 'cut',
    before: null,
    after: null,
    isPaused: false,
    isAuto: false,
    failure: null,
  }),
  initial: 'starting',
  on: {
    go: [
      {
        guard: ({ context, event: { change } }) =>
          change.step !== undefined &&
          change.step !== context.position.step &&
          indexOf({ ...context.position, ...change }, context.deck) !== context.index,
        target: '.travelling',
        actions: assign(({ context, event }) => moved(context, event.change)),
      },
      {
        actions: assign({
          position: ({ context, event }) => ({ ...context.position, ...event.change }),
        }),
      },
    ],
    follow: {
      target: '.resting',
      actions: assign(({ context, event }) => ({
        ...at({ ...context.position, step: event.index + 1 }, context),
        way: 'cut',
      })),
    },
    finish: {
      actions: assign({ position: ({ context }) => ({ ...context.position, step: ending }) }),
    },
    cut: { target: '.travelling', actions: assign({ way: 'cut' }) },
    replay: { target: '.travelling', actions: assign({ way: 'replay' }) },
    auto: { actions: assign({ isAuto: ({ event }) => event.isAuto }) },
    answer: {
      actions: assign(({ context: { position, index }, event: { chosen, counts } }) => {
        const isNew = counts && chosen.isRight && !position.solved.includes(index + 1)
        const solved = [...position.solved, index + 1]
        return { chosen, position: isNew ? { ...position, solved } : position }
      }),
    },
  },
  states: {
    starting: { always: [{ guard: 'hasPicture', target: 'resting' }, { target: 'travelling' }] },
    travelling: {
      entry: assign({ before: null, after: null, isPaused: false, failure: null }),
      invoke: { id: 'travel', src: 'travel', input: ({ context }) => context },
      initial: 'choosing',
      on: {
        pictured: { actions: assign({ hasPicture: true }) },
        arrived: {
          target: 'resting',
          actions: assign({ hasPicture: true, before: ({ event }) => event.before }),
        },
        failed: { target: 'resting', actions: assign({ failure: ({ event }) => event.failure }) },
      },
      states: {
        choosing: {
          always: [
            { guard: 'isCut', target: 'cut' },
            { guard: 'hasBanner', target: 'playing.covered' },
            { target: 'playing.moving' },
          ],
        },
        cut: {},
        playing: {
          initial: 'moving',
          on: {
            moves: {
              target: '.moving',
              actions: assign(({ event: { before, after } }) => ({ before, after })),
            },
            pause: {
              actions: [
                assign({ isPaused: ({ event }) => event.isPaused }),
                sendTo('travel', ({ event }) => event),
              ],
            },
          },
          states: { covered: {}, moving: {} },
        },
      },
    },
    resting: {
      entry: assign({ after: null, isPaused: false }),
      initial: 'still',
      states: {
        still: { always: { guard: 'goesOn', target: 'reading' } },
        reading: {
          always: { guard: ({ context }) => !context.isAuto, target: 'still' },
          after: {
            reading: [
              { guard: 'isLast', actions: assign({ isAuto: false }) },
              {
                target: '#player.travelling',
                actions: assign(({ context }) => moved(context, { step: context.index + 2 })),
              },
            ],
          },
        },
      },
    },
  },
})

export type PlayerSnapshot = SnapshotFrom<typeof playerMachine>

export function createPlayerActor(input: PlayerInput): Actor<typeof playerMachine> {
  return createActor(playerMachine, { input })
}

export async function untilResting(actor: Actor<typeof playerMachine>): Promise<void> {
  await waitFor(actor, (snapshot) => snapshot.matches('resting'))
}
