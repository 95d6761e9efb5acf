import { entries } from '../../core/lib/persistent-map'
import { plainOptions, type RaftOptions, type Rules } from '../../core/raft/index'
import type { ClusterState } from '../store/cluster-store'
import type { InFlight, World } from '../../core/world/world'
import { serverState, type ServerState } from './server-state'

export type { ServerState } from './server-state'

/** The whole cluster as plain data, under the paper's names. */
export interface RaftState {
  /** live: the servers run by themselves; paused: time is paused; review: this is a past moment. */
  readonly mode: 'live' | 'paused' | 'review'
  /** World time in milliseconds. */
  readonly worldTime: number
  /** World time per real time; 0 while paused. */
  readonly speed: number
  /** The number of the last event that is included. */
  readonly events: number
  /** Every server, running or not, with the fields below. */
  readonly servers: readonly ServerState[]
  /** The last committed entry, even if every server that knew of it has crashed. */
  readonly committed: number
  /** The cuts, such as `S1>S2`, and the delay, loss and duplication of the links. */
  readonly links: World['links']
  /** Raft's options. Times are in microseconds. */
  readonly options: RaftOptions
  /** Each safety rule, and whether it is on. */
  readonly rules: Rules
  /** The messages in flight, each with `id`, `from`, `to` and `message`. */
  readonly messages: readonly InFlight[]
  /** The sentences that the page shows as notices. */
  readonly notices: readonly string[]
  /** `indexedDb`, or `memory` if the browser stores nothing. */
  readonly storage: ClusterState['storage']
  /** The first place where a server's state differed from a replay of the recording, or null if none did. */
  readonly divergence: string | null
  /** The invariants that broke in the live branch, as `Name: what happened`. Linearizability is not among them. */
  readonly violations: readonly string[]
}

export function snapshotOf(
  { world, present, audit, notices, storage }: ClusterState,
  worldNow: number,
): RaftState {
  if (world === null) throw new Error('The cluster has not started.')
  return {
    mode: modeOf(world, present !== null),
    worldTime: worldNow / 1000,
    speed: world.perMille / 1000,
    events: world.count,
    servers: Object.values(world.servers).map(serverState),
    committed: world.committed.index,
    links: world.links,
    options: plainOptions(world.options),
    rules: world.rules,
    messages: Array.from(entries(world.inFlight), ([, flying]) => flying).filter(
      ({ isStray }) => !isStray,
    ),
    notices: notices.map(({ text }) => text),
    storage,
    divergence: audit?.divergence ?? null,
    violations: (audit?.violations ?? []).map(({ invariant, detail }) => `${invariant}: ${detail}`),
  }
}

function modeOf({ perMille }: World, isPast: boolean): RaftState['mode'] {
  if (isPast) return 'review'
  return perMille === 0 ? 'paused' : 'live'
}
