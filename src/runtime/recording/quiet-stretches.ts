import { isInContact } from '../../core/explain/contact'
import { digest } from '../../core/lib/digest'
import { entries } from '../../core/lib/persistent-map'
import {
  currentConfiguration,
  hasQuorum,
  obeysAll,
  type Role,
  type ServerId,
} from '../../core/raft/index'
import { isServer } from '../../core/server/links'
import type { Server } from '../../core/server/server'
import type { Applied } from '../../core/world/applied'
import { applySkip } from '../../core/world/apply-server'
import { newWorld } from '../../core/world/new-world'
import type { SkipRecord, WorldRecord } from '../../core/world/record'
import type { AppliedRecord } from '../../core/world/recorded-step'
import { replay, type Recorded } from '../../core/world/replay'
import type { World } from '../../core/world/world'
import type { Progress } from './shared-run'

/** Collects the records of a run, and replaces each long stretch of heartbeats and futile elections by one `skip` record. */
export interface QuietFilter {
  add(step: AppliedRecord): void
  /** Ends the current stretch, so that the event added last is kept. */
  keepLast(): void
  readonly records: readonly WorldRecord[]
  /** How many of the last records are quiet, and could not be left out so far. */
  quietRecords(): number
  /** The number that an event has among these records. One that was left out gets that of the last event before its gap. */
  renumber(event: number): number
}

/** In a link, a `skip` record takes about as much room as this many events. */
const minSkipped = 50
/** A long stretch is shortened as it grows, so that it needs no memory. */
const maxWaiting = 1000
/** So many events are kept after a `skip`. With fewer, the story would tell the acts before and after it as one. */
const usualMargin = 16
/**
 * And so many while a server is down. Its latest messages may still reach it if it restarts,
 * so the events that sent them are needed.
 */
const marginWhileDown = 100

/** A moment at which no message is on its way and no disk writes, and the number of records until then. */
interface Lull {
  readonly world: World
  readonly length: number
}

function createQuietFilter(first: World): QuietFilter {
  const records: WorldRecord[] = []
  let last = first
  let stretchBegin = 0
  /** Those of the current stretch. */
  let lulls: Lull[] = []
  /** The servers that have begun an election since the last event that was not quiet. */
  const candidates = new Set<ServerId>()
  /** One record stands for the events after `from` up to `to`. */
  const skips: { readonly from: number; readonly to: number }[] = []

  function shorten(): void {
    const margin = Object.values(last.servers).some(({ server }) => server === null)
      ? marginWhileDown
      : usualMargin
    const [from] = lulls
    const to = lulls.findLast(({ world }) => world.count + margin <= last.count)
    if (from === undefined || to === undefined) return
    if (to.world.count - from.world.count < minSkipped) return
    const skip = skipBetween(from.world, to.world)
    const later = lulls.slice(lulls.indexOf(to))
    if (skip === null) return void (lulls = later)
    const saved = to.length - from.length - 1
    records.splice(from.length, saved + 1, skip)
    if (skips.at(-1)?.from === from.world.count) skips.pop()
    skips.push({ from: from.world.count, to: to.world.count })
    lulls = [from, ...later.map(({ world, length }) => ({ world, length: length - saved }))]
  }

  function keepLast(): void {
    shorten()
    lulls = []
    stretchBegin = records.length
  }

  return {
    add(step) {
      if (!isQuiet(last, step) && !isFutileElection(last, step)) {
        keepLast()
        candidates.clear()
      }
      // The story tells of a server's first try.
      const candidate = candidateIn(step)
      if (candidate !== null && !candidates.has(candidate)) {
        keepLast()
        candidates.add(candidate)
      }
      records.push(step.record)
      last = step.applied.world
      if (!isLull(last)) return
      lulls.push({ world: last, length: records.length })
      if (records.length - (lulls[0]?.length ?? 0) > maxWaiting) shorten()
    },
    keepLast,
    records,
    quietRecords: () => records.length - stretchBegin,
    renumber(wanted) {
      const event = skips.find(({ from, to }) => from < wanted && wanted < to)?.from ?? wanted
      const before = skips.filter(({ to }) => to <= event)
      return before.reduce((number, { from, to }) => number - (to - from - 1), event)
    },
  }
}

/** A shorter recording of the same run. What is added to `filter` is added to its records. */
export interface Shortened extends Recorded {
  readonly filter: QuietFilter
}

