import { inQuotes } from '../../core/explain/operation-words'
import { isVoter, type ReadMode, type ServerId } from '../../core/raft/index'
import { dropsNext, isCut } from '../../core/server/links'
import { whyBusy } from '../../core/world/next-events'
import { changeSide, partitionOf } from '../../core/world/partition'
import {
  configurationIn,
  leaderOf,
  placedOf,
  serversOf,
  standingOf,
} from '../../core/world/queries'
import type { Request } from '../../core/world/request'
import type { ServerSlot, World } from '../../core/world/world'
import { select } from '../../playground/store/selection-store'
import type { Stores } from '../parts/stores'
import { plainKey, type Action } from './action'
import { lastWrittenKey, nextValue } from './command-target'
import { bothWays } from './link-actions'
import { popOut, whyNoPopOut } from './pop-out'

export interface ServerSubject {
  readonly world: World
  readonly slot: ServerSlot
}

/** What the user can do to one server. */
export const serverActions = {
  select: {
    label: 'Select',
    searchLabel: ({ slot }) => `Select ${slot.id}`,
    key: { codes: '123456789'.split(''), shown: '1 … 9', help: 'select a server' },
    run: ({ viewStore }, { slot }) => select(viewStore, { type: 'server', server: slot.id }),
  },
  crashOrRestart: {
    label: ({ slot }) => (isDown(slot) ? 'Restart' : 'Crash'),
    searchLabel: ({ slot }) => `${isDown(slot) ? 'Restart' : 'Crash'} ${slot.id}`,
    key: plainKey('C', 'crash or restart the selected server'),
    requests: ({ slot }) => [crashOrRestart(slot)],
  },
  freezeOrThaw: {
    label: ({ slot }) => (isFrozen(slot) ? 'Thaw' : 'Freeze'),
    searchLabel: ({ slot }) => `${isFrozen(slot) ? 'Thaw' : 'Freeze'} ${slot.id}`,
    whyNot: ({ slot }) => whyDown(slot),
    requests: ({ slot }) => [{ type: isFrozen(slot) ? 'thaw' : 'freeze', server: slot.id }],
  },
  timeOut: {
    label: ({ slot }) => (isLeader(slot) ? 'Heartbeat' : 'Time out'),
    searchLabel: ({ slot }) =>
      isLeader(slot) ? `Send ${slot.id}’s heartbeats` : `Time out ${slot.id}`,
    hint: ({ slot }) => `Fires the ${timerOf(slot)} timer now`,
    key: plainKey('T', 'time out the selected server now'),
    whyNot: whyNoOrders,
    requests: ({ slot }) => [{ type: 'timeout', server: slot.id, timer: timerOf(slot) }],
  },
  put: {
    label: 'Put here',
    searchLabel: ({ slot }) => `Put to ${slot.id}`,
    hint: ({ world, slot }) => `Sends “put x=${nextValue(world)}” to ${slot.id}, without retries`,
    requests: ({ world, slot }) => [
      {
        type: 'put',
        key: 'x',
        value: nextValue(world),
        server: slot.id,
        mode: null,
        as: null,
        isOnce: true,
      },
    ],
    run: clearSelection,
  },
  get: readAction('Get here', null, 'and to no other server'),
  getLocal: readAction(
    'Get from memory',
    'local',
    'which answers alone, so the value may be stale',
  ),
  dropNext: {
    label: 'Drop the next message',
    searchLabel: ({ world, slot }) =>
      `${dropsNext(world.links, slot.id) ? 'Don’t drop' : 'Drop'} the next message to ${slot.id}`,
    hint: 'Heartbeats, no-ops, new sessions, replies to AppendEntries and entries that the server has still arrive',
    requests: ({ world, slot }) => [
      { type: 'dropNext', server: slot.id, isOn: !dropsNext(world.links, slot.id) },
    ],
  },
  compact: {
    label: 'Take a snapshot',
    searchLabel: ({ slot }) => `Take a snapshot at ${slot.id}`,
    hint: 'Takes a snapshot, and keeps as many entries as “Keep entries” says (§7)',
    whyNot: ({ world, slot }) =>
      whyNoOrders({ world, slot }) ??
      (slot.server?.lastApplied === 0 ? `${slot.id} has applied no entry yet.` : null),
    requests: ({ slot }) => [{ type: 'snapshot', server: slot.id }],
  },
  transfer: {
    label: (subject) => {
      const successor = successorOf(subject)
      return successor === null ? 'Make another leader' : `Make ${successor} leader`
    },
    // The search has "Make S2 leader" for every voter.
    searchLabel: null,
    hint: 'The leader brings its log up to date, then asks it to campaign at once (thesis §3.10)',
    whyNot: whyNoTransfer,
    requests: (subject) => {
      const to = successorOf(subject)
      return to === null ? [] : [{ type: 'transfer', server: subject.slot.id, to }]
    },
  },
  makeLeader: {
    label: 'Make leader',
    searchLabel: ({ slot }) => `Make ${slot.id} leader`,
    hint: 'The leader brings its log up to date, then asks it to campaign at once (thesis §3.10)',
    whyNot: whyNotMadeLeader,
    requests: ({ slot }) => [{ type: 'transfer', server: null, to: slot.id }],
  },
  popOut: {
    label: 'Pop out',
    searchLabel: ({ slot }) => `Pop out ${slot.id} into a window`,
    hint: 'Restarts it in a window of its own. Closing that window is a crash.',
    key: plainKey('O', 'run the selected server in a window of its own'),
    whyNot: ({ slot }) => whyNoPopOut(slot.id),
    run: ({ clusterStore }, { slot }) => popOut([slot.id], clusterStore),
  },
  cutOffOrReconnect: {
    label: (subject) => (isCutOff(subject) ? 'Reconnect' : 'Isolate'),
    searchLabel: (subject) => `${isCutOff(subject) ? 'Reconnect' : 'Isolate'} ${subject.slot.id}`,
    whyNot: ({ world }) => whyNoOtherServer(world),
    requests: cutOffOrReconnect,
  },
  changeSide: {
    label: 'Move to the other side',
    searchLabel: ({ slot }) => `Move ${slot.id} to the other side`,
    key: plainKey('M', 'move the selected server to the other side of a partition'),
    whyNot: ({ world }) => (partitionOf(world).length === 0 ? 'There is no partition.' : null),
    requests: ({ world, slot }) => changeSide(world, slot.id),
  },
  promote: {
    label: promoteLabel,
    searchLabel: (subject) => `${promoteLabel(subject)} ${subject.slot.id}`,
    hint: 'It becomes a voter once it has caught up (thesis §4.2.1)',
    whyNot: (subject) =>
      standingIn(subject) === 'voter'
        ? `${subject.slot.id} is a voter already.`
        : whyNoLeader(subject.world),
    requests: ({ slot }) => [{ type: 'promote', server: slot.id }],
  },
  demote: {
    label: 'Demote',
    searchLabel: ({ slot }) => `Demote ${slot.id}`,
    hint: 'It becomes a learner, which receives the log but has no vote',
    whyNot: (subject) => whyNoVoter(subject) ?? whyNoLeader(subject.world),
    requests: ({ slot }) => [{ type: 'demote', server: slot.id }],
  },
  remove: {
    label: 'Remove',
    searchLabel: ({ slot }) => `Remove ${slot.id}`,
    hint: 'Removes it from the configuration. Its thread keeps running.',
    whyNot: (subject) =>
      standingIn(subject) === 'outside'
        ? `${subject.slot.id} is not a member.`
        : whyNoLeader(subject.world),
    requests: ({ slot }) => [{ type: 'removeServer', server: slot.id }],
  },
} satisfies Readonly<Record<string, Action<ServerSubject>>>

