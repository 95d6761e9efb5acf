import * as v from 'valibot'

import type { RaftMessage, Role } from '../../core/raft/index'
import { count, server } from '../../core/world/option-schemas'
import { breakpointTypes, fieldsOf, type Breakpoint, type Field } from './breakpoint'

/**
 * A breakpoint as a short text, which links contain and the page compares: `role,S2,leader`,
 * `term,5`, `message,RequestVote,S1,*`, `violation`. `*` stands for any.
 */
export function breakpointCode(breakpoint: Breakpoint): string {
  const values: Readonly<Record<string, string | number | null>> = { ...breakpoint }
  const fields = fieldsOf(breakpoint.type).map(([name, { kind }]) => {
    const value = values[name]
    if (value === null) return '*'
    return kind === 'text' ? escaped(String(value)) : String(value)
  })
  return [breakpoint.type, ...fields].join(',')
}

/** A file can contain half a character, which no link can. */
function escaped(text: string): string {
  return encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'))
}

/** Null if the text is not exactly the code of a breakpoint. Its predicate may still be invalid. */
export function parseBreakpointCode(code: string): Breakpoint | null {
  const [first, ...texts] = code.split(',')
  const type = breakpointTypes.find((each) => each === first)
  if (type === undefined) return null
  const values = fieldsOf(type).map(([name, { kind }], i) => [name, valueOf(kind, texts[i] ?? '')])
  const parsed = v.safeParse(breakpointSchema, { type, ...Object.fromEntries(values) })
  if (!parsed.success) return null
  // The schema is made from the same definitions as the type.
  const breakpoint = parsed.output as unknown as Breakpoint
  return breakpointCode(breakpoint) === code ? breakpoint : null
}

function valueOf(kind: Field['kind'], text: string): unknown {
  if (kind === 'number') return Number(text)
  if (kind === 'text') return decoded(text)
  return text === '*' ? null : text
}

/** Null if the text has an invalid percent sign. */
export function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}

export const roles: readonly Role['type'][] = ['follower', 'preCandidate', 'candidate', 'leader']

/** The messages between servers, most common first. */
export const messageTypes: readonly RaftMessage['type'][] = [
  'RequestVote',
  'RequestVoteResponse',
  'AppendEntries',
  'AppendEntriesResponse',
  'PreVote',
  'PreVoteResponse',
  'InstallSnapshot',
  'InstallSnapshotResponse',
  'ReadIndex',
  'ReadIndexResponse',
  'TimeoutNow',
]

/** The longest predicate accepted from a link or a file. */
const maxPredicateLength = 2000

const fieldSchemas: Readonly<Record<Field['kind'], v.GenericSchema>> = {
  server: v.nullable(server),
  role: v.picklist(roles),
  message: v.nullable(v.picklist(messageTypes)),
  number: count,
  text: v.pipe(v.string(), v.maxLength(maxPredicateLength)),
}

/** A breakpoint in a file. */
export const breakpointSchema = v.variant(
  'type',
  breakpointTypes.map((type) => {
    const fields = fieldsOf(type).map(([name, { kind }]) => [name, fieldSchemas[kind]])
    return v.object({ type: v.literal(type), ...Object.fromEntries(fields) })
  }),
)
