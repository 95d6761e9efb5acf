import { commonPrefix } from '../lib/common-prefix'
import {
  lastIndex,
  termAt,
  logIndex,
  type Log,
  type Micros,
  type RaftNode,
  type ServerId,
} from '../raft/index'
import { ownTime } from '../server/own-clock'
import type { Server } from '../server/server'
import type { AppliedRecord } from '../world/recorded-step'
import { diskOf } from '../world/disk-of'
import { placedOf } from '../world/queries'
import type { ServerSlot, World } from '../world/world'
import { ms } from './figure-2/rule-box'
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
  const { at } = step.applied.world
  const [old, now] = [new Map(fieldsOf(was, at)), new Map(fieldsOf(is, at))]
  // The text of a log tells only where it begins and ends, so a cut is named.
  const cut = was.server && is.server && cutFrom(was.server.raft.log, is.server.raft.log)
  if (cut !== null) old.set('log', `${old.get('log')}, cut from ${cut}`)
  return [...new Set([...now.keys(), ...old.keys()])].flatMap((name) => {
    const [from, to] = [old.get(name), now.get(name)]
    // A field comes and goes with the server's role, and with its memory in a crash.
    const isShown = from === undefined || to === undefined ? isNews(from ?? to) : from !== to
    return isShown ? [{ name, before: from ?? '–', after: to ?? '–' }] : []
  })
}

type Field = readonly [name: string, text: string]

const statusWords: Readonly<Record<ServerSlot['status'], string>> = {
  starting: 'starting',
  up: 'running',
  frozen: 'frozen',
  down: 'crashed',
  refused: 'not started',
}

function fieldsOf(slot: ServerSlot, at: Micros): readonly Field[] {
  const { status, server, failure } = slot
  const disk = diskOf(slot)
  // The disk of a server is known from its first start on.
  if (slot.incarnation === 0) return [['status', statusWords[status]]]
  return [
    ['status', statusWords[status]],
    ...(server === null ? ofPersistent(disk) : ofServer(server, ownTime(slot.clock, at))),
    ['members', describeConfiguration(placedOf(slot).configuration)],
    ['on disk', disk.serial === 0 ? 'nothing' : `write ${disk.serial}`],
    ...(failure === null ? [] : [['failure', failure] as const]),
  ]
}

/** A server that is down has these on its disk, unless its next start finds damage. */
function ofPersistent(
  state: Pick<RaftNode, 'currentTerm' | 'votedFor' | 'log' | 'snapshot'>,
): readonly Field[] {
  const { currentTerm, votedFor, log, snapshot } = state
  return [
    ['currentTerm', `${currentTerm}`],
    ['votedFor', votedFor ?? 'null'],
    ['log', logText(log)],
    ['snapshot', snapshot === null ? 'none' : `through ${snapshot.lastIncludedIndex}`],
  ]
}

function ofServer(server: Server, now: Micros): readonly Field[] {
  const { raft } = server
  return [
    ['role', roleName(raft.role.type)],
    ...ofPersistent(raft),
    ['commitIndex', `${raft.commitIndex}`],
    ['lastApplied', `${server.lastApplied}`],
    ...ofRole(raft, now),
    ['being written', server.writing === null ? 'nothing' : `write ${server.writing.serial}`],
    ['reads that wait', `${server.reads.length}`],
    ['clients that wait', `${server.waiting.length}`],
  ]
}

function ofRole({ role, id }: RaftNode, now: Micros): readonly Field[] {
  switch (role.type) {
    case 'follower':
      return [['leader', role.leaderId ?? 'unknown'], timer(role.electionDeadline - now)]
    case 'preCandidate':
    case 'candidate': {
      const votes = Object.entries(role.votes).flatMap(([voter, isFor]) => (isFor ? [voter] : []))
      return [['votes', votes.join(', ')], timer(role.electionDeadline - now)]
    }
    case 'leader':
      return [
        ['leader', id],
        ...Object.entries(role.progress).flatMap(([follower, progress]): readonly Field[] => [
          [`nextIndex[${follower}]`, `${progress.nextIndex}`],
          [`matchIndex[${follower}]`, `${progress.matchIndex}`],
          [`progress[${follower}]`, progress.state],
        ]),
        ['round', `${role.round}`],
      ]
  }
}

/** A deadline is on the server’s own clock, which is not the run’s. So this tells the time that is left. */
function timer(left: number): Field {
  return ['timer ends', `in ${ms(Math.max(0, left))}`]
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

/** Whether a field that came or went is worth showing: empty values are not. */
function isNews(text: string | undefined): boolean {
  return text !== 'nothing' && text !== '0'
}
