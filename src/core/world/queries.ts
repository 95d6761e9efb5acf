import { weakMemoize } from '../lib/memoize'
import {
  configurationOf,
  entryAt,
  isJoint,
  isLearner,
  isVoter,
  lastIndex,
  lastPosition,
  majority,
  logIndex,
  type Configuration,
  type Log,
  type PlacedConfiguration,
  type ServerId,
  type Term,
} from '../raft/index'
import { committedThrough } from './committed'
import { diskOf } from './disk-of'
import type { ServerSlot, World } from './world'

/** The members of the cluster as the screen shows them, from the leader's configuration, committed or not. */
export interface Members {
  /** The server whose configuration this is. */
  readonly of: ServerId | null
  readonly configuration: Configuration
  /** The index of its log entry; 0 for the configuration that the cluster began with. */
  readonly index: number
  readonly isCommitted: boolean
}

/** The role of a server in the configuration. */
export type Standing = 'voter' | 'learner' | 'outside'

/** All servers, members or not, in the order they were added. */
export function serversOf(world: World | null): readonly ServerId[] {
  return world === null ? noServers : Object.values(world.servers).map(({ id }) => id)
}

const noServers: readonly ServerId[] = []

/** Without a current leader, they are those of the most up-to-date log. `of` chooses another server's. */
export function membersOf(world: World, of = currentLeaderOf(world) ?? holderOf(world)): Members {
  const slot = of === null ? undefined : world.servers[of]
  if (slot === undefined) {
    const configuration = firstConfiguration(world.header.servers)
    return { of, configuration, index: 0, isCommitted: true }
  }
  const { index, configuration } = placedOf(slot)
  const isCommitted = index <= committedThrough(world, logOf(slot))
  return { of, configuration, index, isCommitted }
}

/** Running servers that have all committed entries come first: an uncommitted change on a crashed one has no effect. */
function holderOf(world: World): ServerId | null {
  const counts = ({ server }: ServerSlot) =>
    server !== null && committedThrough(world, server.raft.log) >= world.committed.index
  return mostUpToDate(world, counts) ?? mostUpToDate(world)
}

/** The current configuration alone. */
export function configurationIn(world: World): Configuration {
  return membersOf(world).configuration
}

export function standingOf(configuration: Configuration, id: ServerId): Standing {
  if (isVoter(configuration, id)) return 'voter'
  const isTaught = isLearner(configuration, id) || configuration.learnersNext.includes(id)
  return isTaught ? 'learner' : 'outside'
}

/** A group of voters whose majority is needed, with its name. There is one, or two during joint consensus. */
export interface Half {
  readonly name: 'voters' | 'old' | 'new'
  readonly voters: readonly ServerId[]
  readonly needed: number
}

export function halvesOf(configuration: Configuration): readonly Half[] {
  const half = (name: Half['name'], voters: readonly ServerId[]): Half => ({
    name,
    voters,
    needed: majority(voters),
  })
  const { voters, outgoing } = configuration
  return isJoint(configuration)
    ? [half('old', outgoing), half('new', voters)]
    : [half('voters', voters)]
}

/** All servers that take themselves for the leader, the latest term first. */
export function leadersOf({ servers }: World): readonly ServerSlot[] {
  return Object.values(servers)
    .filter(({ server }) => server?.raft.role.type === 'leader')
    .toSorted((a, b) => currentTermOf(b) - currentTermOf(a))
}

/** The leader with the highest term. An older leader may not know yet that it was replaced. */
export function leaderOf(world: World): ServerId | null {
  return leadersOf(world)[0]?.id ?? null
}

/** The same, but null if a log shows that a later term had a leader. That one may have crashed since. */
export function currentLeaderOf(world: World): ServerId | null {
  const leader = leaderOf(world)
  const term = (leader && world.servers[leader]?.server?.raft.currentTerm) ?? 0
  const isLater = (slot: ServerSlot) => lastPosition(logOf(slot)).term > term
  return Object.values(world.servers).some(isLater) ? null : leader
}

/** The server whose log is the most up-to-date; the first if there are several. */
export function mostUpToDate(
  world: World,
  counts: (slot: ServerSlot) => boolean = () => true,
): ServerId | null {
  const [best] = Object.values(world.servers).filter(counts).toSorted(byNewestLog)
  return best?.id ?? null
}

export function byNewestLog(one: ServerSlot, other: ServerSlot): number {
  const [a, b] = [lastPosition(logOf(one)), lastPosition(logOf(other))]
  return b.term - a.term || b.index - a.index
}

/** The log of a running server, or the one on its disk if it is down. */
export function logOf(slot: ServerSlot): Log {
  return slot.server?.raft.log ?? diskOf(slot).log
}

/** A server's term: in its memory, or else on its disk as a fault has left it. */
export function currentTermOf(slot: ServerSlot): Term {
  return (slot.server?.raft ?? diskOf(slot)).currentTerm
}

/** The configuration that a server itself considers current. */
export function placedOf(slot: ServerSlot): PlacedConfiguration {
  const inMemory = slot.server?.raft.configurations.at(-1)
  if (inMemory !== undefined) return inMemory
  const { snapshot, log } = diskOf(slot)
  const inLog = lastConfigurationIn(log)
  if (inLog !== null) return inLog
  return snapshot === null
    ? { index: logIndex(0), configuration: firstConfiguration(slot.voters) }
    : { index: snapshot.lastIncludedIndex, configuration: snapshot.configuration }
}

/** Returns the same object for the same list, so that unchanged pictures compare as equal. */
const firstConfiguration = weakMemoize((voters: readonly ServerId[]) => configurationOf(voters))

/** The last configuration in a log on disk. */
const lastConfigurationIn = weakMemoize((log: Log): PlacedConfiguration | null => {
  for (let index = lastIndex(log); index > log.baseIndex; index = logIndex(index - 1)) {
    const entry = entryAt(log, index)
    if (entry?.type === 'configuration') return { index, configuration: entry.configuration }
  }
  return null
})
