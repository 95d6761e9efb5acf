import { hasQuorum, isVoter, votersOf, type ServerId } from '../../core/raft/index'
import { defaultLinkRule, type LinkRule } from '../../core/server/links'
import { nextServer } from '../../core/world/new-world'
import { configurationIn, leaderOf, serversOf } from '../../core/world/queries'
import type { Request } from '../../core/world/request'
import type { ServerSlot, World } from '../../core/world/world'
import { offerOf, type Action } from './action'
import { healAll } from '../../core/explain/active-faults'
import { whyNotPaused } from './paused'
import { popOut, whyNoPopOut } from './pop-out'
import {
  crashOrRestart,
  isDown,
  isFrozen,
  serverActions,
  whyNoLeader,
  whyNoOtherServer,
} from './server-actions'
import { splitVote, whyNoSplit } from './split-vote'

export interface ClusterSubject {
  readonly world: World
  readonly isPaused: boolean
}

const unreliableRule: LinkRule = {
  ...defaultLinkRule,
  lossPercent: 20,
  duplicatePercent: 10,
  delayMaxMs: 60,
}

/** What the user can do to several servers or links at once. */
export const clusterActions = {
  crashLeader: {
    label: 'Crash leader',
    whyNot: ({ world }) => (leaderOf(world) === null ? 'There is no leader.' : null),
    requests: ({ world }) => {
      const leader = leaderOf(world)
      return leader === null ? [] : [{ type: 'crash', server: leader, fault: null }]
    },
  },
  crashAll: {
    label: 'Crash all',
    whyNot: ({ world }) => (runningIn(world).length === 0 ? 'All servers have crashed.' : null),
    requests: ({ world }) => runningIn(world).map(crashOrRestart),
  },
  restartAll: {
    label: 'Restart all',
    whyNot: ({ world }) => (downIn(world).length === 0 ? 'No server has crashed.' : null),
    requests: ({ world }) => downIn(world).map(crashOrRestart),
  },
  halves: {
    label: 'Cut off the leader with a minority',
    searchLabel: 'Partition: cut off the leader with a minority',
    hint: 'Splits the servers in two, with the leader on the smaller side',
    whyNot: ({ world }) => whyNoOtherServer(world) ?? whyNoOtherVoter(world),
    requests: ({ world }) => [splitOff(world, minorityOf(world))],
  },
  leaderAlone: {
    label: 'Leader alone',
    searchLabel: 'Partition: leader alone',
    whyNot: ({ world }) => whyNoOtherServer(world),
    requests: ({ world }) => [splitOff(world, leaderFirst(world).slice(0, 1))],
  },
  healAll: {
    label: 'Heal all',
    searchLabel: 'Heal all links',
    hint: 'Ends all faults of links',
    whyNot: ({ world }) => (healAll(world).length === 0 ? 'No link has a fault.' : null),
    requests: ({ world }) => healAll(world),
  },
  unreliableNetwork: {
    label: 'Unreliable network',
    requests: () => [{ type: 'link', which: { type: 'servers' }, rule: unreliableRule }],
  },
  resetNetwork: {
    label: 'Reset to defaults',
    searchLabel: 'Reset the network to defaults',
    requests: () => [
      { type: 'link', which: { type: 'servers' }, rule: defaultLinkRule },
      { type: 'link', which: { type: 'clients' }, rule: defaultLinkRule },
    ],
  },
  splitVote: {
    label: 'Split the vote',
    hint: 'Times out followers together, so that none gets a majority. If all of an odd number of voters run, the leader crashes first.',
    whyNot: ({ world }) => whyNoSplit(world),
    run: splitVote,
  },
  dropEntries: {
    label: 'Snapshot, and drop the entries',
    hint: 'Sets “Keep entries” to 0 and takes a snapshot. A server that lacks an entry then gets InstallSnapshot (§7)',
    whyNot: ({ world }) => whyNoEntriesDrop(world),
    requests: ({ world }) => [
      { type: 'setOptions', options: { snapshotTail: 0 } },
      ...runningIn(world).flatMap(
        (slot) => offerOf(serverActions.compact, { world, slot }).requests,
      ),
    ],
  },
  addServer: {
    label: 'Add server',
    hint: 'Starts a server that becomes a voter once it has caught up',
    whyNot: whyNoNewServer,
    requests: () => [{ type: 'addServer', as: 'voter' }],
  },
  addLearner: {
    label: 'Add learner',
    hint: 'Starts a server that receives the log but has no vote',
    whyNot: whyNoNewServer,
    requests: () => [{ type: 'addServer', as: 'learner' }],
  },
  automaticWrites: setDisk('auto', 'automatic'),
  manualWrites: setDisk('hand', 'manual'),
  popOutAll: {
    label: 'Pop out all servers, side by side',
    whyNot: ({ world }) =>
      poppableIn(world).length === 0 ? 'No server can move into a window.' : null,
    run: ({ clusterStore }, { world }) => popOut(poppableIn(world), clusterStore),
  },
} satisfies Readonly<Record<string, Action<ClusterSubject>>>

