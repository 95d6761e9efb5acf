import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import type { Size } from '../../parts/use-size'
import { arrangeNotes, emptyArrangement, groundOf } from '../../picture/layout/arrange-notes'
import { divideOf } from '../../picture/layout/divide'
import { layoutStage } from '../../picture/layout/stage-layout'
import { placeFlights, sceneOf, type FlightBox } from '../../picture/links/place-flights'
import { sizeOf, translation } from '../../picture/links/standing'

/** What the places of a stage's notes and messages depend on, besides the sizes of their words. */
export interface StageFacts {
  /** The size that the stage and the logs were drawn for. */
  readonly size: Size
  readonly servers: readonly ServerId[]
  readonly sides: readonly Side[]
  readonly flights: readonly StillFlight[]
}

export interface StillFlight extends Pick<FlightBox, 'lane' | 'part'> {
  readonly id: string
  readonly isSwallowed: boolean
}

/** Places notes and messages as `Notes` and `Flights` do. The build can't, because only a browser can measure words. */
export function placeLabels(stage: HTMLElement, facts: StageFacts): void {
  const layout = layoutStage(facts.servers, facts.size)
  const divide = divideOf(facts.sides, layout)?.points ?? []
  const layer = stage.querySelector('[data-note]')?.parentElement
  const { notes } = layer
    ? arrangeNotes(layer, groundOf(layer, layout, divide), emptyArrangement)
    : emptyArrangement
  const taken = notes.flatMap(({ box }) => box ?? [])
  const bodies = [...stage.querySelectorAll<HTMLElement>('[data-message]')].flatMap((element) => {
    const flight = facts.flights.find(({ id }) => id === element.dataset['id'])
    return flight ? { ...flight, ...sizeOf(element), element } : []
  })
  const points = placeFlights(bodies, sceneOf(layout, taken, divide))
  bodies.forEach(({ element: { style }, lane, isSwallowed }, i) => {
    style.transform = translation(points[i] ?? lane.from)
    style.visibility = isSwallowed ? 'hidden' : ''
  })
}
