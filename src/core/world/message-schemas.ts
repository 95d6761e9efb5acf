import * as v from 'valibot'

import type { Message } from '../server/messages'
import { isFreeName, maxStarts } from './bounds'
import { count, flag, readMode, server, servers, whole } from './option-schemas'

/*
 * The schemas of messages and their parts, for posts on the channel and for recordings. Each is made with an `object`:
 * `v.object` leaves unknown fields out, and `v.strictObject` refuses them.
 */

type ObjectSchema = typeof v.object

export const text = v.string()
export const uint32 = whole(0, 2 ** 32 - 1)
export const readId = whole(0, (maxStarts + 1) * 2 ** 32)

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(2000), v.check(isFreeName))
export const client = v.pipe(
  name,
  v.check((found) => !found.startsWith('S')),
)
/** `sender.incarnation/step.position+copy`, as made by `messageId`. */
export const messageId = v.pipe(name, v.regex(/^.+\.\d+\/\d+\.\d+\+\d+$/s))

export const configurationSchema = (object: ObjectSchema) =>
  object({
    voters: servers,
    outgoing: servers,
    learners: servers,
    staging: v.exactOptional(servers),
    learnersNext: servers,
    autoLeave: flag,
  })

export const entrySchema = (object: ObjectSchema) =>
  v.variant('type', [
    object({ type: v.literal('command'), term: count, command: text }),
    object({ type: v.literal('noop'), term: count, isBare: v.exactOptional(v.literal(true)) }),
    object({
      type: v.literal('configuration'),
      term: count,
      configuration: configurationSchema(object),
    }),
  ])

export const operationReplySchema = (object: ObjectSchema) =>
  v.variant('type', [
    object({ type: v.literal('ok'), value: v.nullable(text) }),
    object({ type: v.literal('mismatch'), actual: v.nullable(text) }),
    object({ type: v.literal('notANumber'), actual: text }),
    object({ type: v.literal('tooLong') }),
  ])

/** The schema of each type of message. */
export const messageSchemas = (object: ObjectSchema) =>
  ({ ...raftSchemas(object), ...clientSchemas(object) }) satisfies Record<
    Message['type'],
    v.GenericSchema
  >

function raftSchemas(object: ObjectSchema) {
  const inTerm = { from: server, to: server, term: count }
  const inRound = { ...inTerm, round: count }
  const lastEntry = { lastLogIndex: count, lastLogTerm: count }
  const response = { type: v.literal('AppendEntriesResponse'), ...inRound }
  return {
    PreVote: object({ type: v.literal('PreVote'), ...inTerm, ...lastEntry }),
    PreVoteResponse: object({ type: v.literal('PreVoteResponse'), ...inTerm, voteGranted: flag }),
    RequestVote: object({
      type: v.literal('RequestVote'),
      ...inTerm,
      ...lastEntry,
      isTransfer: flag,
    }),
    RequestVoteResponse: object({
      type: v.literal('RequestVoteResponse'),
      ...inTerm,
      voteGranted: flag,
    }),
    AppendEntries: object({
      type: v.literal('AppendEntries'),
      ...inRound,
      prevLogIndex: count,
      prevLogTerm: count,
      entries: v.array(entrySchema(object)),
      leaderCommit: count,
    }),
    AppendEntriesResponse: v.variant('success', [
      object({ ...response, success: v.literal(true), matchIndex: count }),
      object({
        ...response,
        success: v.literal(false),
        prevLogIndex: count,
        conflictTerm: v.nullable(count),
        conflictIndex: count,
      }),
    ]),
    InstallSnapshot: object({
      type: v.literal('InstallSnapshot'),
      ...inRound,
      lastIncludedIndex: count,
      lastIncludedTerm: count,
      configuration: configurationSchema(object),
      checksum: uint32,
      offset: count,
      data: text,
      done: flag,
    }),
    InstallSnapshotResponse: object({
      type: v.literal('InstallSnapshotResponse'),
      ...inRound,
      lastIncludedIndex: count,
      nextOffset: count,
      matchIndex: v.nullable(count),
    }),
    TimeoutNow: object({ type: v.literal('TimeoutNow'), ...inTerm }),
    ReadIndex: object({ type: v.literal('ReadIndex'), ...inTerm, id: readId }),
    ReadIndexResponse: object({
      type: v.literal('ReadIndexResponse'),
      ...inTerm,
      id: readId,
      readIndex: v.nullable(count),
    }),
  }
}

function clientSchemas(object: ObjectSchema) {
  const request = { from: client, to: server, serial: count }
  const reply = v.variant('type', [
    operationReplySchema(object),
    object({ type: v.picklist(['forgotten', 'expired']) }),
  ])
  const outcome = v.variant('type', [
    object({ type: v.literal('done'), reply, mode: readMode }),
    object({ type: v.literal('redirect'), leaderId: v.nullable(server) }),
    object({ type: v.literal('failed'), because: v.picklist(['transferring', 'lostLeadership']) }),
    object({ type: v.picklist(['overloaded', 'malformed']) }),
  ])
  return {
    ClientRequest: object({ type: v.literal('ClientRequest'), ...request, command: text }),
    ClientRead: object({
      type: v.literal('ClientRead'),
      ...request,
      key: text,
      mode: v.nullable(readMode),
    }),
    ClientResponse: object({
      type: v.literal('ClientResponse'),
      from: server,
      to: client,
      serial: count,
      outcome,
    }),
  }
}
