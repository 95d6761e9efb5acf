import type { Client } from '../../core/client/client'
import type { ClientStepReport, RecordedClientInput } from '../../core/client/report'
import { fieldsOf, operationTypes, type FieldKind, type Operation } from '../../core/kv/operation'
import { digest } from '../../core/lib/digest'
import { micros, serverId, type ReadMode, type ServerId, type Timer } from '../../core/raft/index'
import type { Peer } from '../../core/server/messages'
import { ownTime } from '../../core/server/own-clock'
import type { HashReport, StepReport, RecordedInput } from '../../core/server/report'
import type { ManualRequest } from '../../core/server/server'
import type { ServerSlot, InFlight, World } from '../../core/world/world'
import { CodecError, type Coder } from './codec-bytes'
import { expectedAt, waitingFor, type CodecState } from './codec-scene'

/** The usual combinations of a step's inputs. The record's first byte contains the combination. */
export const shapes = ['any', 'first', 'wake', 'stored', 'one', 'election', 'two', 'hash'] as const
type Shape = (typeof shapes)[number]

/** The combination that a record is written with. */
export function shapeOf(
  scene: CodecState,
  record: StepReport | HashReport | ClientStepReport,
): Shape {
  if (record.type === 'hash') return 'hash'
  const who = record.type === 'step' ? record.server : record.client
  const [first, second] = record.inputs
  if (first === undefined) return 'any'
  const isNext = (input: AnyInput | undefined, place: number) =>
    input?.type === 'receive' && waitingFor(scene.world, who)[place]?.id === input.message
  if (record.inputs.length === 2) return isNext(first, 0) && isNext(second, 1) ? 'two' : 'any'
  if (record.inputs.length > 2) return 'any'
  switch (first.type) {
    case 'wake':
      return 'wake'
    case 'receive':
      return isNext(first, 0) ? 'first' : 'one'
    case 'timeout':
      return first.timer === 'election' ? 'election' : 'any'
    case 'stored':
      return record.type === 'step' && first.serial === serialOf(scene.world.servers[record.server])
        ? 'stored'
        : 'any'
    default:
      return 'any'
  }
}

export function codeStep(
  coder: Coder,
  scene: CodecState,
  slot: ServerSlot,
  shape: Shape,
  record: StepReport | null,
): StepReport {
  const { id, incarnation, clock, server } = slot
  if (server === null) throw new CodecError('the server is not running')
  const given = givenTo(scene, id, serialOf(slot))
  const inputs = serverInputs(codeInputs(coder, given, shape, record?.inputs ?? null))
  const at = micros(coder.near(record?.at ?? null, expectedAt(scene, id, inputs)))
  const now = ownTime(clock, at)
  return { type: 'step', server: id, incarnation, n: server.n + 1, at, now, inputs }
}

export function codeClientStep(
  coder: Coder,
  scene: CodecState,
  client: Client,
  shape: Shape,
  record: ClientStepReport | null,
): ClientStepReport {
  const given = givenTo(scene, client.id, 0)
  const inputs = clientInputs(codeInputs(coder, given, shape, record?.inputs ?? null))
  const at = micros(coder.near(record?.at ?? null, expectedAt(scene, client.id, inputs)))
  return { type: 'clientStep', client: client.id, n: client.n + 1, at, inputs }
}

/** A digest is not written if it equals the fold's, since the reader's fold has the same one. */
export function codeHash({ id, incarnation, server }: ServerSlot): HashReport {
  if (server === null) throw new CodecError('the server is not running')
  return { type: 'hash', server: id, incarnation, n: server.n, hash: digest(server) }
}

function codeInputs(
  coder: Coder,
  given: Given,
  shape: Shape,
  inputs: readonly AnyInput[] | null,
): readonly AnyInput[] {
  const next = (): AnyInput => {
    const flying = given.waiting.shift()
    if (flying === undefined) throw new CodecError('the received message was not sent')
    return { type: 'receive', message: flying.id }
  }
  switch (shape) {
    case 'first':
      return [next()]
    case 'two':
      return [next(), next()]
    case 'one':
      return [codeReceive(coder, given, inputs?.[0] ?? null)]
    case 'wake':
      return [{ type: 'wake' }]
    case 'stored':
      return [{ type: 'stored', serial: given.serial }]
    case 'election':
      return [{ type: 'timeout', timer: 'election' }]
    case 'any': {
      const length = coder.count(inputs?.length ?? null)
      if (length > maxInputs) throw new CodecError('too many inputs')
      return Array.from({ length }, (_, i) => codeInput(coder, given, inputs?.[i] ?? null))
    }
    case 'hash':
      throw new CodecError('a hash record has no inputs')
  }
}

const maxInputs = 100_000

function givenTo({ world }: CodecState, who: Peer, serial: number): Given {
  return { world, waiting: [...waitingFor(world, who)], serial }
}