/** Leaves the quiet stretches of a recording out, in slices. The `kept` events stay. It ends early if `isInVain` says so. */
export function* withoutQuiet(
  run: Recorded,
  kept: readonly number[] = [],
  isInVain: (filter: QuietFilter) => boolean = () => false,
): Generator<Progress, Shortened> {
  const filter = createQuietFilter(newWorld(run.header))
  const pinned = new Set([...kept, ...run.stood])
  let done = 0
  for (const step of replay(run)) {
    const isPinned = pinned.has(step.event)
    if (isPinned) filter.keepLast()
    filter.add(step)
    if (isPinned) filter.keepLast()
    if (++done % sliceLength !== 0) continue
    if (isInVain(filter)) break
    yield done / run.records.length
  }
  filter.keepLast()
  const stood = run.stood.map(filter.renumber)
  return { header: run.header, records: filter.records, stood, filter }
}

const sliceLength = 250

/** Whether an event is a heartbeat, a request for pre-votes or a reply that changes nothing but timers. */
export function isQuiet(before: World, { record, applied }: AppliedRecord): boolean {
  const { world } = applied
  if (record.type === 'hash' || record.type === 'advance') return true
  if (involvesClient(applied)) return false
  if (record.type === 'discard') return record.reason !== 'byHand'
  if (record.type !== 'step') return false
  const isRoutine = record.inputs.every((input) =>
    input.type === 'timeout'
      ? input.timer !== 'election'
      : input.type === 'wake' || input.type === 'receive',
  )
  const [was, is] = [before.servers[record.server]?.server, world.servers[record.server]?.server]
  return isRoutine && was != null && is != null && summaryOf(was) === summaryOf(is)
}

/** Whether an event belongs to an election among servers that have no leader and can't reach a majority. */
function isFutileElection(before: World, { record, applied }: AppliedRecord): boolean {
  if (record.type !== 'step' || !obeysAll(before.rules) || involvesClient(applied)) return false
  const [was, is] = [before, applied.world].map(
    ({ servers }) => servers[record.server]?.server?.raft,
  )
  if (was === undefined || is === undefined || was.log !== is.log) return false
  const isInReach = (id: ServerId) => isInContact(before, record.server, id)
  return (
    record.inputs.every(({ type }) => type === 'wake' || type === 'receive' || type === 'stored') &&
    [was, is].every(({ role }) => role.type !== 'leader' && leaderKnownTo(role) === null) &&
    !hasQuorum(currentConfiguration(is), isInReach)
  )
}

function candidateIn({ record, applied }: AppliedRecord): ServerId | null {
  const campaigns = applied.decisions.some(
    ({ type }) => type === 'becameCandidate' || type === 'becamePreCandidate',
  )
  return campaigns && record.type === 'step' ? record.server : null
}

function involvesClient({ sent, taken }: Applied): boolean {
  return [...sent, ...taken].some(({ from, to }) => !isServer(from) || !isServer(to))
}

function leaderKnownTo(role: Role): ServerId | null {
  return role.type === 'follower' ? role.leaderId : null
}

function summaryOf({ raft, lastSerial, reads }: Server): string {
  const { role, commitIndex } = raft
  return `${role.type} ${leaderKnownTo(role)} ${commitIndex} ${lastSerial} ${reads.length}`
}

/** Messages that are held, and those that a crashed server misses while time runs, are not on their way. */
function isLull({ inFlight, servers, perMille }: World): boolean {
  for (const [, { to, isHeld, isStray }] of entries(inFlight)) {
    const isMissed = perMille > 0 && isServer(to) && servers[to]?.server === null
    if (!isHeld && !isStray && !isMissed) return false
  }
  return Object.values(servers).every(({ server }) => server?.writing == null)
}

/** Null if more has changed between the two worlds than such a record can say. */
function skipBetween(from: World, to: World): SkipRecord | null {
  const servers = Object.values(to.servers).flatMap(({ id, server, disk }) => {
    if (server === null) return []
    const { role, random } = server.raft
    const { serial, currentTerm, votedFor } = disk
    const hasWritten = serial !== from.servers[id]?.disk.serial
    const written = hasWritten && { hardState: { serial, currentTerm, votedFor } }
    return { id, n: server.n, role, random, ...written }
  })
  const skip = {
    type: 'skip',
    at: to.at,
    servers,
    placed: to.placed,
    hash: digest(to.servers),
  } as const
  return applySkip(from, skip).divergence === null ? skip : null
}
