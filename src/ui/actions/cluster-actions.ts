import { defaultLinkRule, type LinkRule } from '../../core/server/links'
import { nextServer } from '../../core/world/new-world'
import { leaderOf, serversOf } from '../../core/world/queries'
import type { Request } from '../../core/world/request'
import type { ServerSlot, World } from '../../core/world/world'
import type { Action } from './action'
import { healAll } from './active-faults'
import { whyNotPaused } from './paused'
import { popOut, whyNoPopOut } from './pop-out'
import { crashOrRestart, isDown, whyNoLeader, whyNoOtherServer } from './server-actions'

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
    label: 'Halves',
    searchLabel: 'Partition: halves',
    hint: 'Splits the servers in two, with the leader on the smaller side',
    whyNot: ({ world }) => whyNoOtherServer(world),
    requests: ({ world }) => [splitOff(world, Math.floor(serversOf(world).length / 2))],
  },
  leaderAlone: {
    label: 'Leader alone',
    searchLabel: 'Partition: leader alone',
    whyNot: ({ world }) => whyNoOtherServer(world),
    requests: ({ world }) => [splitOff(world, 1)],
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

function runningIn(world: World): readonly ServerSlot[] {
  return Object.values(world.servers).filter((slot) => !isDown(slot))
}

function downIn(world: World): readonly ServerSlot[] {
  return Object.values(world.servers).filter(isDown)
}

function poppableIn(world: World) {
  return serversOf(world).filter((id) => whyNoPopOut(id) === null)
}

/** Separates this many servers from the others: the leader if there is one, and then the first ones. */
function splitOff(world: World, count: number): Request {
  const servers = serversOf(world)
  const leader = leaderOf(world)
  const ordered = leader === null ? servers : [leader, ...servers.filter((id) => id !== leader)]
  const minority = ordered.slice(0, count)
  const groups = [
    servers.filter((id) => minority.includes(id)),
    servers.filter((id) => !minority.includes(id)),
  ]
  return { type: 'partition', groups }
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