/** The shares of messages that the menu and the search offer to drop. */
export const lossPercents: readonly number[] = [0, 10, 25, 50, 100]

export interface LossSubject {
  readonly world: World
  readonly percent: number
}

/** What the user can do to the share of messages that the links between servers drop. */
export const lossActions = {
  set: {
    label: ({ percent }) => (percent === 0 ? 'Drop no messages' : `Drop ${percent} % of messages`),
    requests: ({ world, percent }) => [
      {
        type: 'link',
        which: { type: 'servers' },
        rule: { ...world.links.servers, lossPercent: percent },
      },
    ],
  },
} satisfies Readonly<Record<string, Action<LossSubject>>>

/**
 * The leader and the running voters after it on the ring, as many as the rest can spare and still elect a leader.
 * If they can spare none, it is the leader alone. Without a leader, the first running voter takes its place.
 */
export function minorityOf(world: World): readonly ServerId[] {
  const configuration = configurationIn(world)
  const voters = leaderFirst(world).filter((id) => {
    const slot = world.servers[id]
    return isVoter(configuration, id) && slot !== undefined && !isDown(slot) && !isFrozen(slot)
  })
  const minority = new Set([leaderOf(world) ?? voters[0] ?? serversOf(world)[0]])
  for (const voter of voters) {
    const remains = (id: ServerId) => voters.includes(id) && !minority.has(id) && id !== voter
    if (hasQuorum(configuration, remains)) minority.add(voter)
  }
  return serversOf(world).filter((id) => minority.has(id))
}

function whyNoOtherVoter(world: World): string | null {
  return votersOf(configurationIn(world)).length < 2 ? 'There is only one voter.' : null
}

/** A server without new entries takes no snapshot, and keeps its log. What counts is the leader's. */
function whyNoEntriesDrop(world: World): string | null {
  const leader = leaderOf(world)
  const senders = runningIn(world).filter(({ id }) => leader === null || id === leader)
  if (senders.some(hasNewEntries)) return null
  const subject = leader === null ? 'No running server has applied an' : `${leader} has applied no`
  return `${subject} entry since its last snapshot. Send a command first.`
}

function hasNewEntries({ server }: ServerSlot): boolean {
  return server !== null && server.lastApplied > (server.raft.snapshot?.lastIncludedIndex ?? 0)
}

function runningIn(world: World): readonly ServerSlot[] {
  return Object.values(world.servers).filter((slot) => !isDown(slot))
}

function downIn(world: World): readonly ServerSlot[] {
  return Object.values(world.servers).filter(isDown)
}

function poppableIn(world: World) {
  return serversOf(world).filter((id) => whyNoPopOut(id) === null)
}

function leaderFirst(world: World): readonly ServerId[] {
  const servers = serversOf(world)
  const leader = leaderOf(world)
  const place = leader === null ? 0 : servers.indexOf(leader)
  return [...servers.slice(place), ...servers.slice(0, place)]
}

/** Separates these servers from the others. */
function splitOff(world: World, side: readonly ServerId[]): Request {
  return { type: 'partition', groups: [side, serversOf(world).filter((id) => !side.includes(id))] }
}

function whyNoNewServer({ world }: ClusterSubject): string | null {
  const next = nextServer(world)
  return next.type === 'none' ? next.why : whyNoLeader(world)
}

function setDisk(disk: World['disk'], label: string): Action<ClusterSubject> {
  return {
    label,
    searchLabel: `Disk writes: ${label}`,
    whyNot: (subject) =>
      subject.world.disk === disk ? `Disk writes are ${label} already.` : whyNotPaused(subject),
    requests: () => [{ type: 'setDisk', disk }],
  }
}
