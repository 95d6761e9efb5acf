import type { Client, ClientResult } from '../../../core/client/client'
import { versionOf, type Debugger } from '../../../playground/debug/debugger'
import { between, countThrough } from '../../../playground/story/timeline/event-list'
import { eventAt } from '../../../playground/story/timeline/milestones'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import type { Operation } from '../../../core/kv/operation'
import { slice, type List } from '../../../core/lib/persistent-list'
import type { LogIndex, ReadMode, ServerId } from '../../../core/raft/index'
import { commandId } from '../../../core/server/sent-command'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { bisectAsync } from '../../parts/bisect-async'
import { commandsIn, committedIndexOf, isInSomeLog } from '../../picture/commands/command-entries'

/** A command of one of the run's clients, and what had happened to it at some moment. */
export interface SentCommand {
  /** Its client and serial number. */
  readonly id: string
  readonly client: string
  readonly serial: number
  readonly operation: Operation
  /** Null for a write. */
  readonly readMode: ReadMode | null
  readonly submittedAt: number
  /** The only server to ask; null for any. */
  readonly pinned: ServerId | null
  /** Null if it had to wait for a session, or if its beginning is not in the run. */
  readonly firstAsked: ServerId | null
  /** Null while the client waits. */
  readonly end: CommandEnd | null
  /** An entry of it that was overwritten, if possible by the server that was asked first. */
  readonly replaced: EntryPlace | null
}

export interface CommandEnd {
  readonly result: ClientResult
  /** The server whose answer ended it; null if the client's time ran out. */
  readonly server: ServerId | null
  readonly at: number
  readonly event: number
  /** Its first committed entry at that time. */
  readonly index: LogIndex | null
}

export interface EntryPlace {
  readonly server: ServerId
  readonly index: LogIndex
}

/** Where a command's entry was replaced, if no log has another and its client will ask no other server. Else null. */
export function finalReplacement(command: SentCommand, world: World): EntryPlace | null {
  const { id, pinned, end, replaced } = command
  const isFinal =
    end === null ? pinned !== null : end.result.type === 'unknown' && end.index === null
  return replaced !== null && isFinal && !isInSomeLog(world, id) ? replaced : null
}

type RunSource = Pick<Debugger, 'state' | 'events' | 'worldAt'>
type Found = Omit<SentCommand, 'firstAsked' | 'replaced'>

/** One branch of a run, with what was read of it before. The events of one version never change. */
interface Source {
  readonly run: RunSource
  readonly branch: string
  readonly version: string
  readonly cache: Map<string, Promise<unknown>>
}

const maxCached = 500
/** Two for each server of the largest cluster. */
const maxTruncations = 18

/**
 * Returns a function that reads the last `most` commands up to a world of a branch, newest first. It adds older
 * commands: those among the last `most` that ended, and the first and the last `most` that wait for each client.
 * The timeline says at which events commands began and ended, and the worlds around them say the rest.
 */
export function commandReader(run: RunSource) {
  const cache: Source['cache'] = new Map()
  return async (branch: string, world: World, most: number): Promise<readonly SentCommand[]> => {
    const found = run.state().branches.find(({ id }) => id === branch)
    if (found === undefined) return []
    if (cache.size > maxCached) cache.clear()
    return readCommands(
      { run, branch, version: versionOf(found), cache },
      found.timeline,
      world,
      most,
    )
  }
}

async function readCommands(source: Source, timeline: Timeline, world: World, most: number) {
  const lastEvents = (events: List<number>) => {
    const end = countThrough(events, world.count)
    return slice(events, Math.max(0, end - most), end)
  }
  const starts = await readEach(source, 'start', startsAt, lastEvents(timeline.asked))
  const ended = await readEach(source, 'end', endsAt, lastEvents(timeline.answered))
  const waiting = Object.values(world.clients).flatMap((client) =>
    waitingOf(client, world).filter((_, i, all) => i < most || i >= all.length - most),
  )
  const found = new Map([...ended, ...waiting].map((command) => [command.id, command]))
  for (const start of starts.slice(-most)) {
    if (found.has(start.id)) continue
    const search = () => findEnd(source, start, world.count)
    const command = await cached(source, `end of ${start.id}`, search)
    if (command !== undefined) found.set(command.id, command)
  }
  const commands = [...found.values()]
    .toSorted((a, b) => b.submittedAt - a.submittedAt || b.serial - a.serial)
    .filter((each, i) => i < most || each.end === null || ended.includes(each, -most))
  const oldest = commands.slice(most).at(-1)
  // Many events share one time while it is paused, so the search starts a microsecond earlier.
  const from = oldest ? eventAt(timeline, oldest.submittedAt - 1) : starts[0]?.event
  const truncations = between(timeline.marks, from ?? world.count, world.count)
    .filter(({ type }) => type === 'truncation')
    .map(({ event }) => event)
  const removed = await readEach(source, 'removed', removedAt, truncations.slice(0, maxTruncations))
  return commands.map((command): SentCommand => {
    const firstAsked = starts.find(({ id }) => id === command.id)?.server ?? null
    const places = removed.filter(({ id }) => id === command.id).map(({ place }) => place)
    const asked = command.pinned ?? firstAsked
    const replaced = places.find(({ server }) => server === asked) ?? places[0] ?? null
    return { ...command, firstAsked, replaced }
  })
}

