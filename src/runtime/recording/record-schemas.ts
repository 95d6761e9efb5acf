import * as v from 'valibot'

import type { Assignable, Shape } from '../../core/lib/shape'
import type { WorldRecord } from '../../core/world/record'
import * as part from './schema-parts'
import type { SharedRun } from './shared-run'
import { clientOptions, diskSetting, role } from './state-schemas'

const { client, count, incarnation, messageId, server, text, time, typed } = part

const ask = v.variant('type', [
  typed('transfer', { to: server }),
  typed('changeVoters', { how: v.picklist(['single', 'joint']), voters: part.servers }),
  typed('addServer', { server, as: v.picklist(['voter', 'learner']) }),
  typed('removeServer', { server }),
  typed('setConfiguration', { configuration: part.configuration }),
  typed('snapshot', {}),
  typed('request', {
    request: v.variant('type', [part.messages.ClientRequest, part.messages.ClientRead]),
  }),
])

const receive = typed('receive', { message: messageId })
const wake = typed('wake', {})
const linksInput = typed('links', { version: count })
const input = v.variant('type', [
  receive,
  wake,
  typed('timeout', { timer: part.timer }),
  typed('restartTimers', {}),
  typed('ask', { ask }),
  typed('stored', { serial: count }),
  typed('storeFailed', { serial: count, reason: text }),
  typed('configure', { options: part.options, rules: part.rules }),
  linksInput,
])
const clientInput = v.variant('type', [
  receive,
  wake,
  linksInput,
  typed('submit', {
    operation: part.operation,
    server: v.nullable(server),
    mode: v.nullable(part.readMode),
    isOnce: v.exactOptional(v.literal(true)),
  }),
  typed('servers', { servers: part.servers }),
])

const at = time
const life = { server, incarnation }
const hardState = v.pick(part.diskContent, ['serial', 'currentTerm', 'votedFor'])

/** The schemas of all records. With `SchemasMatch`, a record or an input without one does not compile. */
const schemas = [
  typed('step', { ...life, n: count, at, now: time, inputs: v.array(input) }),
  typed('boot', {
    ...life,
    at,
    now: time,
    voters: part.servers,
    ratePerMille: part.clockRate,
    serial: count,
    disk: v.nullable(part.diskContent),
    dropped: v.exactOptional(text),
    seed: part.uint32,
    links: count,
    options: part.options,
    rules: part.rules,
  }),
  typed('refused', { ...life, at, reason: text }),
  typed('discard', {
    message: messageId,
    at,
    reason: v.picklist(['cut', 'down', 'byHand', 'olderIncarnation', 'malformed', 'overloaded']),
  }),
  typed('hash', { ...life, n: count, hash: part.uint32 }),
  typed('freeze', { server, at }),
  typed('thaw', { server, at }),
  typed('clock', { server, at, now: time, ratePerMille: part.clockRate }),
  typed('clientBoot', {
    client,
    at,
    servers: part.servers,
    options: clientOptions,
    seed: part.uint32,
    links: count,
  }),
  typed('clientStep', { client, n: count, at, inputs: v.array(clientInput) }),
  typed('crash', { ...life, lastN: count, at, failure: v.nullable(text), fault: part.fault }),
  typed('newServer', { server, at }),
  typed('hold', { message: messageId, at }),
  typed('release', { message: messageId, at }),
  typed('duplicate', { message: messageId, copy: messageId, at }),
  typed('advance', { at }),
  typed('setDisk', { disk: part.disk, at }),
  typed('disk', { server, ...diskSetting.entries, at }),
  typed('skip', {
    at,
    servers: v.array(
      v.object({
        id: server,
        n: count,
        role,
        random: part.uint32,
        hardState: v.exactOptional(hardState),
      }),
    ),
    placed: count,
    hash: part.uint32,
  }),
  typed('links', { links: part.links, at }),
  typed('speed', { perMille: part.number(0, 1e6), at }),
  typed('options', { options: part.options, rules: part.rules, at }),
]

type Parsed = Shape<v.InferOutput<(typeof schemas)[number]>>
type SchemasMatch = Assignable<Parsed, Shape<WorldRecord>, Assignable<Shape<WorldRecord>, Parsed>>

const schemaOf = new Map<unknown, v.GenericSchema>(
  schemas.map((schema) => [schema.entries.type.literal, schema]),
)

/** Reads a record from a link or a file; null if it is invalid. Unknown fields are left out. */
export function readRecord(value: unknown): WorldRecord | null {
  const type = typeof value === 'object' && value !== null && 'type' in value ? value.type : null
  const schema = schemaOf.get(type)
  if (schema === undefined) return null
  const parsed = v.safeParse(schema, value)
  if (!parsed.success) return null
  return parsed.output as SchemasMatch as WorldRecord
}

/** Whether a run has something that links have only from version 4 on, and files from version 3. */
export function needsLatestFormat(run: Pick<SharedRun, 'header' | 'records' | 'beside'>): boolean {
  const { image } = run.header
  const pending = Object.values(image?.clients ?? {}).flatMap((client) => client.pending)
  return (
    Object.values(image?.servers ?? {}).some(({ diskSetting }) => diskSetting !== undefined) ||
    pending.some(({ isOnce }) => isOnce) ||
    image?.links.dropsNext !== undefined ||
    run.records.some(isOfLatestFormat) ||
    (run.beside?.records.some(isOfLatestFormat) ?? false)
  )
}

function isOfLatestFormat(record: WorldRecord): boolean {
  if (record.type === 'links') return record.links.dropsNext !== undefined
  if (record.type === 'clientStep') return record.inputs.some((input) => 'isOnce' in input)
  return record.type === 'skip' || record.type === 'disk'
}
