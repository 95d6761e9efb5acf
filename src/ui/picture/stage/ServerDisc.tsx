import { useEffect, useRef, type ReactNode } from 'react'

import { micros, type ServerId } from '../../../core/raft/index'
import { ownTime } from '../../../core/server/own-clock'
import type { World } from '../../../core/world/world'
import { leaseLeft, type ServerView } from '../../parts/server-view'
import { useMedia } from '../../parts/use-media'
import styles from './ServerDisc.module.css'
import { haloRoom } from '../layout/ring'
import { useStage } from '../layout/stage-context'

/**
 * What the arc around a disc shows. timeout: the part of the server's election timeout that is left. time: the same
 * as a part of the longest timeout, so that arcs can be compared. lease: what is left of a leader's lease.
 */
export type Arc = 'timeout' | 'time' | 'lease'

interface ServerDiscProps {
  readonly arc: Arc | null
  readonly id: ServerId
  readonly view: ServerView
  readonly isSelected: boolean
}

/**
 * A server's disc: filled with a crown for the leader, dashed with its votes for a candidate (dotted before the
 * election), a plain ring for a follower, a dashed square for a learner, faded if it is not a member, hatched
 * if it is down. The arc around it shows the time left on its election timer.
 */
export function ServerDisc({ id, view, arc, isSelected }: ServerDiscProps) {
  const { layout, isOnSlide } = useStage()
  const { disc } = layout
  // There the labels are nearer.
  const halo = isOnSlide && layout.kind === 'phone' ? 10.5 : haloRoom
  const hasTimer =
    view.status === 'up' && ['follower', 'candidate', 'preCandidate'].includes(view.role)
  return (
    <Disc name={id} disc={disc} view={view}>
      {isSelected && <circle className={styles.halo} r={disc / 2 + halo} />}
      {arc !== null && (hasTimer || arc === 'lease') && (
        <TimerArc id={id} kind={arc} radius={disc / 2 + 6} width={disc > 90 ? 4.5 : 3.5} />
      )}
    </Disc>
  )
}

interface DiscProps {
  readonly name: string
  /** The diameter. */
  readonly disc: number
  readonly view: Pick<ServerView, 'role' | 'status' | 'votes' | 'standing'>
  /** Drawn behind the disc. */
  readonly children?: ReactNode
}

/** The drawing alone, which needs no cluster. */
export function Disc({ name, disc, view, children }: DiscProps) {
  const radius = disc / 2
  const scale = disc / 68
  const { role, status, votes } = view
  const isAsking = role === 'candidate' || role === 'preCandidate'
  const nameY = role === 'leader' ? 12.9 : isAsking ? 1.4 : 6.8
  return (
    <svg
      className={styles.disc}
      viewBox={`${-radius} ${-radius} ${disc} ${disc}`}
      data-shape={role}
      data-status={status}
      data-standing={view.standing}
      aria-hidden="true"
    >
      {children}
      {role === 'learner' ? (
        <Square half={radius * 0.86} />
      ) : (
        <>
          <circle className={styles.pad} r={radius} />
          <circle className={styles.shape} r={radius - 0.9} pathLength="32" />
        </>
      )}
      {role === 'down' && (
        <>
          <Hatch radius={radius} />
          <rect
            className={styles.pad}
            x={-17 * scale}
            y={-13 * scale}
            width={34 * scale}
            height={25 * scale}
            rx="5"
          />
        </>
      )}
      {role === 'leader' && (
        <path
          className={styles.crown}
          transform={`translate(0 ${-13.6 * scale}) scale(${scale})`}
          d="M-9 5V-4l4.4 3.4L0-7l4.6 6.4L9-4v9z"
        />
      )}
      <text
        className={styles.name}
        y={nameY * scale}
        fontSize={Math.max(15, (disc >= 90 ? 18.5 : 20) * scale)}
      >
        {name}
      </text>
      {isAsking && <Ballots votes={votes} disc={disc} />}
      {status === 'frozen' && <Frozen radius={radius} />}
    </svg>
  )
}

/** A learner is a square, because it counts in no majority. */
function Square({ half }: { readonly half: number }) {
  return (
    <rect
      className={styles.shape}
      x={-half}
      y={-half}
      width={2 * half}
      height={2 * half}
      rx={half * 0.22}
      pathLength="64"
    />
  )
}

/** An arc moves slowly, and repainting it is the most expensive part of a frame. */
const arcIntervalMs = 100

