import * as v from 'valibot'

import { defaultClientOptions } from '../client/client'
import {
  fieldsOf,
  maxKeyBytes,
  maxValueBytes,
  operationTypes,
  type FieldKind,
  type FieldsOf,
  type OperationType,
} from '../kv/operation'
import { unknownName } from '../lib/near-word'
import { fitsUtf8 } from '../lib/utf8'
import { allRules, optionList, type OptionName, type RaftOptions, type Rules } from '../raft/index'
import type { DiskFault } from '../server/disk-fault'
import type { LinkRule } from '../server/links'
import {
  fastestClock,
  isFreeName,
  maxCounted,
  maxDelayMs,
  maxServers,
  slowestClock,
} from './bounds'
import { count, flag, number, oneOf, optionSchema, readMode, whole } from './option-schemas'

/*
 * A message says what a schema expects. `validate` adds the field's name before it and the given value after
 * it, unless the message is a full sentence.
 */

/** An object with these fields and no others. */
const fields = <const Entries extends v.ObjectEntries>(entries: Entries, what = 'an object') =>
  v.strictObject(entries, ({ expected, input, path }) => {
    if (expected === 'never')
      return unknownName(
        'field',
        String(input),
        Object.keys(entries).filter((name) => name !== 'type'),
      )
    const missing = entries[String(path?.[0].key)]
    // For a missing field, the field's own schema has the message.
    return (missing && v.safeParse(missing, undefined).issues?.[0].message) ?? what
  })

const text = (what: string, most: number) =>
  v.pipe(
    v.string('text'),
    v.check((value) => fitsUtf8(value, most), `${what} is longer than ${most / 1024} KiB.`),
  )
const key = v.pipe(text('The key', maxKeyBytes), v.nonEmpty('The key must not be empty.'))
const value = v.pipe(text('The value', maxValueBytes), v.nonEmpty('The value must not be empty.'))
const expected = v.nullable(text('The expected value', maxValueBytes))
const peer = v.string('the name of a server, such as S1')
const server = v.optional(v.nullable(peer), null)
const percent = number(0, 100)
const delay = number(0, maxDelayMs, ' ms')
const ruleNames = Object.keys(allRules) as (keyof Rules)[]

/** Each fault of a link. One that older runs don't have is `exactOptional`. */
const linkFaults = {
  lossPercent: percent,
  duplicatePercent: percent,
  delayMinMs: delay,
  delayMaxMs: delay,
} satisfies { readonly [Name in keyof LinkRule]-?: v.GenericSchema<LinkRule[Name]> }
export const linkRule = fields(linkFaults, 'an object with the faults of a link')
const client = v.pipe(
  text('The client', maxKeyBytes),
  v.nonEmpty('a name'),
  v.check(isFreeName, 'This name is reserved. Choose another one for the client.'),
)
const as = v.optional(
  v.nullable(
    fields({ client, serial: whole(0, maxCounted) }, 'an object with a client and a serial number'),
  ),
  null,
)
const asking = {
  server,
  mode: v.optional(v.nullable(readMode), null),
  as,
  isOnce: v.exactOptional(v.literal(true, 'true')),
  client: v.exactOptional(v.string('the name of a client')),
}
const message = v.string('the id of a message')
const servers = v.pipe(
  v.array(peer, "a list of servers, such as ['S1', 'S2']"),
  v.nonEmpty('a list of at least one server'),
)

type FaultOf<Type extends DiskFault['type']> = Extract<DiskFault, { readonly type: Type }>

/** Every fault of a disk but `several`, which is a list of them. */
export const diskFaults = {
  loseEntries: fields({ type: v.literal('loseEntries'), count }),
  loseVote: fields({ type: v.literal('loseVote') }),
  tearLast: fields({ type: v.literal('tearLast') }),
  flipBit: fields({ type: v.literal('flipBit'), record: count, bit: count }),
  erase: fields({ type: v.literal('erase') }),
} satisfies {
  readonly [Type in Exclude<DiskFault['type'], 'several'>]: v.GenericSchema<FaultOf<Type>>
}
const faultWanted = ({ path }: v.VariantIssue) =>
  path === undefined
    ? 'an object such as { type: "erase" }'
    : `${Object.keys(diskFaults).join(', ')} or several`
const oneFault = v.variant('type', Object.values(diskFaults), faultWanted)
const several = fields({
  type: v.literal('several'),
  faults: v.pipe(v.array(oneFault, 'a list of faults'), v.maxLength(8, 'at most 8 faults')),
})
const fault = v.optional(v.nullable(v.variant('type', [oneFault, several], faultWanted)), null)

const which = v.variant(
  'type',
  [
    fields({ type: v.literal('one'), from: peer, to: peer }),
    fields({ type: v.literal('servers') }),
    fields({ type: v.literal('clients') }),
  ],
  'one, servers or clients',
)

