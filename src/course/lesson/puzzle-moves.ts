import { heldIn, queueOf } from '../../runtime/cluster/paused'
import { messageName, termOf } from '../../core/explain/messages'
import { lastIndex } from '../../core/raft/index'
import { whyNotDelivered } from '../../core/world/next-events'
import type { Request } from '../../core/world/request'
import type { InFlight, ServerSlot, World } from '../../core/world/world'
import { clientOf, learner } from '../../runtime/scenario/language/syntax'
import { faultOf } from '../../runtime/scenario/run/run-action'
import type { Lesson } from './lesson'

/** One button of a puzzle's board. */
export interface BoardMove {
  /** Its name in the link of a solution, such as `t2` or `d21`. These never change. */
  readonly code: string
  readonly label: string
  /** In the list of a solution's moves. */
  readonly told: string
  /** Null if it can't be made now. */
  readonly request: Request | null
}

/** All that the board offers in a world. */
export function boardMoves(world: World, lesson: Lesson): readonly BoardMove[] {
  return [
    ...Object.values(world.servers).flatMap((slot) => serverMoves(slot, world, lesson)),
    ...boardMessages(world).flatMap((flying) => messageMoves(flying, world)),
  ]
}

/** The messages between servers, oldest first. */
export function boardMessages(world: World): readonly InFlight[] {
  return [...queueOf(world), ...heldIn(world)].filter(({ isStray }) => !isStray)
}

export function serverMoves(slot: ServerSlot, world: World, lesson: Lesson): readonly BoardMove[] {
  const { id: server } = slot
  const move = (letter: string, label: string, request: Request | null) => ({
    code: `${letter}${server.slice(1)}`,
    label,
    told: label.endsWith(server) ? label : `${server}: ${label}`,
    request,
  })
  if (slot.server === null)
    return [
      move('t', `Time out ${server}`, null),
      move('r', `Restart ${server}`, { type: 'restart', server }),
    ]
  const { role, log } = slot.server.raft
  const isLeader = role.type === 'leader'
  const moves = [
    isLeader
      ? move('h', 'Heartbeat', { type: 'timeout', server, timer: 'heartbeat' })
      : move('t', `Time out ${server}`, { type: 'timeout', server, timer: 'election' }),
    move('c', `Crash ${server}`, { type: 'crash', server, fault: null }),
  ]
  if (isLeader && lesson.steps[0]?.parts.has('logs') === true) {
    // The value tells this entry from others in the logs.
    const put = { type: 'put', key: 'x', value: String(lastIndex(log) + 1) } as const
    const as = { client: learner, serial: world.count }
    moves.push(move('p', `Put to ${server}`, { ...put, server, mode: null, as }))
  }
  // A disk fails, and a client retries, only as in the puzzle's solution.
  const solution = lesson.steps.flatMap(({ lines }) =>
    lines.flatMap((line) => line.statement ?? []),
  )
  const [fault] = solution.flatMap((each) => (each.type === 'crash' && faultOf(each.faults)) || [])
  if (fault !== undefined) {
    const damage = fault.type === 'loseVote' ? 'lose its vote' : 'damage its disk'
    moves.push(move('f', `Crash and ${damage}`, { type: 'crash', server, fault }))
  }
  const retry = solution.find((each) => each.type === 'write' && each.seq !== null)
  if (isLeader && retry?.type === 'write' && retry.seq !== null) {
    const as = { client: clientOf(retry.name), serial: retry.seq }
    moves.push(move('a', `Retry at ${server}`, { ...retry.operation, server, mode: null, as }))
  }
  return moves
}

export function messageMoves(flying: InFlight, world: World): readonly BoardMove[] {
  const { id: message, from, to } = flying
  const onLink = boardMessages(world).filter((each) => each.from === from && each.to === to)
  const older = onLink.findIndex(({ id }) => id === message)
  const place = `${from.slice(1)}${to.slice(1)}${older > 0 ? `.${older + 1}` : ''}`
  const deliver =
    whyNotDelivered(flying, world) === null ? { type: 'deliver' as const, message } : null
  const move = (letter: string, verb: string, request: Request | null) => ({
    code: `${letter}${place}`,
    label: `${verb} ${from}→${to}`,
    told: `${verb} ${messageLabel(flying)}`,
    request,
  })
  return [move('d', 'Deliver', deliver), move('x', 'Drop', { type: 'drop', message })]
}

/** A message in the words of the first chapters: `S1→S2 AppendEntries with entry 2, term 1`. */
export function messageLabel({ from, to, message }: InFlight): string {
  const term = termOf(message)
  return `${from}→${to} ${messageName(message)}${entriesIn(message)}${term === null ? '' : `, term ${term}`}`
}

function entriesIn(message: InFlight['message']): string {
  if (message.type === 'AppendEntriesResponse' && message.success && message.matchIndex > 0)
    return ` up to entry ${message.matchIndex}`
  if (message.type !== 'AppendEntries' || message.entries.length === 0) return ''
  const [first, last] = [message.prevLogIndex + 1, message.prevLogIndex + message.entries.length]
  return first === last ? ` with entry ${first}` : ` with entries ${first} to ${last}`
}
