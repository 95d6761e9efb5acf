import { useMemo, useState } from 'react'

import { minGapEvents } from '../../../playground/story/timeline/quiet'
import { select } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsPhone } from '../../parts/use-media'
import { useRequest } from '../../parts/use-request'
import { useScaledSize } from '../../parts/use-size'
import { usePlace, useSpaceWindow } from './use-space-window'
import styles from '../../picture/space-time/SpaceTime.module.css'
import { SpaceTimeDiagram, type Picking } from '../../picture/space-time/SpaceTimeDiagram'
import { SpaceTimeTools } from '../../picture/space-time/SpaceTimeTools'
import { causalityOf } from '../../picture/space-time/causality'
import {
  spaceTimeOf,
  type SpaceTime as Model,
  type SpaceTimeOptions,
} from '../../picture/space-time/space-time'
import { countLit, litBy } from '../../picture/space-time/space-time-cone'
import { leastBreadth } from '../../picture/space-time/space-time-layout'
import { usePan, useSpaceView, type SpaceView } from '../../picture/space-time/use-space-view'

/** The number of events to read. Without heartbeats, more of them fit into the picture. */
const spans = { all: 300, withoutHeartbeats: 600 }

/**
 * The run as a space-time diagram: a lane for each client and server, events in order along the lanes, and
 * messages as lines between them. The selected event is highlighted with its causes and effects.
 */
export function SpaceTime() {
  const { viewStore } = useStores()
  const isDown = useIsPhone()
  const [element, size] = useScaledSize<HTMLDivElement>()
  const [options, setOptions] = useState(firstOptions)
  const place = usePlace()
  const [width, height] = [size?.width ?? 0, size?.height ?? 0]
  const space = useSpaceView(place, isDown ? height : width)
  const steps = useSpaceWindow(place, space.centre, spans[options.filter])
  const model = useMemo(() => spaceTimeOf(steps, options), [steps, options])
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const picked = selection?.type === 'event' || selection?.type === 'message' ? selection : null
  const lit = useMemo(
    () => (picked === null ? null : litBy(model, causalityOf(steps), picked)),
    [model, steps, picked],
  )
  const from = space.from(model)
  const { columns } = space
  const least = leastBreadth(model.lanes.length, isDown)
  const view = useMemo(() => {
    const across = isDown ? { width: Math.max(width, least) } : { height: Math.max(height, least) }
    return { isDown, width, height, from, columns, ...across }
  }, [isDown, width, height, from, columns, least])
  const inView = model.points.slice(from, from + columns)
  const isAtStart = from === 0 && (steps[0]?.event ?? 0) <= place.first
  const isAtEnd = from + columns >= model.points.length && model.last >= place.latest
  const isQuiet = isAtEnd && place.moment === null && place.last - place.latest >= minGapEvents
  const summary = lit === null ? rangeText(inView, isQuiet) : litText(countLit(inView, lit))
  // There are none until they have been read.
  const hasEvents = steps.length > 0

  const expand = (event: number) =>
    setOptions({ ...options, expanded: new Set([...options.expanded, event]) })
  const toggleHeartbeats = () =>
    setOptions({ ...options, filter: options.filter === 'all' ? 'withoutHeartbeats' : 'all' })
  const picking = usePicking(model, space, expand)
  usePan(element, isDown, (events) => space.move(model, events))
  return (
    <section className={styles.space} data-tall aria-label="Space-time diagram">
      <SpaceTimeTools summary={hasEvents ? summary : ''} {...{ model, space, isAtStart, isAtEnd }}>
        <button type="button" aria-pressed={options.filter === 'all'} onClick={toggleHeartbeats}>
          Heartbeats
        </button>
      </SpaceTimeTools>
      <div ref={element} className={styles.plot}>
        {hasEvents && width > 0 && height > 0 && (
          <SpaceTimeDiagram
            model={model}
            steps={steps}
            view={view}
            lit={lit}
            moment={place.moment ?? model.last}
            picking={picking}
          />
        )}
      </div>
    </section>
  )
}

const firstOptions: SpaceTimeOptions = { filter: 'withoutHeartbeats', expanded: new Set() }

/** Selects what is clicked in the diagram. An event that stands for several is expanded by `expand`. */
function usePicking(model: Model, space: SpaceView, expand: (event: number) => void): Picking {
  const { viewStore } = useStores()
  const { goTo } = useRequest('notice')
  return {
    onEvent(event) {
      const point = model.points.find((each) => each.event === event)
      if (point !== undefined && point.events.length > 1) return expand(event)
      space.stay(model)
      select(viewStore, { type: 'event', event })
    },
    onMessage(id) {
      space.stay(model)
      select(viewStore, { type: 'message', id })
    },
    onNothing: () => select(viewStore, null),
    onEdge: (way) => space.move(model, way * space.half),
    onGo: goTo,
  }
}

function rangeText(points: readonly { readonly event: number }[], isQuiet: boolean): string {
  const [first, last] = [points[0], points.at(-1)]
  if (first === undefined || last === undefined) return 'Only heartbeats.'
  return `Events ${first.event} to ${last.event}${isQuiet ? ', then only heartbeats' : ''}`
}

function litText({ before, after, concurrent }: ReturnType<typeof countLit>): string {
  return `${before} before, ${after} after, ${concurrent} concurrent`
}
