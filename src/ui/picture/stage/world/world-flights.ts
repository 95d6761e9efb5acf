import { spokenFlight } from '../../../../core/explain/messages'
import { get } from '../../../../core/lib/persistent-map'
import { serversOf } from '../../../../core/world/queries'
import type { InFlight, World } from '../../../../core/world/world'
import type { Parts, PictureSpec } from '../../../parts/picture-context'
import {
  drawnFlights,
  isCrossShown,
  isLateReply,
  isOfElection,
  isQuiet,
  lossOf,
  partGone,
} from '../../layout/detail'
import type { RingFlight, RingModel } from '../../layout/ring-model'
import type { Step } from '../../layout/stage-context'
import { envelopeOf, slideName, tagIn, tagOf } from '../../links/tag'
import type { Gestures, Scene } from '../../scene/scene'
import { decidingMessages } from './deciding-messages'
import { isBesideStep, lostInStep, wordOnSlide, wordInStep } from './step-messages'

/** What the drawing of a message depends on, besides the message. */
interface Look {
  readonly isDot: boolean
  readonly isNamed: boolean
  readonly loss: NonNullable<RingFlight['loss']> | null
  /** What it means in the current step, in the place of its usual title. */
  readonly word?: string
}

/** A quiet message is always a dot, and one in a crowd only while it flies. */
export type FirstLook = 'word' | 'quiet' | 'crowded'

export interface Picture {
  readonly spec: PictureSpec
  readonly isOnSlide: boolean
  readonly step: Step
}

type Traffic = (ring: RingModel, scene: Scene) => Pick<RingModel, 'flights' | 'lost' | 'ended'>

/**
 * Returns the function that adds the messages to each model of a stage. It keeps their drawings while they fly. In `first` it
 * keeps how they have appeared, so that none changes its shape on the way.
 */
export function createTraffic(
  gestures: Gestures,
  { spec, isOnSlide, step }: Picture,
  first: Map<string, FirstLook>,
): Traffic {
  const drawings = new WeakMap<InFlight, Map<string, RingFlight>>()
  function drawingOf(flight: InFlight, look: Look): RingFlight {
    const byLook = drawings.get(flight) ?? new Map<string, RingFlight>()
    const key = Object.values(look).join()
    const drawing = byLook.get(key) ?? ringFlight(flight, look, spec, gestures)
    drawings.set(flight, byLook.set(key, drawing))
    return drawing
  }
  const lostDrawingOf = (flight: InFlight, world: World, isDot: boolean) =>
    drawingOf(flight, { isDot, isNamed: false, loss: lossOf(flight, world) ?? 'dropped' })
  const subject = step.isAtMoment === true ? step.subject : undefined
  const decidingIn = decidingMessages(step, spec)
  // A lesson that was made from a run has the sandbox's plain words.
  const hasNames = isOnSlide && spec.parts.has('names') && spec.kind !== 'recordedLesson'
  return ({ perMille }, scene) => {
    const { world, lost } = scene
    if (world === null) return {}
    const arrived = perMille === 0 ? decidingIn(scene) : []
    const delivered = step.delivered ?? []
    return {
      flights() {
        const flights = drawnFlights(world, perMille).filter((each) => !isForLaterStep(each, spec))
        noteFirstLooks(first, flights, world)
        const drawn = flights.map((flight) => {
          const word =
            subject === undefined ? wordOnSlide(flight, step) : wordInStep(flight, subject, world)
          // The mark of a late reply could contradict the outcome on the client's line.
          const isPlain =
            first.get(flight.id) === 'quiet' ||
            (first.get(flight.id) === 'crowded' && perMille > 0) ||
            isLateReply(flight, world)
          // While time runs, a step's moment passes, and a message must not change its shape for it.
          const isBeside = perMille === 0 && isBesideStep(flight, step, world, arrived.length > 0)
          const isDot = (word === '' && isPlain) || isBeside || delivered.length > 0
          const isNamed = hasNames && perMille === 0
          return drawingOf(flight, { isDot, isNamed, word, loss: lossOf(flight, world) })
        })
        // A talk's step shows only its own messages. In the sandbox, every one can be clicked.
        const isTalk = isOnSlide || step.isDemoSlide === true || scene.isPresenting
        const isPastStep = step.isAtMoment === true && scene.isPast
        return isTalk && isPastStep ? drawn.filter(({ tags }) => tags.length > 0) : drawn
      },
      lost() {
        if (world.perMille > 100) return []
        const struck = struckIn(scene, perMille, step, spec)
        return lost
          .flatMap(({ flight, isRandom }) => (isRandom && !struck.includes(flight) ? flight : []))
          .filter((flight) => isCrossShown(flight, world.at))
          .map((flight) => lostDrawingOf(flight, world, isQuiet(flight, null)))
      },
      ended: () => [
        ...arrived,
        ...delivered.map((flight) =>
          drawingOf(flight, { isDot: false, isNamed: false, loss: null }),
        ),
        ...struckIn(scene, perMille, step, spec).map((flight) =>
          lostDrawingOf(flight, world, false),
        ),
      ],
    }
  }
}

