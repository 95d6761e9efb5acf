import * as v from 'valibot'

/** What the page around a frame can ask of it, by `postMessage`. A step is a number, or the name of a lesson's step. */
const commandSchema = v.variant('raft', [
  v.object({
    raft: v.literal('goTo'),
    step: v.union([
      v.pipe(v.number(), v.integer(), v.minValue(1)),
      v.pipe(v.string(), v.regex(/^[a-z][\w-]{0,39}$/u)),
    ]),
  }),
  v.object({ raft: v.picklist(['ping', 'state', 'next', 'previous', 'play', 'pause']) }),
  v.object({ raft: v.picklist(['nextStep', 'previousStep', 'nextSubstep', 'previousSubstep']) }),
])

type FrameCommand = v.InferOutput<typeof commandSchema>

/** What only the frame of a lesson or a demo reports. */
export interface LessonStepState {
  /** These two equal `step` and `steps`. */
  readonly position: number
  readonly positions: number
  readonly name?: string
}

/** Where the shown moment stands in a run's story. */
export interface StoryState {
  /** The last step that has happened, counted from 1. It is 0 before the first. */
  readonly storyStep: number
  readonly storySteps: number
}

/** What a frame tells the page around it. */
interface FrameState extends Partial<LessonStepState>, Partial<StoryState> {
  readonly raft: 'state'
  /** The step or event that is shown, and how many there are. A lesson shows them as “3 of 12”. */
  readonly step: number
  readonly steps: number
  /** The sentences that are shown. */
  readonly text: string
  readonly isPlaying: boolean
  /** The height in pixels that the frame needs to show everything. */
  readonly height: number
}

export type FrameMessage =
  | FrameState
  /** The frame takes commands from now on. */
  | { readonly raft: 'ready' }
  | { readonly raft: 'problem'; readonly text: string }

/** Reads a message of any shape. Null if it is not meant for a frame of this page. */
export function readCommand(
  data: unknown,
): FrameCommand | Extract<FrameMessage, { raft: 'problem' }> | null {
  if (typeof data !== 'object' || data === null || !('raft' in data)) return null
  const parsed = v.safeParse(commandSchema, data)
  return parsed.success ? parsed.output : { raft: 'problem', text: unknownCommand }
}

const unknownCommand =
  'Expected {raft: "goTo", step: 3} or with the name of a step, or raft: "ping", "state", "next", "previous", "nextStep", "previousStep", "nextSubstep", "previousSubstep", "play" or "pause".'
