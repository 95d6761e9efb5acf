import type { MessageId } from '../../../core/server/messages'
import type { WorldRecord } from '../../../core/world/record'
import type { RecordedStep } from '../../../core/world/recorded-step'

/**
 * The happened-before relation of the events in a part of a run (Lamport 1978). A step's causes are the
 * previous step of the same server or client, the steps that sent the messages it received, and changes made on
 * the page that reached it. A restart is caused by the crash before it, because the disk survived. A change
 * made on the page has only one kind of cause: the message or the setting that it changes. The user sees
 * everything, so otherwise every event would be a cause. A discarded message causes nothing.
 */
export interface Causality {
  /** The direct causes of each event, in the order of events. */
  readonly causes: ReadonlyMap<number, readonly number[]>
}

export function causalityOf(steps: readonly RecordedStep[]): Causality {
  const known: Known = {
    process: new Map(),
    message: new Map(),
    links: new Map(),
    single: new Map(),
  }
  const causes = new Map<number, readonly number[]>()
  for (const step of steps) {
    causes.set(step.event, directCauses(known, step))
    note(known, step)
  }
  return { causes }
}

/** All direct and indirect causes of an event. */
export function causesOf({ causes }: Causality, event: number): ReadonlySet<number> {
  const past = new Set<number>()
  const open = [...(causes.get(event) ?? [])]
  for (let cause = open.pop(); cause !== undefined; cause = open.pop()) {
    if (past.has(cause)) continue
    past.add(cause)
    open.push(...(causes.get(cause) ?? []))
  }
  return past
}

/** All direct and indirect effects of an event. */
export function effectsOf({ causes }: Causality, event: number): ReadonlySet<number> {
  const future = new Set<number>()
  for (const [later, its] of causes) {
    if (later > event && its.some((cause) => cause === event || future.has(cause)))
      future.add(later)
  }
  return future
}

/** The server or client that the record belongs to, or null if it belongs to none. */
export function processOf(record: WorldRecord): string | null {
  if (record.type === 'discard') return null
  if ('server' in record) return record.server
  return 'client' in record ? record.client : null
}

/** The latest events that can still be the cause of a later one, by what refers to them. */
interface Known {
  readonly process: Map<string, number>
  /** The event that sent a message, or the last one that changed it on its way. */
  readonly message: Map<MessageId, number>
  readonly links: Map<number, number>
  readonly single: Map<'links' | 'options' | 'newServer' | 'setDisk', number>
}

function directCauses(known: Known, { record, applied }: RecordedStep): readonly number[] {
  const process = processOf(record)
  const found = [
    process === null ? undefined : known.process.get(process),
    ...applied.taken.map(({ id }) => known.message.get(id)),
    ...toldBy(known, record),
  ]
  return [...new Set(found.filter((cause) => cause !== undefined))]
}

/**
 * Causes on the page: the settings that a step received, the earlier setting that a record replaces, or the
 * last change of the same message.
 */
function toldBy(known: Known, record: WorldRecord): readonly (number | undefined)[] {
  switch (record.type) {
    case 'step':
    case 'clientStep':
      return record.inputs.map((input) => {
        if (input.type === 'links') return known.links.get(input.version)
        if (input.type === 'configure') return known.single.get('options')
        return input.type === 'servers' ? known.single.get('newServer') : undefined
      })
    case 'boot':
      return [known.links.get(record.links), known.single.get('options')]
    case 'clientBoot':
      return [known.links.get(record.links), known.single.get('newServer')]
    case 'discard':
      // The sender's host applies the current cuts, even if the server has not taken a step since they changed.
      return record.reason === 'cut' ? [known.single.get('links')] : []
    case 'hold':
    case 'release':
    case 'duplicate':
      return [known.message.get(record.message)]
    case 'links':
    case 'options':
    case 'newServer':
    case 'setDisk':
      return [known.single.get(record.type)]
    default:
      return []
  }
}

function note(known: Known, { record, applied, event }: RecordedStep): void {
  const process = processOf(record)
  if (process !== null) known.process.set(process, event)
  for (const { id } of applied.sent) known.message.set(id, event)
  switch (record.type) {
    case 'links':
      known.links.set(record.links.version, event)
      known.single.set('links', event)
      break
    case 'options':
    case 'newServer':
    case 'setDisk':
      known.single.set(record.type, event)
      break
    case 'hold':
    case 'release':
      known.message.set(record.message, event)
      break
    case 'duplicate':
      known.message.set(record.copy, event)
      break
    default:
  }
}