function cached<T>({ version, cache }: Source, name: string, read: () => Promise<T>): Promise<T> {
  const key = `${version} ${name}`
  if (!cache.has(key)) cache.set(key, read())
  return cache.get(key) as Promise<T>
}

/** Leaves out the events that are no longer stored. */
async function readEach<T>(
  source: Source,
  kind: string,
  read: (source: Source, event: number) => Promise<readonly T[]>,
  events: readonly number[],
): Promise<readonly T[]> {
  const found = events.map((event) =>
    cached(source, `${kind} ${event}`, () => read(source, event).catch(() => [])),
  )
  return (await Promise.all(found)).flat()
}

function waitingOf({ id: client, pending }: Client, { options }: World): readonly Found[] {
  return pending.map(({ serial, operation, submittedAt, pinned, request }) => {
    const id = commandId(client, serial)
    const readMode = request.type === 'read' ? (request.mode ?? options.reads) : null
    return { id, client, serial, operation, readMode, submittedAt, pinned, end: null }
  })
}

interface Start {
  readonly id: string
  readonly client: string
  readonly serial: number
  readonly event: number
  readonly server: ServerId | null
}

async function startsAt({ run, branch }: Source, event: number): Promise<readonly Start[]> {
  const [before, after] = [await run.worldAt(event - 1, branch), await run.worldAt(event, branch)]
  return Object.values(after.clients).flatMap(({ id: client, pending }) =>
    pending
      .filter(({ serial }) => serial >= (before.clients[client]?.nextSerial ?? 0))
      .map(({ serial, lastAsked: server }) => {
        return { id: commandId(client, serial), client, serial, event, server }
      }),
  )
}

async function endsAt({ run, branch }: Source, event: number): Promise<readonly Found[]> {
  const [step] = await run.events(event, event, branch)
  if (step?.record.type !== 'clientStep') return []
  const { settled, world } = step.applied
  const client = (await run.worldAt(event - 1, branch)).clients[step.record.client]
  return (client === undefined ? [] : waitingOf(client, world)).flatMap((command) => {
    const { result, answer } = settled.find(({ serial }) => serial === command.serial) ?? {}
    if (result === undefined) return []
    const server = answer?.server ?? null
    const index = committedIndexOf(world, command.id)
    return { ...command, end: { result, server, at: world.at, event, index } }
  })
}

/** The timeline lacks the events that a page skipped while it was behind, so this bisects the worlds. */
async function findEnd(source: Source, start: Start, last: number): Promise<Found | undefined> {
  try {
    const ended = await bisectAsync(start.event + 1, last, async (event) => {
      const client = (await source.run.worldAt(event, source.branch)).clients[start.client]
      return !client?.pending.some(({ serial }) => serial === start.serial)
    })
    return (await endsAt(source, ended)).find(({ id }) => id === start.id)
  } catch {
    // Its events are no longer stored.
    return undefined
  }
}

/** The commands whose entries a server overwrote at this event. */
async function removedAt({ run, branch }: Source, event: number) {
  const [step] = await run.events(event, event, branch)
  if (step?.record.type !== 'step') return []
  const { server } = step.record
  const before = (await run.worldAt(event - 1, branch)).servers[server]
  const after = step.applied.world.servers[server]
  if (before === undefined || after === undefined) return []
  const truncation = step.applied.decisions.find((decision) => decision.type === 'truncated')
  return [...commandsIn(logOf(before))]
    .filter(([, index]) => index >= (truncation?.fromIndex ?? Infinity))
    .map(([id, index]) => ({ id, place: { server, index } }))
}
