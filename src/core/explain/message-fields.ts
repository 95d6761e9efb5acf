import { decodeCommand } from '../kv/command'
import type { ReadMode } from '../raft/index'
import type { ClientOutcome, Message } from '../server/messages'
import { describeConfiguration } from './member-words'
import { isHeartbeat } from '../server/links'
import type { MessageOf, VoteRequest, VoteResponse } from './messages'
import { describeCommand } from './operation-words'
import { count, grouped, peerName, quoted } from './words'

type Field = readonly [string, string]

/** The texts of the card for one type of message. */
interface MessageDetails<Sent extends Message> {
  /** One sentence. `from` and `to` are the names of its peers. */
  purpose(sent: Sent, from: string, to: string): string
  /** All fields after the term or the serial number, under the names of Figure 2 and the thesis. */
  fields(sent: Sent): readonly Field[]
}

const messageDetails: { readonly [Type in Message['type']]: MessageDetails<MessageOf<Type>> } = {
  PreVote: {
    purpose: ({ term }, from, to) =>
      `${from} asks ${to} whether it would vote for it in term ${term}. No term changes.`,
    fields: candidateFields,
  },
  PreVoteResponse: {
    purpose: ({ voteGranted }, from, to) =>
      `${from} would ${voteGranted ? '' : 'not '}vote for ${to}.`,
    fields: voteFields,
  },
  RequestVote: {
    purpose: ({ term }, from, to) => `${from} asks ${to} for its vote in term ${term}.`,
    fields: (sent) => [
      ...candidateFields(sent),
      ...(sent.isTransfer ? [['transfer', 'the leader wants it'] as const] : []),
    ],
  },
  RequestVoteResponse: {
    purpose: ({ voteGranted }, from, to) =>
      voteGranted ? `${from} votes for ${to}.` : `${from} does not vote for ${to}.`,
    fields: voteFields,
  },
  AppendEntries: {
    purpose: (sent, from, to) =>
      isHeartbeat(sent)
        ? `${from} tells ${to} that it leads.`
        : `${from} sends ${to} the entries after index ${sent.prevLogIndex}.`,
    fields: (sent) => [
      ['leaderId', sent.from],
      ['prevLogIndex', `${sent.prevLogIndex}`],
      ['prevLogTerm', `${sent.prevLogTerm}`],
      ['entries[]', isHeartbeat(sent) ? 'empty' : count(sent.entries.length, 'entry', 'entries')],
      ['leaderCommit', `${sent.leaderCommit}`],
      ['round', `${sent.round}`],
    ],
  },
  AppendEntriesResponse: {
    purpose: (sent, from) =>
      sent.success
        ? `${from} has all entries up to index ${sent.matchIndex}.`
        : // Every log matches at index 0, so only an older term is refused there.
          sent.prevLogIndex === 0
          ? `${from} refuses: the request’s term was old.`
          : `${from} refuses: its log does not match at index ${sent.prevLogIndex}, or the term is old.`,
    fields: (sent) => [
      ['success', `${sent.success}`],
      ...(sent.success
        ? [['matchIndex', `${sent.matchIndex}`] as const]
        : ([
            ['prevLogIndex', `${sent.prevLogIndex}`],
            ['conflictTerm', `${sent.conflictTerm ?? 'none'}`],
            ['conflictIndex', `${sent.conflictIndex}`],
          ] as const)),
      ['round', `${sent.round}`],
    ],
  },
  InstallSnapshot: {
    purpose: ({ done, lastIncludedIndex }, from, to) =>
      `${from} sends ${to} ${done ? 'the last piece' : 'a piece'} of its snapshot through index ${lastIncludedIndex}: the entries are no longer in its log.`,
    fields: (sent) => [
      ['leaderId', sent.from],
      ['lastIncludedIndex', `${sent.lastIncludedIndex}`],
      ['lastIncludedTerm', `${sent.lastIncludedTerm}`],
      ['configuration', describeConfiguration(sent.configuration)],
      ['offset', grouped(sent.offset)],
      ['data[]', count(sent.data.length, 'character')],
      ['done', `${sent.done}`],
      ['checksum', sent.checksum.toString(16).padStart(8, '0')],
      ['round', `${sent.round}`],
    ],
  },
  InstallSnapshotResponse: {
    purpose: ({ matchIndex, nextOffset }, from) =>
      matchIndex === null
        ? `${from} has the snapshot up to ${nextOffset} and wants the next piece.`
        : `${from} has everything in the snapshot: its log matches up to index ${matchIndex}.`,
    fields: (sent) => [
      ['lastIncludedIndex', `${sent.lastIncludedIndex}`],
      ['nextOffset', `${sent.nextOffset}`],
      ['matchIndex', `${sent.matchIndex ?? 'incomplete'}`],
      ['round', `${sent.round}`],
    ],
  },
  TimeoutNow: {
    purpose: (_, from, to) => `${from} asks ${to} to campaign at once and take over.`,
    fields: ({ from }) => [['leaderId', from]],
  },
  ReadIndex: {
    purpose: (_, from, to) =>
      `${from} asks ${to} which index it must have applied before it may answer a read.`,
    fields: ({ id }) => [['read', `${id}`]],
  },
  ReadIndexResponse: {
    purpose: ({ readIndex }, from, to) =>
      readIndex === null
        ? `${from} cannot tell, because it does not lead.`
        : `${to} may answer the read once it has applied index ${readIndex}.`,
    fields: ({ id, readIndex }) => [
      ['read', `${id}`],
      ['readIndex', `${readIndex ?? 'none: it does not lead'}`],
    ],
  },
  ClientRequest: {
    purpose: (_, from, to) => `${from} asks ${to} to execute a command.`,
    fields({ command }) {
      const decoded = decodeCommand(command)
      return [['command', decoded === null ? 'cannot be read' : describeCommand(decoded)]]
    },
  },
  ClientRead: {
    purpose: (_, from, to) => `${from} reads a key at ${to}, without an entry in the log.`,
    fields: ({ key, mode }) => [
      ['key', quoted(key)],
      ['mode', mode === null ? 'default' : readWords[mode]],
    ],
  },
  ClientResponse: {
    purpose: (_, from, to) => `${from} answers ${to}.`,
    fields: ({ outcome }) => outcomeFields(outcome),
  },
}

