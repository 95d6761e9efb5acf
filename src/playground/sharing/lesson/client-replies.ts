// A lesson's client gets each reply as soon as it is sent. In a run, replies cross retries and overtake each other.
import type { ClientResult } from '../../../core/client/client'
import type { MessageId } from '../../../core/server/messages'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight } from '../../../core/world/world'

/**
 * The retries that arrive after the reply which ends their command was sent, and that add no entry. A line for one
 * would replace the result on the command's card.
 */
export function lateRetries(steps: readonly RecordedStep[]): ReadonlySet<MessageId> {
  const finalReplies = new Set(
    steps.flatMap(({ applied }) =>
      applied.settled.flatMap(
        ({ serial, result }) => replyWith(applied.taken, serial, result)?.id ?? [],
      ),
    ),
  )
  const answered = new Set<string | null>()
  const late = new Set<MessageId>()
  for (const { applied } of steps) {
    const addsEntry = applied.decisions.some(({ type }) => type === 'proposed')
    for (const flying of applied.taken)
      if (isRequest(flying) && answered.has(commandOf(flying)) && !addsEntry) late.add(flying.id)
    for (const flying of applied.sent)
      if (finalReplies.has(flying.id)) answered.add(commandOf(flying))
  }
  return late
}

/** The steps as if a server's replies to a command had arrived in their order. They differ if it was executed twice. */
export function withRepliesInOrder(steps: readonly RecordedStep[]): readonly RecordedStep[] {
  /** The first reply with a result since the command's latest try. */
  const firstReplies = new Map<string | null, InFlight>()
  return steps.map((step) => {
    const { applied } = step
    for (const flying of applied.taken.filter(isRequest)) firstReplies.delete(commandOf(flying))
    for (const flying of applied.sent)
      if (resultIn(flying) !== null && !firstReplies.has(commandOf(flying)))
        firstReplies.set(commandOf(flying), flying)
    if (applied.settled.length === 0) return step
    const settled = applied.settled.map((end) => {
      const taken = replyWith(applied.taken, end.serial, end.result)
      if (taken === undefined || end.result.type !== 'done') return end
      const first = firstReplies.get(commandOf(taken))
      return first?.from === taken.from ? { ...end, result: resultIn(first) ?? end.result } : end
    })
    return { ...step, applied: { ...applied, settled } }
  })
}

/** The reply that has given a command its result. */
function replyWith(
  taken: readonly InFlight[],
  serial: number,
  result: ClientResult,
): InFlight | undefined {
  const type = result.type === 'redirected' ? 'redirect' : result.type
  return taken.find(
    ({ message }) =>
      message.type === 'ClientResponse' &&
      message.serial === serial &&
      message.outcome.type === type,
  )
}

function resultIn({ message }: InFlight): ClientResult | null {
  return message.type === 'ClientResponse' && message.outcome.type === 'done'
    ? message.outcome
    : null
}

function isRequest({ message }: InFlight): boolean {
  return message.type === 'ClientRequest' || message.type === 'ClientRead'
}

/** The client and the serial number of a request or a reply. */
function commandOf({ from, to, message }: InFlight): string | null {
  if (!('serial' in message)) return null
  return `${message.type === 'ClientResponse' ? to : from} ${message.serial}`
}
