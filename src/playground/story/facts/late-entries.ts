import type { DecisionOf } from '../../../core/explain/phrase'
import type { MessageId } from '../../../core/server/messages'
import { sentIn } from '../../../core/server/sent-command'
import type { InFlight } from '../../../core/world/world'
import { writesOf } from './entries'
import { note, remember, type Observer, type StepObserver } from './observer'

/**
 * Notes the refusal of an old leader's late message: one that the user has released, or one with commands that was sent
 * before another leader won. Other refusals are left out, because the sender's step-down explains them.
 */
export function afterRefusal(
  observer: StepObserver,
  { from: leader, because }: DecisionOf<'appendRefused'>,
  taken: readonly InFlight[],
): void {
  if (because.type !== 'olderTerm') return
  const { world, known, raft } = observer
  const { term, currentTerm } = because
  const sender = world.servers[leader]?.server?.raft
  const stillLeads = sender?.role.type === 'leader' && sender.currentTerm === term
  for (const { id, message, sentAt } of taken) {
    if (message.type !== 'AppendEntries' || message.from !== leader || message.term !== term)
      continue
    const writes = writesOf(
      message.entries.flatMap((entry) => (entry.type === 'command' && sentIn(entry.command)) || []),
    )
    const isLate = !stillLeads && sentAt <= known.lastWinAt
    if (known.released.includes(id) || (isLate && writes.count > 0))
      return note(observer, {
        type: 'lateEntries',
        servers: [raft.id],
        leader,
        term,
        currentTerm,
        writes,
      })
  }
}

const maxReleased = 32

/** Remembers a message that the user has released, because its refusal is always told. */
export function afterRelease(observer: Observer, message: MessageId): void {
  remember(observer, { released: [...observer.known.released, message].slice(-maxReleased) })
}