/** What a caller may write for each option. Brands exist only for the compiler. */
type OptionSchemas = {
  readonly [Name in OptionName]: v.ExactOptionalSchema<
    v.GenericSchema<Plain<Required<RaftOptions>[Name]>>,
    undefined
  >
}
type Plain<T> = T extends number ? number : T

const options = fields(
  Object.fromEntries(
    optionList.map(([name, option]) => [name, v.exactOptional(optionSchema(option, 'request'))]),
  ) as unknown as OptionSchemas,
  'an object with the options to change',
)

const fieldSchemas = {
  text: value,
  textOrAbsent: expected,
  amount: v.optional(whole(-1e9, 1e9), 1),
}

type OperationSchema<Type extends OperationType> = ReturnType<
  typeof fields<
    { type: v.LiteralSchema<Type, undefined>; key: typeof key } & typeof asking & {
        -readonly [Name in keyof FieldsOf<Type>]: (typeof fieldSchemas)[Extract<
          FieldsOf<Type>[Name],
          FieldKind
        >]
      }
  >
>

type OperationSchemas = readonly { [Type in OperationType]: OperationSchema<Type> }[OperationType][]

function schemaOfOperation(type: OperationType) {
  const own = fieldsOf(type).map(([name, kind]) => [name, fieldSchemas[kind]])
  return fields({ type: v.literal(type), key, ...Object.fromEntries(own), ...asking })
}

/** The fields of each request, with their limits. */
export const requestSchemas = [
  ...(operationTypes.map(schemaOfOperation) as unknown as OperationSchemas),
  fields({
    type: v.literal('register'),
    client,
    server: peer,
    limit: v.optional(whole(1, maxCounted), defaultClientOptions.maxSessions),
  }),
  fields({ type: v.literal('crash'), server: peer, fault }),
  fields({ type: v.literal('restart'), server: peer }),
  fields({ type: v.literal('freeze'), server: peer }),
  fields({ type: v.literal('thaw'), server: peer }),
  fields({ type: v.literal('cut'), from: peer, to: peer }),
  fields({ type: v.literal('heal'), from: server, to: server }),
  fields({
    type: v.literal('partition'),
    groups: v.pipe(
      v.array(
        v.array(peer, "a list of servers, such as ['S1', 'S2']"),
        'a list of the servers on each side',
      ),
      v.nonEmpty('at least one list of servers, which are cut off from the others'),
    ),
  }),
  fields({ type: v.literal('link'), which, rule: v.nullable(linkRule) }),
  fields({ type: v.literal('dropNext'), server: peer, isOn: v.optional(flag, true) }),
  fields({ type: v.literal('drop'), message }),
  fields({ type: v.literal('deliver'), message }),
  fields({ type: v.literal('hold'), message }),
  fields({ type: v.literal('release'), message }),
  fields({ type: v.literal('duplicate'), message }),
  fields({ type: v.literal('complete'), server: peer }),
  fields({ type: v.literal('setDisk'), disk: oneOf('auto', 'hand') }),
  fields({ type: v.literal('advance'), ms: number(0, 3_600_000) }),
  fields({ type: v.literal('step') }),
  fields({ type: v.literal('wake'), client: v.string('the id of a client') }),
  fields({ type: v.literal('snapshot'), server: peer }),
  fields({ type: v.literal('transfer'), server, to: peer }),
  fields({
    type: v.literal('changeVoters'),
    server,
    how: v.optional(oneOf('single', 'joint'), 'joint'),
    voters: servers,
  }),
  fields({
    type: v.literal('addServer'),
    as: v.optional(oneOf('voter', 'learner'), 'voter'),
    alwaysStarts: v.exactOptional(v.literal(true, 'true')),
  }),
  fields({ type: v.literal('promote'), server: peer }),
  fields({ type: v.literal('demote'), server: peer }),
  fields({ type: v.literal('removeServer'), server: peer }),
  fields({ type: v.literal('setConfiguration'), servers, voters: servers }),
  fields({
    type: v.literal('disk'),
    server: peer,
    delayMs: number(0, 60_000),
    isFull: v.optional(flag, false),
  }),
  fields({
    type: v.literal('timeout'),
    server: peer,
    timer: v.optional(oneOf('election', 'heartbeat', 'quorumCheck', 'transfer'), 'election'),
  }),
  fields({
    type: v.literal('skewClock'),
    server: peer,
    rate: number(slowestClock, fastestClock, ' (1 is right)'),
  }),
  fields({ type: v.literal('pause') }),
  fields({ type: v.literal('play') }),
  fields({ type: v.literal('setSpeed'), speed: number(0.01, 1, ' (1 is real time)') }),
  fields({ type: v.literal('setOptions'), options }),
  fields({
    type: v.literal('setRule'),
    rule: v.picklist(ruleNames, ({ input }) => unknownName('rule', String(input), ruleNames)),
    isOn: flag,
  }),
  fields({ type: v.literal('newCluster'), servers: whole(1, maxServers) }),
] as const

/** A request as callers may write it: names are plain text, and fields with a default can be omitted. */
export type Asked = v.InferInput<(typeof requestSchemas)[number]>