function readAction(label: string, mode: ReadMode | null, note: string): Action<ServerSubject> {
  return {
    label,
    searchLabel: ({ slot }) =>
      `${mode === null ? 'Get from' : 'Get from the memory of'} ${slot.id}`,
    hint: ({ world, slot }) =>
      `Sends ${inQuotes({ type: 'get', key: lastWrittenKey(world) })} to ${slot.id}, ${note}`,
    requests: ({ world, slot }) => [
      { type: 'get', key: lastWrittenKey(world), server: slot.id, mode, as: null },
    ],
    run: clearSelection,
  }
}

/** A selected server puts its marks on the logs, where they would distract from the command. */
function clearSelection({ viewStore }: Stores): void {
  select(viewStore, null)
}

/** Whether the server has no thread. One that is still starting has a thread, which can crash. */
export function isDown({ status }: ServerSlot): boolean {
  return status === 'down' || status === 'refused'
}

export function isLeader({ server }: ServerSlot): boolean {
  return server?.raft.role.type === 'leader'
}

export function standingIn({ world, slot }: ServerSubject) {
  return standingOf(configurationIn(world), slot.id)
}

export function crashOrRestart(slot: ServerSlot): Request {
  const server = slot.id
  return isDown(slot) ? { type: 'restart', server } : { type: 'crash', server, fault: null }
}

