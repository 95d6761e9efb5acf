import { drawInteger, drawsBetween, skipDraws } from '../../core/lib/random'
import {
  micros,
  term,
  type ServerId,
  type Micros,
  type RaftNode,
  type Role,
} from '../../core/raft/index'
import { ownTime } from '../../core/server/own-clock'
import type { Disk } from '../../core/server/disk'
import type { HardState, SkippedServer, SkipRecord } from '../../core/world/record'
import type { World } from '../../core/world/world'
import type { Coder } from './codec-bytes'

type LeaderRole = Extract<Role, { readonly type: 'leader' }>
type OtherRole = Exclude<Role, LeaderRole>

/** Codes the end of a stretch that is left out by how far each server's counters and timers have moved. */
export function codeSkip(
  coder: Coder,
  world: World,
  at: Micros,
  skip: SkipRecord | null,
  hasVotes: boolean,
): SkipRecord {
  let steps = 0
  const servers = Object.values(world.servers).flatMap(({ id, server, clock, disk }) => {
    if (server === null) return []
    const { raft } = server
    const given = skip?.servers.find((each) => each.id === id) ?? null
    const now = ownTime(clock, at)
    steps = coder.near(given && given.n - server.n, steps)
    const n = server.n + steps
    // A follower draws a timeout at each heartbeat.
    const draws = coder.near(
      given && drawsBetween(raft.random, given.random),
      raft.role.type === 'leader' ? 0 : steps,
    )
    const random = skipDraws(raft.random, draws)
    if (raft.role.type === 'leader') {
      const givenRole = given?.role.type === 'leader' ? given.role : null
      return { id, n, random, role: codeLeader(coder, raft, raft.role, now, givenRole) }
    }
    const givenRole = given?.role.type === 'leader' ? null : (given?.role ?? null)
    const hardState = hasVotes ? codeHardState(coder, world, disk, given) : null
    const before = hardState === null ? raft.role : roleAfterVote(id, hardState, raft.role)
    const role = codeOther(coder, { ...raft, random }, before, now, givenRole)
    return { id, n, random, role, ...(hardState && { hardState }) }
  })
  const placed = coder.near(skip?.placed ?? null, world.placed)
  return { type: 'skip', at, servers, placed, hash: coder.count(skip?.hash ?? null) }
}

/** Null if the server has written nothing. */
function codeHardState(
  coder: Coder,
  { servers }: World,
  disk: Disk,
  given: SkippedServer | null,
): HardState | null {
  const after = given && (given.hardState ?? disk)
  const writes = coder.count(after && after.serial - disk.serial)
  if (writes === 0) return null
  const currentTerm = term(coder.near(after?.currentTerm ?? null, disk.currentTerm + writes))
  const candidates = [null, ...Object.values(servers).map(({ id }) => id)]
  const votedFor = coder.oneOf(after?.votedFor ?? null, candidates)
  return { serial: disk.serial + writes, currentTerm, votedFor }
}

function roleAfterVote(
  id: ServerId,
  { votedFor }: HardState,
  { electionDeadline, electionTimeout }: OtherRole,
): OtherRole {
  const timer = { electionDeadline, electionTimeout }
  return votedFor === id
    ? { type: 'candidate', votes: { [id]: true }, ...timer }
    : { type: 'follower', leaderId: null, heardAt: null, ...timer }
}

/** `random` is the state after the stretch, whose last draw was the timeout. */
function codeOther(
  coder: Coder,
  { options, random }: RaftNode,
  before: OtherRole,
  now: Micros,
  given: OtherRole | null,
): OtherRole {
  const { electionTimeoutMin, electionTimeoutMax } = options
  const electionTimeout = micros(
    drawInteger(skipDraws(random, -1), electionTimeoutMin, electionTimeoutMax).integer,
  )
  const startedAt = micros(coder.near(given && given.electionDeadline - given.electionTimeout, now))
  const timer = { electionTimeout, electionDeadline: micros(startedAt + electionTimeout) }
  const contact = before.type === 'follower' ? { heardAt: startedAt } : {}
  return coder.changes(given, { ...before, ...timer, ...contact })
}

function codeLeader(
  coder: Coder,
  { options }: RaftNode,
  before: LeaderRole,
  now: Micros,
  given: LeaderRole | null,
): LeaderRole {
  const round = coder.near(given?.round ?? null, before.round)
  const heartbeatDeadline = micros(coder.near(given?.heartbeatDeadline ?? null, now))
  const quorumCheckDeadline = micros(
    coder.near(given?.quorumCheckDeadline ?? null, heartbeatDeadline),
  )
  const leaseStart = micros(heartbeatDeadline - options.heartbeatInterval)
  const followers = Object.entries(before.progress).map(([id, known]) => {
    const expected = known.ackedRound === before.round ? { ...known, ackedRound: round } : known
    const found = Object.entries(given?.progress ?? {}).find(([name]) => name === id)?.[1]
    return [id, coder.changes(found ?? null, expected)] as const
  })
  const progress = Object.fromEntries(followers)
  const moved = { round, heartbeatDeadline, quorumCheckDeadline, leaseStart, progress }
  return coder.changes(given, { ...before, ...moved })
}
