import { sentenceText, sentencesOf } from '../../../core/explain/sentences'
import { weakMemoize } from '../../../core/lib/memoize'
import { count, peerName } from '../../../core/explain/words'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { chipWidth, tintOf } from '../../parts/server/server-view'
import type { Point } from './space-time'
import type { Lit } from './space-time-cone'
import type { PlacedLabel } from './space-time-labels'
import type { Bar, Layout, PointAt } from './space-time-layout'
import {
  barBox,
  barEdges,
  conePaths,
  cross,
  isEmphasized,
  messagePaths,
  pointOf,
  round,
  xy,
} from './space-time-shapes'

/*
 * The layers of the diagram, for the page and for SVG files. They use no hooks and no style sheet, because a file has
 * neither.
 */

const token = (name: string) => `var(--${name})`
const termColour = (term: number, tint = tintOf) => token(term === 0 ? 'muted' : `t${tint(term)}`)

interface Tinted {
  /** The page's colours of the terms. A file has the usual ones. */
  readonly tint?: typeof tintOf | undefined
}

interface LayerProps {
  readonly layout: Layout
}

/** The lanes with their names and the numbers of events, over the past and future of the selection. */
export function SpaceTimeLanes({
  layout,
  lit,
  tint,
}: LayerProps & Tinted & { readonly lit: Lit | null }) {
  const { isDown, begin, end, lanes, ticks, breaks } = layout
  const [top, bottom] = [(lanes[0]?.u ?? 0) - 10, (lanes.at(-1)?.u ?? 0) + 10]
  const cone = lit === null ? null : conePaths(layout, lit)
  return (
    <g aria-hidden="true">
      {cone !== null && <path fill={token('select')} d={cone.past + cone.future} />}
      <g
        data-axis
        fill={token('muted')}
        fontFamily={token('mono')}
        textAnchor={isDown ? 'start' : 'middle'}
      >
        {ticks.map(({ t, event }) => (
          <text key={event} x={isDown ? 4 : t} y={isDown ? t + 4 : 12}>
            {Math.floor(event)}
          </text>
        ))}
      </g>
      {lanes.map(({ lane, u, bars }) => (
        <g key={lane.id}>
          <text
            x={isDown ? u : 4}
            y={isDown ? 16 : u + 4.5}
            textAnchor={isDown ? 'middle' : 'start'}
            fill={token('text')}
            fontSize="13"
            fontWeight="600"
          >
            {lane.name ?? laneName(lane.id)}
          </text>
          {firstTerm(bars) > 0 && (
            <TermChip
              tint={tint}
              term={firstTerm(bars)}
              x={isDown ? u : begin - 18}
              y={isDown ? 32 : u}
            />
          )}
          {lane.kind !== 'server' && (
            <path
              stroke={token('link')}
              strokeDasharray={lane.kind === 'page' ? '1 4' : undefined}
              d={`M${xy(layout, { t: begin, u })}L${xy(layout, { t: end, u })}`}
            />
          )}
          {bars.map((bar) => (
            <RoleBar key={bar.event} layout={layout} bar={bar} u={u} tint={tint} />
          ))}
        </g>
      ))}
      {breaks.map((t) => {
        const [a, b] = [xy(layout, { t: t - 4, u: bottom }), xy(layout, { t: t - 1, u: top })]
        const [c, d] = [xy(layout, { t: t + 4, u: top }), xy(layout, { t: t + 1, u: bottom })]
        return (
          <g key={t}>
            <path fill={token('surface')} d={`M${a}L${b}L${c}L${d}z`} />
            <path stroke={token('muted')} d={`M${a}L${b}M${c}L${d}`} />
          </g>
        )
      })}
    </g>
  )
}

const roleEdges = {
  leader: { stroke: token('text') },
  candidate: { stroke: token('text'), strokeDasharray: '4 3' },
  preCandidate: { stroke: token('text'), strokeDasharray: '1.5 2.5' },
}

/** A bar shows a server's role by its width and edges, and the term by colour. */
function RoleBar({
  layout,
  bar,
  u,
  tint,
}: LayerProps & Tinted & { readonly bar: Bar; readonly u: number }) {
  const { role, term } = bar
  if (role === 'down') return null
  return (
    <g stroke={token('text')}>
      <rect {...barBox(layout, bar, u)} fill={termColour(term, tint)} strokeWidth="0.75" />
      {role !== 'follower' && (
        <path d={barEdges(layout, bar, u)} strokeWidth="1.25" {...roleEdges[role]} />
      )}
    </g>
  )
}

/** The term at the beginning of the visible part, or 0 if there is none. */
function firstTerm(bars: readonly Bar[]): number {
  const [first] = bars
  return first === undefined || first.role === 'down' ? 0 : first.term
}

/** The labels beside events, each on a plate that hides the lines behind it. Screen readers get the events' names instead. */
export function SpaceTimeLabels({
  labels,
  tint,
}: Tinted & { readonly labels: readonly PlacedLabel[] }) {
  const plates = labels.map(
    ({ x, y, width }) => `M${round(x)} ${round(y - 11)}h${round(width)}v14h${-round(width)}z`,
  )
  return (
    <g aria-hidden="true" textAnchor="middle" pointerEvents="none">
      <path data-plates fill={token('surface')} d={plates.join('')} />
      {labels.map(({ event, text, term, x, y, width, standing }) =>
        term === null ? (
          <text
            key={event}
            x={x + width / 2}
            y={y}
            fill={token(standing === 'far' ? 'muted' : standing === 'forbidden' ? 'bad' : 'text')}
            fontWeight={isEmphasized(standing) ? 600 : undefined}
          >
            {text}
          </text>
        ) : (
          <TermChip key={`term ${event}`} tint={tint} term={term} x={x + width / 2} y={y - 4} />
        ),
      )}
    </g>
  )
}

