import type { RaftOptions } from '../../../core/raft/index'
import { serverOf } from '../../../core/explain/state-changes'
import type { AppliedRecord } from '../../../core/world/recorded-step'

type Applied = AppliedRecord['applied']

interface Departure {
  readonly text: string
  /** Whether the option is on, and has a part in this event. */
  readonly applies: (options: RaftOptions, applied: Applied) => boolean
}

const departures: readonly Departure[] = [
  {
    text: 'a refusal lets the leader go back by more than one entry (§5.3)',
    applies: ({ backtrack }, applied) =>
      backtrack === 'fast' &&
      messagesOf(applied).some((each) => each.type === 'AppendEntriesResponse' && !each.success),
  },
  {
    text: 'a new leader appends a no-op (§8)',
    applies: ({ noop }, { decisions }) =>
      noop && decisions.some(({ type }) => type === 'becameLeader'),
  },
  {
    text: 'a pre-vote comes before an election (thesis §9.6)',
    applies: (_, applied) =>
      messagesOf(applied).some(({ type }) => type === 'PreVote' || type === 'PreVoteResponse'),
  },
  {
    text: 'a leader checks that it still hears a quorum (thesis §6.2)',
    applies: (_, { decisions }) => decisions.some(({ type }) => type === 'quorumChecked'),
  },
  {
    text: 'a server that hears a leader ignores candidates (§6)',
    applies: ({ sticky }, { taken }) =>
      sticky && taken.some(({ message }) => message.type === 'RequestVote'),
  },
  {
    text: 'the leader tracks what it has sent, as etcd does',
    applies: ({ flow }, { sent }) =>
      flow &&
      sent.some(({ message }) => message.type === 'AppendEntries' && message.entries.length > 0),
  },
]

/** How the options of an event's server depart from Figure 2 in that event. Each text is a clause. */
export function departuresIn(step: AppliedRecord): readonly string[] {
  const id = serverOf(step)
  const options = id === null ? undefined : step.applied.world.servers[id]?.server?.raft.options
  if (options === undefined) return []
  return departures.filter(({ applies }) => applies(options, step.applied)).map(({ text }) => text)
}

function messagesOf({ taken, sent, lost }: Applied) {
  return [...taken, ...sent, ...lost].map(({ message }) => message)
}
