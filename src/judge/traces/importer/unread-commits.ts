import { integer, isRoutingKey, leavesOf } from './fields'
import { fieldsOfKey, kindOfName } from './spellings'
import type { JsonObject, Message } from '../trace'

/**
 * Whether a message that Figure 2 doesn't have may tell of a commit. One of an unknown kind may do that in any way. One of a
 * known kind, such as TimeoutNow or a heartbeat, needs a number other than its term and ids.
 */
export function mayHideCommit({ kind }: Message, name: string, body: JsonObject): boolean {
  if (kind !== 'other' && kind !== 'Heartbeat') return false
  if (kind === 'other' && kindOfName(name).family !== 'ignore') return true
  return leavesOf(body)
    .filter(({ key }) => !isRoutingKey(key) && !isTermKey(key))
    .some(({ value }) => integer(value) !== null || Array.isArray(value))
}

const isTermKey = (key: string): boolean => fieldsOfKey(key).some(({ field }) => field === 'term')
