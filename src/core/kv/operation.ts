import { fitsUtf8 } from '../lib/utf8'

/**
 * An operation of the key-value store. Keys and values are text. To add an operation, add it here, then follow
 * the compiler.
 */
export type Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'get'; readonly key: string }
  /** Adds to the end of the value; an absent key counts as empty. */
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  | { readonly type: 'delete'; readonly key: string }
  /** Compare-and-set: writes `value` if the key holds `expected`; null stands for absent. */
  | {
      readonly type: 'cas'
      readonly key: string
      readonly expected: string | null
      readonly value: string
    }
  /** Adds to a whole number; an absent key counts as 0. */
  | { readonly type: 'increment'; readonly key: string; readonly by: number }
  /** Whether the key has a value. Goes through the log, like every operation except `get`. */
  | { readonly type: 'exists'; readonly key: string }

/** The result of an executed operation. If it is not `ok`, nothing was changed. */
export type OperationReply =
  /** get: the value, or null. put and delete: the value before. append, cas, increment: the value after. exists: true or false, as text. */
  | { readonly type: 'ok'; readonly value: string | null }
  /** cas: the key has another value. */
  | { readonly type: 'mismatch'; readonly actual: string | null }
  /** increment: the value is not a whole number. */
  | { readonly type: 'notANumber'; readonly actual: string }
  /** The new value would be longer than allowed, or the sum too large. */
  | { readonly type: 'tooLong' }

/** The value that a reply carries; undefined if it has none. */
export function valueIn(reply: OperationReply): string | null | undefined {
  if (reply.type === 'tooLong') return undefined
  return reply.type === 'ok' ? reply.value : reply.actual
}

/** The effect of an operation on the value of its key, and the reply. An absent key is null. */
export interface OperationEffect {
  readonly after: string | null
  readonly reply: OperationReply
}

export type OperationType = Operation['type']
export type OperationOf<Type extends OperationType> = Extract<Operation, { readonly type: Type }>

/**
 * The kind of an operation's argument: text, text or null (an absent value), or an integer (by default 1).
 * Codecs, schemas and parsers handle these kinds, so they don't need to know the operations.
 */
export type FieldKind = 'text' | 'textOrAbsent' | 'amount'
type KindOf<Value> = null extends Value ? 'textOrAbsent' : Value extends string ? 'text' : 'amount'

/** Everything that the core needs to know about an operation. */
interface Definition<Asked extends Operation> {
  /** The arguments besides the key, in the order used by the log, links, the command line and `window.raft`. */
  readonly fields: {
    readonly [Name in Exclude<keyof Asked, 'type' | 'key'>]: KindOf<Asked[Name]>
  }
  /** Whether the operation never changes a value. */
  readonly isRead: boolean
  /**
   * What the linearizability checker may assume in order to skip orders. `other` assumes nothing, and is always right.
   * - `read`: it answers with the value; `presence`: it answers whether there is one.
   * - `overwrite`: the key then holds its `value`, or nothing; `swap`: the same, if the key held `expected`.
   * - `append`: the old value begins the new one; `add`: both are whole numbers.
   */
  readonly kind: 'read' | 'presence' | 'overwrite' | 'swap' | 'append' | 'add' | 'other'
  execute(before: string | null, asked: Asked): OperationEffect
  /** As short as possible, for a column of the log grid. */
  abbreviate(asked: Asked): string
}

/** All operations. Links refer to an operation by its position here, so add new ones at the end. */
const operations = {
  put: {
    fields: { value: 'text' },
    isRead: false,
    kind: 'overwrite',
    execute: (before, { value }) => ({ after: value, reply: { type: 'ok', value: before } }),
    abbreviate: ({ key, value }) => `${key}=${value}`,
  },
  get: {
    fields: {},
    isRead: true,
    kind: 'read',
    execute: (before) => ({ after: before, reply: { type: 'ok', value: before } }),
    abbreviate: ({ key }) => `get ${key}`,
  },
  append: {
    fields: { value: 'text' },
    isRead: false,
    kind: 'append',
    execute: (before, { value }) => write(before, (before ?? '') + value),
    abbreviate: ({ key, value }) => `${key}+'${value}'`,
  },
  delete: {
    fields: {},
    isRead: false,
    kind: 'overwrite',
    execute: (before) => ({ after: null, reply: { type: 'ok', value: before } }),
    abbreviate: ({ key }) => `del ${key}`,
  },
  cas: {
    fields: { expected: 'textOrAbsent', value: 'text' },
    isRead: false,
    kind: 'swap',
    execute: (before, { expected, value }) =>
      before === expected
        ? write(before, value)
        : { after: before, reply: { type: 'mismatch', actual: before } },
    abbreviate: ({ key, expected, value }) =>
      expected === null ? `${key}=${value}` : `${key}=${value} if ${expected}`,
  },
  increment: {
    fields: { by: 'amount' },
    isRead: false,
    kind: 'add',
    execute: (before, { by }) => increment(before, by),
    abbreviate: ({ key, by }) => (by < 0 ? `${key}−${-by}` : `${key}+${by}`),
  },
  exists: {
    fields: {},
    isRead: true,
    kind: 'presence',
    execute: (before) => ({
      after: before,
      reply: { type: 'ok', value: String(before !== null) },
    }),
    abbreviate: ({ key }) => `exists ${key}`,
  },
} as const satisfies { readonly [Type in OperationType]: Definition<OperationOf<Type>> }

