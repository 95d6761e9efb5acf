import { useLayoutEffect, type RefObject } from 'react'

import type { InFlight } from '../../../core/world/world'
import { useStage } from '../layout/stage-context'
import { reachOf } from '../../parts/MessageGlyph'
import { usePicture } from '../../parts/picture-context'
import { useMedia } from '../../parts/use-media'
import { isSwallowed, partGone } from '../layout/detail'
import { placeFlights } from './place-flights'
import { tagOf } from './tag'

/** With reduced motion a message doesn't move. It is drawn here, before the middle. */
const calmPart = 0.38
/** While time is paused on a slide, a new message is drawn this far, where it is clear which link it is on. */
const slidePart = 0.4

/** Messages are moved 30 times a second. */
export const flightIntervalMs = 100 / 3

const linkOf = ({ from, to }: InFlight) => `${from}>${to}`

/** Moves the items of the list, one for each flight, by CSS transform only. */
export function useFlying(
  list: RefObject<HTMLElement | null>,
  flights: readonly InFlight[],
  areNamed: boolean,
): void {
  const { layout, loop, isOnSlide } = useStage()
  const { parts } = usePicture()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  useLayoutEffect(() => {
    const bodies = flights.flatMap((flight, i) => {
      const [lane, element] = [layout.lane(flight.from, flight.to), list.current?.children[i]]
      if (lane === null || !(element instanceof HTMLElement)) return []
      const tag = areNamed ? tagOf(flight.message, parts) : null
      const width = (tag?.width ?? 2 * reachOf(flight.message)) + 8
      const behind = flights.filter(
        (other) => linkOf(other) === linkOf(flight) && other.place > flight.place,
      )
      const lead =
        (behind.length * (areNamed ? 48 : 36)) /
        (Math.hypot(lane.to.x - lane.from.x, lane.to.y - lane.from.y) || 1)
      return [{ flight, lane, lead, style: element.style, width, height: (tag?.height ?? 16) + 8 }]
    })
    const side = (areNamed ? 1 : 0.8) * layout.disc
    const discs = [...layout.servers.values()].map((at) => ({ ...at, width: side, height: side }))
    const byLink = [...new Set(flights.map(linkOf))].map((link) =>
      bodies.filter(({ flight }) => linkOf(flight) === link),
    )
    if (bodies.length === 0) return
    return loop.add((now, world) => {
      // Moving messages only avoid those on their own link: they would jump at every crossing.
      const isPaused = world.perMille === 0
      const least = isOnSlide ? slidePart : 0
      for (const group of isPaused ? [bodies] : byLink) {
        const boxes = group.map((body) => ({
          ...body,
          // Messages that were sent at the same time stand in the order of their queue.
          part: isCalm
            ? calmPart + body.lead
            : Math.max(isPaused ? least + body.lead : 0, partGone(body.flight, now)),
        }))
        const points = placeFlights(boxes, isPaused ? discs : [], layout.size.height)
        group.forEach(({ flight, style }, i) => {
          const { x = 0, y = 0 } = points[i] ?? {}
          style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`
          style.visibility = isSwallowed(flight, world, partGone(flight, now))
            ? 'hidden'
            : 'visible'
        })
      }
    }, flightIntervalMs)
  }, [list, flights, areNamed, layout, loop, isCalm, isOnSlide, parts])
}