/** A term's number on the term's colour, around a point. */
function TermChip({ term, x, y, tint }: Tinted & Readonly<Record<'term' | 'x' | 'y', number>>) {
  const width = chipWidth(term)
  return (
    <g
      transform={`translate(${round(x)} ${round(y)})`}
      fill={termColour(term, tint)}
      textAnchor="middle"
    >
      <rect x={-width / 2} y="-7" width={width} height="14" rx="2" stroke={token('text')} />
      <text y="4" fill={token('on-strong')} fontFamily={token('mono')} fontWeight="600">
        {term}
      </text>
    </g>
  )
}

const tones = {
  far: { stroke: token('border'), strokeWidth: 1 },
  lit: { stroke: token('text'), strokeWidth: 1.25 },
  picked: { stroke: token('focus'), strokeWidth: 2.5 },
  proof: { stroke: token('warn'), strokeWidth: 2.5 },
  forbidden: { stroke: token('bad'), strokeWidth: 3.5 },
}
const dashes = { delivered: undefined, late: '9 3', dropped: '3 3', waiting: '3 3' }
const crossed = { stroke: token('bad'), strokeWidth: 2, strokeLinecap: 'round' } as const

/**
 * The lines of messages: solid if delivered, dashed if too late, and short with a mark if the message didn't
 * arrive.
 */
export function SpaceTimeLines({ layout }: LayerProps) {
  return messagePaths(layout).map(({ stroke, tone, d, heads, marks }) => (
    <g key={`${stroke} ${tone}`} data-tone={tone} {...tones[tone]}>
      <path d={d} fill="none" strokeDasharray={dashes[stroke]} />
      {heads !== '' && <path d={heads} fill={tones[tone].stroke} stroke="none" />}
      {marks !== '' && (
        <path d={marks} fill={token('surface')} {...(stroke === 'dropped' && crossed)} />
      )}
    </g>
  ))
}

interface PointsProps {
  readonly layout: Layout
  readonly steps: readonly RecordedStep[]
  /** The event that the Tab key focuses. */
  readonly focused: number
}

/** One element for each event, in order. For screen readers it is a list. */
export function SpaceTimePoints({ layout, steps, focused }: PointsProps) {
  const { points } = layout
  const first = steps[0]?.event ?? 0
  const isThere = points.some(({ point }) => point.events.includes(focused))
  return points.map((each, i) => {
    const { point, standing } = each
    const isTabStop = isThere ? point.events.includes(focused) : i === points.length - 1
    const { x, y } = pointOf(layout, each)
    return (
      <path
        key={point.event}
        {...paintOf(each)}
        role="option"
        tabIndex={isTabStop ? 0 : -1}
        data-event={point.event}
        data-kind={point.kind}
        data-standing={standing}
        aria-selected={standing === 'picked'}
        aria-label={point.name ?? nameOf(point, steps[point.event - first])}
        d={shapeOf(each, x, y, layout.pitch < 8 ? 2.5 : 3.5)}
      />
    )
  })
}

function paintOf({ point, standing }: PointAt) {
  const [ink, surface] = [token(standing === 'far' ? 'muted' : 'text'), token('surface')]
  if (point.kind === 'crash') return crossed
  if (isEmphasized(standing)) return { fill: surface, ...tones[standing] }
  if (point.events.length > 1) return { fill: surface, stroke: ink, strokeWidth: 2 }
  return { fill: ink, stroke: surface, strokeWidth: 1.25 }
}

/**
 * The symbol of an event: a disc, larger for several events, ✕ for a crash, a bar for a start, a square for a
 * change made on the page.
 */
function shapeOf({ point, standing }: PointAt, x: number, y: number, small: number): string {
  if (point.kind === 'crash') return cross(x, y, isEmphasized(standing) ? 6 : 4)
  const r = isEmphasized(standing) ? 6 : point.events.length > 1 ? small + 1.5 : small
  if (point.kind === 'page') return `M${x - r} ${y - r}h${2 * r}v${2 * r}h${-2 * r}z`
  return `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`
}

const textOf = weakMemoize((step: RecordedStep) => sentencesOf(step).map(sentenceText).join(' '))

/** The accessible name of an event, such as `Event 65: S5 refuses S1: term 3 is older than 4 (§5.1).` */
function nameOf(point: Point, step: RecordedStep | undefined): string {
  if (point.events.length > 1) {
    const last = point.events.at(-1) ?? point.event
    const many = count(point.events.length, 'event')
    return `Events ${point.event} to ${last}: ${many} of ${peerName(point.lane)} without messages.`
  }
  if (step === undefined) return `Event ${point.event}`
  const said = textOf(step) || `a step of ${peerName(point.lane)}`
  return `Event ${point.event}: ${said}`
}

/** The name of a lane, without the unique part of a client's id. */
export function laneName(id: string): string {
  return id === 'page' ? 'Page' : peerName(id)
}
