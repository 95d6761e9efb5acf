import { isValidElement, type PropsWithChildren, type ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { type Shape, xmlOf } from '../../parts/files/svg-file'
import {
  SpaceTimeLabels,
  SpaceTimeLanes,
  SpaceTimeLines,
  SpaceTimePoints,
  laneName,
} from './SpaceTimeDrawing'
import { spaceTimeOf, type SpaceTime } from './space-time'
import { placeLabels } from './space-time-labels'
import { layOut, margin, type View } from './space-time-layout'

/** The most columns of one picture. A wider one would be hard to read. */
const mostColumns = 2000
const pitch = 16
const gap = 58

/**
 * The diagram as an SVG file in the colours of the light theme. It has no external styles, scripts or fonts, so
 * it looks the same in every program. Of a long run only the last part is drawn, and the title says which
 * events it shows.
 */
export function spaceTimeSvg(steps: readonly RecordedStep[]): string {
  const whole = spaceTimeOf(steps, { filter: 'all', expanded: new Set() })
  const columns = Math.min(mostColumns, Math.max(1, whole.points.length))
  const from = whole.points.length - columns
  const { begin, end, before, after } = margin.across
  const width = begin + Math.max(24, columns) * pitch + end
  const height = before + Math.max(0, whole.lanes.length - 1) * gap + after
  const view: View = { isDown: false, width, height, from, columns: Math.max(24, columns) }
  const layout = layOut(whole, view, null)
  const frame = { width, height, viewBox: `0 0 ${width} ${height}` }
  const shapes = shapesOf(
    <svg xmlns="http://www.w3.org/2000/svg" {...frame} fontFamily="var(--sans)" fontSize="12">
      <title>{titleOf(whole, from)}</title>
      <desc>{descriptionOf(whole)}</desc>
      <rect width={width} height={height} fill="var(--surface)" />
      <SpaceTimeLanes layout={layout} lit={null} />
      <SpaceTimeLines layout={layout} />
      <SpaceTimePoints layout={layout} steps={[]} focused={0} />
      <SpaceTimeLabels labels={placeLabels(layout, view, null)} />
    </svg>,
  )
  return shapes.map(xmlOf).join('').replace('>', ' role="img">')
}

function titleOf({ points }: SpaceTime, from: number): string {
  const [first, last] = [points[from]?.event ?? 0, points.at(-1)?.events.at(-1) ?? 0]
  return `Space-time diagram of events ${first} to ${last}`
}

function descriptionOf({ lanes, lines, points }: SpaceTime): string {
  const lost = lines.filter(({ fate }) => fate.type === 'dropped').length
  const late = lines.filter(({ fate }) => fate.type === 'late').length
  const names = lanes.map(({ id }) => laneName(id)).join(', ')
  const messages = `${count(lines.length, 'message')}, ${lost} of them lost and ${late} late`
  return `${count(points.length, 'point')} on the lanes ${names}; ${messages}. From left to right in the order of events.`
}

/**
 * Renders components without hooks, and without the attributes for interaction. React's server renderer would be a
 * larger download than the whole diagram.
 */
function shapesOf(node: ReactNode): Shape['children'] {
  if (Array.isArray(node)) return node.flatMap(shapesOf)
  if (typeof node === 'string' || typeof node === 'number') return [String(node)]
  if (!isValidElement<PropsWithChildren>(node)) return []
  const { type, props } = node
  if (typeof type !== 'string') return shapesOf((type as (props: object) => ReactNode)(props))
  const attributes = Object.entries(props as Shape['attributes']).filter(
    ([key, value]) => value !== undefined && !/^(children|role|tabIndex|aria-|data-)/.test(key),
  )
  return [
    { tag: type, attributes: Object.fromEntries(attributes), children: shapesOf(props.children) },
  ]
}
