import { encodeCommand } from '../../kv/command'
import type { Operation, Reply } from '../../kv/operation'
import { emptyStore, withSessions } from '../../kv/store'
import {
  allRules,
  currentConfiguration,
  defaultRaftOptions,
  fromMs,
  lastIndex,
  logAfter,
  logIndex,
  micros,
  serverId,
  term,
  votersOf,
  type AppendEntries,
  type Entry,
  type InstallSnapshot,
  type Log,
  type RaftOptions,
  type ReadMode,
  type RequestVote,
  type Rules,
  type ServerId,
  type Snapshot,
} from '../../raft/index'
import { bootServer } from '../boot'
import type { Disk, Persist } from '../disk'
import {
  clientId,
  type ClientOutcome,
  type ClientRead,
  type ClientRequest,
  type Message,
} from '../messages'
import type { Server } from '../server'
import { step, type Input, type Step } from '../step'

/** Servers in typical situations, for the tests of this folder. */
export const s1 = serverId('S1')
export const s2 = serverId('S2')
export const s3 = serverId('S3')
/** A client with a session, unless the snapshot has none for it. */
export const c1 = clientId('C1.test')

/** Figure 2 without extensions, so that each step does only one thing. */
const plainOptions: RaftOptions = {
  ...defaultRaftOptions,
  preVote: false,
  checkQuorum: false,
  sticky: false,
  safeLeases: false,
}

export interface Situation {
  readonly incarnation?: number
  readonly voters?: readonly ServerId[]
  readonly currentTerm?: number
  readonly votedFor?: ServerId | null
  /** The terms of the entries on the disk. */
  readonly log?: readonly number[]
  /** The log begins after it. */
  readonly snapshot?: Snapshot | null
  readonly options?: Partial<RaftOptions>
  readonly rules?: Partial<Rules>
}

export function diskOf({ currentTerm, votedFor = null, log = [], snapshot }: Situation): Disk {
  const base = snapshot?.lastIncludedIndex ?? logIndex(0)
  const baseTerm = snapshot?.lastIncludedTerm ?? term(0)
  return {
    serial: log.length,
    currentTerm: term(currentTerm ?? log.at(-1) ?? baseTerm),
    votedFor,
    log: logAfter(base, baseTerm, noops(log)),
    snapshot: snapshot ?? null,
  }
}

/** No-op entries with these terms. */
export const noops = (terms: readonly number[]): readonly Entry[] =>
  terms.map((n) => ({ type: 'noop', term: term(n) }))

/** A log of no-op entries with these terms. */
export const logOf = (...terms: readonly number[]): Log =>
  logAfter(logIndex(0), term(0), noops(terms))

/** S1 after starting from its disk. */
export function bootOf(situation: Situation = {}): Server {
  const server = bootServer({
    id: s1,
    incarnation: situation.incarnation ?? 1,
    voters: situation.voters ?? [s1, s2, s3],
    options: { ...plainOptions, ...situation.options },
    rules: { ...allRules, ...situation.rules },
    disk: diskOf(situation),
    now: micros(0),
    seed: 1,
    links: 0,
  })
  const isFresh = situation.snapshot === undefined || situation.snapshot === null
  return isFresh ? { ...server, store: withSessions(emptyStore(), [c1]) } : server
}

/** S1 as the leader of the term after the disk's. Its no-op entry is stored on S1 and S2. */
export function leaderOf(situation: Situation = {}): Server {
  const candidate = give(give(bootOf(situation), electionTimeout).server, stored()).server
  const voters = votersOf(currentConfiguration(candidate.raft))
  const others = voters.filter((voter) => voter !== s1)
  if (others.length === 0) return candidate
  const votes = others.map((from): Message => {
    const envelope = { from, to: s1, term: candidate.raft.currentTerm }
    return { type: 'RequestVoteResponse', ...envelope, voteGranted: true }
  })
  const elected = give(candidate, ...votes.map(receive)).server
  return give(elected, stored(), receive(matchedBy(elected))).server
}

/** `stored` without a serial number refers to the current write. */
export type Given = Input | { readonly type: 'stored' }

export function give(server: Server, ...inputs: readonly Given[]): GivenStep {
  return giveAt(0, server, ...inputs)
}

