import type { CSSProperties, RefAttributes } from 'react'

import { queueOf } from '../../../runtime/cluster/paused'
import { entriesOf, firstIndex, lastIndex } from '../../../core/raft/index'
import { isLinked } from '../../../core/world/partition'
import { logOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import type { HistoryOperation } from '../../../linearizability/history'
import { drawnRole } from '../../parts/server/server-view'
import { MessageDot } from '../../picture/links/MessageShape'
import { EntryCell } from '../../picture/logs/EntryCell'
import { Disc } from '../../picture/stage/server/ServerDisc'
import styles from './MomentPicture.module.css'

const width = 210
const height = 96
const logsLeft = 102
const disc = 24
const bar = 14

export interface CardMoment {
  readonly world: World | null
  /** What the clients saw, if the lesson draws that in place of the servers. */
  readonly calls?: readonly HistoryOperation[]
}

/**
 * A thumbnail of a moment: servers, working links, messages and logs, drawn as in the lesson. It has no writing, which
 * would be too small to read. Empty without a world or calls.
 */
export function MomentPicture({ world, calls, ref }: CardMoment & RefAttributes<HTMLSpanElement>) {
  const slots = Object.values(world?.servers ?? {})
  const columns = Math.max(0, ...slots.map((slot) => lastIndex(logOf(slot))))
  const cell = Math.min(22, (height - 8) / slots.length, (width - logsLeft) / columns)
  const used = columns === 0 ? height : logsLeft + columns * cell
  return (
    <span ref={ref} className={styles.picture} aria-hidden="true">
      {calls !== undefined && <Calls calls={calls} />}
      <span className={styles.layer} style={{ left: `${(50 * (width - used)) / width}%` }}>
        {world !== null && <Ring world={world} />}
        {slots.map((slot, row) => (
          <LogRow
            key={slot.id}
            slot={slot}
            cell={cell}
            y={height / 2 + (row + 0.5 - slots.length / 2) * cell}
          />
        ))}
      </span>
    </span>
  )
}

/** A row for each client, and a bar from each call to its answer. Only the order of the times matters. */
function Calls({ calls }: { readonly calls: readonly HistoryOperation[] }) {
  const clients = [...new Set(calls.map(({ client }) => client))].toSorted()
  const endOf = ({ response }: HistoryOperation) => response?.at ?? Infinity
  const times = calls.flatMap((call) => [call.invokedAt, endOf(call)])
  const xOf = (time: number) =>
    (width * (times.filter((each) => each < time).length + 0.5)) / times.length
  return (
    <svg className={styles.layer} viewBox={`0 0 ${width} ${height}`}>
      {calls.map((call, i) => (
        <rect
          key={i}
          className={styles.call}
          x={xOf(call.invokedAt)}
          y={(height * (clients.indexOf(call.client) + 1)) / (clients.length + 1) - bar / 2}
          width={xOf(endOf(call)) - xOf(call.invokedAt)}
          height={bar}
          rx={3}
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
  const sent = new Map(queueOf(world).map(({ message }) => [message.from + message.to, message]))
  const links = servers.flatMap((a) =>
    servers.filter((b) => a !== b).map((b) => ({ a, b, key: a.id + b.id })),
  )
  return (
    <>
      <svg className={styles.layer} viewBox={`0 0 ${width} ${height}`}>
        {links
          .filter(({ a, b }) => a.id < b.id && isLinked(world, a.id, b.id))
          .map(({ a, b, key }) => (
            <line key={key} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
          ))}
      </svg>
      {links.map(({ a, b, key }) => {
        const message = sent.get(key)
        if (message === undefined) return null
        const style = squareAt(0.58 * a.x + 0.42 * b.x, 0.58 * a.y + 0.42 * b.y, 8)
        return (
          <span key={key} className={styles.part} style={style}>
            <MessageDot message={message} />
          </span>
        )
      })}
      {servers.map((slot) => (
        <span key={slot.id} className={styles.part} style={squareAt(slot.x, slot.y, disc)}>
          <Disc
            name=""
            disc={1.5 * disc}
            view={{ role: drawnRole(slot), status: slot.status }}
            term={slot.server?.raft.currentTerm ?? null}
          />
        </span>
      ))}
    </>
  )
}

interface LogRowProps {
  readonly slot: ServerSlot
  readonly cell: number
  readonly y: number
}

function LogRow({ slot, cell, y }: LogRowProps) {
  const log = logOf(slot)
  return entriesOf(log).map(({ term }, i) => {
    const index = firstIndex(log) + i
    const isCommitted = index <= (slot.server?.raft.commitIndex ?? 0)
    const style = squareAt(logsLeft + (index - 0.5) * cell, y, cell - 2)
    return (
      <span key={index} className={styles.part} style={style}>
        <EntryCell term={term} text="" form="blank" isCommitted={isCommitted} />
      </span>
    )
  })
}

/** A square around a point. It is measured in parts of the picture, so that it scales with it. */
function squareAt(x: number, y: number, side: number): CSSProperties {
  return {
    left: `${(100 * x) / width}%`,
    top: `${(100 * y) / height}%`,
    width: `${(100 * side) / width}%`,
    height: `${(100 * side) / height}%`,
  }
}
