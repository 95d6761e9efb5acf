import type { ServerId } from '../../../core/raft/index'
import { nothingRecent, recentAfter, type RecentState } from '../../../core/world/recent-steps'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Selection } from '../../../runtime/recording/shared-run'
import type { Step } from '../layout/stage-context'
import type { Moved } from '../layout/stage-layout'
import type { RunReader } from './run-reader'

/** All that the picture draws of one moment. A `PictureSpec` says which parts of it are shown. */
export interface Scene extends Pick<RecentState, 'world' | 'recent' | 'lately' | 'lost'> {
  /** The time that is shown, in microseconds. It is a function, because time passes between two worlds. */
  readonly now: () => number
  /** Whether the world is a past one. Then it stands still, although it has the speed of its time. */
  readonly isPast: boolean
  /** Whether recorded events are being played, so that messages move in the past too. */
  readonly isPlayed: boolean

  /** The world that changes are marked against, or null. It overrides that of the spec. */
  readonly before?: World | null
  /** The step of the story at this moment, for a picture that has no story around it. */
  readonly story?: Step | undefined

  readonly selection: Selection | null
  /** What the learner has marked for an answer. */
  readonly marked: readonly Selection[]
  /** The servers that the user has dragged off the ring. */
  readonly moved: Moved
  /** The servers that run in windows of their own. */
  readonly inWindows: readonly ServerId[]
  /** Whether *Who can win?* and *What is safe?* are switched on. */
  readonly showsWinners: boolean
  readonly showsFates: boolean
  readonly isPresenting: boolean

  /** The id of the branch that the world belongs to. */
  readonly branch: string
  /** Without it, the picture has no history, no commands of the page's clients, and no verdict on an answer. */
  readonly run: RunReader | null
}

/** What the user does in the picture. The owner of the scene decides what follows from it. */
export interface Gestures {
  /** Selects a server, link, entry, client or message, or nothing. A selected message has its card open. */
  readonly select: (selection: Selection | null) => void
  /** A click on a disc or a link, which may have a menu. */
  readonly toggle: (clicked: Selection, isSelected: boolean) => void
}

/** The scene of a recorded world, in which nothing is selected. `steps` have led to the world, the oldest first. */
export function sceneOf(world: World, steps: readonly RecordedStep[]): Scene {
  const { recent, lately, lost } = recentAfter(world, steps, nothingRecent)
  return {
    world,
    recent,
    lately,
    lost,
    now: () => world.at,
    isPast: true,
    isPlayed: false,
    ...untouched,
    inWindows: [],
    branch: world.header.run,
    run: null,
  }
}

/** The part of a scene that a user changes, as it is at first. */
export const untouched = {
  selection: null,
  marked: [],
  moved: {},
  showsWinners: false,
  showsFates: false,
  isPresenting: false,
} as const satisfies Partial<Scene>

/** Whether the world stays as it is until the user does something. */
export function standsStill({ world, isPast }: Scene): boolean {
  return isPast || world?.perMille === 0
}
