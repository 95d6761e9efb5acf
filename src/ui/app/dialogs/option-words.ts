import { optionNames } from '../../../core/explain/option-names'
import type { OptionName, RaftOptions, raftOptions } from '../../../core/raft/index'

/** The groups of options, in the order of the dialog. */
export const optionGroups = ['Elections', 'Reads', 'Replication and flow', 'Snapshots'] as const

/** An option's name and description, and what its values are called. */
export interface OptionWords {
  readonly group: (typeof optionGroups)[number]
  readonly label: string
  readonly help: string
  /** Shown after a number. */
  readonly unit?: string
  /** The possible values, in the order of the menu. */
  readonly choices?: Readonly<Record<string, string>>
}

type TypeOf<Name extends OptionName> = (typeof raftOptions)[Name]['type']
/** Times have sliders of their own. */
export type ShownOption = {
  [Name in OptionName]: TypeOf<Name> extends 'time' ? never : Name
}[OptionName]

/** The texts that an option of each type needs besides. */
interface MoreWords<Value> {
  readonly switch: object
  readonly number: { readonly unit: string }
  readonly choice: { readonly choices: Readonly<Record<Extract<Value, string>, string>> }
}

/** Every option that doesn't affect safety, except the timing. */
export const optionWords: {
  readonly [Name in ShownOption]: OptionWords & MoreWords<RaftOptions[Name]>[TypeOf<Name>]
} = {
  preVote: {
    group: 'Elections',
    label: optionNames.preVote,
    help: 'A server asks whether it could win before it starts a new term (thesis §9.6).',
  },
  checkQuorum: {
    group: 'Elections',
    label: optionNames.checkQuorum,
    help: 'A leader steps down if it hears from no majority for an election timeout (thesis §6.2).',
  },
  sticky: {
    group: 'Elections',
    label: optionNames.sticky,
    help: 'A server that has just heard from its leader ignores candidates (§6; thesis §4.2.3).',
  },
  noop: {
    group: 'Elections',
    label: optionNames.noop,
    help: 'A new leader appends an empty entry, so that older entries can commit (§8).',
  },
  reads: {
    group: 'Reads',
    label: optionNames.reads,
    help: 'For reads that name no mode. Lease reads need clocks that run at the same rate. Local reads may be stale.',
    choices: {
      readIndex: 'ReadIndex (§8)',
      log: 'through the log',
      lease: 'lease',
      local: 'local, may be stale',
    },
  },
  safeLeases: {
    group: 'Reads',
    label: optionNames.safeLeases,
    help: 'Leases need leader stickiness, which then also lasts through a restart or a new term (thesis §6.4.1).',
  },
  forward: {
    group: 'Reads',
    label: optionNames.forward,
    help: 'Followers answer reads after they ask the leader for its commit index (thesis §6.4).',
  },
  backtrack: {
    group: 'Replication and flow',
    label: optionNames.backtrack,
    help: 'How far the leader goes back after a refusal (end of §5.3).',
    choices: {
      fast: 'one term',
      naive: 'one entry',
    },
  },
  flow: {
    group: 'Replication and flow',
    label: optionNames.flow,
    help: 'The leader tracks what it has sent: probe, replicate, snapshot. Without it, missing entries are sent again each time.',
  },
  maxInflight: {
    group: 'Replication and flow',
    label: optionNames.maxInflight,
    help: 'Unanswered AppendEntries for each follower.',
    unit: 'messages',
  },
  maxInflightBytes: {
    group: 'Replication and flow',
    label: optionNames.maxInflightBytes,
    help: 'Entries sent to a follower that has not replied yet.',
    unit: 'B',
  },
  maxEntries: {
    group: 'Replication and flow',
    label: optionNames.maxEntries,
    help: 'Entries in one AppendEntries, if flow control is on.',
    unit: 'entries',
  },
  maxAppendBytes: {
    group: 'Replication and flow',
    label: optionNames.maxAppendBytes,
    help: 'Bytes of entries in one AppendEntries. A single entry is always sent.',
    unit: 'B',
  },
  maxUncommittedBytes: {
    group: 'Replication and flow',
    label: optionNames.maxUncommittedBytes,
    help: 'Above this size, the leader refuses new commands.',
    unit: 'B',
  },
  snapshotThreshold: {
    group: 'Snapshots',
    label: optionNames.snapshotThreshold,
    help: 'Entries applied since the last snapshot; 0 turns this off (§7).',
    unit: 'entries',
  },
  snapshotThresholdBytes: {
    group: 'Snapshots',
    label: optionNames.snapshotThresholdBytes,
    help: 'The same in bytes, but at least the size of the last snapshot; 0 turns this off.',
    unit: 'B',
  },
  snapshotTail: {
    group: 'Snapshots',
    label: optionNames.snapshotTail,
    help: 'Entries kept for followers that are slightly behind; at most a quarter of the bytes above. Only a follower that lacks an older one is sent the snapshot.',
    unit: 'entries',
  },
  maxSnapshotPiece: {
    group: 'Snapshots',
    label: optionNames.maxSnapshotPiece,
    help: 'Size of the data in one InstallSnapshot.',
    unit: 'characters',
  },
}

export const shownOptions = Object.keys(optionWords) as readonly ShownOption[]
