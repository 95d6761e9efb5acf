import { isOperationType, type Operation } from '../kv/operation'
import type { OptionName, RaftOptions, ReadMode, Rules, ServerId, Timer } from '../raft/index'
import type { DiskFault } from '../server/disk-fault'
import type { LinkRule } from '../server/links'
import type { MessageId, Peer } from '../server/messages'

/**
 * Everything that a user can do to a cluster. Buttons, keys, scenarios, `window.raft` and test helpers all
 * send these requests, so each of them can do the same.
 */
export type Request =
  /** A client command; `server` asks that server only, null follows the leader. */
  | (Operation & Asking)
  /**
   * Opens a session for a client by hand (thesis §6.3). The server is asked once. The least recently used sessions
   * are closed while there are more than `limit`.
   */
  | {
      readonly type: 'register'
      readonly client: string
      readonly server: ServerId
      readonly limit: number
    }
  /** Terminates the server's thread. `fault` is applied to its disk while it is down. */
  | { readonly type: 'crash'; readonly server: ServerId; readonly fault: DiskFault | null }
  /** Starts a crashed server on its disk. */
  | { readonly type: 'restart'; readonly server: ServerId }
  /** Freezes the server: its thread stays alive but does nothing, and messages wait in its inbox. */
  | { readonly type: 'freeze'; readonly server: ServerId }
  | { readonly type: 'thaw'; readonly server: ServerId }
  /** Cuts the link from one peer to another, in this direction only. */
  | { readonly type: 'cut'; readonly from: Peer; readonly to: Peer }
  /** Repairs one direction; with nulls, removes every cut. */
  | { readonly type: 'heal'; readonly from: Peer | null; readonly to: Peer | null }
  /**
   * Replaces all cuts: only peers in the same group reach each other. Peers in no group keep all their links,
   * but a single group is cut off from all other servers.
   */
  | { readonly type: 'partition'; readonly groups: readonly (readonly Peer[])[] }
  /**
   * Sets the faults of one link, of all links between servers, or of all links of clients. Null takes the rule
   * away: one link is then like the others, and these are as in a new cluster.
   */
  | { readonly type: 'link'; readonly which: LinkChoice; readonly rule: LinkRule | null }
  /** Drops the next message to a server, except heartbeats, no-ops, new sessions, replies to AppendEntries and entries that it already has. `isOn: false` cancels that, and so does a drop by hand. */
  | { readonly type: 'dropNext'; readonly server: ServerId; readonly isOn: boolean }
  /** Drops one message that is in flight. */
  | { readonly type: 'drop'; readonly message: MessageId }
  /** Only while time is paused: delivers one message now, whether or not it is due. */
  | { readonly type: 'deliver'; readonly message: MessageId }
  /** Only while time is paused: the message stays where it is until it is released. */
  | { readonly type: 'hold'; readonly message: MessageId }
  | { readonly type: 'release'; readonly message: MessageId }
  /** Only while time is paused: adds a copy of the message at the end of the queue. */
  | { readonly type: 'duplicate'; readonly message: MessageId }
  /** Only while time is paused: completes the write that a server is waiting for. */
  | { readonly type: 'complete'; readonly server: ServerId }
  /** Whether writes complete by themselves or wait for `complete`, while time is paused. */
  | { readonly type: 'setDisk'; readonly disk: 'auto' | 'hand' }
  /** Only while time is paused: advances world time by this much without firing timers. */
  | { readonly type: 'advance'; readonly ms: number }
  /** Only while time is paused: advances to the earliest event that can happen next, and lets it happen. */
  | { readonly type: 'step' }
  /** Only while time is paused: a client retries operations that have waited too long, or gives them up. */
  | { readonly type: 'wake'; readonly client: string }
  /** Fires the server's timer now. */
  | { readonly type: 'timeout'; readonly server: ServerId; readonly timer: Timer }
  /** The server compacts its log through what it has applied (§7). */
  | { readonly type: 'snapshot'; readonly server: ServerId }
  /**
   * Transfers leadership to another server (thesis §3.10). `server` is the one to ask; null asks the current
   * leader.
   */
  | { readonly type: 'transfer'; readonly server: ServerId | null; readonly to: ServerId }
  /**
   * Changes the set of voters, by a single-server change or by joint consensus (§6). `server` is the one to
   * ask; null asks the current leader.
   */
  | {
      readonly type: 'changeVoters'
      readonly server: ServerId | null
      readonly how: 'single' | 'joint'
      readonly voters: readonly ServerId[]
    }
  /**
   * Starts a new server, which catches up as a learner and is then promoted if it is to be a voter (thesis
   * §4.2.1). If the leader refuses, the server starts only with `alwaysStarts`.
   */
  | { readonly type: 'addServer'; readonly as: 'voter' | 'learner'; readonly alwaysStarts?: true }
  /** A learner becomes a voter once it has caught up. */
  | { readonly type: 'promote'; readonly server: ServerId }
  /** Makes a voter, or a server that is no member, a learner. */
  | { readonly type: 'demote'; readonly server: ServerId }
  /** Removes a member from the configuration. Its thread keeps running but no longer counts. */
  | { readonly type: 'removeServer'; readonly server: ServerId }
  /** Unsafe, to show what can go wrong (Figure 10): sets the configuration that these servers began with. */
  | {
      readonly type: 'setConfiguration'
      readonly servers: readonly ServerId[]
      readonly voters: readonly ServerId[]
    }
  /** Makes the server's disk slower, or full. */
  | {
      readonly type: 'disk'
      readonly server: ServerId
      readonly delayMs: number
      readonly isFull: boolean
    }
  /** Sets the rate of the server's own clock, from 0.1 to 10; 1 is normal. */
  | { readonly type: 'skewClock'; readonly server: ServerId; readonly rate: number }
  | { readonly type: 'pause' }
  | { readonly type: 'play' }
  /** Sets the speed of world time, from 0.01 to 1; 1 is real time. */
  | { readonly type: 'setSpeed'; readonly speed: number }
  | { readonly type: 'setOptions'; readonly options: Partial<Pick<RaftOptions, OptionName>> }
  | { readonly type: 'setRule'; readonly rule: keyof Rules; readonly isOn: boolean }
  /** Deletes everything and starts over with this many servers, 1 to 9. */
  | { readonly type: 'newCluster'; readonly servers: number }

export interface Asking {
  /** Which of the run's clients sends it, unless `as` is given; by default the first. */
  readonly client?: string
  readonly server: ServerId | null
  /** How to answer a `get`; null uses the cluster's option. Other commands ignore it. */
  readonly mode: ReadMode | null
  /** The client waits for the answer until it gives up, and does not send the command again. */
  readonly isOnce?: true
  /**
   * The client to send the command for. It goes to `server` once, without retries. A registered client is named
   * by its session, `c1#17`.
   */
  readonly as: { readonly client: string; readonly serial: number } | null
}

export type LinkChoice =
  | { readonly type: 'one'; readonly from: Peer; readonly to: Peer }
  | { readonly type: 'servers' }
  | { readonly type: 'clients' }

/** Whether a request is an operation of the key-value store. */
export function isOperation(request: Request): request is Operation & Asking {
  return isOperationType(request.type)
}

/**
 * Whether a client sends this request. Its result arrives later, while time is paused only after some more
 * steps.
 */
export function isSubmitted(
  request: Request,
): request is Operation & Asking & { readonly as: null } {
  return 'as' in request && request.as === null
}

/** Converts a speed or rate to thousandths, as the world stores it. */
export function inPerMille(rate: number): number {
  return Math.round(rate * 1000)
}
