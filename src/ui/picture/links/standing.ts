import type { InFlight } from '../../../core/world/world'
import type { Size } from '../../parts/use-size'
import type { Lane, Point } from '../layout/lane'

/** With reduced motion a message doesn't move. It is drawn here, before the middle. */
const calmPart = 0.38
/** While time stands still, a new message is drawn this far, where it is clear which link it is on. */
const leastPart = 0.4

/** The part of its lane at which a message is drawn while it doesn't move. `gone` is the part that it has really gone. */
export function standingPart(gone: number, lead: number, isCalm: boolean): number {
  return isCalm ? calmPart + lead : Math.max(leastPart + lead, gone)
}

type Queued = Pick<InFlight, 'from' | 'to' | 'place'>

/** A message's head start on those behind it in the queue, as a part of its lane. */
export function leadOf(
  flight: Queued,
  flights: readonly Queued[],
  lane: Lane,
  { font, areNamed }: { readonly font: number; readonly areNamed: boolean },
): number {
  const behind = flights.filter(
    ({ from, to, place }) => from === flight.from && to === flight.to && place > flight.place,
  )
  const length = Math.hypot(lane.to.x - lane.from.x, lane.to.y - lane.from.y) || 1
  return (behind.length * (areNamed ? 4 : 2.5) * font) / length
}

/** The size of the shape in a message's element. */
export function sizeOf(element: HTMLElement): Size {
  const { offsetWidth = 0, offsetHeight = 0 } = element.querySelector('span') ?? {}
  return { width: offsetWidth, height: offsetHeight }
}

export function translation({ x, y }: Point): string {
  return `translate(${Math.round(x)}px, ${Math.round(y)}px)`
}
