import { definitionOf, type Operation, type Reply } from '../../../core/kv/operation'
import type { Position } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import { holds } from './copies'
import type { Command } from './fact'
import { remember, type Observer } from './observer'

/** A read of an older key is not compared with its last write. */
const maxKeys = 16

/** The write that a read has missed although it was confirmed before, if the log of the server that answered lacks it. */
export function lostWriteOf({ world, known }: Observer, read: Command): Operation | null {
  const { operation, from, result, answer } = read
  if (operation.type !== 'get' || result?.type !== 'done' || result.reply.type !== 'ok') return null
  const last = known.written.find((each) => each.operation.key === operation.key)
  const slot = answer && world.servers[answer.server]
  if (!slot || last?.confirmedAt == null || last.confirmedAt > from) return null
  return last.value === result.reply.value || holds(logOf(slot), last.entry) ? null : last.operation
}

/** Makes a command that a leader has just executed the last write of its key, if it has written anything. */
export function rememberWrite(
  observer: Observer,
  { id, operation }: Command,
  entry: Position,
  reply: Reply,
): void {
  if (definitionOf(operation).isRead || reply.type !== 'ok') return
  const others = observer.known.written.filter((each) => each.operation.key !== operation.key)
  const last = { id, operation, entry, value: valueAfter(operation, reply), confirmedAt: null }
  remember(observer, { written: [...others, last].slice(-maxKeys) })
}

/** Remembers that a client has got the reply to its write. */
export function rememberConfirmed(observer: Observer, { id, result }: Command): void {
  const { world, known } = observer
  if (result?.type !== 'done') return
  const written = known.written.map((each) =>
    each.id === id ? { ...each, confirmedAt: each.confirmedAt ?? world.count } : each,
  )
  remember(observer, { written })
}

/** The value that a write leaves under its key. */
export function valueAfter(operation: Operation, reply: Reply | null): string | null {
  if (operation.type === 'put') return operation.value
  return reply?.type === 'ok' && operation.type !== 'delete' ? reply.value : null
}
