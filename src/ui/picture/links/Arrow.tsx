import { pairOf, pathOf, towards, type Lane } from '../layout/lane'
import type { RingMessage } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import styles from './Flights.module.css'
import { useMessageTint } from './MessageShape'
import type { Standing } from './standing'

interface ArrowProps {
  readonly message: RingMessage
  readonly standing: Standing
}

/** A message's whole way, up to its receiver or to the cross where it is lost. */
export function Arrow({ message, standing: { way, end } }: ArrowProps) {
  const { font } = useStage().layout
  const tint = useMessageTint(message.term)
  if (end === null) return null
  return (
    <g
      data-arrow={end}
      data-from={message.from}
      data-to={message.to}
      data-tint={tint}
      data-refusal={message.tags[0]?.isYes === false}
    >
      <path className={styles.way} d={pathOf(way)} />
      <path d={end === 'head' ? headOf(way, 0.65 * font) : crossOf(way, 0.42 * font)} />
    </g>
  )
}

function headOf({ bend, to }: Lane, size: number): string {
  const { x, y } = towards(bend, to)
  const wing = (side: number) =>
    pairOf({ x: to.x - size * (x + side * y), y: to.y - size * (y - side * x) })
  return `M${wing(0.64)}L${pairOf(to)}L${wing(-0.64)}`
}

function crossOf({ to }: Lane, size: number): string {
  const corner = (x: number, y: number) => pairOf({ x: to.x + x * size, y: to.y + y * size })
  return `M${corner(-1, -1)}L${corner(1, 1)}M${corner(1, -1)}L${corner(-1, 1)}`
}
