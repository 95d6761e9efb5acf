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
import { clientId, messageId, type Message } from '../../core/server/messages'
import { quietly } from '../../core/world/applied'
import { noteCommitted } from '../../core/world/committed'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { InFlight, LostMessage, ServerSlot, World } from '../../core/world/world'
import { defaultScenarioOptions } from '../../runtime/scenario/language/options'
import type { PicturePart } from '../../runtime/scenario/language/picture-parts'
import { declaredClient, lineWith, type Target } from '../../runtime/scenario/language/syntax'
import { emptyLeader, firstWorld, progressOf } from '../../runtime/scenario/run/first-world'

/**
 * A file of `stories`, as the workshop's Raft played it with one line changed. The page may not compile code, so it
 * shows a recording. The test in `lab/workshop/figure-2` writes the recordings, and fails if one is out of date.
 */
export interface Recording {
  readonly servers: readonly ServerId[]
  /** The parts of the picture that the story asks for. */
  readonly parts: readonly PicturePart[]
  /** The clients whose answer is not linearizable. */
  readonly wrongClients: readonly string[]
  /** The changes of a step lead to the moment that its text describes. */
  readonly steps: readonly {
    readonly text: string
    /** The message whose fields the text speaks of. */
    readonly look?: Target
    readonly changes: readonly RecordedChange[]
  }[]
}

export interface RecordedChange {
  /** Only those that differ from before. */
  readonly servers: Readonly<Record<string, RecordedServer>>
  readonly inFlight: readonly RecordedMessage[]
  readonly lost?: readonly RecordedMessage[]
  readonly clients?: readonly ClientEvent[]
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

/** A client makes one request, about the key x. */
export interface ClientEvent {
  readonly type: 'request' | 'answer'
  readonly client: string
  readonly server: ServerId
  /** What a request writes, or what a read returns. Otherwise null. */
  readonly value: string | null
}

/** A no-op has no client, and a read has no value. */
export type RecordedEntry = readonly [term: number, client?: string, value?: string]

/** The core's message, with its entries in short. */
export interface RecordedMessage extends Pick<RaftMessage, 'type' | 'from' | 'to'> {
  readonly id: number
  readonly entries?: readonly RecordedEntry[]
}

/** A change as the picture reads it. The core can't go on from its world. */
export interface RecordedScene {
  readonly world: World
  /** The clients' requests and answers so far. */
  readonly recent: readonly RecordedStep[]
  readonly lost: readonly LostMessage[]
}

/** For each step, the scenes of its changes. */
export function scenesOf({ servers, steps }: Recording): readonly (readonly RecordedScene[])[] {
  const lines = [lineWith({ type: 'cluster', servers })]
  const blank = firstWorld({ lines }, defaultScenarioOptions)
  let world = blank
  let recent: RecordedScene['recent'] = []
  return steps.map(({ changes }) =>
    changes.map((change) => {
      const slots = Object.values(blank.servers).flatMap((slot) => {
        const recorded = change.servers[slot.id]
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
        inFlight: change.inFlight
          .map(recordedFlight)
          .reduce((all, flight) => set(all, flight.id, flight), emptyMap<InFlight>()),
      })
      const { clients = [], lost = [] } = change
      recent = recent.concat(clients.map((event) => clientStep(event, world)))
      const loss = { event: world.count, isRandom: true, isCutOff: false }
      return { world, recent, lost: lost.map((each) => ({ ...loss, flight: lostFlight(each) })) }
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
  const writes = x === null ? [] : [entryOf([0, declaredClient, x])]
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

function entryOf([created, client, value]: RecordedEntry): Entry {
  if (client === undefined) return { type: 'noop', term: term(created) }
  return { type: 'command', term: term(created), command: commandOf(client, value ?? null) }
}

function recordedFlight({ id, entries, ...fields }: RecordedMessage): InFlight {
  const message = { ...fields, round: 0, ...(entries && { entries: entries.map(entryOf) }) }
  return flightOf(id, message as RaftMessage)
}

/** The picture draws a cross for a lost message that has gone half of its way. */
function lostFlight(message: RecordedMessage): InFlight {
  return { ...recordedFlight(message), sentAt: micros(-1) }
}

/** The step in which a server takes a request or answers it. The picture reads its clients' cards from such steps. */
function clientStep({ type, client, server, value }: ClientEvent, world: World): RecordedStep {
  const { count: event, at } = world
  const record = {
    type: 'step',
    server,
    incarnation: 1,
    n: event,
    at,
    now: at,
    inputs: [],
  } as const
  const applied = quietly(world)
  if (type === 'answer') {
    const outcome = { type: 'done', reply: { type: 'ok', value }, mode: 'log' } as const
    const answer = flightOf(0, {
      type: 'ClientResponse',
      from: server,
      to: clientId(client),
      serial: 1,
      outcome,
    })
    return { event, record, applied: { ...applied, sent: [answer] } }
  }
  const command = commandOf(client, value)
  const request = {
    type: 'ClientRequest',
    from: clientId(client),
    to: server,
    serial: 1,
    command,
  } as const
  return {
    event,
    record: { ...record, inputs: [{ type: 'ask', ask: { type: 'request', request } }] },
    applied,
  }
}

/** A write of x, or a read if there is no value. */
function commandOf(client: string, value: string | null): string {
  return encodeCommand({
    type: 'operation',
    client,
    operation: value === null ? { type: 'get', key: 'x' } : { type: 'put', key: 'x', value },
    serial: 1,
    lowest: 1,
  })
}

/** A message that has just been sent. */
function flightOf(place: number, message: Message): InFlight {
  const { from, to } = message
  return {
    id: messageId(from, 1, place, 0, 0),
    message,
    from,
    to,
    sentAt: micros(0),
    due: micros(1),
    isStray: false,
    isHeld: false,
    place,
    digest: 0,
  }
}
