import type { Reply } from '../kv/operation'
import type { RaftMessage, ReadMode, ServerId, LogIndex } from '../raft/index'

/** A client's name, unique across runs: `C1.k3f9` is the first client of the run k3f9. */
export type ClientId = string & { readonly __brand: 'ClientId' }
export const clientId = (name: string): ClientId => name as ClientId

/** A server or client, which has an address on the network. */
export type Peer = ServerId | ClientId

/** A client asks a server to execute a command (thesis §6.3). */
export interface ClientRequest {
  readonly type: 'ClientRequest'
  readonly from: ClientId
  readonly to: ServerId
  readonly serial: number
  /** An encoded kv `Command` of this client and serial number. */
  readonly command: string
}

/** A client reads one key without a log entry (thesis §6.4). */
export interface ClientRead {
  readonly type: 'ClientRead'
  readonly from: ClientId
  readonly to: ServerId
  readonly serial: number
  readonly key: string
  /** null uses the cluster's option. */
  readonly mode: ReadMode | null
}

export interface ClientResponse {
  readonly type: 'ClientResponse'
  readonly from: ServerId
  readonly to: ClientId
  readonly serial: number
  readonly outcome: ClientOutcome
}

export type ClientOutcome =
  /** `mode` says how a read was answered; a `local` answer may be stale. Writes always use the log. */
  | { readonly type: 'done'; readonly reply: Reply; readonly mode: ReadMode }
  /** This server is not the leader. `leaderId` is the leader it knows, if any. */
  | { readonly type: 'redirect'; readonly leaderId: ServerId | null }
  /** Refused before the command entered the log: too much is waiting. */
  | { readonly type: 'overloaded' }
  /** The leader is transferring its leadership, or lost it before it could confirm a read. */
  | { readonly type: 'failed'; readonly because: 'transferring' | 'lostLeadership' }
  /** The server can't decode the command. */
  | { readonly type: 'malformed' }

/** Every outcome except a reply of the store. */
export type Refusal = Exclude<ClientOutcome, { readonly type: 'done' }>

export type Message = RaftMessage | ClientRequest | ClientRead | ClientResponse

/** `sender.incarnation/step.position+copy`, for example `S1.2/812.2+0`. */
export type MessageId = string & { readonly __brand: 'MessageId' }

/** The id of a copy of the k-th message of a sender's n-th step. */
export function messageId(
  sender: Peer,
  incarnation: number,
  n: number,
  k: number,
  copy: number,
): MessageId {
  return `${sender}.${incarnation}/${n}.${k}+${copy}` as MessageId
}

/** The sender of a message, its incarnation, and the step. */
interface Origin {
  readonly sender: Peer
  readonly incarnation: number
  readonly n: number
}

/** Parses a message id. This can't fail, since ids are made only by `messageId`. */
export function originOf(id: MessageId): Origin {
  const slash = id.lastIndexOf('/')
  const dot = id.lastIndexOf('.', slash)
  return {
    sender: id.slice(0, dot) as Peer,
    incarnation: Number(id.slice(dot + 1, slash)),
    n: Number(id.slice(slash + 1, id.indexOf('.', slash))),
  }
}

/**
 * The name of a client's session: `C1.k3f9#17` is the session of C1.k3f9 that entry 17 opened. The index
 * makes it unique. If a `register` arrives twice, it opens two sessions and never reopens a closed one, so a
 * late copy of an old command always finds its session closed (thesis §6.3).
 */
export function sessionName(client: string, index: LogIndex): string {
  return `${client}#${index}`
}

/**
 * The client that gets the answers for a session. A session opened by hand is named after its client alone.
 */
export function addressOf(session: string): ClientId {
  const end = session.indexOf('#')
  return clientId(end === -1 ? session : session.slice(0, end))
}

/** The index of the entry that opened a session; 0 if there is none. */
export function openedAt(session: string): number {
  const start = session.indexOf('#')
  return start === -1 ? 0 : Number(session.slice(start + 1))
}
