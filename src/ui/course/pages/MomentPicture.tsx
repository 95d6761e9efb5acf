import { queueOf } from '../../../runtime/cluster/paused'
import { entriesBetween, firstIndex, lastIndex } from '../../../core/raft/index'
import { isLinked } from '../../../core/world/partition'
import { logOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import { tintOf } from '../../parts/server-view'
import styles from './MomentPicture.module.css'

const width = 210
const height = 96
const logsLeft = 102

/** A thumbnail of a moment: servers with their terms, working links, messages and logs. Empty while `world` is null. */
export function MomentPicture({ world }: { readonly world: World | null }) {
  const slots = Object.values(world?.servers ?? {})
  const columns = Math.max(0, ...slots.map((slot) => lastIndex(logOf(slot))))
  const cell = Math.min(22, (height - 8) / slots.length, (width - logsLeft) / columns)
  const used = columns === 0 ? height : logsLeft + columns * cell
  return (
    <svg
      className={styles.picture}
      viewBox={`${(used - width) / 2} 0 ${width} ${height}`}
      aria-hidden="true"
    >
      {world !== null && <Ring world={world} />}
      {slots.map((slot, row) => (
        <LogRow
          key={slot.id}
          slot={slot}
          cell={cell}
          y={height / 2 + (row - slots.length / 2) * cell}
        />
      ))}
    </svg>
  )
}

function Ring({ world }: { readonly world: World }) {
  const servers = Object.values(world.servers).map((slot, i, { length }) => {
    const angle = (2 * Math.PI * i) / length
    const radius = length === 1 ? 0 : 35
    return {
      ...slot,
      x: 48 + radius * Math.sin(angle),
      y: (length === 3 ? 56 : 49) - radius * Math.cos(angle),
    }
  })
  const busy = new Set(queueOf(world).map(({ message }) => message.from + message.to))
  const links = servers.flatMap((a) =>
    servers.filter((b) => a !== b).map((b) => ({ a, b, key: a.id + b.id })),
  )
  return (
    <>
      {links
        .filter(({ a, b }) => a.id < b.id && isLinked(world, a.id, b.id))
        .map(({ a, b, key }) => (
          <line key={key} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
        ))}
      {links
        .filter(({ key }) => busy.has(key))
        .map(({ a, b, key }) => (
          <circle
            key={key}
            className={styles.message}
            cx={0.58 * a.x + 0.42 * b.x}
            cy={0.58 * a.y + 0.42 * b.y}
            r={2.5}
          />
        ))}
      {servers.map(({ id, server, x, y }) => (
        <g key={id} data-state={server?.raft.role.type ?? 'down'}>
          <circle cx={x} cy={y} r={9} />
          <text x={x} y={y} fontSize={10}>
            {server?.raft.currentTerm ?? '×'}
          </text>
        </g>
      ))}
    </>
  )
}

function LogRow({
  slot,
  cell,
  y,
}: {
  readonly slot: ServerSlot
  readonly cell: number
  readonly y: number
}) {
  const log = logOf(slot)
  return entriesBetween(log, firstIndex(log), lastIndex(log)).map(({ term }, i) => {
    const x = logsLeft + (firstIndex(log) + i - 1) * cell
    return (
      <g key={x} data-tint={tintOf(term)}>
        <rect x={x + 1} y={y + 1} width={cell - 2} height={cell - 2} rx={2} />
        <text x={x + cell / 2} y={y + cell / 2} fontSize={Math.min(11, cell * 0.65)}>
          {term}
        </text>
      </g>
    )
  })
}