/** The same at a time of the server's own clock. */
export function giveAt(ms: number, server: Server, ...inputs: readonly Given[]): GivenStep {
  const done = step(
    server,
    fromMs(ms),
    inputs.map((input) =>
      input.type === 'stored' ? { serial: server.lastSerial, ...input } : input,
    ),
  )
  const sends = done.messages.map((message) => ({ type: 'send', message }) as const)
  return { ...done, effects: done.write === null ? sends : [done.write, ...sends] }
}

export interface GivenStep extends Step {
  /** The write and the messages, in the order in which the host carries them out. */
  readonly effects: readonly Effect[]
}

type Effect = Persist | { readonly type: 'send'; readonly message: Message }

export const electionTimeout: Input = { type: 'timeout', timer: 'election' }
export const heartbeatTimeout: Input = { type: 'timeout', timer: 'heartbeat' }
export const receive = (message: Message): Input => ({ type: 'receive', message })
export const stored = (): Given => ({ type: 'stored' })

/** A response from S2: its log matches S1's up to this index, or to the end. */
export function matchedBy({ raft }: Server, matchIndex: number = lastIndex(raft.log)): Message {
  const matched = logIndex(matchIndex)
  const envelope = { from: s2, to: s1, term: raft.currentTerm, round: roundOf(raft) }
  return { type: 'AppendEntriesResponse', ...envelope, success: true, matchIndex: matched }
}

/** An AppendEntries from S2. After `[prevLogIndex, prevLogTerm]` come the terms of the entries. */
export function appended(
  n: number,
  prev: readonly [number, number],
  terms: readonly number[],
  leaderCommit = 0,
): AppendEntries {
  return {
    type: 'AppendEntries',
    from: s2,
    to: s1,
    term: term(n),
    prevLogIndex: logIndex(prev[0]),
    prevLogTerm: term(prev[1]),
    entries: noops(terms),
    leaderCommit: logIndex(leaderCommit),
    round: 1,
  }
}

/** An InstallSnapshot from S2 that contains the whole snapshot. */
export function installed(n: number, snapshot: Snapshot): InstallSnapshot {
  const { lastIncludedIndex, lastIncludedTerm, configuration, checksum, data } = snapshot
  return {
    type: 'InstallSnapshot',
    from: s2,
    to: s1,
    term: term(n),
    lastIncludedIndex,
    lastIncludedTerm,
    configuration,
    checksum,
    offset: 0,
    data,
    done: true,
    round: 1,
  }
}

export function voteAsked(n: number, last: readonly [number, number] = [9, n]): RequestVote {
  return {
    type: 'RequestVote',
    from: s2,
    to: s1,
    term: term(n),
    lastLogIndex: logIndex(last[0]),
    lastLogTerm: term(last[1]),
    isTransfer: false,
  }
}

/** A request from C1 to execute an operation in its session. */
export function asked(
  serial: number,
  operation: Operation = { type: 'put', key: 'x', value: String(serial) },
): ClientRequest {
  const command = commandText(serial, operation)
  return { type: 'ClientRequest', from: c1, to: s1, serial, command }
}

/** A command of C1 as it is stored in the log. */
export function commandText(serial: number, operation: Operation): string {
  return encodeCommand({ type: 'operation', client: c1, serial, lowest: 0, operation })
}

/** A request from C1 to read `x`. */
export function readAsked(serial: number, mode: ReadMode | null = null, key = 'x'): ClientRead {
  return { type: 'ClientRead', from: c1, to: s1, serial, key, mode }
}

export const done = (reply: Reply, mode: ReadMode = 'log'): ClientOutcome => ({
  type: 'done',
  reply,
  mode,
})

/** A step's effects in order: `persist`, or a message with its receiver. */
export function wordsOf(effects: readonly Effect[]): string[] {
  return effects.map((effect) =>
    effect.type === 'persist' ? 'persist' : `${effect.message.type} to ${effect.message.to}`,
  )
}

/** The answers to clients among a step's effects. */
export function answersOf(
  effects: readonly Effect[],
): readonly (readonly [number, ClientOutcome])[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'ClientResponse'
      ? [[effect.message.serial, effect.message.outcome] as const]
      : [],
  )
}

/** The leader's latest round. Responses refer to it. */
function roundOf({ role }: Server['raft']): number {
  return role.type === 'leader' ? role.round : 0
}
