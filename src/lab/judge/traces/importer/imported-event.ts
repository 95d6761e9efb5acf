import type { JsonObject, Message, TraceEntry, TraceEvent } from '../trace'
import type { Field } from './spellings'

/** A strict event, together with what the file has. The rules see only the strict part. */
export type ImportedEvent =
  | Exclude<TraceEvent, { ev: 'send' | 'state' | 'other' }>
  | ImportedSend
  | (Extract<TraceEvent, { ev: 'state' }> & { readonly unread: JsonObject })
  | (Extract<TraceEvent, { ev: 'other' }> & { readonly json: JsonObject })

export type ImportedSend = Extract<TraceEvent, { ev: 'send' }> & {
  /** As written, except that integers too large for a double are strings. */
  readonly body: JsonObject
  /** The whole event. */
  readonly json: JsonObject
  readonly reading: Reading
}

/**
 * How a field appears in a message that needs it. For `success` and `voteGranted`, `set` is a yes, `zero` is a no, and
 * `implied` is a yes that the encoder left out.
 */
export type FieldState = 'absent' | 'implied' | 'null' | 'invalid' | 'zero' | 'set'

/** A message, and how it was read. */
export interface Reading {
  readonly message: Message
  readonly name: string
  /** The object that has its fields. */
  readonly body: JsonObject
  /** The entries of an AppendEntries. Empty if the trace gives only their number. */
  readonly entries: readonly TraceEntry[]
  /** The first entry as the trace has it. */
  readonly firstEntry: unknown
  readonly firstEntryIndex: number | null
  /** Some implementations send the commit index in messages of any kind. */
  readonly commitIndex: number | null
  readonly states: Partial<Record<Field, FieldState>>
  /** The keys of a mapping that are needed to read it. */
  readonly missing: readonly string[]
  readonly isEtcd: boolean
  /** The fields that it may have under two names. */
  readonly repeated: readonly Field[]
  /** The yes or no in a message that is read as a request. Null if it has no such field. */
  readonly answerInRequest: boolean | null
  /** Nothing in it tells whether it is a request or a reply. */
  readonly isDirectionGuessed?: boolean
  /** It has a name like a request's, but none of its fields, and goes back to a server that has sent one. */
  readonly seemsReply?: boolean
}
