import type { ClientResult } from '../../../core/client/client'
import { quoted, shortOperation } from '../../../core/explain/words'
import type { Operation } from '../../../core/kv/operation'
import type { LastRequest } from './client-requests'

/** The two lines of a client's card. */
interface ClientTexts {
  readonly request: string
  readonly answer: string
  readonly state: 'idle' | 'waiting' | 'done' | 'failed'
}

export function clientTexts(last: LastRequest | null, hasSerial = false): ClientTexts {
  if (last === null) return { request: 'client', answer: 'idle', state: 'idle' }
  const { operation, server, result } = last
  const request =
    hasSerial && operation !== null
      ? `#${last.serial} ${shortOperation(operation)}`
      : requestText(operation)
  if (result === null)
    return { request, answer: server === null ? 'waits' : `waits for ${server}`, state: 'waiting' }
  const answer = `${server === null ? '' : `${server}: `}${answerText(operation, result)}`
  const isDone = result.type === 'done' && result.reply.type === 'ok'
  return { request, answer, state: isDone ? 'done' : 'failed' }
}

function requestText(operation: Operation | null): string {
  if (operation === null) return 'register'
  if (operation.type === 'get') return `get ${quoted(operation.key)}`
  if (operation.type === 'delete' || operation.type === 'exists')
    return `${operation.type} ${quoted(operation.key)}`
  const command = shortOperation(operation)
  // Other commands have signs of their own, and a long one needs the whole line.
  return command.length > 5 || operation.type !== 'put' ? command : `put ${command}`
}

const failures = {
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

function answerText(operation: Operation | null, result: ClientResult): string {
  if (result.type === 'redirected')
    return result.leaderId === null ? 'not leader' : `ask ${result.leaderId}`
  if (result.type !== 'done') return failures[result.type]
  const { reply } = result
  if (reply.type !== 'ok') return failures[reply.type]
  if (operation === null || operation.type === 'put' || operation.type === 'delete') return 'done'
  if (operation.type === 'exists') return reply.value === 'true' ? 'yes' : 'no'
  const key = quoted(operation.key)
  return reply.value === null ? `no ${key}` : `${key}=${quoted(reply.value)}`
}
