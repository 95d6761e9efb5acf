import type { ClientResult } from '../../../core/client/client'
import { quoteIfNeeded, shortened, quoted, shortOperation } from '../../../core/explain/words'
import type { Operation } from '../../../core/kv/operation'

/** A command as its client's line says it. A lesson about sessions gives the serial number. */
export function requestText(operation: Operation | null, serial: number | null = null): string {
  if (operation === null) return 'session'
  if (serial !== null) return `#${serial} ${shortOperation(operation)}`
  if (operation.type === 'get' || operation.type === 'delete' || operation.type === 'exists')
    return `${operation.type} ${quoted(operation.key)}`
  // Other commands have signs of their own.
  return `${operation.type === 'put' ? 'put ' : ''}${shortOperation(operation)}`
}

export const failures = {
  unknown: 'no answer',
  noSession: 'no answer',
  expired: 'no session',
  overloaded: 'refused',
  failed: 'failed',
  mismatch: 'no match',
  notANumber: 'no number',
  tooLong: 'too long',
  forgotten: 'forgotten',
}

/** The user has asked for the value, so an answer shows more of it than a sentence does. */
const maxAnswerLength = 200

/** A server's answer: the value that was asked for, or else a word or two. */
export function answerText(operation: Operation | null, result: ClientResult): string {
  if (result.type === 'redirected')
    return result.leaderId === null ? 'knew no leader' : `ask ${result.leaderId}`
  if (result.type !== 'done') return failures[result.type]
  const { reply } = result
  if (reply.type !== 'ok') return failures[reply.type]
  if (operation === null || operation.type === 'put' || operation.type === 'delete') return 'done'
  if (operation.type === 'exists') return reply.value === 'true' ? 'yes' : 'no'
  const key = quoted(operation.key)
  if (reply.value === null) return `no ${key}`
  return `${key}=${quoteIfNeeded(shortened(reply.value, maxAnswerLength))}`
}
