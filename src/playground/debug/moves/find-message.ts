import type { Debugger } from '../debugger'
import { originOf, type MessageId } from '../../../core/server/messages'
import { isArrivalOf, type RecordedStep } from '../../../core/world/recorded-step'

/** The search reads this many events at a time, and gives up after a number of reads. */
const perWindow = 250
const mostWindows = 24

type Events = Pick<Debugger, 'events'>

/** Searches backwards from an event for the one in which a message was sent. Null if it is not found. */
export async function findSend(
  cluster: Events,
  id: MessageId,
  from: number,
): Promise<RecordedStep | null> {
  return backwards(cluster, from, (step) => isSendOf(step, id))
}

/** Searches forwards from an event for the one in which a message was received or lost. */
export async function findArrival(
  cluster: Events,
  id: MessageId,
  from: number,
  until: number,
): Promise<RecordedStep | null> {
  for (let i = 0, first = from; i < mostWindows && first <= until; i++, first += perWindow) {
    const steps = await cluster.events(first, Math.min(until, first + perWindow - 1))
    const found = steps.find((step) => isArrivalOf(step, id))
    if (found !== undefined) return found
  }
  return null
}

/** The same search backwards, for messages that have just arrived. */
export async function findLatestArrival(
  cluster: Events,
  id: MessageId,
  from: number,
): Promise<RecordedStep | null> {
  return backwards(cluster, from, (step) => isArrivalOf(step, id))
}

async function backwards(
  cluster: Events,
  from: number,
  isIt: (step: RecordedStep) => boolean,
): Promise<RecordedStep | null> {
  for (let i = 0, last = from; i < mostWindows && last > 0; i++, last -= perWindow) {
    const steps = await cluster.events(Math.max(1, last - perWindow + 1), last)
    const found = steps.findLast(isIt)
    if (found !== undefined) return found
  }
  return null
}

/** Whether the record sent the message: the sender's step, or for a copy made by the user, that duplication. */
function isSendOf({ record }: RecordedStep, id: MessageId): boolean {
  const { sender, incarnation, n } = originOf(id)
  switch (record.type) {
    case 'step':
      return record.server === sender && record.incarnation === incarnation && record.n === n
    case 'clientStep':
      return record.client === sender && record.n === n
    case 'duplicate':
      return record.copy === id
    default:
      return false
  }
}