/** The lost messages that stay in the step's picture. */
function struckIn(
  { world, lost }: Scene,
  perMille: number,
  step: Step,
  spec: PictureSpec,
): readonly InFlight[] {
  // A question hides what has changed, but its text may speak of a lost message.
  const hasStep = step.before !== null || (spec.isAsking && step.from > 0)
  if (world === null || !hasStep || !spec.parts.has('messages')) return []
  // While time runs, a message first flies to where it is lost.
  const ended = lost.filter(
    ({ flight, isRandom }) => !isRandom || perMille === 0 || partGone(flight, world.at) >= 0.6,
  )
  return lostInStep(ended, step.from, step.subject, world)
}

/** Flying words can't keep clear of each other, so there are no more of them than servers. Those of an election always fly. */
export function noteFirstLooks(
  first: Map<string, FirstLook>,
  flights: readonly InFlight[],
  world: World,
): void {
  for (const id of first.keys()) if (!flights.some((each) => each.id === id)) first.delete(id)
  let room = serversOf(world).length - [...first.values()].filter((look) => look === 'word').length
  for (const flight of flights) {
    if (first.has(flight.id)) continue
    const hasRoom = room > 0 || isOfElection(flight.message)
    const look = isQuiet(flight, world) ? 'quiet' : hasRoom ? 'word' : 'crowded'
    first.set(flight.id, look)
    if (look === 'word') room--
  }
}

/** A step that hides the messages that it leaves in flight doesn't show them while it is played either. */
function isForLaterStep({ id }: InFlight, { parts, after }: PictureSpec): boolean {
  return !parts.has('messages') && after != null && get(after.inFlight, id) !== undefined
}

function ringFlight(
  flight: InFlight,
  look: Look,
  spec: PictureSpec,
  gestures: Gestures,
): RingFlight {
  const { id, message, from, to } = flight
  const usual = tagIn(message, 'brief', spec)
  const brief = look.isDot ? [] : [{ ...usual, title: look.word || usual.title }]
  return {
    ...flight,
    ...envelopeOf(message),
    type: message.type,
    tags: look.isNamed ? [tagIn(message, 'named', spec), ...brief] : brief,
    spoken: spec.parts.has('terms')
      ? spokenFlight(flight)
      : `${unnumberedName(flight, spec.parts)}, ${from} to ${to}`,
    tip: slideName(message),
    loss: look.loss,
    onPick: (isSelected) => gestures.select(isSelected ? null : { type: 'message', id }),
  }
}

/** What a message is called in a lesson that has not come to terms. */
function unnumberedName({ message }: InFlight, parts: Parts): string {
  const { title, cells } = tagOf(message, parts)
  return title || cells.map(({ text }) => text).join(', ') || 'reply'
}
