import { digest } from '../../../core/lib/digest'
import { get } from '../../../core/lib/persistent-map'
import { isServer } from '../../../core/server/links'
import type { MessageId } from '../../../core/server/messages'
import type { RecordedInput } from '../../../core/server/report'
import { apply, type Applied } from '../../../core/world/apply'
import type { WorldRecord } from '../../../core/world/record'
import type { ClocklessRun } from './run'

/**
 * The ordinary records of a clockless run, to be folded from its first world. A message that arrives again later
 * is duplicated first, and one that never arrives is dropped at once. The hashes at the end are those of the
 * fuzzer's servers, so a replay proves that it has reached the same states.
 */
export function recordingOf({
  first,
  last,
  records,
  moves,
}: Pick<ClocklessRun, 'first' | 'last' | 'records' | 'moves'>): readonly WorldRecord[] {
  const arrivals = new Map<MessageId, number>()
  for (const input of records.flatMap((record) => (record.type === 'step' ? record.inputs : [])))
    if (input.type === 'receive')
      arrivals.set(input.message, (arrivals.get(input.message) ?? 0) + 1)
  const recording: WorldRecord[] = []
  let world = first
  let copies = 0

  function add(record: WorldRecord): Applied {
    const applied = apply(world, record)
    world = applied.world
    recording.push(record)
    return applied
  }

  function copyIfNeeded(input: RecordedInput): RecordedInput {
    if (input.type !== 'receive') return input
    const { message } = input
    const left = (arrivals.get(message) ?? 0) - 1
    arrivals.set(message, left)
    if (left === 0) return input
    let copy = message
    while (get(world.inFlight, copy) !== undefined)
      copy = message.replace(/\d+$/, `${++copies}`) as MessageId
    add({ type: 'duplicate', message, copy, at: world.at })
    return { type: 'receive', message: copy }
  }

  const defersWrites = moves.some((move) => move.type === 'step' && move.defersWrite)
  for (const record of records) {
    if (record.type === 'step' && defersWrites && world.disk === 'auto')
      add({ type: 'setDisk', disk: 'hand', at: world.at })
    const { sent } = add(
      record.type === 'step' ? { ...record, inputs: record.inputs.map(copyIfNeeded) } : record,
    )
    for (const { id, to } of sent)
      if (isServer(to) && !arrivals.has(id))
        add({ type: 'discard', message: id, at: world.at, reason: 'byHand' })
  }
  for (const { id, incarnation, server } of Object.values(last.servers))
    if (server !== null)
      add({ type: 'hash', server: id, incarnation, n: server.n, hash: digest(server) })
  return recording
}