/** The purpose of a message in one sentence. */
export function messagePurpose(message: Message): string {
  return detailsOf(message).purpose(message, peerName(message.from), peerName(message.to))
}

/** The fields of a message as text, under the names of Figure 2 and the thesis. */
export function messageFields(message: Message): readonly Field[] {
  const rest = detailsOf(message).fields(message)
  if ('term' in message) return [['term', `${message.term}`], ...rest]
  const client = message.type === 'ClientResponse' ? message.to : message.from
  return [['client', peerName(client)], ['serial', `${message.serial}`], ...rest]
}

function detailsOf(message: Message): MessageDetails<Message> {
  return messageDetails[message.type]
}

/** The name of each read mode. */
const readWords: Readonly<Record<ReadMode, string>> = {
  log: 'through the log',
  readIndex: 'ReadIndex',
  lease: 'lease',
  local: 'local',
}

function candidateFields({ from, lastLogIndex, lastLogTerm }: VoteRequest): readonly Field[] {
  return [
    ['candidateId', from],
    ['lastLogIndex', `${lastLogIndex}`],
    ['lastLogTerm', `${lastLogTerm}`],
  ]
}

function voteFields({ voteGranted }: VoteResponse): readonly Field[] {
  return [['voteGranted', `${voteGranted}`]]
}

function outcomeFields(outcome: ClientOutcome): readonly Field[] {
  switch (outcome.type) {
    case 'done': {
      const { reply, mode } = outcome
      return [
        ['outcome', reply.type === 'ok' ? 'done' : `done, ${reply.type}`],
        ['answered', mode === 'local' ? 'locally: may be old' : readWords[mode]],
        ...(reply.type === 'ok' ? [['value', reply.value ?? 'absent'] as const] : []),
      ]
    }
    case 'redirect': {
      const { leaderId } = outcome
      const leader = leaderId === null ? ', knows none' : `: ask ${leaderId}`
      return [['outcome', `not the leader${leader}`]]
    }
    case 'overloaded':
      return [['outcome', 'refused: too many requests are waiting']]
    case 'failed': {
      const isTransferring = outcome.because === 'transferring'
      const why = isTransferring ? 'leadership is being handed over' : 'leadership was lost'
      return [['outcome', `refused: ${why}`]]
    }
    case 'malformed':
      return [['outcome', 'refused: cannot be read']]
  }
}
