import * as v from 'valibot'

import { fieldsOf, operationTypes, type Operation } from '../../core/kv/operation'
import { append, emptyList, slice } from '../../core/lib/persistent-list'
import { emptyMap, set, entries } from '../../core/lib/persistent-map'
import { allRules, type RaftOptions, type Rules } from '../../core/raft/index'
import type { SingleDiskFault } from '../../core/server/disk-fault'
import {
  fastestClock,
  maxCounted,
  maxMicros,
  maxStarts,
  slowestClock,
} from '../../core/world/bounds'
import { formatDefaults } from '../../core/world/format-defaults'
import {
  client,
  configurationSchema,
  entrySchema,
  messageSchemas,
  text,
  uint32,
} from '../../core/world/message-schemas'
import {
  count,
  flag,
  number,
  options as optionsSchema,
  server,
  whole,
} from '../../core/world/option-schemas'
import { diskFaults, linkRule } from '../../core/world/request-schemas'

export { client, messageId, readId, text, uint32 } from '../../core/world/message-schemas'
export * from '../../core/world/option-schemas'

/** The member of a union that has this `type`. */
export const typed = <Type extends string, Entries extends v.ObjectEntries>(
  type: Type,
  entries: Entries,
) => v.object({ type: v.literal(type), ...entries })

export const incarnation = whole(0, maxStarts)
/** A time or a duration in microseconds. */
export const time = whole(0, maxMicros)
/** The rate of a server's own clock, in thousandths. */
export const clockRate = number(1000 * slowestClock, 1000 * fastestClock)

export const peer = v.union([server, client])

/** Files contain the items of lists and maps. The structures are rebuilt when a file is read, see `packed`. */
const listOf = <T extends v.GenericSchema>(item: T) =>
  v.pipe(
    v.object({ list: v.array(item) }),
    v.transform(({ list }) => append(emptyList<v.InferOutput<T>>(), list)),
  )
export const mapOf = <T extends v.GenericSchema>(value: T) =>
  v.pipe(
    v.object({ map: v.array(v.tuple([v.string(), value])) }),
    v.transform(({ map }) =>
      map.reduce((built, [key, each]) => set(built, key, each), emptyMap<v.InferOutput<T>>()),
    ),
  )

export const timer = v.picklist(['election', 'heartbeat', 'quorumCheck', 'transfer'])
export const disk = v.picklist(['auto', 'hand'])

export const options = optionsSchema as unknown as v.GenericSchema<unknown, RaftOptions>

/** A rule that was added later is missing in older runs. */
export const rules = v.object(
  Object.fromEntries(
    Object.keys(allRules).map((rule) => [
      rule,
      Object.hasOwn(formatDefaults.rules, rule) ? flag : v.exactOptional(flag),
    ]),
  ),
) as unknown as v.GenericSchema<unknown, Rules>

const oneLink = v.object(linkRule.entries)
export const links = v.object({
  version: count,
  servers: oneLink,
  clients: oneLink,
  single: v.record(v.string(), oneLink),
  cuts: v.array(text),
  dropsNext: v.exactOptional(v.array(server)),
})

const oneFault = v.variant(
  'type',
  Object.values(diskFaults).map(({ entries }) => v.object(entries)),
) as unknown as v.GenericSchema<unknown, SingleDiskFault>
export const fault = v.nullable(
  v.union([oneFault, typed('several', { faults: v.pipe(v.array(oneFault), v.maxLength(64)) })]),
)

const fieldSchemas = {
  text,
  textOrAbsent: v.nullable(text),
  amount: v.pipe(v.number(), v.integer(), v.minValue(-maxCounted), v.maxValue(maxCounted)),
}
export const operation = v.variant(
  'type',
  operationTypes.map((type) => {
    const own = fieldsOf(type).map(([name, kind]) => [name, fieldSchemas[kind]])
    return v.object({ type: v.literal(type), key: text, ...Object.fromEntries(own) })
  }),
) as unknown as v.GenericSchema<unknown, Operation>

export const configuration = configurationSchema(v.object)
const entry = entrySchema(v.object)
export const messages = messageSchemas(v.object)
export const log = v.object({ baseIndex: count, baseTerm: count, entries: listOf(entry) })
export const snapshot = v.object({
  lastIncludedIndex: count,
  lastIncludedTerm: count,
  configuration,
  data: text,
  checksum: uint32,
  digest: uint32,
})
export const diskContent = v.object({
  serial: count,
  currentTerm: count,
  votedFor: v.nullable(server),
  log,
  snapshot: v.nullable(snapshot),
})

/**
 * A value as files contain it. Lists and maps are replaced by their items, without their trees. The image of a
 * run has no header, since the file has one. `readHeader` and `readRecord` restore them.
 */
export function packed(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(packed)
  if (isTree(value)) {
    if ('depth' in value) return { list: slice(value as never, 0, value.size).map(packed) }
    return { map: [...entries(value as never)].map(([key, each]) => [key, packed(each)]) }
  }
  const fields = Object.entries(value).filter(([name]) => name !== 'header')
  return Object.fromEntries(fields.map(([name, each]) => [name, packed(each)]))
}

/** The fields that persistent lists and maps have in common. */
interface Tree {
  readonly size: number
  readonly root: unknown
}

function isTree(value: object): value is Tree {
  return 'root' in value && 'digest' in value && 'size' in value && typeof value.size === 'number'
}

/** The names of some fields that the schema didn't accept: `records.colour`. */
export function unknownFields(given: unknown, read: unknown, path = ''): readonly string[] {
  if (typeof given !== 'object' || given === null) return []
  if (typeof read !== 'object' || read === null) return []
  const known = new Map<string, unknown>(Object.entries(read))
  const found: string[] = []
  for (const [name, value] of Object.entries(given)) {
    const place = Array.isArray(given) ? path : path === '' ? name : `${path}.${name}`
    if (!known.has(name)) found.push(place)
    else found.push(...unknownFields(value, known.get(name), place))
    if (found.length > 8) break
  }
  return [...new Set(found)]
}
