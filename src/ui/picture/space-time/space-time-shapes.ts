import { pairOf, type Point } from '../layout/lane'
import type { Standing } from './space-time'
import type { Lit } from './space-time-cone'
import type { At, Bar, Layout, LineAt } from './space-time-layout'

/** The diagram's paths as SVG text. Shapes of a kind share one path, to keep the number of elements small. */

/** How a message is drawn. */
type Stroke = 'delivered' | 'late' | 'dropped' | 'waiting'

export interface MessagePath {
  readonly stroke: Stroke
  readonly tone: 'lit' | 'far' | 'picked' | 'proof' | 'forbidden'
  readonly d: string
  /** The filled arrowheads. */
  readonly heads: string
  /** Marks at the ends of short lines: ✕ lost, ○ on its way, ‖ held. */
  readonly marks: string
}

export function messagePaths(layout: Layout): readonly MessagePath[] {
  const paths = new Map<string, MessagePath>()
  for (const line of layout.lines) {
    const [stroke, tone] = [strokeOf(line), toneOf(line.standing)]
    const { d = '', heads = '', marks = '' } = paths.get(`${stroke} ${tone}`) ?? {}
    paths.set(`${stroke} ${tone}`, {
      stroke,
      tone,
      d: `${d}M${xy(layout, line.from)}L${xy(layout, line.to)}`,
      heads: heads + headOf(layout, line),
      marks: marks + markOf(layout, line),
    })
  }
  return [...paths.values()].toSorted((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone))
}

const tones: readonly MessagePath['tone'][] = ['far', 'lit', 'picked', 'proof', 'forbidden']

function toneOf(standing: Standing): MessagePath['tone'] {
  return tones.find((tone) => tone === standing) ?? 'lit'
}

export function isEmphasized(standing: Standing): standing is 'picked' | 'proof' | 'forbidden' {
  return standing === 'picked' || standing === 'proof' || standing === 'forbidden'
}

function strokeOf({ line: { fate } }: LineAt): Stroke {
  return fate.type === 'held' || fate.type === 'onItsWay' ? 'waiting' : fate.type
}

/** The coordinates in the picture. */
export function pointOf({ isDown }: Pick<Layout, 'isDown'>, { t, u }: At): Point {
  return isDown ? { x: u, y: t } : { x: t, y: u }
}

/** The same, as they are written in a path. */
export function xy(layout: Pick<Layout, 'isDown'>, at: At): string {
  return pairOf(pointOf(layout, at))
}

function headOf(layout: Layout, { line, from, to, standing }: LineAt): string {
  if (line.received === null) return ''
  const [length, back] = isEmphasized(standing) ? [10, 6] : [7, 4]
  const [dt, du] = [to.t - from.t, to.u - from.u]
  const whole = Math.hypot(dt, du)
  if (whole < 1) return ''
  const [ct, cu] = [dt / whole, du / whole]
  const tip = { t: to.t - ct * back, u: to.u - cu * back }
  const wing = (side: number) => ({
    t: tip.t - ct * length - cu * side * length * 0.4,
    u: tip.u - cu * length + ct * side * length * 0.4,
  })
  return `M${xy(layout, tip)}L${xy(layout, wing(1))}L${xy(layout, wing(-1))}Z`
}

function markOf(layout: Layout, { line: { fate }, to }: LineAt): string {
  const { x, y } = pointOf(layout, to)
  if (fate.type === 'dropped') return cross(round(x), round(y), 3)
  if (fate.type === 'onItsWay') return `M${xy(layout, to)}m-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0`
  return fate.type === 'held' ? `M${xy(layout, to)}m-2 -4v8m4 0v-8` : ''
}

export function cross(x: number, y: number, r: number): string {
  return `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`
}

/** The bar of a lane: broad for leaders and candidates, thin for followers. */
export function barBox(
  { isDown }: Pick<Layout, 'isDown'>,
  { t, length, role }: Bar,
  u: number,
): { readonly x: number; readonly y: number; readonly width: number; readonly height: number } {
  const broad = role === 'follower' ? 4 : 10
  const [along, across] = [round(t), round(u - broad / 2)]
  return isDown
    ? { x: across, y: along, width: broad, height: round(length) }
    : { x: along, y: across, width: round(length), height: broad }
}

/** The two long edges of a broad bar. */
export function barEdges(layout: Pick<Layout, 'isDown'>, bar: Bar, u: number): string {
  const { x, y, width, height } = barBox(layout, bar, u)
  return layout.isDown
    ? `M${x} ${y}v${height}m${width} 0v${-height}`
    : `M${x} ${y}h${width}m0 ${height}h${-width}`
}

/**
 * The areas before and after the selection. Each area is bounded by the last event before the selection, or the
 * first after it, on each lane, joined by straight lines.
 */
export function conePaths(
  layout: Layout,
  { first, last }: Pick<Lit, 'first' | 'last'>,
): { readonly past: string; readonly future: string } {
  const ends = (wanted: 'past' | 'future') =>
    layout.lanes.map(({ lane, u }) => {
      const anchor = wanted === 'past' ? first : last
      const its = layout.points
        .filter(({ point: { lane: id, events }, standing }) => {
          const isAnchor = anchor !== null && events.includes(anchor)
          return id === lane.id && (standing === wanted || isAnchor)
        })
        .map(({ t }) => t)
      if (its.length === 0) return null
      const reach = wanted === 'past' ? Math.max(...its) + 9 : Math.min(...its) - 9
      return { t: Math.min(layout.end, Math.max(layout.begin, reach)), u }
    })
  return {
    past: region(layout, ends('past'), layout.begin),
    future: region(layout, ends('future'), layout.end),
  }
}

function region(layout: Layout, ends: readonly (At | null)[], side: number): string {
  /** The area between the side and an edge. */
  const area = (from: At, to: At) => {
    const corners = [{ t: side, u: from.u }, from, to, { t: side, u: to.u }]
    return `M${corners.map((corner) => xy(layout, corner)).join('L')}Z`
  }
  const bands = ends.map((at) => (at ? area({ ...at, u: at.u - 12 }, { ...at, u: at.u + 12 }) : ''))
  const between = ends.map((at, i) => {
    const next = ends[i + 1]
    return at && next ? area(at, next) : ''
  })
  return [...bands, ...between].join('')
}

export function round(value: number): number {
  return Math.round(value * 10) / 10
}
