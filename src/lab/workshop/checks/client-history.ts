import { MaelstromHistory } from '../../../linearizability/history-formats/maelstrom-history'
import { checkLinearizability } from '../../../linearizability/linearizability'
import type { JsonObject } from '../../judge/traces/trace'
import { literalOf } from '../server/literal'
import type { ClientCall, EffectOf, Step } from '../server/step'
import { accuse, type Finding } from './finding'

/** Maelstrom's error code for a request that was refused and has no effect. */
const temporarilyUnavailable = 11

type Reply = EffectOf<'answer' | 'refusal'>

/** A call begins, or gets its reply. */
interface ClientEvent {
  readonly step: Step
  readonly call: ClientCall
  readonly reply: Reply | null
}

/** A client's request or its reply, as Maelstrom writes it. */
export function clientMessage({ step, call, reply }: ClientEvent): {
  src: string
  dest: string
  body: JsonObject
} {
  const { id, client, type, value } = call
  const { server } = step.move
  if (reply === null)
    return { src: client, dest: server, body: { type, msg_id: id, key: 'x', value } }
  const body =
    reply.type === 'refusal'
      ? { type: 'error', code: temporarilyUnavailable }
      : { type: `${type}_ok`, value: type === 'read' ? reply.result : undefined }
  return { src: server, dest: client, body: { ...body, in_reply_to: id } }
}

/** The first answer with which what the clients saw is not linearizable, or null. */
export function findWrongRead(steps: readonly Step[]): Finding | null {
  const events: ClientEvent[] = []
  for (const step of steps) {
    if (step.call !== null) events.push({ step, call: step.call, reply: null })
    for (const reply of step.effects)
      if (reply.type === 'answer' || reply.type === 'refusal')
        events.push({ step, call: reply.call, reply })
  }
  if (isLinearizable(events)) return null
  for (const [at, { step, call, reply }] of events.entries()) {
    if (call.type !== 'read' || reply?.type !== 'answer') continue
    if (isLinearizable(events.slice(0, at + 1))) continue
    const text = `answers a read with ${literalOf(reply.result)}, ${contradiction(events.slice(0, at), reply)}`
    return accuse(step, 'not-linearizable', text, { effect: reply })
  }
  return null
}

function isLinearizable(events: readonly ClientEvent[]): boolean {
  const read = new Set<unknown>()
  const answered = new Set<ClientCall>()
  for (const { call, reply } of events) {
    if (reply !== null) answered.add(call)
    if (call.type === 'read' && reply?.type === 'answer') read.add(reply.result)
  }
  if (read.size === 0) return true
  const history = new MaelstromHistory((name) => name.startsWith('S'))
  // A call without an answer, whose value nobody has read, can be taken as never made.
  for (const [at, event] of events.entries())
    if (answered.has(event.call) || read.has(event.call.value))
      history.add(clientMessage(event), at)
  return checkLinearizability(history.history()).type !== 'illegal'
}

function contradiction(
  earlier: readonly ClientEvent[],
  { call, result }: EffectOf<'answer'>,
): string {
  const [begun, ended] = earlier.filter((each) => each.call.value === result)
  if (result !== null && begun === undefined)
    return 'which no client has written. The result of a read is the last written value, or null'
  if (ended?.reply?.type === 'refusal')
    return `although that write was refused in move ${ended.step.number}`
  const beforeRead = earlier.slice(
    0,
    earlier.findIndex((each) => each.call === call),
  )
  const newer = beforeRead.findLast((each) => ![undefined, null, result].includes(valueTold(each)))
  if (newer === undefined) return 'which fits no order of the commands that were answered'
  return `although a client was told of x=${literalOf(valueTold(newer))} in move ${newer.step.number}, before that read began`
}

function valueTold({ call, reply }: ClientEvent): unknown {
  if (reply?.type !== 'answer') return undefined
  return call.type === 'write' ? call.value : reply.result
}
