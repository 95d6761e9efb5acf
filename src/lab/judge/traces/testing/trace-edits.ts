import * as fc from 'fast-check'

import { isObject, type JsonObject } from '../trace'

/** The events of a trace. All have a time, and each `send` has an id. */
export type Lines = readonly JsonObject[]

/** A way in which another author or recorder could have written the same run. */
export interface Edit {
  readonly title: string
  readonly apply: (lines: Lines) => Lines
}

const pick = fc.constantFrom
const edit = (title: string, apply: Edit['apply']): Edit => ({ title, apply })

const bodyFields = pick(
  ...'type term lastLogIndex lastLogTerm voteGranted preVote'.split(' '),
  ...'prevLogIndex prevLogTerm entries leaderCommit success'.split(' '),
)
const eventKeys = pick(...'ev id re src dest body node index nodes'.split(' '))
const newNames = pick<(name: string) => string>(
  (name) => `my_${name}`,
  (name) => name.toUpperCase(),
  (name) => name.replaceAll(/[A-Z]/g, '_$&').toLowerCase(),
  (name) => `${name}x`,
)

function change(object: JsonObject, key: string, to: (value: unknown) => JsonObject): JsonObject {
  const { [key]: value, ...rest } = object
  return value === undefined ? object : { ...rest, ...to(value) }
}

function mapValues(object: JsonObject, to: (value: unknown) => unknown): JsonObject {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, to(value)]))
}

const inBodies = (title: string, to: (body: JsonObject) => unknown): Edit =>
  edit(title, (lines) =>
    lines.map((line) => (isObject(line.body) ? { ...line, body: to(line.body) } : line)),
  )

const renamings = [
  fc
    .tuple(bodyFields, newNames)
    .map(([key, name]) =>
      inBodies(`rename ${key} to ${name(key)}`, (body) =>
        change(body, key, (value) => ({ [name(key)]: value })),
      ),
    ),
  fc
    .tuple(eventKeys, newNames)
    .map(([key, name]) =>
      edit(`rename the key ${key} to ${name(key)}`, (lines) =>
        lines.map((line) => change(line, key, (value) => ({ [name(key)]: value }))),
      ),
    ),
  pick(
    ['recv', 'deliver'],
    ['recv', 'recieve'],
    ['crash', 'killed'],
    ['boot', 'restart'],
    ['send', 'Send'],
  ).map(([from, to]) =>
    edit(`rename ${from} to ${to}`, (lines) =>
      lines.map((line) => (line.ev === from ? { ...line, ev: to } : line)),
    ),
  ),
  pick('RequestVote', 'AppendEntries').map((type) =>
    inBodies(`rename all of ${type}`, (body) =>
      String(body.type).startsWith(type)
        ? Object.fromEntries(
            Object.entries(body).map(([key, value], at) =>
              key === 'type' ? [key, `m${String(value).length}`] : [`f${at}`, value],
            ),
          )
        : body,
    ),
  ),
]

const wrappers = pick('payload', 'args', 'stuff')
const nestings = [
  fc.tuple(wrappers, pick<string[]>([], ['type'], ['type', 'term'])).map(([wrapper, kept]) =>
    inBodies(`nest all but [${kept.join()}] in ${wrapper}`, (body) => {
      const part = (isKept: boolean): JsonObject =>
        Object.fromEntries(Object.entries(body).filter(([key]) => kept.includes(key) === isKept))
      return { ...part(true), [wrapper]: part(false) }
    }),
  ),
  fc
    .tuple(bodyFields, wrappers)
    .map(([key, wrapper]) =>
      inBodies(`nest ${key} in ${wrapper}`, (body) =>
        wrapper in body ? body : change(body, key, (value) => ({ [wrapper]: { [key]: value } })),
      ),
    ),
]

const droppings = [
  bodyFields
    // Without its flag, a pre-vote is a vote.
    .filter((key) => key !== 'preVote')
    .map((key) => inBodies(`drop ${key}`, (body) => change(body, key, () => ({})))),
  eventKeys.map((key) =>
    edit(`drop the key ${key}`, (lines) => lines.map((line) => change(line, key, () => ({})))),
  ),
  pick('start', 'recv').map((ev) =>
    edit(`drop ${ev}`, (lines) => lines.filter((line) => line.ev !== ev)),
  ),
]

const servers = pick('a', 'b', 'c')

/** The server in whose own log a line would be. */
function ownerOf(line: JsonObject, lines: Lines): unknown {
  if (line.ev !== 'recv') return line.src ?? line.node
  return lines.find(({ ev, id }) => ev === 'send' && id === line.id)?.dest
}

const ownLog = (server: string | undefined, lines: Lines): Lines =>
  lines.filter((line) => ownerOf(line, lines) === server)

const reorderings = [
  fc
    .shuffledSubarray(['a', 'b', 'c'], { minLength: 1 })
    .map((order) =>
      edit(`join the logs of ${order.join()}`, (lines) => [
        ...lines.filter((line) => line.ev === 'start'),
        ...order.flatMap((server) => ownLog(server, lines)),
      ]),
    ),
  fc.tuple(fc.nat(), fc.nat()).map(([from, to]) =>
    edit(`move line ${from} to ${to}`, (lines) => {
      const at = (n: number): number => 1 + (n % (lines.length - 1))
      return lines.toSpliced(at(from), 1).toSpliced(at(to), 0, lines[at(from)] ?? {})
    }),
  ),
  pick(
    inBodies('reverse the fields', (body) => Object.fromEntries(Object.entries(body).toReversed())),
  ),
]

const encodings = pick(
  inBodies('write numbers as texts', (body) =>
    mapValues(body, (value) => (typeof value === 'number' ? String(value) : value)),
  ),
  inBodies('write flags as numbers', (body) =>
    mapValues(body, (value) => (typeof value === 'boolean' ? Number(value) : value)),
  ),
  inBodies('write flags as texts', (body) =>
    mapValues(body, (value) => (typeof value === 'boolean' ? String(value) : value)),
  ),
  inBodies('leave out zeros', (body) =>
    Object.fromEntries(Object.entries(body).filter(([, value]) => value)),
  ),
  inBodies('write null for no entry', (body) =>
    mapValues(body, (value) => (value === 0 ? null : value)),
  ),
  inBodies('write bodies as JSON in a text', (body) => JSON.stringify(body)),
  inBodies('write bodies as Base64', (body) => ({ data: btoa(JSON.stringify(body)) })),
)

/** Edits after which the trace still shows all of the run, or shows that it doesn't. */
export const anyEdit: fc.Arbitrary<Edit> = fc.oneof(
  ...renamings,
  ...nestings,
  ...droppings,
  ...reorderings,
  { arbitrary: encodings, weight: 3 },
)

/** What one server can record: the messages from and to it. Another's mistake may then be out of sight. */
export const oneView: fc.Arbitrary<Edit> = servers.map((server) =>
  edit(`keep what ${server} sees`, (lines) =>
    lines.filter(({ ev, id }) => {
      const sent = lines.find((line) => line.ev === 'send' && line.id === id)
      return ev === 'start' || sent?.src === server || sent?.dest === server
    }),
  ),
)
