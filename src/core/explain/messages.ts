import { decodeCommand } from '../kv/command'
import { isHeartbeat } from '../server/links'
import type { Message } from '../server/messages'
import type { InFlight } from '../world/world'
import { count, peerName, quoted } from './words'
import { shortCommand } from './phrase'

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>

/** The names of one type of message on the page. */
interface MessageWords<Sent extends Message> {
  readonly name: string
  /** Its name in sentences, after “a” or “the”. By default `name`. */
  short?(sent: Sent): string
  /** Its name for all messages of this type, whatever their content. By default `name`. */
  readonly shape?: string
  /** Its name in scenarios, which don't name client messages. A final R marks a response. */
  readonly code?: string
  /** The content in a few words. */
  content(sent: Sent): string
}

/**
 * All messages between servers, and between clients and servers. The texts of their cards are in
 * `message-fields.ts`, which the page loads later.
 */
export const messageWords = {
  PreVote: {
    name: 'PreVote',
    code: 'PV',
    content: candidateLog,
  },
  PreVoteResponse: {
    name: 'PreVote reply',
    short: ({ voteGranted }) => (voteGranted ? 'pre-vote' : 'refused pre-vote'),
    shape: 'pre-vote',
    code: 'PVR',
    content: voteAnswer,
  },
  RequestVote: {
    name: 'RequestVote',
    code: 'RV',
    content: candidateLog,
  },
  RequestVoteResponse: {
    name: 'RequestVote reply',
    short: ({ voteGranted }) => (voteGranted ? 'vote' : 'refused vote'),
    shape: 'vote',
    code: 'RVR',
    content: voteAnswer,
  },
  AppendEntries: {
    name: 'AppendEntries',
    code: 'AE',
    content: (sent) =>
      isHeartbeat(sent) ? `term ${sent.term}` : count(sent.entries.length, 'entry', 'entries'),
  },
  AppendEntriesResponse: {
    name: 'AppendEntries reply',
    short: ({ success }) => (success ? 'reply' : 'refusal'),
    shape: 'response',
    code: 'AER',
    content: (sent) => (sent.success ? `stored up to ${sent.matchIndex}` : 'refused'),
  },
  InstallSnapshot: {
    name: 'InstallSnapshot',
    code: 'IS',
    content: ({ lastIncludedIndex, done, offset }) =>
      `snapshot through ${lastIncludedIndex}${done ? '' : `, from ${offset} on`}`,
  },
  InstallSnapshotResponse: {
    name: 'InstallSnapshot reply',
    short: ({ matchIndex }) => (matchIndex === null ? 'answer to a piece' : 'snapshot reply'),
    shape: 'snapshot response',
    code: 'ISR',
    content: ({ matchIndex, nextOffset }) =>
      matchIndex === null ? `has ${nextOffset}` : 'has all of it',
  },
  TimeoutNow: {
    name: 'TimeoutNow',
    code: 'TN',
    content: ({ term }) => `term ${term}`,
  },
  ReadIndex: {
    name: 'ReadIndex',
    code: 'RI',
    content: ({ id }) => `read ${id}`,
  },
  ReadIndexResponse: {
    name: 'ReadIndex reply',
    short: ({ readIndex }) => (readIndex === null ? 'refused ReadIndex' : 'read index'),
    code: 'RIR',
    content: ({ readIndex }) => (readIndex === null ? 'does not lead' : `index ${readIndex}`),
  },
  ClientRequest: {
    name: 'Client request',
    short: () => 'request',
    shape: 'client request',
    content({ command }) {
      const decoded = decodeCommand(command)
      return decoded === null ? 'unreadable' : shortCommand(decoded)
    },
  },
  ClientRead: {
    name: 'Client read',
    short: () => 'read',
    shape: 'client read',
    content: ({ key }) => `get ${quoted(key)}`,
  },
  ClientResponse: {
    name: 'Client reply',
    short: () => 'answer',
    shape: 'answer',
    content: ({ outcome }) => outcome.type,
  },
} as const satisfies { readonly [Type in Message['type']]: MessageWords<MessageOf<Type>> }

/** In sentences, after “a” or “the”: `vote`, `heartbeat`. */
export function messageName(message: Message): string {
  const { name, short } = wordsOf(message)
  return isHeartbeat(message) ? 'heartbeat' : (short?.(message) ?? name)
}

/** A message in flight as screen readers announce it: "AppendEntries, S1 to S2, 3 entries". */
export function spokenFlight({ message, from, to }: InFlight): string {
  const content = wordsOf(message).content(message)
  return `${messageTitle(message)}, ${peerName(from)} to ${peerName(to)}, ${content}`
}

/** The term of a message; null for client messages, which have none. */
export function termOf(message: Message): number | null {
  return 'term' in message ? message.term : null
}

function wordsOf(message: Message): MessageWords<Message> {
  return messageWords[message.type]
}

/** As a heading: `RequestVote reply`, `Heartbeat`. */
export function messageTitle(message: Message): string {
  return isHeartbeat(message) ? 'Heartbeat' : wordsOf(message).name
}

export type VoteRequest = MessageOf<'PreVote' | 'RequestVote'>
export type VoteResponse = MessageOf<'PreVoteResponse' | 'RequestVoteResponse'>

function candidateLog({ term, lastLogIndex, lastLogTerm }: VoteRequest): string {
  return `term ${term}, log ends at ${lastLogIndex}, term ${lastLogTerm}`
}

function voteAnswer({ voteGranted }: VoteResponse): string {
  return voteGranted ? 'granted' : 'refused'
}
