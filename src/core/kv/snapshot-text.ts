import { parseJson } from '../lib/json'
import { emptyMap, entries, set, type PersistentMap } from '../lib/persistent-map'
import { sharedText } from '../lib/shared-text'
import { isCount, isKeyText, isList, isRecord, isValueText } from './fields'
import { valueIn, type OperationReply } from './operation'
import { makeSession, type Remembered, type Session } from './session'
import type { Store } from './store'

const version = 1

/**
 * A store as JSON: values, sessions with their replies, and the count of commands that orders sessions by
 * their last use (thesis §5, §6.3). Equal stores give equal texts:
 * `{"version":1,"executed":2,"values":[["x","3"]],"sessions":[["C1.k3f9",1,2,[[1,"ok",null]]]]}`.
 * The text comes in chunks. A long value that JSON leaves unchanged is a chunk of its own, so it is not copied.
 */
export function printStore({ executed, values, sessions }: Store): readonly string[] {
  const long: string[] = []
  // No text is printed like this, because a quote inside a text is escaped.
  const placeholder = { '': 0 }
  function shared(text: string | null): unknown {
    if (text === null || text.length < longValue || needsEscape.test(text)) return text
    long.push(text)
    return placeholder
  }
  const json = JSON.stringify({
    version,
    executed,
    values: byKey(values).map(([key, value]) => [key, shared(value)]),
    sessions: byKey(sessions).map(([client, { lowest, lastUsed, replies }]) => [
      client,
      lowest,
      lastUsed,
      replies.map(({ serial, reply }) => [serial, ...fieldsOf(reply).map(shared)]),
    ]),
  })
  return json
    .split(JSON.stringify(placeholder))
    .flatMap((between, i) => (i === 0 ? [between] : ['"', long[i - 1] ?? '', '"', between]))
}

/** In UTF-16 units. */
const longValue = 1024
const needsEscape = /["\\\p{Control}\p{Surrogate}]/u

/**
 * Parses a store. Returns null if the text is invalid or is not exactly what `printStore` writes, for example
 * with unsorted keys or unknown fields.
 */
export function parseStore(text: string): Store | null {
  const fields = parseJson(text)
  if (!isRecord(fields) || fields['version'] !== version) return null
  const { executed } = fields
  const values = mapOf(fields['values'], valueOf)
  const sessions = mapOf(fields['sessions'], sessionOf)
  if (!isCount(executed) || values === null || sessions === null) return null
  for (const [, { lastUsed }] of entries(sessions)) if (lastUsed > executed) return null
  const store: Store = { executed, values, sessions }
  return printStore(store).join('') === text ? store : null
}

function byKey<V>(map: PersistentMap<V>): readonly (readonly [string, V])[] {
  return [...entries(map)].sort(([a], [b]) => (a < b ? -1 : 1))
}

/** Reads a map from a list of rows, each with a key and the content of its value. */
function mapOf<V>(
  rows: unknown,
  read: (fields: readonly unknown[]) => V | null,
): PersistentMap<V> | null {
  if (!isList(rows)) return null
  let map = emptyMap<V>()
  for (const row of rows) {
    if (!isList(row)) return null
    const [key, ...fields] = row
    const value = read(fields)
    if (!isKeyText(key) || value === null) return null
    map = set(map, key, value)
  }
  return map
}

function valueOf([value]: readonly unknown[]): string | null {
  return isValueText(value) ? sharedText(value) : null
}

function sessionOf([lowest, lastUsed, rows]: readonly unknown[]): Session | null {
  if (!isCount(lowest) || !isCount(lastUsed) || !isList(rows)) return null
  const replies: Remembered[] = []
  let least = lowest
  for (const row of rows) {
    const remembered = isList(row) ? rememberedOf(row) : null
    if (remembered === null || remembered.serial < least) return null
    replies.push(remembered)
    least = remembered.serial + 1
  }
  return makeSession(lowest, lastUsed, replies)
}

function rememberedOf([serial, type, field]: readonly unknown[]): Remembered | null {
  const reply = replyOf(type, field)
  return isCount(serial) && reply !== null ? { serial, reply } : null
}

function fieldsOf(reply: OperationReply): readonly (string | null)[] {
  const value = valueIn(reply)
  return value === undefined ? [reply.type] : [reply.type, value]
}

function replyOf(type: unknown, field: unknown): OperationReply | null {
  switch (type) {
    case 'ok':
      if (field === null) return { type, value: field }
      return isValueText(field) ? { type, value: sharedText(field) } : null
    case 'mismatch':
      return field === null || isValueText(field) ? { type, actual: field } : null
    case 'notANumber':
      return isValueText(field) ? { type, actual: field } : null
    case 'tooLong':
      return { type }
    default:
      return null
  }
}
