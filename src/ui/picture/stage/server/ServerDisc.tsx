import { useEffect, useRef, useState, type ReactNode } from 'react'

import type { ServerId } from '../../../../core/raft/index'
import { usePicture, useTintOf } from '../../../parts/picture-context'
import { useMedia } from '../../../parts/use-media'
import styles from './ServerDisc.module.css'
import { fullDisc, haloRoom } from '../../layout/ring'
import type { Arc, DiscModel } from '../../layout/ring-model'
import { useStage } from '../../layout/stage-context'

interface ServerDiscProps {
  readonly id: ServerId
  readonly model: DiscModel
  readonly isSelected: boolean
}

/** A server's disc on the stage. The arc around it shows the time left on its election timer. */
export function ServerDisc({ id, model, isSelected }: ServerDiscProps) {
  const { name, role, status, arc = null, isChanged = false } = model
  const { disc, font } = useStage().layout
  const { kind, parts } = usePicture()
  const term = parts.has('terms') ? model.term : null
  const hasTimer = status === 'up' && ['follower', 'candidate', 'preCandidate'].includes(role ?? '')
  const ring = disc / 2 + 0.42 * font
  const outer = disc / 2 + Math.min(haloRoom, 0.68 * font)
  return (
    <Disc name={name} disc={disc} view={model} term={term} isTermNeeded={kind !== 'run'}>
      {isSelected && <circle className={styles.halo} r={outer} />}
      {isChanged && <circle className={styles.changed} r={outer} />}
      {arc !== null && (hasTimer || arc === 'lease') && (
        <TimerArc id={id} kind={arc} radius={ring} width={0.25 * font} />
      )}
    </Disc>
  )
}

interface DiscProps {
  /** Empty in a thumbnail. Then the crown or the cross fills the disc. */
  readonly name: string
  /** The diameter. */
  readonly disc: number
  readonly view: Pick<DiscModel, 'role' | 'status'>
  /** Null where terms are not shown. Then every disc has the colour of term 1. */
  readonly term: number | null
  /** Whether a disc that is too small for its term has it on its lower rim. A question may need it, and a slide has no column of terms. */
  readonly isTermNeeded?: boolean
  /** Drawn behind the disc. */
  readonly children?: ReactNode
}

/**
 * The one drawing of a server, in the colour of its term: solid with a crown for a leader, and pale for all others.
 * A candidate is dashed (dotted before the election), a learner is a square, a server that is not a
 * member or whose role is unknown is hollow, and one that is down is grey with a red cross. It needs no cluster.
 */
export function Disc({ name, disc, view, term, isTermNeeded = false, children }: DiscProps) {
  const tintOf = useTintOf()
  const { role, status } = view
  const radius = disc / 2
  const note = name === '' ? '' : noteOf(role, term, disc)
  const isBelow = disc < leastDisc
  const hasTerm = note !== '' && !isBelow
  const hasSign = role === 'leader' || role === 'down'
  const nameSize = Math.max(14, disc * (hasTerm ? 0.27 : 0.3))
  const nameY = nameSize * 0.35 + disc * ((hasSign ? 0.08 : 0) - (hasTerm ? 0.09 : 0))
  const termSize = Math.max(12, disc * 0.18)
  const [signY, signScale] = name === '' ? [0, 2] : [hasTerm ? -0.27 : -0.21, 1]
  const sign = `translate(0 ${disc * signY}) scale(${(signScale * disc) / 68})`
  return (
    <svg
      className={styles.disc}
      viewBox={`${-radius} ${-radius} ${disc} ${disc}`}
      data-shape={role ?? 'outside'}
      data-status={status}
      data-tint={role === 'down' ? 0 : tintOf(term ?? 1)}
      aria-hidden="true"
    >
      {children}
      {role === 'learner' ? (
        <Square half={radius * 0.86} />
      ) : (
        <circle className={styles.shape} r={radius - 1} pathLength="32" />
      )}
      {role === 'leader' && (
        <path className={styles.crown} transform={sign} d="M-9 5-11-5l6 4 5-7 5 7 6-4-2 10z" />
      )}
      {role === 'down' && <path className={styles.cross} transform={sign} d="M-6-6 6 6M6-6-6 6" />}
      <text className={styles.name} y={nameY} fontSize={nameSize}>
        {name}
      </text>
      {(hasTerm || (note !== '' && isTermNeeded)) && (
        <text
          className={isBelow ? styles.termBelow : styles.term}
          y={isBelow ? radius + 0.7 * termSize : nameY + termSize * 1.15}
          fontSize={termSize}
        >
          {note}
        </text>
      )}
      {status === 'frozen' && <Frozen radius={radius} />}
    </svg>
  )
}

/** The smallest disc that has room for a second line. */
const leastDisc = 40

/** The line below the name. */
function noteOf(role: DiscModel['role'], term: number | null, disc: number): string {
  if (role === 'down') return disc >= fullDisc ? 'crashed' : ''
  if (term === null) return ''
  return disc >= fullDisc ? `term ${term}` : `t${term}`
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
export const arcIntervalMs = 200

interface TimerArcProps {
  readonly id: ServerId
  readonly kind: Arc
  readonly radius: number
  readonly width: number
}

/** Drawn by the frame loop, because it changes between events. */
function TimerArc({ id, kind, radius, width }: TimerArcProps) {
  const { ring, loop } = useStage()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const arc = useRef<SVGCircleElement>(null)
  const [first] = useState(() => {
    const { timeLeft, now } = ring.getState()
    return timeLeft?.(id, kind, now()) ?? 0
  })
  useEffect(() => {
    let drawn = ''
    return loop.add((now, { timeLeft }) => {
      const left = timeLeft?.(id, kind, now) ?? 0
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
      strokeDasharray={`${first.toFixed(3)} 1`}
      transform="rotate(-90)"
    />
  )
}

/** A pause sign at the edge of the disc. */
function Frozen({ radius }: { readonly radius: number }) {
  const at = radius * 0.72
  return (
    <g transform={`translate(${at} ${-at}) scale(${Math.max(0.8, radius / 36)})`}>
      <circle className={styles.badge} r="10" />
      <path className={styles.bars} d="M-3-4v8M3-4v8" />
    </g>
  )
}
