import type { OptionName, RaftOptions, raftOptions } from '../../../../core/raft/index'

/** An option's description, and what its values are called. */
export interface OptionWords {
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

/** The options in the groups and the order of the dialog. `optionNames` has their labels. */
export const optionGroups = {
  Elections: {
    preVote: {
      help: 'A server asks whether it could win before it starts a new term (thesis §9.6).',
    },
    checkQuorum: {
      help: 'A leader steps down if it hears from no majority for an election timeout (thesis §6.2).',
    },
    sticky: {
      help: 'A server that has just heard from its leader ignores candidates (§6; thesis §4.2.3).',
    },
    noop: {
      help: 'A new leader appends an empty entry, so that older entries can commit (§8).',
    },
  },
  Reads: {
    reads: {
      help: 'For reads that name no mode. Lease reads need clocks that run at the same rate. Local reads may be stale.',
      choices: {
        readIndex: 'ReadIndex (§8)',
        log: 'through the log',
        lease: 'lease',
        local: 'local, may be stale',
      },
    },
    safeLeases: {
      help: 'Leases need leader stickiness, which then also lasts through a restart or a new term (thesis §6.4.1).',
    },
    forward: {
      help: 'Followers answer reads after they ask the leader for its commit index (thesis §6.4).',
    },
  },
  'Replication and flow': {
    backtrack: {
      help: 'How far the leader goes back after a refusal (end of §5.3).',
      choices: {
        fast: 'one term',
        naive: 'one entry',
      },
    },
    flow: {
      help: 'The leader tracks what it has sent: probe, replicate, snapshot. Without it, missing entries are sent again each time.',
    },
    maxInflight: {
      help: 'Unanswered AppendEntries for each follower.',
      unit: 'messages',
    },
    maxInflightBytes: {
      help: 'Entries sent to a follower that has not replied yet.',
      unit: 'B',
    },
    maxEntries: {
      help: 'Entries in one AppendEntries, if flow control is on.',
      unit: 'entries',
    },
    maxAppendBytes: {
      help: 'Bytes of entries in one AppendEntries. A single entry is always sent.',
      unit: 'B',
    },
    maxUncommittedBytes: {
      help: 'Above this size, the leader refuses new commands.',
      unit: 'B',
    },
  },
  Snapshots: {
    snapshotThreshold: {
      help: 'Entries applied since the last snapshot; 0 turns this off (§7).',
      unit: 'entries',
    },
    snapshotThresholdBytes: {
      help: 'The same in bytes, but at least the size of the last snapshot; 0 turns this off.',
      unit: 'B',
    },
    snapshotTail: {
      help: 'Entries kept for followers that are slightly behind; at most a quarter of the bytes above. Only a follower that lacks an older one is sent the snapshot.',
      unit: 'entries',
    },
    maxSnapshotPiece: {
      help: 'Size of the data in one InstallSnapshot.',
      unit: 'characters',
    },
  },
}

/** Every option that doesn't affect safety, except the timing. */
export const optionWords: {
  readonly [Name in ShownOption]: OptionWords & MoreWords<RaftOptions[Name]>[TypeOf<Name>]
} = {
  ...optionGroups.Elections,
  ...optionGroups.Reads,
  ...optionGroups['Replication and flow'],
  ...optionGroups.Snapshots,
}

/** The options of a group, or all of them. */
export function optionsIn(group: object = optionWords): readonly ShownOption[] {
  return Object.keys(group) as ShownOption[]
}