/** Why no leader can take a request now, or null if one can. */
export function whyNoLeader(world: World): string | null {
  const leader = leaderOf(world)
  const slot = leader === null ? undefined : world.servers[leader]
  return slot === undefined ? 'There is no leader.' : whyBusy(slot, world)
}

export function whyNoOtherServer(world: World): string | null {
  return serversOf(world).length < 2 ? 'There is only one server.' : null
}

export function isFrozen({ status }: ServerSlot): boolean {
  return status === 'frozen'
}

function timerOf(slot: ServerSlot) {
  return isLeader(slot) ? 'heartbeat' : 'election'
}

function promoteLabel(subject: ServerSubject): string {
  return standingIn(subject) === 'outside' ? 'Add' : 'Promote'
}

function whyDown({ id, status }: ServerSlot): string | null {
  if (status === 'down') return `${id} has crashed.`
  return status === 'refused' ? `${id} can’t start.` : null
}

function whyNotUp(slot: ServerSlot): string | null {
  if (slot.status === 'starting') return `${slot.id} is still starting.`
  return isFrozen(slot) ? `${slot.id} is frozen.` : whyDown(slot)
}

/** Why the server takes no orders, or null if it does. A server that waits for its disk handles them after the write. */
function whyNoOrders({ world, slot }: ServerSubject): string | null {
  const hasFailed = slot.server !== null && slot.server.failure !== null
  return hasFailed ? whyBusy(slot, world) : whyNotUp(slot)
}

function whyNoVoter(subject: ServerSubject): string | null {
  return standingIn(subject) === 'voter' ? null : `${subject.slot.id} is not a voter.`
}

function whyNoTransfer(subject: ServerSubject): string | null {
  if (!isLeader(subject.slot)) return `${subject.slot.id} is not the leader.`
  if (successorOf(subject) === null) return 'No other voter is running.'
  return whyBusy(subject.slot, subject.world)
}

function whyNotMadeLeader(subject: ServerSubject): string | null {
  if (isLeader(subject.slot)) return `${subject.slot.id} is a leader already.`
  return whyNotUp(subject.slot) ?? whyNoVoter(subject) ?? whyNoLeader(subject.world)
}

/** The running voter whose log is closest to the leader's. Null if there is none, or if the server doesn't lead. */
function successorOf({ world, slot }: ServerSubject): ServerId | null {
  const role = slot.server?.raft.role
  if (role?.type !== 'leader') return null
  const { configuration } = placedOf(slot)
  const matchOf = ({ id }: ServerSlot) => role.progress[id]?.matchIndex ?? -1
  const [best] = Object.values(world.servers)
    .filter(({ id, status }) => id !== slot.id && status === 'up' && isVoter(configuration, id))
    .toSorted((a, b) => matchOf(b) - matchOf(a))
  return best !== undefined && matchOf(best) >= 0 ? best.id : null
}

function otherServers({ world, slot }: ServerSubject): readonly ServerId[] {
  return serversOf(world).filter((id) => id !== slot.id)
}

/** Both directions of the server's links to the other servers. */
function waysOf(subject: ServerSubject) {
  return otherServers(subject).flatMap((other) => bothWays(subject.slot.id, other))
}

function isCutOff(subject: ServerSubject): boolean {
  const ways = waysOf(subject)
  return ways.length > 0 && ways.every(({ from, to }) => isCut(subject.world.links, from, to))
}

/** Cuts or heals all links of a server, and no others. One request does that if no other link is cut. */
function cutOffOrReconnect(subject: ServerSubject): readonly Request[] {
  const { links } = subject.world
  const ways = waysOf(subject)
  const type = isCutOff(subject) ? 'heal' : 'cut'
  const ownCuts = ways.filter(({ from, to }) => isCut(links, from, to))
  if (ownCuts.length < links.cuts.length) return ways.map((way) => ({ type, ...way }))
  return type === 'heal'
    ? [{ type, from: null, to: null }]
    : [{ type: 'partition', groups: [[subject.slot.id], otherServers(subject)] }]
}
