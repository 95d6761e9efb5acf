import {
  CannotJudge,
  type FieldNames,
  meantField,
  refuseNearMiss,
} from '../../../../core/lib/cannot-judge'
import { nearWord } from '../../../../core/lib/near-word'
import { type Assumption, assumptions, isAboutRecorder } from '../../../../core/lib/assumptions'
import { flagOf, integer, nameOf } from './fields'
import { memoize, normalize, spellings } from './spellings'
import { isObject, type JsonObject, type RunSettings } from '../trace'

const eventKeys = 'ev t id re src dest body type node index command snapshot zombie'.split(' ')

const startKeys: FieldNames = {
  nodes: ['servers', 'members', 'peers', 'voters', 'replicas', 'nodeIds', 'serverIds', 'node'],
  compacts: ['compact', 'compaction', 'snapshots'],
  membersChange: ['membershipChange', 'membershipChanges', 'reconfiguration', 'dynamicMembers'],
  base: ['baseIndex'],
  late: ['isLate', 'partial', 'excerpt'],
  mapping: ['map'],
}

const knownKeys = new Map(
  [...eventKeys, ...Object.keys(startKeys), 'states', 'complete', 'vouches', 'seq', 'codeLine'].map(
    (key) => [normalize(key), key],
  ),
)
const otherNames = new Map([
  ['from', 'src'],
  ['to', 'dest'],
  ['dst', 'dest'],
])
const knownKeyOf = memoize(
  (key) => knownKeys.get(normalize(key)) ?? otherNames.get(normalize(key)) ?? key,
)

/** An event with its keys spelt as the format does: `members_change` is `membersChange`, `ID` is `id`, and `dst` is `dest`. */
export function withKnownKeys(json: JsonObject): JsonObject {
  let respelt = json
  for (const key in json) {
    const known = knownKeyOf(key)
    if (known === key || known in json) continue
    // `Src` wins over `from`, whatever their order.
    if (!(known in respelt && otherNames.has(normalize(key))))
      respelt = { ...respelt, [known]: json[key] }
  }
  return respelt
}

/** The settings and the mapping of a `start` line. Throws CannotJudge if one is wrong or misspelt. */
export function readStart(json: JsonObject, line: number): RunSettings & { mapping: unknown } {
  const refuse = (key: string, expected: string): never => {
    throw new CannotJudge(line, `In the start line, "${key}" must be ${expected}.`)
  }
  const flag = (key: string, absent: boolean): boolean => {
    const value = json[key] ?? absent
    return typeof value === 'boolean' ? value : refuse(key, 'true or false')
  }
  refuseNearMiss(json, startKeys, line)
  const membersChange = flag('membersChange', false)
  for (const [key, value] of Object.entries(json)) {
    const isList = Array.isArray(value) && value.length > 0
    if (isList && !membersChange && /learner|nonvot|observer|^voters$/.test(normalize(key)))
      refuse('membersChange', `true if not all servers vote, as "${key}" says`)
    const isOfMapping =
      /^(omits?zero|firstindex)$/.test(normalize(key)) ||
      (key === 'types' && isObject(value)) ||
      (key !== 'preVote' && Object.hasOwn(spellings, key) && typeof value === 'string')
    if (isOfMapping) refuse(key, 'inside "mapping"')
  }
  for (const key of ['complete', 'states'])
    if (flagOf(json[key]) === null) refuse(key, 'true or false')
  const vouches = readVouches(json) ?? refuse('vouches', `a list of ${assumptions.join(', ')}`)
  const listed = json.nodes ?? []
  const names: readonly unknown[] = Array.isArray(listed) ? listed : [null]
  return {
    nodes: [...new Set(names.map((name) => nameOf(name) ?? refuse('nodes', 'a list of names')))],
    base: json.base == null ? null : (integer(json.base) ?? refuse('base', 'an index')),
    late: flag('late', false),
    membersChange,
    compacts: flag('compacts', true),
    states: json.states == null ? null : flagOf(json.states),
    vouches,
    seq:
      vouches.some(isAboutRecorder) && json.seq != null
        ? (integer(json.seq) ?? refuse('seq', 'a whole number'))
        : null,
    complete: json.states === true && json.complete === true,
    mapping: json.mapping ?? {},
  }
}

/** Null if `vouches` is not a list of assumptions. */
function readVouches(json: JsonObject): readonly Assumption[] | null {
  const listed = json.vouches ?? []
  if (!Array.isArray(listed)) return null
  if (!listed.every((name) => assumptions.some((each) => each === name))) return null
  return assumptions.filter(
    (each) =>
      listed.includes(each) ||
      (isAboutRecorder(each) && flagOf(json.complete) === true) ||
      (each === 'fixed-voters' && json.membersChange === false),
  )
}

const flagKeys = { zombie: ['isZombie', 'killed', 'dead'], snapshot: ['isSnapshot', 'snap'] }
const meantFlag = memoize((key) => meantField(key, flagKeys))

/** A flag of an event. Throws CannotJudge if it is misspelt, or is neither yes nor no. */
export function eventFlag(json: JsonObject, flag: keyof typeof flagKeys, line: number): boolean {
  for (const key in json)
    if (meantFlag(key) === flag && flagOf(json[key]) !== false)
      refuseNearMiss(json, { [flag]: flagKeys[flag] }, line)
  const value = flagOf(json[flag])
  if (value === null) throw new CannotJudge(line, `"${flag}" must be true or false.`)
  return value
}

/** Each event with the key that it needs, and other words for it. */
const events = [
  ['send', 'body', /^(sent|repl|respon|request)/],
  ['recv', 'id', /^(rec(ei|ie)v|rcv|deliver|arriv)/],
  ['crash', 'node', /^(crash|kill|died?$|down$|shutdown|stop(ped)?$)/],
  ['boot', 'node', /^(boot|reboot|restart|recover|reviv|up$|started$)/],
  ['apply', 'index', /^appl/],
  ['start', 'nodes', /^(start|init|begin)/],
] as const

/** The event that one with an unknown name probably stands for, or null. */
export function meantEvent(ev: string, json: JsonObject): string | null {
  const meant = events.find(
    ([name, key, words]) => key in json && (words.test(ev) || nearWord(ev, [name], 1) !== null),
  )
  return meant?.[0] ?? null
}

/** A number that rises with an event's time, which may be a number, a date or a time of day. */
export function timeOf(json: JsonObject): number | null {
  const value = json.t ?? json.time ?? json.ts ?? json.timestamp
  if (typeof value !== 'string') return typeof value === 'number' ? value : null
  if (/^\d+(\.\d+)?$/.test(value)) return Number(value)
  const parts = /^(?:\d{2}(\d\d)\D(\d\d)\D(\d\d)\D)?(\d\d):(\d\d):(\d\d(?:\.\d+)?)/.exec(value)
  if (parts === null) return null
  // Only the order matters. Each part after the year is below 61, even a leap second, so the parts can be digits in that base.
  const base = 61
  return parts.slice(1).reduce((time, part) => time * base + Number(part || 0), 0)
}