function serialOf(slot: ServerSlot | undefined): number {
  return slot?.server?.writing?.serial ?? 0
}

/** The state that writer and reader both know about the inputs of one step. */
interface Given {
  readonly world: World
  /** The messages that may be received. A received one is removed. */
  readonly waiting: InFlight[]
  /** The serial number of the write in progress. */
  readonly serial: number
}

type AnyInput = RecordedInput | RecordedClientInput

/** The inputs with a short form. Records with any other input are written as JSON. */
const types = [
  'receive',
  'wake',
  'timeout',
  'stored',
  'links',
  'configure',
  'submit',
  'ask',
  'restartTimers',
] as const
type Short = (typeof types)[number]
const timers: readonly Timer[] = ['election', 'heartbeat', 'quorumCheck', 'transfer']

function codeInput(coder: Coder, given: Given, input: AnyInput | null): AnyInput {
  const { world } = given
  const type = coder.oneOf<Short>(shortType(input), types)
  switch (type) {
    case 'receive':
      return codeReceive(coder, given, input)
    case 'wake':
    case 'restartTimers':
      return { type }
    case 'ask':
      return { type, ask: coder.changes(input?.type === type ? input.ask : null, usualAsk) }
    case 'timeout':
      return { type, timer: coder.oneOf(input?.type === type ? input.timer : null, timers) }
    case 'stored':
      return { type, serial: coder.near(input?.type === type ? input.serial : null, given.serial) }
    case 'links': {
      const version = input?.type === type ? input.version : null
      return { type, version: coder.near(version, world.links.version) }
    }
    case 'configure': {
      const { options, rules } = input?.type === type ? input : { options: null, rules: null }
      return {
        type,
        options: coder.changes(options, world.options),
        rules: coder.changes(rules, world.rules),
      }
    }
    case 'submit':
      return codeSubmit(coder, world, input?.type === type ? input : null)
  }
}

const usualAsk: ManualRequest = { type: 'snapshot' }

/** A received message is written as its position among the waiting ones. */
function codeReceive(coder: Coder, given: Given, input: AnyInput | null): AnyInput {
  const { waiting } = given
  const named = input?.type === 'receive' ? input.message : null
  const flying = coder.oneOf(waiting.find(({ id }) => id === named) ?? null, waiting)
  waiting.splice(waiting.indexOf(flying), 1)
  return { type: 'receive', message: flying.id }
}

function shortType(input: AnyInput | null): Short | null {
  return types.find((type) => type === input?.type) ?? null
}

type Submit = Extract<RecordedClientInput, { readonly type: 'submit' }>

const modes: readonly (ReadMode | 'any')[] = ['any', 'log', 'readIndex', 'lease', 'local']

function codeSubmit(coder: Coder, world: World, submit: Submit | null): Submit {
  const operation = codeOperation(coder, submit?.operation ?? null)
  const names: readonly (ServerId | 'any')[] = ['any', ...Object.keys(world.servers).map(serverId)]
  const server = coder.oneOf(submit === null ? null : (submit.server ?? 'any'), names)
  const mode = coder.oneOf(submit === null ? null : (submit.mode ?? 'any'), modes)
  return {
    type: 'submit',
    operation,
    server: server === 'any' ? null : server,
    mode: mode === 'any' ? null : mode,
  }
}

function codeOperation(coder: Coder, operation: Operation | null): Operation {
  const type = coder.oneOf(operation?.type ?? null, operationTypes)
  const key = coder.text(operation?.key ?? null)
  const given: Readonly<Record<string, unknown>> = operation ?? {}
  const fields = fieldsOf(type).map(([name, kind]) => [name, codeField(coder, kind, given[name])])
  return { type, key, ...Object.fromEntries(fields) }
}

/** `value` is undefined when reading. */
function codeField(coder: Coder, kind: FieldKind, value: unknown): string | number | null {
  const text = typeof value === 'string' ? value : null
  switch (kind) {
    case 'text':
      return coder.text(text)
    case 'textOrAbsent': {
      const isAbsent = coder.count(value === undefined ? null : value === null ? 1 : 0) === 1
      return isAbsent ? null : coder.text(text)
    }
    case 'amount':
      return coder.near(typeof value === 'number' ? value : null, 1)
  }
}

/** Converts inputs for a server's step. The writer's own inputs are always valid. */
function serverInputs(inputs: readonly AnyInput[]): readonly RecordedInput[] {
  return inputs.map((input) => {
    if (input.type === 'submit' || input.type === 'servers')
      throw new CodecError('not an input of a server')
    return input
  })
}

function clientInputs(inputs: readonly AnyInput[]): readonly RecordedClientInput[] {
  return inputs.map((input) => {
    switch (input.type) {
      case 'receive':
      case 'wake':
      case 'links':
      case 'submit':
      case 'servers':
        return input
      default:
        throw new CodecError('not an input of a client')
    }
  })
}
