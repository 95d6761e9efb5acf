import { heldIn, queueOf } from '../../runtime/cluster/paused'
import { messageName, termOf } from '../../core/explain/messages'
import { decodeCommand } from '../../core/kv/command'
import type { OperationCommand } from '../../core/kv/operation'
import { entriesOf, lastIndex } from '../../core/raft/index'
import type { RecordedStep } from '../../core/world/recorded-step'
import { whyNotDelivered } from '../../core/world/next-events'
import type { Request } from '../../core/world/request'
import type { InFlight, ServerSlot, World } from '../../core/world/world'
import { clientOf, learner, statementsOf } from '../../runtime/scenario/language/syntax'
import { faultOf } from '../../runtime/scenario/run/run-action'
import type { Lesson } from '../../deck/lesson'

/** One button of a puzzle's board. */
export interface BoardMove {
  /** Its name in the link of a solution, such as `t2` or `d21`. These never change. */
  readonly code: string
  readonly label: string
  /** In the list of a solution's moves. */
  readonly told: string
  /** Null if it can't be made now. It goes through `numberWrite` before it is made. */
  readonly request: Request | null
}

/** All that the board offers in a world. */
export function boardMoves(world: World, lesson: Lesson): readonly BoardMove[] {
  return [
    ...Object.values(world.servers).flatMap((slot) => serverMoves(slot, lesson)),
    ...boardMessages(world).flatMap((flying) => messageMoves(flying, world)),
  ]
}

/** The messages between servers, oldest first. */
export function boardMessages(world: World): readonly InFlight[] {
  return [...queueOf(world), ...heldIn(world)].filter(({ isStray }) => !isStray)
}

export function serverMoves(slot: ServerSlot, lesson: Lesson): readonly BoardMove[] {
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
    // `numberWrite` settles the value and the serial number when the move is made.
    const put = { type: 'put', key: 'x', value: String(lastIndex(log) + 1) } as const
    moves.push(move('p', `Put to ${server}`, { ...put, server, mode: null, as: null }))
  }
  // A disk fails, and a client retries, only as in the puzzle's solution.
  const solution = { lines: lesson.steps.flatMap(({ lines }) => lines) }
  const [fault] = statementsOf(solution, 'crash').flatMap(({ faults }) => faultOf(faults) ?? [])
  if (fault !== undefined) {
    const damage = fault.type === 'loseVote' ? 'lose its vote' : 'damage its disk'
    moves.push(move('f', `Crash and ${damage}`, { type: 'crash', server, fault }))
  }
  const retry = statementsOf(solution, 'write').find(({ seq }) => seq !== null)
  if (isLeader && retry?.seq != null) {
    const as = { client: clientOf(retry.name), serial: retry.seq }
    moves.push(move('a', `Retry at ${server}`, { ...retry.operation, server, mode: null, as }))
  }
  return moves
}

/** A puzzle's first picture, and what has happened since. */
export interface PlayedRun {
  readonly start: World
  readonly steps: readonly RecordedStep[]
}

/**
 * Gives the learner's new write the next serial number, and a value that no log of the run has held, so that the
 * picture tells it from every other entry. Other moves stay as they are.
 */
export function numberWrite(request: Request, lesson: Lesson, run: PlayedRun): Request {
  if (request.type !== 'put' || request.as !== null) return request
  const earlier = commandsIn(run)
  const values = earlier.map(({ operation }) =>
    operation.type === 'put' && operation.key === request.key ? operation.value : null,
  )
  let value = Number(request.value)
  if (!asksForValues(lesson)) while (values.includes(String(value))) value++
  const serials = earlier.flatMap(({ client, serial }) => (client === learner ? serial : []))
  const serial = Math.max(serialsInOpening(lesson), ...serials) + 1
  return { ...request, value: String(value), as: { client: learner, serial } }
}

/** Such a puzzle may count on a put whose value is its index. */
function asksForValues({ scenario }: Lesson): boolean {
  return statementsOf(scenario, 'goal', 'lost').some(({ condition }) => /\bkv\b/iu.test(condition))
}

/** No request before the first picture has a higher serial number of the learner's. It need not be in a log any more. */
function serialsInOpening({ opening }: Lesson): number {
  return statementsOf({ lines: opening }, 'read', 'write')
    .filter(({ name, seq }) => seq !== undefined && clientOf(name) === learner)
    .reduce((last, { seq }) => Math.max(last + 1, seq ?? 0), 0)
}

function commandsIn({ start, steps }: PlayedRun): readonly OperationCommand[] {
  const logs = [start, ...steps.map(({ applied }) => applied.world)]
    .flatMap(({ servers }) => Object.values(servers))
    .map(({ server, disk }) => (server?.raft ?? disk).log)
  return [...new Set(logs)]
    .flatMap((log) => entriesOf(log))
    .map((entry) => (entry.type === 'command' ? decodeCommand(entry.command) : null))
    .filter((command) => command?.type === 'operation')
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
