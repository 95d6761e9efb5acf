import * as v from 'valibot'

import type { RecordedClientInput } from '../../core/client/report'
import type { Assignable, Shape } from '../../core/lib/shape'
import type { RecordedInput } from '../../core/server/report'
import type { WorldRecord } from '../../core/world/record'
import * as part from './schema-parts'
import type { SharedRun } from './shared-run'
import { clientOptions, diskSetting, role } from './state-schemas'

const { client, count, incarnation, messageId, server, text, time } = part

/**
 * Requires a schema for each member of a union, so that a new type without one does not compile.
 */
type ByType<T extends { readonly type: string }> = Readonly<Record<T['type'], v.GenericSchema>>

const ask = v.variant('type', [
  v.object({ type: v.literal('transfer'), to: server }),
  v.object({
    type: v.literal('changeVoters'),
    how: v.picklist(['single', 'joint']),
    voters: part.servers,
  }),
  v.object({ type: v.literal('addServer'), server, as: v.picklist(['voter', 'learner']) }),
  v.object({ type: v.literal('removeServer'), server }),
  v.object({ type: v.literal('setConfiguration'), configuration: part.configuration }),
  v.object({ type: v.literal('snapshot') }),
  v.object({
    type: v.literal('request'),
    request: v.variant('type', [part.messages.ClientRequest, part.messages.ClientRead]),
  }),
])

const receive = v.object({ type: v.literal('receive'), message: messageId })
const wake = v.object({ type: v.literal('wake') })
const linksInput = v.object({ type: v.literal('links'), version: count })
const inputs = {
  receive,
  wake,
  timeout: v.object({ type: v.literal('timeout'), timer: part.timer }),
  restartTimers: v.object({ type: v.literal('restartTimers') }),
  ask: v.object({ type: v.literal('ask'), ask }),
  stored: v.object({ type: v.literal('stored'), serial: count }),
  storeFailed: v.object({ type: v.literal('storeFailed'), serial: count, reason: text }),
  configure: v.object({
    type: v.literal('configure'),
    options: part.options,
    rules: part.rules,
  }),
  links: linksInput,
} satisfies ByType<RecordedInput>
const input = v.variant('type', Object.values(inputs))
const clientInputs = {
  receive,
  wake,
  links: linksInput,
  submit: v.object({
    type: v.literal('submit'),
    operation: part.operation,
    server: v.nullable(server),
    mode: v.nullable(part.readMode),
    isOnce: v.exactOptional(v.literal(true)),
  }),
  servers: v.object({ type: v.literal('servers'), servers: part.servers }),
} satisfies ByType<RecordedClientInput>
const clientInput = v.variant('type', Object.values(clientInputs))

const at = time
const life = { server, incarnation }

/** The schemas of all records. */
const hardState = v.pick(part.diskContent, ['serial', 'currentTerm', 'votedFor'])

const schemas = {
  step: v.object({
    type: v.literal('step'),
    ...life,
    n: count,
    at,
    now: time,
    inputs: v.array(input),
  }),
  boot: v.object({
    type: v.literal('boot'),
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
  refused: v.object({ type: v.literal('refused'), ...life, at, reason: text }),
  discard: v.object({
    type: v.literal('discard'),
    message: messageId,
    at,
    reason: v.picklist(['cut', 'down', 'byHand', 'olderIncarnation', 'malformed', 'overloaded']),
  }),
  hash: v.object({ type: v.literal('hash'), ...life, n: count, hash: part.uint32 }),
  freeze: v.object({ type: v.literal('freeze'), server, at }),
  thaw: v.object({ type: v.literal('thaw'), server, at }),
  clock: v.object({
    type: v.literal('clock'),
    server,
    at,
    now: time,
    ratePerMille: part.clockRate,
  }),
  clientBoot: v.object({
    type: v.literal('clientBoot'),
    client,
    at,
    servers: part.servers,
    options: clientOptions,
    seed: part.uint32,
    links: count,
  }),
  clientStep: v.object({
    type: v.literal('clientStep'),
    client,
    n: count,
    at,
    inputs: v.array(clientInput),
  }),
  crash: v.object({
    type: v.literal('crash'),
    ...life,
    lastN: count,
    at,
    failure: v.nullable(text),
    fault: part.fault,
  }),
  newServer: v.object({ type: v.literal('newServer'), server, at }),
  hold: v.object({ type: v.literal('hold'), message: messageId, at }),
  release: v.object({ type: v.literal('release'), message: messageId, at }),
  duplicate: v.object({ type: v.literal('duplicate'), message: messageId, copy: messageId, at }),
  advance: v.object({ type: v.literal('advance'), at }),
  setDisk: v.object({ type: v.literal('setDisk'), disk: part.disk, at }),
  disk: v.object({ type: v.literal('disk'), server, ...diskSetting.entries, at }),
  skip: v.object({
    type: v.literal('skip'),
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
  links: v.object({ type: v.literal('links'), links: part.links, at }),
  speed: v.object({ type: v.literal('speed'), perMille: part.number(0, 1e6), at }),
  options: v.object({ type: v.literal('options'), options: part.options, rules: part.rules, at }),
} satisfies ByType<WorldRecord>

type Parsed = Shape<v.InferOutput<(typeof schemas)[keyof typeof schemas]>>
type SchemasMatch = Assignable<Parsed, Shape<WorldRecord>, Assignable<Shape<WorldRecord>, Parsed>>

const schemaOf = new Map<unknown, v.GenericSchema>(Object.entries(schemas))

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
