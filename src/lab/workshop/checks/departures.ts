import { saysYes, type Step } from '../server/step'
import { isRaftMessage } from '../server/messages'
import type { Clue } from './finding'

/** A way to depart from Figure 2 that can't break safety. */
export interface Departure {
  readonly text: string
  /** Null unless the step departs in this way. */
  readonly clueIn: (step: Step) => Clue | null
}

export const departures: readonly Departure[] = [
  {
    text: 'A server restarts its election timer when it refuses a vote, or when that request raises its term. Figure 2 does that only when it grants one, so that a candidate that cannot win does not hold the others back.',
    clueIn(step) {
      if (step.received?.message.type !== 'RequestVote' || step.received.unread.length > 0)
        return null
      return saysYes(step) ? null : timerRestart(step)
    },
  },
  {
    text: 'A server restarts its election timer for an AppendEntries of an older term. Figure 2 does that only for the current leader, so that a replaced one cannot delay an election.',
    clueIn(step) {
      const message = step.received?.message
      const isOld = message?.type === 'AppendEntries' && message.term < step.before.currentTerm
      return isOld ? timerRestart(step) : null
    },
  },
  {
    text: 'A server lowers its commitIndex. In Figure 2 it only rises. This is safe as long as no entry is applied twice.',
    clueIn: ({ before, after }) =>
      after.commitIndex < before.commitIndex ? { variable: 'commitIndex' } : null,
  },
  {
    text: 'A leader lowers a matchIndex, as after a late reply. In Figure 2 it only rises. This costs messages, because entries are sent again.',
    clueIn({ before, after }) {
      if (before.matchIndex === after.matchIndex) return null
      const falls = Object.entries(after.matchIndex).some(
        ([id, index]) => index < (before.matchIndex[id] ?? index),
      )
      return falls ? { variable: 'matchIndex' } : null
    },
  },
  {
    text: 'A server is left without any timer, as when a leader steps down and does not set its election timer. It then never starts an election by itself, which can leave the cluster stuck.',
    clueIn: ({ hasTimer }) => (hasTimer ? null : {}),
  },
  {
    text: 'A server ignores a higher term in a reply. Figure 2 takes it on, so that a replaced leader or a late candidate finds out sooner.',
    clueIn({ received, after }) {
      if (received?.request == null) return null
      const reply = received.message
      const request = received.request.message
      if (!isRaftMessage(reply) || !isRaftMessage(request)) return null
      return request.term === after.currentTerm && reply.term > after.currentTerm ? {} : null
    },
  },
  {
    text: 'A follower becomes the leader when late votes arrive. In Figure 2 only a candidate counts votes. It did have a majority in that term.',
    clueIn: ({ before, after }) =>
      before.role === 'follower' && after.role === 'leader' ? { variable: 'role' } : null,
  },
]

/** A server that steps down may need its timer anew. */
function timerRestart({ before, after, effects }: Step): Clue | null {
  if (before.role === 'leader' || after.role !== before.role) return null
  const effect = effects.find((each) => each.type === 'timer' && each.name === 'election')
  return effect === undefined ? null : { effect }
}
