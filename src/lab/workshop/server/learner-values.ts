import { isObject, type JsonObject } from '../../judge/traces/trace'
import { ellipsize } from '../../../core/lib/printable'
import { limits } from '../limits'
import { type Definitions, definedNames, type Stage } from '../protocol'
import { copyPlainData } from './copy-data'

const smallLength = 15_000

/** The learner's code has used the interface wrongly. The message says how to do it right. */
export class Misuse extends Error {
  /** The variable or field whose value is wrong, if it is about one. */
  readonly variable: string | undefined

  constructor(message: string, variable?: string) {
    super(message)
    this.variable = variable
  }
}

/** The learner's code does something that the workshop can't run or check. It may be right all the same. */
export class Limit extends Misuse {}

/** A client's command, or what the learner has put into an entry in its place. */
export type Command =
  { readonly id?: unknown; readonly type?: unknown; readonly value?: unknown } | null | undefined

export interface Entry {
  readonly term: number
  readonly command?: Command
}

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

/** JSON would show a Map or a Set as `{}`, and NaN as null. */
function expandCollections(_key: string, value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value)
  if (value instanceof Map) return Object.fromEntries(value)
  return value instanceof Set ? [...value] : value
}

export function misuse(what: string, expected: string, value: unknown): never {
  const variable = /\b(role|currentTerm|votedFor|log|commitIndex|\w+(?= in ))\b/.exec(what)?.[0]
  throw new Misuse(`${what} must be ${expected}, but is ${show(value)}`, variable)
}

/** An object as it would arrive through JSON. `onLarge` gets the length of that text, unless it is certainly small. */
export function copyOf(
  what: string,
  value: unknown,
  onLarge?: (length: number) => void,
): JsonObject {
  if (!isObject(value)) misuse(what, 'an object', value)
  const copy = copyPlainData(value, smallLength)
  if (copy !== undefined) return copy as JsonObject
  const json = toJson(what, value)
  onLarge?.(json.length)
  return JSON.parse(json) as JsonObject
}

function toJson(what: string, value: JsonObject): string {
  let json: string
  try {
    json = JSON.stringify(value)
  } catch {
    throw new Misuse(`${what} must be plain data that JSON can hold`)
  }
  if (json.length <= limits.messageCharacters) return json
  throw new Limit(
    `${what} has more than ${limits.messageCharacters} characters, which is the limit`,
  )
}

export function wholeNumber(what: string, value: unknown): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    misuse(what, 'a whole number from 0', value)
  return value
}

export function entryOf(what: string, value: unknown): Entry {
  if (!isObject(value)) misuse(what, 'an entry { term, command }', value)
  return {
    term: wholeNumber(`${what}.term`, value.term),
    command: value.command as Entry['command'],
  }
}

export function isSameCommand(a: Command, b: Command): boolean {
  return a?.id === b?.id && a?.type === b?.type && (a?.type !== 'write' || a.value === b?.value)
}

export function isSameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  return a?.term === b?.term && isSameCommand(a?.command, b?.command)
}

/** The first index at which `b` differs from `a`, or the length of `a`. */
export function firstDifference(a: readonly Entry[], b: readonly (Entry | undefined)[]): number {
  if (a === b) return a.length
  let index = 0
  while (index < a.length && isSameEntry(a[index], b[index])) index++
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
    refuseOtherShape(log[index])
    copy.push(entryOf(what, copyOf(what, entryOf(what, log[index]))))
  }
  return { currentTerm, votedFor: vote, log: copy }
}

/** The checks find a client's command only as an entry's `command`. */
function refuseOtherShape(entry: unknown): void {
  if (!isObject(entry) || typeof entry.term !== 'number') return
  if (isObject(entry.command) && 'id' in entry.command) return
  const json = show(entry, limits.messageCharacters)
  if (/"client":"c\d/.test(json) && /"id":\d/.test(json))
    throw new Limit(
      `The workshop reads an entry only as { term, command }, with one command as onCommand got it. This one is ${show(entry)}`,
      'log',
    )
}

/** Throws if the log begins at a committed entry. `now` is the code's commitIndex, which may be ahead of the state's. */
export function refuseCompaction(
  log: unknown,
  { log: old, commitIndex }: State,
  now: unknown,
): void {
  if (!Array.isArray(log) || !(log[0]?.term > 0)) return
  const committed = old.slice(1, Math.max(commitIndex, Number(now)) + 1)
  if (committed.some(({ term }) => term === log[0].term))
    throw new Limit(
      'The workshop has no snapshots: log must keep all its entries, from { term: 0 } on',
      'log',
    )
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
  const { currentTerm, votedFor } = code
  const role = readRole(code.role)
  const log = read('log')
  const commitIndex = read('commitIndex')
  refuseCompaction(log, old, commitIndex)
  const saved = readSaved({ currentTerm, votedFor, log }, old, servers)
  return {
    role,
    currentTerm: saved.currentTerm,
    votedFor: saved.votedFor,
    log: saved.log,
    commitIndex: wholeNumber('commitIndex', commitIndex),
    matchIndex:
      role === 'leader'
        ? readMatchIndex(read('matchIndex'), old.matchIndex, servers)
        : blankState.matchIndex,
  }
}

function readMatchIndex(
  table: unknown,
  old: State['matchIndex'],
  servers: readonly string[],
): State['matchIndex'] {
  const indexOf = (id: string) => {
    const index = lookUp(table, id)
    return Number.isSafeInteger(index) ? Number(index) : undefined
  }
  if (servers.every((id) => indexOf(id) === old[id])) return old
  const matchIndex: Record<string, number> = {}
  for (const id of servers) {
    const index = indexOf(id)
    if (index !== undefined) matchIndex[id] = index
  }
  return matchIndex
}

function readRole(role: unknown): State['role'] {
  if (role === 'follower' || role === 'candidate' || role === 'leader') return role
  // A server that asks for pre-votes has not left its term.
  if (typeof role === 'string' && /^pre.?(candidate|vot)/i.test(role)) return 'follower'
  return misuse('role', "'follower', 'candidate' or 'leader'", role)
}

/** The learner may keep a table in a Map or in an object. */
export function lookUp(table: unknown, key: string): unknown {
  if (table instanceof Map) return table.get(key)
  return isObject(table) ? table[key] : undefined
}