interface TimerArcProps {
  readonly id: ServerId
  readonly kind: Arc
  readonly radius: number
  readonly width: number
}

/** Drawn by the frame loop, because it changes between events. */
function TimerArc({ id, kind, radius, width }: TimerArcProps) {
  const { loop } = useStage()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const arc = useRef<SVGCircleElement>(null)
  useEffect(() => {
    let drawn = ''
    return loop.add((now, world) => {
      const left = timeLeft(world, id, now, kind)
      const dash = `${isCalm ? Math.ceil(left * 8) / 8 : left.toFixed(3)} 1`
      if (dash === drawn) return
      drawn = dash
      arc.current?.setAttribute('stroke-dasharray', dash)
    }, arcIntervalMs)
  }, [loop, id, isCalm, kind])
  return (
    <circle
      ref={arc}
      data-timer={kind === 'lease' ? undefined : id}
      data-arc={kind}
      className={styles.arc}
      r={radius}
      strokeWidth={width}
      pathLength="1"
      strokeDasharray="0 1"
      transform="rotate(-90)"
    />
  )
}

/** The part of the circle that is left, by the server's own clock. */
function timeLeft(world: World, id: ServerId, now: number, kind: Arc): number {
  const slot = world.servers[id]
  if (slot?.server == null) return 0
  const { role, options } = slot.server.raft
  if (role.type === 'leader')
    return ((kind === 'lease' && leaseLeft(slot, now)) || 0) / options.electionTimeoutMin
  const left = role.electionDeadline - ownTime(slot.clock, micros(Math.round(now)))
  const full = kind === 'time' ? options.electionTimeoutMax : role.electionTimeout
  return Math.min(1, Math.max(0, left / full))
}

function Ballots({ votes, disc }: { readonly votes: string; readonly disc: number }) {
  const { radius, at } = placeBallots(votes.length, disc)
  const size = radius * 0.95
  return at.map(({ x, y }, i) =>
    votes[i] === 'n' ? (
      <path
        key={i}
        className={styles.refused}
        d={`M${x - size} ${y - size}l${size * 2} ${size * 2}m0 ${-size * 2}l${-size * 2} ${size * 2}`}
      />
    ) : (
      <circle
        key={i}
        className={votes[i] === 'y' ? styles.granted : styles.open}
        cx={x}
        cy={y}
        r={radius}
      />
    ),
  )
}

/** Diagonal lines inside a circle. An SVG pattern would need an id that is unique on the page. */
function Hatch({ radius }: { readonly radius: number }) {
  const path: string[] = []
  for (let offset = -radius + 4; offset < radius; offset += 6) {
    const half = Math.sqrt(Math.max(0, (radius - 1.5) ** 2 - offset ** 2))
    const [cx, cy] = [offset * Math.SQRT1_2, offset * Math.SQRT1_2]
    const reach = half * Math.SQRT1_2
    path.push(
      `M${(cx - reach).toFixed(1)} ${(cy + reach).toFixed(1)}L${(cx + reach).toFixed(1)} ${(cy - reach).toFixed(1)}`,
    )
  }
  return <path className={styles.hatch} d={path.join('')} />
}

/** A pause sign at the edge of the disc. */
function Frozen({ radius }: { readonly radius: number }) {
  const at = radius * 0.72
  return (
    <g transform={`translate(${at} ${-at})`}>
      <circle className={styles.badge} r="10" />
      <path className={styles.bars} d="M-3-4v8M3-4v8" />
    </g>
  )
}

/** The positions of a candidate's votes in its disc: one for each voter, in rows of five. */
interface Ballot {
  readonly x: number
  readonly y: number
}

export function placeBallots(
  voters: number,
  disc: number,
): { readonly radius: number; readonly at: readonly Ballot[] } {
  const scale = disc / 68
  const perRow = voters <= 5 ? 5 : Math.ceil(voters / 2)
  const radius = (voters <= 5 ? 3.7 : 3) * scale
  const pitch = (voters <= 5 ? 10.5 : 8.8) * scale
  const at = Array.from({ length: voters }, (_, i) => {
    const row = Math.floor(i / perRow)
    const inRow = Math.min(perRow, voters - row * perRow)
    const column = i - row * perRow
    return {
      x: (column - (inRow - 1) / 2) * pitch,
      y: (voters <= 5 ? 14.3 : 9 + row * 8.8) * scale,
    }
  })
  return { radius, at }
}
