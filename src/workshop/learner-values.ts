import { isObject, type JsonObject } from '../judge/traces/trace'
import { ellipsize } from '../core/lib/printable'
import { type Definitions, definedNames, limits, type Stage } from './protocol'

/** The learner's code has used the interface wrongly. The message says how to do it right. */
export class Misuse extends Error {}

export interface Entry {
  readonly term: number
  readonly command?: { readonly id?: unknown } | null | undefined
}

/** Figure 2's fields. */
export type RaftMessage = { readonly term: number } & (
  | { readonly type: 'RequestVote'; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly type: 'RequestVoteReply'; readonly voteGranted: boolean }
  | {
      readonly type: 'AppendEntries'
      readonly prevLogIndex: number
      readonly prevLogTerm: number
      readonly entries: readonly Entry[]
      readonly leaderCommit: number
    }
  | { readonly type: 'AppendEntriesReply'; readonly success: boolean }
)

export interface Saved {
  readonly currentTerm: number
  readonly votedFor: string | null
  /** With the placeholder at index 0. */
  readonly log: readonly Entry[]
}

/** A copy of a server's variables. `log` and `matchIndex` stay the same objects until they change. */
export interface State extends Saved {
  readonly role: 'follower' | 'candidate' | 'leader'
  readonly commitIndex: number
  readonly matchIndex: Readonly<Record<string, number>>
}

export const blankState: State = {
  role: 'follower',
  currentTerm: 0,
  votedFor: null,
  log: [{ term: 0 }],
  commitIndex: 0,
  matchIndex: {},
}

/** A value as `console.log` and error messages show it, the same in every browser. */
export function show(value: unknown, maxLength = 80): string {
  if (typeof value === 'function') return 'a function'
  try {
    if (value instanceof Error) return ellipsize(`${value.name}: ${value.message}`, maxLength)
    if (typeof value === 'number' || typeof value === 'bigint') return String(value)
    return ellipsize(JSON.stringify(value, expandCollections) ?? 'undefined', maxLength)
  } catch {
    return 'an object that contains itself'
  }
}

/** JSON would show a Map or a Set as `{}`. */
function expandCollections(_key: string, value: unknown): unknown {
  if (value instanceof Map) return Object.fromEntries(value)
  return value instanceof Set ? [...value] : value
}

export function misuse(what: string, expected: string, value: unknown): never {
  throw new Misuse(`${what} must be ${expected}, but is ${show(value)}`)
}

export function toJson(what: string, value: unknown): string {
  if (!isObject(value)) misuse(what, 'an object', value)
  let json: string
  try {
    json = JSON.stringify(value)
  } catch {
    throw new Misuse(`${what} must be plain data that JSON can hold`)
  }
  if (json.length <= limits.messageCharacters) return json
  throw new Misuse(
    `${what} has more than ${limits.messageCharacters} characters, which is the limit`,
  )
}

export function wholeNumber(what: string, value: unknown): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    misuse(what, 'a whole number from 0', value)
  return value
}

function entryOf(what: string, value: unknown): Entry {
  if (!isObject(value)) misuse(what, 'an entry { term, command }', value)
  return {
    term: wholeNumber(`${what}.term`, value.term),
    command: value.command as Entry['command'],
  }
}

