import type { ServerId } from '../../core/raft/index'
import type { Cue, DeckPoint } from '../../deck/deck'
import { runOutMs } from '../picture/stage/server/timer-run-out'

export interface TimedPoint extends DeckPoint {
  /** A world time between this event and the next. */
  readonly at?: number
}

/** One picture on the way to a slide. */
export interface Keyframe extends TimedPoint {
  /** How long it stays, in milliseconds. */
  readonly restMs: number
  /** The server whose election timer then runs out. */
  readonly runsOut?: ServerId
}

/** How long the picture rests, in milliseconds. */
const restMs = {
  /** With a new sentence, before its first event. */
  sentence: 600,
  /** Between two pictures of a time that runs. */
  step: 16,
  /** Under the banner of a rewind or a skip: at least, for each character, and at most. */
  banner: { least: 1400, perCharacter: 40, most: 3000 },
} as const

/** A cue of one picture. */
export type PlainCue = Exclude<Cue, { readonly type: 'recorded' }> & TimedPoint

/** Gives each cue its time. The rests get shorter, so that a long motion doesn't take too long. */
export function byCues(cues: readonly PlainCue[]): readonly Keyframe[] {
  return cues.map((cue, nth) => {
    const later = cue.type === 'step' ? restMs.step : Math.max(120, 500 - 20 * nth)
    const runsOut = cue.type === 'timeout' && { runsOut: cue.server }
    return { ...cue, ...runsOut, restMs: nth === 0 ? restMs.sentence : later }
  })
}

/** Lets the cues share some seconds. A timer is seen to run out only while there is time for that. */
export function byPace(cues: readonly PlainCue[], seconds: number): readonly Keyframe[] {
  let leftMs = 1000 * seconds
  return cues.map((cue, nth) => {
    if (cue.type === 'timeout' && leftMs > 2 * runOutMs) {
      leftMs -= runOutMs
      return { ...cue, restMs: 0, runsOut: cue.server }
    }
    // The last share is for drawing the last event.
    const share = Math.min(restMs.sentence, leftMs / (cues.length - nth + 1))
    leftMs -= share
    return { ...cue, restMs: share }
  })
}

export function bannerMs(text: string): number {
  const { least, perCharacter, most } = restMs.banner
  return Math.min(most, Math.max(least, perCharacter * text.length))
}

/** How long a sentence stays while a deck plays by itself. */
export function readingMs(sentence: string): number {
  return 2000 + 50 * sentence.length
}
