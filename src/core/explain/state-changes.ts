import { commonPrefix } from '../lib/common-prefix'
import { lastIndex, termAt, logIndex, type Log, type RaftNode, type ServerId } from '../raft/index'
import type { Server } from '../server/server'
import type { AppliedRecord } from '../world/recorded-step'
import { diskOf } from '../world/disk-of'
import { placedOf } from '../world/queries'
import type { ServerSlot, World } from '../world/world'
import { describeConfiguration } from './member-words'
import { roleName } from './phrase'

/** One part of a server's state that an event changed, as text. */
export interface Change {
  readonly name: string
  readonly before: string
  readonly after: string
}

/** The server whose state an event may change, or null. */
export function serverOf({ record }: AppliedRecord): ServerId | null {
  return 'server' in record ? record.server : null
}

/**
 * What an event changed in its server, under the names of Figure 2. Empty if the event belongs to
 * no server, or if the world before it is unknown.
 */
export function stateChanges(step: AppliedRecord, before: World | null): readonly Change[] {
  const server = serverOf(step)
  const was = server === null ? undefined : before?.servers[server]
  const is = server === null ? undefined : step.applied.world.servers[server]
  if (was === undefined || is === undefined) return []
  return fieldsOf(is)
    .flatMap(([name, after, compare]): readonly Change[] => {
      const old = fieldsOf(was).find((field) => field[0] === name)
      if (old === undefined) return isNews(after) ? [{ name, before: '–', after }] : []
      if (compare === old[2] && after === old[1]) return []
      // A log that was rebuilt may have the same content.
      const change = changed(name, old[1], after, was, is)
      return change.before === change.after ? [] : [change]
    })
    .concat(goneOf(was, is))
}

/** If both texts are equal, a changed log is described by what happened to it. */
function changed(
  name: string,
  before: string,
  after: string,
  was: ServerSlot,
  is: ServerSlot,
): Change {
  if (name !== 'log' || was.server === null || is.server === null) return { name, before, after }
  const cut = cutFrom(was.server.raft.log, is.server.raft.log)
  return { name, before: cut === null ? before : `${before}, cut from ${cut}`, after }
}

type Field = readonly [name: string, text: string, compare: unknown]

const statusWords: Readonly<Record<ServerSlot['status'], string>> = {
  starting: 'starting',
  up: 'running',
  frozen: 'frozen',
  down: 'crashed',
  refused: 'not started',
}

function fieldsOf(slot: ServerSlot): readonly Field[] {
  const { status, server, failure } = slot
  const disk = diskOf(slot)
  // The disk of a server is known from its first start on.
  if (slot.incarnation === 0) return [field('status', statusWords[status])]
  return [
    field('status', statusWords[status]),
    ...(server === null ? ofPersistent(disk) : ofServer(server)),
    field('members', describeConfiguration(placedOf(slot).configuration)),
    field('on disk', disk.serial === 0 ? 'nothing' : `write ${disk.serial}`),
    ...(failure === null ? [] : [field('failure', failure)]),
  ]
}

/** A server that is down has these on its disk, unless its next start finds damage. */
function ofPersistent(
  state: Pick<RaftNode, 'currentTerm' | 'votedFor' | 'log' | 'snapshot'>,
): readonly Field[] {
  const { currentTerm, votedFor, log, snapshot } = state
  return [
    field('currentTerm', `${currentTerm}`),
    field('votedFor', votedFor ?? 'null'),
    ['log', logText(log), log.entries],
    field('snapshot', snapshot === null ? 'none' : `through ${snapshot.lastIncludedIndex}`),
  ]
}

function ofServer(server: Server): readonly Field[] {
  const { raft } = server
  return [
    field('role', roleName(raft.role.type)),
    ...ofPersistent(raft),
    field('commitIndex', `${raft.commitIndex}`),
    field('lastApplied', `${server.lastApplied}`),
    ...ofRole(raft),
    field('being written', server.writing === null ? 'nothing' : `write ${server.writing.serial}`),
    field('reads that wait', `${server.reads.length}`),
    field('clients that wait', `${server.waiting.length}`),
  ]
}

function ofRole({ role, id }: RaftNode): readonly Field[] {
  switch (role.type) {
    case 'follower':
      return [field('leader', role.leaderId ?? 'unknown'), timer(role.electionDeadline)]
    case 'preCandidate':
    case 'candidate': {
      const votes = Object.entries(role.votes).flatMap(([voter, isFor]) => (isFor ? [voter] : []))
      return [field('votes', votes.join(', ')), timer(role.electionDeadline)]
    }
    case 'leader':
      return [
        field('leader', id),
        ...Object.entries(role.progress).flatMap(([follower, progress]) => [
          field(`nextIndex[${follower}]`, `${progress.nextIndex}`),
          field(`matchIndex[${follower}]`, `${progress.matchIndex}`),
          field(`progress[${follower}]`, progress.state),
        ]),
        field('round', `${role.round}`),
      ]
  }
}

/** When a timer fires, on the server’s own clock. */
function timer(deadline: number): Field {
  return field(
    'timer ends',
    `at ${(deadline / 1000).toLocaleString('en', { maximumFractionDigits: 1 })} ms`,
  )
}

function field(name: string, text: string): Field {
  return [name, text, text]
}

function logText(log: Log): string {
  const last = lastIndex(log)
  const end = `ends at (${last}, term ${termAt(log, last) ?? 0})`
  return log.baseIndex === 0 ? end : `from ${log.baseIndex + 1}, ${end}`
}

/**
 * The first index at which a log lost an entry that it had; null if it only grew or was compacted.
 */
function cutFrom(before: Log, after: Log): number | null {
  if (before.baseIndex !== after.baseIndex) return null
  const kept = commonPrefix(before.entries, after.entries)
  return kept < before.entries.size ? logIndex(before.baseIndex + kept + 1) : null
}

/** Whether a new field is worth showing: empty values are not. */
function isNews(text: string): boolean {
  return text !== 'nothing' && text !== '0'
}

/** What the server lost: its memory after a crash, or the state of its former role. */
function goneOf(was: ServerSlot, is: ServerSlot): readonly Change[] {
  const kept = new Set(fieldsOf(is).map(([name]) => name))
  return fieldsOf(was).flatMap(([name, before]) =>
    kept.has(name) || !isNews(before) ? [] : [{ name, before, after: '–' }],
  )
}