const fields: Readonly<Record<string, readonly string[]>> = {
  RequestVote: ['term', 'lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['term', 'voteGranted'],
  AppendEntries: ['term', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  AppendEntriesReply: ['term', 'success'],
}

/** Figure 2's fields of a message, without those that the learner has added. */
export function raftMessage(sent: JsonObject): RaftMessage {
  const type = String(sent.type)
  const names = Object.hasOwn(fields, type) ? fields[type] : undefined
  if (names === undefined)
    misuse("The message's type", `one of ${Object.keys(fields).join(', ')}`, sent.type)
  const message: Record<string, unknown> = { type }
  for (const name of names) message[name] = readField(name, `${name} in ${type}`, sent[name])
  return message as RaftMessage
}

function readField(name: string, what: string, value: unknown): unknown {
  if (name === 'entries') {
    if (!Array.isArray(value)) misuse(what, 'an array', value)
    return value.map((entry, at) => entryOf(`entries[${at}]`, entry))
  }
  if (name === 'success' || name === 'voteGranted') {
    if (typeof value !== 'boolean') misuse(what, 'true or false', value)
    return value
  }
  return wholeNumber(what, value)
}

/** The first index at which two logs differ. */
export function firstDifference(a: readonly Entry[], b: readonly (Entry | undefined)[]): number {
  const isSame = (at: number): boolean =>
    a[at]?.term === b[at]?.term && a[at]?.command?.id === b[at]?.command?.id
  let index = 0
  while (index < a.length && isSame(index)) index++
  return index
}

/** Checks and copies what a server saves, or has in its variables. An error message begins with `prefix`. */
export function readSaved(
  values: JsonObject,
  old: Saved,
  servers: readonly string[],
  prefix = '',
): Saved {
  const { votedFor = null, log } = values
  const currentTerm = wholeNumber(`${prefix}currentTerm`, values.currentTerm)
  const vote = servers.find((id) => id === votedFor) ?? null
  if (vote !== votedFor) misuse(`${prefix}votedFor`, "a server's id or null", votedFor)
  if (!Array.isArray(log) || log[0]?.term !== 0)
    misuse(`${prefix}log`, 'an array that begins with { term: 0 }', log)
  const from = Math.max(1, firstDifference(old.log, log))
  const isLogUnchanged = from === log.length && from === old.log.length
  if (isLogUnchanged) return { currentTerm, votedFor: vote, log: old.log }
  const copy = old.log.slice(0, from)
  for (let index = from; index < log.length; index++) {
    const what = `${prefix}log[${index}]`
    copy.push(JSON.parse(toJson(what, entryOf(what, log[index]))) as Entry)
  }
  return { currentTerm, votedFor: vote, log: copy }
}

type Name = keyof Definitions

/** The stage from which each name is needed. Only a leader needs matchIndex, and it may keep it elsewhere. */
const neededFrom: Readonly<Record<Name, readonly [stage: number, example: string]>> = {
  role: [1, "let role = 'follower'"],
  currentTerm: [1, 'let currentTerm = 0'],
  votedFor: [1, 'let votedFor = null'],
  onTimeout: [1, 'function onTimeout(name) { … }'],
  onMessage: [1, 'function onMessage(from, message, request) { … }'],
  log: [2, 'let log = [{ term: 0 }]'],
  onCommand: [2, 'function onCommand(command) { … }'],
  commitIndex: [3, 'let commitIndex = 0'],
  matchIndex: [Infinity, ''],
}

/** Throws if the file lacks a name that the stage needs. Returns the other names that it lacks. */
export function missingNames(code: Definitions, stage: Stage): readonly Name[] {
  const missing = definedNames.filter((name) => !defines(code, name))
  for (const name of missing) {
    const [firstStage, example] = neededFrom[name]
    if (stage >= firstStage)
      throw new Misuse(`The file must define ${name} at its top level: ${example}`)
  }
  return missing
}

function defines(code: Definitions, name: Name): boolean {
  try {
    const value = code[name]
    const isHandler = name.startsWith('on')
    return !isHandler || typeof value === 'function'
  } catch {
    // Reading a name that is not declared throws.
    return false
  }
}

/** Checks and copies a server's variables. A missing one has its value from `blankState`. */
export function readState(
  code: Definitions,
  missing: readonly Name[],
  old: State,
  servers: readonly string[],
): State {
  const read = (name: keyof State): unknown =>
    missing.includes(name) ? blankState[name] : code[name]
  const { role, currentTerm, votedFor } = code
  if (role !== 'follower' && role !== 'candidate' && role !== 'leader')
    misuse('role', "'follower', 'candidate' or 'leader'", role)
  const saved = readSaved({ currentTerm, votedFor, log: read('log') }, old, servers)
  const table = role === 'leader' ? read('matchIndex') : null
  const matchIndex: Record<string, number> = {}
  for (const id of servers) {
    const index = lookUp(table, id)
    if (Number.isSafeInteger(index)) matchIndex[id] = Number(index)
  }
  const isSame = servers.every((id) => matchIndex[id] === old.matchIndex[id])
  return {
    role,
    currentTerm: saved.currentTerm,
    votedFor: saved.votedFor,
    log: saved.log,
    commitIndex: wholeNumber('commitIndex', read('commitIndex')),
    matchIndex: isSame ? old.matchIndex : matchIndex,
  }
}

/** The learner may keep a table in a Map or in an object. */
function lookUp(table: unknown, key: string): unknown {
  if (table instanceof Map) return table.get(key)
  return isObject(table) ? table[key] : undefined
}
