import { spokenFlight } from '../../../../core/explain/messages'
import { isBookkeeping } from '../../../../core/server/links'
import type { InFlight } from '../../../../core/world/world'
import type { ClusterState } from '../../../../playground/store/cluster-store'
import { select, type ViewStore } from '../../../../playground/store/selection-store'
import type { Parts, PictureSpec } from '../../../parts/picture-context'
import {
  drawnFlights,
  isCrossShown,
  isLateReply,
  isQuiet,
  lostAt,
  partGone,
} from '../../layout/detail'
import { lowStage } from '../../layout/ring'
import type { RingFlight, RingModel } from '../../layout/ring-model'
import type { Step } from '../../layout/stage-context'
import { envelopeOf, slideName, tagIn, tagOf } from '../../links/tag'
import { lostInStep, wordInStep } from './step-messages'

/** More messages than this would cover each other with their names. */
const maxNamed = { usual: 5, onLowStage: 2 }

/** What the drawing of a message depends on, besides the message. */
interface Look {
  readonly isDot: boolean
  readonly isNamed: boolean
  readonly lostAt: number
  /** What it means in the current step, in the place of its usual title. */
  readonly word?: string
}

export interface Picture {
  readonly spec: PictureSpec
  readonly isOnSlide: boolean
  readonly step: Step
}

type Traffic = (
  ring: RingModel,
  state: ClusterState,
) => Pick<RingModel, 'flights' | 'lost' | 'struck'>

/**
 * Returns the function that adds the messages to each model of a stage. It keeps their drawings while they fly. In `quiet` it
 * keeps which were dots when they appeared, so that a reply doesn't change its shape on the way.
 */
export function createTraffic(
  view: ViewStore,
  { spec, isOnSlide, step }: Picture,
  quiet: Map<string, boolean>,
): Traffic {
  const drawings = new WeakMap<InFlight, Map<string, RingFlight>>()
  function drawingOf(flight: InFlight, look: Look): RingFlight {
    const byLook = drawings.get(flight) ?? new Map<string, RingFlight>()
    const key = Object.values(look).join()
    const drawing = byLook.get(key) ?? ringFlight(flight, look, spec, view)
    drawings.set(flight, byLook.set(key, drawing))
    return drawing
  }
  const subject = step.isAtMoment === true ? step.subject : undefined
  function struckIn({ world, lost }: ClusterState, perMille: number): readonly InFlight[] {
    // A question hides what has changed, but its text may speak of a lost message.
    const hasStep = step.before !== null || (spec.isAsking && step.from > 0)
    if (world === null || !hasStep || !spec.parts.has('messages')) return []
    // While time runs, a message first flies to where it is lost.
    const ended = lost.filter(
      ({ flight, isRandom }) => !isRandom || perMille === 0 || partGone(flight, world.at) >= 0.5,
    )
    return lostInStep(ended, step.from, step.subject, world)
  }
  return ({ perMille }, state) => ({
    flights({ size }) {
      const { world } = state
      if (world === null) return []
      const flights = drawnFlights(world, perMille)
      const most = size.height < lowStage ? maxNamed.onLowStage : maxNamed.usual
      // A lesson that was made from a run has the sandbox's plain words.
      const hasNames = spec.parts.has('names') && spec.kind !== 'recordedLesson'
      const isNamed = isOnSlide && hasNames && perMille === 0 && flights.length <= most
      for (const id of quiet.keys()) if (!flights.some((each) => each.id === id)) quiet.delete(id)
      return flights.map((flight) => {
        if (!quiet.has(flight.id)) quiet.set(flight.id, isQuiet(flight, world))
        // The mark of a late reply could contradict the outcome on the command's card.
        const isDot = quiet.get(flight.id) === true || isLateReply(flight, world)
        const word = subject === undefined ? '' : wordInStep(flight, subject, world)
        const distracts = subject?.type === 'election' && isBookkeeping(flight.message)
        const look = { isDot: word === '' && (isDot || distracts), isNamed, word }
        return drawingOf(flight, { ...look, lostAt: lostAt(flight, world) })
      })
    },
    lost() {
      const { world, lost } = state
      if (world === null || world.perMille > 100) return []
      const struck = struckIn(state, perMille)
      return lost
        .flatMap(({ flight, isRandom }) => (isRandom && !struck.includes(flight) ? flight : []))
        .filter((flight) => isCrossShown(flight, world.at))
        .map((flight) =>
          drawingOf(flight, { isDot: isQuiet(flight, null), isNamed: false, lostAt: 0.5 }),
        )
    },
    struck: () =>
      struckIn(state, perMille).map((flight) =>
        drawingOf(flight, { isDot: false, isNamed: false, lostAt: Infinity }),
      ),
  })
}

function ringFlight(flight: InFlight, look: Look, spec: PictureSpec, view: ViewStore): RingFlight {
  const { id, message, from, to } = flight
  const usual = tagIn(message, 'brief', spec)
  const brief = look.isDot ? null : { ...usual, title: look.word || usual.title }
  return {
    ...flight,
    ...envelopeOf(message),
    type: message.type,
    tags: look.isNamed ? [tagIn(message, 'named', spec), brief] : [brief],
    spoken: spec.parts.has('terms')
      ? spokenFlight(flight)
      : `${unnumberedName(flight, spec.parts)}, ${from} to ${to}`,
    tip: slideName(message),
    isNamed: look.isNamed,
    lostAt: look.lostAt,
    onPick: (isSelected) => select(view, isSelected ? null : { type: 'message', id }),
  }
}

/** What a message is called in a lesson that has not come to terms. */
function unnumberedName({ message }: InFlight, parts: Parts): string {
  const { title, cells } = tagOf(message, parts)
  return title || cells.map(({ text }) => text).join(', ') || 'reply'
}