/** The arguments of an operation besides the key, with their kinds. */
export type FieldsOf<Type extends OperationType> = (typeof operations)[Type]['fields']

export const operationTypes = Object.keys(operations) as readonly OperationType[]

const fieldLists: ReadonlyMap<unknown, readonly (readonly [string, FieldKind])[]> = new Map(
  operationTypes.map((type) => [type, Object.entries(operations[type].fields)]),
)

export function isOperationType(type: unknown): type is OperationType {
  return fieldLists.has(type)
}

/** The arguments of an operation besides the key, with their kinds, in order. */
export function fieldsOf(type: OperationType): readonly (readonly [string, FieldKind])[] {
  return fieldLists.get(type) ?? []
}

/** The definition for an operation, typed so that it accepts this operation. */
export function definitionOf(operation: Operation): Definition<Operation> {
  return operations[operation.type]
}

/** The same operation with its key and values rewritten, for example shortened. */
export function withTexts<Asked extends Operation>(
  asked: Asked,
  writeKey: (key: string) => string,
  writeValue = writeKey,
): Asked {
  const given: Readonly<Record<string, unknown>> = asked
  const written = fieldsOf(asked.type).map(([name]) => {
    const value = given[name]
    return [name, typeof value === 'string' ? writeValue(value) : value]
  })
  return { ...asked, key: writeKey(asked.key), ...Object.fromEntries(written) }
}

function increment(before: string | null, by: number): OperationEffect {
  const number = before ?? '0'
  if (!isWholeNumber(number)) {
    return { after: before, reply: { type: 'notANumber', actual: number } }
  }
  const sum = Number(number) + by
  if (!Number.isSafeInteger(sum)) return { after: before, reply: { type: 'tooLong' } }
  return write(before, String(sum))
}

/** Whether a text is an integer that a number stores exactly. Beyond 2^53, sums would be silently wrong. */
function isWholeNumber(text: string): boolean {
  return /^-?[0-9]{1,16}$/.test(text) && Number.isSafeInteger(Number(text))
}

function write(before: string | null, value: string): OperationEffect {
  if (!isValue(value)) return { after: before, reply: { type: 'tooLong' } }
  return { after: value, reply: { type: 'ok', value } }
}

/** The store's reply to a command. A registration is answered with `ok` and no value. */
export type Reply =
  | OperationReply
  /** The client has already confirmed this reply, so it was deleted (thesis §6.3). */
  | { readonly type: 'forgotten' }
  /**
   * The client has no session: it never registered, or its session was evicted. The command was not executed
   * now. Whether an earlier attempt was is no longer known (thesis §6.3).
   */
  | { readonly type: 'expired' }

/** The longest key, in UTF-8 bytes. */
export const maxKeyBytes = 1024
/** The longest value, in UTF-8 bytes. */
export const maxValueBytes = 64 * 1024

/** A command in the log, with the client that sent it and its serial number (thesis §6.3). */
export type Command = OperationCommand | RegisterCommand

interface CommandBase {
  readonly client: string
  readonly serial: number
  /** The client has received the replies to all serial numbers below this one. */
  readonly lowest: number
}

export interface OperationCommand extends CommandBase {
  readonly type: 'operation'
  readonly operation: Operation
}

/** Opens a session for the client, and closes the least recently used ones if there are more than `limit`. */
export interface RegisterCommand extends CommandBase {
  readonly type: 'register'
  readonly serial: 0
  readonly lowest: 0
  /**
   * At least 1, so the new session stays open. The limit is part of the command, so that all servers use the
   * same one.
   */
  readonly limit: number
}

/** Whether a text is a valid key: not empty and not too long. */
export function isKey(text: string): boolean {
  return text.length > 0 && fitsUtf8(text, maxKeyBytes)
}

/** Whether a text is a valid value. */
export function isValue(text: string): boolean {
  return fitsUtf8(text, maxValueBytes)
}
