import { encodeCommand } from '../../core/kv/command'
import { emptyMap, set } from '../../core/lib/persistent-map'
import {
  logAfter,
  logIndex,
  micros,
  term,
  type Entry,
  type Progress,
  type RaftMessage,
  type Role,
  type ServerId,
} from '../../core/raft/index'
import { executeEntries } from '../../core/server/execute'
import { messageId } from '../../core/server/messages'
import { noteCommitted } from '../../core/world/committed'
import type { InFlight, ServerSlot, World } from '../../core/world/world'
import { defaultScenarioOptions } from '../../runtime/scenario/language/options'
import type { PicturePart } from '../../runtime/scenario/language/picture-parts'
import { declaredClient } from '../../runtime/scenario/language/syntax'
import { emptyLeader, firstWorld, progressOf } from '../../runtime/scenario/run/first-world'

/**
 * A file of `stories`, as the workshop's Raft played it with one line changed. The page may not compile code, so it
 * shows a recording. The test in `workshop/figure-2` writes the recordings, and fails if one is out of date.
 */
export interface Recording {
  readonly servers: readonly ServerId[]
  /** The parts of the picture that the story asks for. */
  readonly parts: readonly PicturePart[]
  /** The frames of a step lead to the moment that its text describes. */
  readonly steps: readonly { readonly text: string; readonly frames: readonly Frame[] }[]
}

export interface Frame {
  /** Only those that have changed since the frame before. */
  readonly servers: Readonly<Record<string, RecordedServer>>
  readonly inFlight: readonly RecordedMessage[]
}

export interface RecordedServer {
  readonly role: 'follower' | 'candidate' | 'leader' | 'down'
  readonly currentTerm: number
  readonly votedFor: ServerId | null
  readonly log: readonly RecordedEntry[]
  readonly commitIndex: number
  readonly lastApplied: number
  /** The only key of the state machine. */
  readonly x: string | null
  readonly votes: readonly string[]
  readonly nextIndex: Readonly<Record<string, number>>
  readonly matchIndex: Readonly<Record<string, number>>
}

export type RecordedEntry =
  | readonly [term: number, type: 'noop' | 'get']
  | readonly [term: number, type: 'put', value: string]

/** The core's message, with its entries in short. */
export interface RecordedMessage extends Pick<RaftMessage, 'type' | 'from' | 'to'> {
  readonly id: number
  readonly entries?: readonly RecordedEntry[]
}

/** For each step, its frames as worlds. They can be drawn and read, but the core can't go on from them. */
export function worldsOf({ servers, steps }: Recording): readonly (readonly World[])[] {
  const statement = { type: 'cluster', servers } as const
  const blank = firstWorld(
    { lines: [{ number: 1, statement, columns: [], comment: null }] },
    defaultScenarioOptions,
  )
  let world = blank
  return steps.map(({ frames }) =>
    frames.map((frame) => {
      const slots = Object.values(blank.servers).flatMap((slot) => {
        const recorded = frame.servers[slot.id]
        if (recorded === undefined) return []
        const was = world.servers[slot.id] ?? slot
        const restarts = was.status === 'down' && recorded.role !== 'down'
        const incarnation = was.incarnation + Number(restarts)
        return [[slot.id, { ...slotOf(slot, recorded), incarnation }] as const]
      })
      world = noteCommitted({
        ...world,
        count: world.count + 1,
        perMille: 0,
        servers: { ...world.servers, ...Object.fromEntries(slots) },
        inFlight: frame.inFlight
          .map(flightOf)
          .reduce((all, flight) => set(all, flight.id, flight), emptyMap<InFlight>()),
      })
      return world
    }),
  )
}

function slotOf(blank: ServerSlot, recorded: RecordedServer): ServerSlot {
  const { currentTerm, votedFor, log, commitIndex, lastApplied, x } = recorded
  const saved = {
    currentTerm: term(currentTerm),
    votedFor,
    log: logAfter(logIndex(0), term(0), log.map(entryOf)),
  }
  const disk = { ...blank.disk, ...saved }
  if (recorded.role === 'down' || blank.server === null)
    return { ...blank, disk, status: 'down', server: null }
  const writes = x === null ? [] : [entryOf([0, 'put', x])]
  const { store } = executeEntries(blank.server.store, logIndex(1), writes, false)
  const raft = {
    ...blank.server.raft,
    ...saved,
    role: roleOf(recorded),
    commitIndex: logIndex(commitIndex),
    storedIndex: logIndex(log.length),
  }
  return {
    ...blank,
    disk,
    server: { ...blank.server, raft, store, lastApplied: logIndex(lastApplied) },
  }
}

/** A recording has no times. */
const timer = { electionDeadline: micros(1), electionTimeout: micros(1) }

function roleOf({ role, votes: voters, nextIndex, matchIndex }: RecordedServer): Role {
  const votes = Object.fromEntries(voters.map((id) => [id, true]))
  if (role === 'candidate') return { type: 'candidate', votes, ...timer }
  if (role !== 'leader') return { type: 'follower', leaderId: null, heardAt: null, ...timer }
  const progress = Object.entries(nextIndex).map(([id, next]): [string, Progress] => [
    id,
    {
      ...progressOf([], [], true),
      nextIndex: logIndex(next),
      matchIndex: logIndex(matchIndex[id] ?? 0),
    },
  ])
  return { ...emptyLeader, votes, progress: Object.fromEntries(progress) }
}

function entryOf([created, type, value]: RecordedEntry): Entry {
  if (type === 'noop') return { type, term: term(created) }
  const operation = type === 'put' ? { type, key: 'x', value } : { type, key: 'x' }
  const command = encodeCommand({
    type: 'operation',
    client: declaredClient,
    operation,
    serial: 1,
    lowest: 1,
  })
  return { type: 'command', term: term(created), command }
}

function flightOf({ id, entries, ...fields }: RecordedMessage): InFlight {
  const { from, to } = fields
  return {
    id: messageId(from, 1, id, 0, 0),
    message: {
      ...fields,
      round: 0,
      ...(entries && { entries: entries.map(entryOf) }),
    } as RaftMessage,
    from,
    to,
    sentAt: micros(0),
    due: micros(1),
    isStray: false,
    isHeld: false,
    place: id,
    digest: 0,
  }
}
