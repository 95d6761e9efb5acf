import type { WorldRecord } from '../../../core/world/record'
import type { RecordedStep } from '../../../core/world/recorded-step'

/**
 * The happened-before relation of the events in a part of a run (Lamport 1978). A step's causes are the
 * previous step of the same server or client, the steps that sent the messages it received, and changes made on
 * the page that reached it. A restart is caused by the crash before it, because the disk survived. A change
 * made on the page has only one kind of cause: the message or the setting that it changes. The user sees
 * everything, so otherwise every event would be a cause. A discarded message causes nothing.
 *
 * The map has the direct causes of each event, in the order of events.
 */
export type Causality = ReadonlyMap<number, readonly number[]>

export function causalityOf(steps: readonly RecordedStep[]): Causality {
  /** By the name of a server, client, message or setting: the latest event that changed it. */
  const changedIn = new Map<Name, number>()
  const causes = new Map<number, readonly number[]>()
  for (const { record, applied, event } of steps) {
    const process = processOf(record)
    const own: Name[] = process === null ? [] : [`process ${process}`]
    const read = [...own, ...applied.taken.map(messageName), ...readFromPage(record)]
    causes.set(event, [...new Set(read.flatMap((name) => changedIn.get(name) ?? []))])
    for (const name of [...own, ...applied.sent.map(messageName), ...changedOnPage(record)])
      changedIn.set(name, event)
  }
  return causes
}

/** All direct and indirect causes of an event. */
export function causesOf(causes: Causality, event: number): ReadonlySet<number> {
  const past = new Set(causes.get(event))
  // The loop also visits what it adds.
  for (const cause of past) for (const earlier of causes.get(cause) ?? []) past.add(earlier)
  return past
}

/** All direct and indirect effects of an event. */
export function effectsOf(causes: Causality, event: number): ReadonlySet<number> {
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

/** What one event changes and a later one reads. `links` are the current ones, and `links 3` is one version. */
type Name =
  `${'process' | 'message' | 'links'} ${string}` | 'links' | 'options' | 'newServer' | 'setDisk'

const messageName = ({ id }: { readonly id: string }): Name => `message ${id}`

/** The settings that a step received, the earlier setting that a record replaces, or the message that it changes. */
function readFromPage(record: WorldRecord): readonly Name[] {
  switch (record.type) {
    case 'step':
    case 'clientStep':
      return record.inputs.flatMap((input): Name | [] => {
        if (input.type === 'links') return `links ${input.version}`
        if (input.type === 'configure') return 'options'
        return input.type === 'servers' ? 'newServer' : []
      })
    case 'boot':
      return [`links ${record.links}`, 'options']
    case 'clientBoot':
      return [`links ${record.links}`, 'newServer']
    case 'discard':
      // The sender's host applies the current cuts, even if the server has not taken a step since they changed.
      return record.reason === 'cut' ? ['links'] : []
    case 'hold':
    case 'release':
    case 'duplicate':
      return [`message ${record.message}`]
    case 'links':
    case 'options':
    case 'newServer':
    case 'setDisk':
      return [record.type]
    default:
      return []
  }
}

function changedOnPage(record: WorldRecord): readonly Name[] {
  switch (record.type) {
    case 'links':
      return ['links', `links ${record.links.version}`]
    case 'options':
    case 'newServer':
    case 'setDisk':
      return [record.type]
    case 'hold':
    case 'release':
      return [`message ${record.message}`]
    case 'duplicate':
      return [`message ${record.copy}`]
    default:
      return []
  }
}
