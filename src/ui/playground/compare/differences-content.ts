import type { RecordedClientInput } from '../../../core/client/report'
import { describeStep } from '../../../core/explain/sentences'
import { weakMemoize } from '../../../core/lib/memoize'
import { get } from '../../../core/lib/persistent-map'
import { originOf, type MessageId } from '../../../core/server/messages'
import type { RecordedInput } from '../../../core/server/report'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight } from '../../../core/world/world'

/** An event without ids, serial numbers and times, so that the same event can be found in another branch. */
export interface EventContent {
  /** The server or client that the event happened to, or `world` for a change by the page that affects all. */
  readonly lane: string
  /** What caused the event: a message of some type from some peer, a timer, a request. */
  readonly kind: string
  /** All inputs and decisions as one text, which is equal for equal events. */
  readonly text: string
}

/**
 * The content of an event. Null for an event that decides nothing: a hash, a write that completes by itself, a
 * changed rule reaching a server, passing time, play and pause. A timer fired by hand counts as one that fired
 * by itself. It is cached, because a growing branch is compared again and again.
 */
export const contentOf = weakMemoize(contentNow)

/** An event's sentence without what `contentOf` leaves out, so that events that are paired as equal read alike. */
export function describeContent(step: RecordedStep): string {
  const { record, applied } = step
  if (record.type !== 'step' || applied.world.disk === 'hand') return describeStep(step)
  const inputs = record.inputs.filter(({ type }) => type !== 'stored')
  const decisions = applied.decisions.filter(({ type }) => type !== 'stored')
  return describeStep({ record: { ...record, inputs }, applied: { ...applied, decisions } })
}

function contentNow(step: RecordedStep): EventContent | null {
  const { record } = step
  switch (record.type) {
    case 'hash':
    case 'speed':
    case 'advance':
    case 'skip':
      return null
    case 'step':
      return ofStep(step, record.server, record.inputs)
    case 'clientStep':
      return ofStep(step, shortName(step, record.client), record.inputs)
    case 'boot':
      return made(step, record.server, 'boot', { rate: record.ratePerMille })
    case 'clientBoot':
      return made(step, shortName(step, record.client), 'clientBoot', null)
    case 'crash':
      return made(step, record.server, 'crash', { fault: record.fault, failure: record.failure })
    case 'refused':
      return made(step, record.server, 'refused', record.reason)
    case 'freeze':
    case 'thaw':
    case 'newServer':
      return made(step, record.server, record.type, null)
    case 'disk':
      return made(step, record.server, 'disk', [record.delayMs, record.isFull])
    case 'clock':
      return made(step, record.server, 'clock', record.ratePerMille)
    case 'discard':
      return ofMessage(step, record.message, `discard, ${record.reason}`)
    case 'hold':
    case 'release':
    case 'duplicate':
      return ofMessage(step, record.message, record.type)
    case 'links': {
      const { version: _, ...rules } = record.links
      return made(step, 'world', 'links', rules)
    }
    case 'options':
      return made(step, 'world', 'options', { options: record.options, rules: record.rules })
    case 'setDisk':
      return made(step, 'world', 'setDisk', record.disk)
  }
}

/** Identifies messages by their content. `applied.taken` has the received ones in the order of the inputs. */
function ofStep(
  step: RecordedStep,
  lane: string,
  inputs: readonly (RecordedInput | RecordedClientInput)[],
): EventContent | null {
  const { taken, decisions, settled, sent } = step.applied
  const kinds: string[] = []
  const contents: unknown[] = []
  let received = 0
  for (const input of inputs) {
    switch (input.type) {
      case 'stored':
        // With disks by hand, the user completed this write.
        if (step.applied.world.disk !== 'hand') break
        kinds.push('stored')
        contents.push('stored')
        break
      case 'links':
      case 'restartTimers':
      case 'configure':
      case 'servers':
        break
      case 'receive': {
        const flying = taken[received++]
        kinds.push(flying === undefined ? 'receive' : kindOf(step, flying))
        contents.push(flying === undefined ? null : said(flying))
        break
      }
      case 'wake':
      case 'timeout':
        kinds.push('timer')
        contents.push('timer')
        break
      default:
        kinds.push(input.type)
        contents.push(input)
    }
  }
  const worth = decisions.filter(({ type }) => type !== 'stored')
  const isTimer = kinds.every((kind) => kind === 'timer')
  if (
    isTimer &&
    worth.length === 0 &&
    settled.length === 0 &&
    (kinds.length === 0 || sent.length === 0)
  )
    return null
  const results = settled.map(({ operation, result }) => ({ operation, result }))
  return made(step, lane, kinds.join(' + '), { contents, worth, results })
}

function ofMessage(step: RecordedStep, id: MessageId, what: string): EventContent {
  const { taken, world } = step.applied
  const flying = taken[0] ?? get(world.inFlight, id)
  if (flying === undefined) return made(step, shortName(step, originOf(id).sender), what, null)
  return made(step, shortName(step, flying.to), `${what} ${kindOf(step, flying)}`, said(flying))
}

function kindOf(step: RecordedStep, { message, from, to }: InFlight): string {
  return `${message.type} ${shortName(step, from)} > ${shortName(step, to)}`
}

/** The message without its round and read number, which depend on what happened before in the run. */
function said({ message }: InFlight): unknown {
  return { ...message, round: undefined, id: undefined }
}

function made(step: RecordedStep, lane: string, kind: string, content: unknown): EventContent {
  return { lane, kind, text: shortName(step, `${lane} ${kind} ${JSON.stringify(content, plain)}`) }
}

/** Leaves out fields that differ only because of the time, or of the number of earlier events. */
function plain(name: string, value: unknown): unknown {
  return ['round', 'leaseEnd', 'now', 'isEarly'].includes(name) ? undefined : value
}

/** A client's full name ends with the run's id. Without it, the same client of two branches has the same name. */
function shortName(step: RecordedStep, name: string): string {
  return name.replaceAll(`.${step.applied.world.header.run}`, '')
}
