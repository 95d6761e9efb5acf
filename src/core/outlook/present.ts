import type { Log, PlacedConfiguration, Position, ServerId, Term } from '../raft/index'
import type { Disk } from '../server/disk'
import { applyDiskFault } from '../server/disk-fault'
import { diskOf } from '../world/disk-of'
import { placedOf } from '../world/queries'
import type { ServerSlot, World } from '../world/world'
import { continued, holds, termEndsOf, through, tipOf, type Path } from './path'

/** The logs of a world as paths. */
export interface Present {
  /** The first version of each server is the one that the screen shows. */
  readonly versions: readonly Version[]
  /** The entries that any server has compacted. */
  readonly compacted: Path
  /** The entries that any server has known to be committed, as far as a log still holds them. */
  readonly committed: Path
  /** The parts of `compacted` whose terms no log tells any more. */
  readonly gaps: readonly Gap[]
}

/** A state that a server can continue from. While a write is in progress, a server has two. */
export interface Version {
  readonly server: ServerId
  /** `write` is the write that a crash has interrupted, which may have reached the disk. */
  readonly place: 'memory' | 'disk' | 'write'
  readonly term: Term
  readonly vote: ServerId | null
  readonly path: Path
  readonly configuration: PlacedConfiguration
}

/** The entries between two committed ones. A path gives them the term of the later one, in place of their own. */
interface Gap {
  readonly after: Position
  readonly before: Position
}

interface Stored extends Omit<Version, 'path'> {
  readonly log: Log
  /** Up to here, the server knows its log to be committed. */
  readonly commitIndex: number
}

/** A compacted log gets its first terms from the logs that still have them, so the least compacted come first. */
export function presentOf(world: World): Present {
  const stored = Object.values(world.servers).flatMap(storedBy)
  const paths = new Map<Stored, Path>()
  const gaps: Gap[] = []
  let compacted: Path = []
  for (const each of stored.toSorted((a, b) => a.log.baseIndex - b.log.baseIndex)) {
    const base = { index: each.log.baseIndex, term: each.log.baseTerm }
    const known = longest([compacted, ...[...paths].map((other) => knownBefore(base, ...other))])
    if (tipOf(known).index < base.index && tipOf(known).term !== base.term)
      gaps.push({ after: tipOf(known), before: base })
    compacted = continued(known, [base])
    paths.set(each, continued(compacted, termEndsOf(each.log)))
  }
  const versions = stored.map((each): Version => {
    const { server, place, term, vote, configuration } = each
    return { server, place, term, vote, configuration, path: paths.get(each) ?? [] }
  })
  const holder = versions.find(({ path }) => holds(path, world.committed))
  const committed = longest([compacted, through(holder?.path ?? [], world.committed.index)])
  return { versions, compacted, committed, gaps }
}

/** Whether a snapshot covers the entry's index, and nothing tells whether it was made with this entry or another. */
export function isInGap({ gaps }: Present, { index, term }: Position): boolean {
  return gaps.some(
    ({ after, before }) =>
      after.index < index && index < before.index && after.term <= term && term < before.term,
  )
}

/**
 * The part of a log that certainly comes before a committed entry: what its server knows to be committed, and all up
 * to an entry of the same term, because one leader has written both.
 */
function knownBefore(base: Position, { commitIndex }: Stored, path: Path): Path {
  const sameTerm = path.find((end) => end.term === base.term)?.index ?? 0
  return through(path, Math.min(base.index, Math.max(commitIndex, sameTerm)))
}

function longest(paths: readonly Path[]): Path {
  return paths.reduce((best, path) => (tipOf(path).index > tipOf(best).index ? path : best))
}

function storedBy(slot: ServerSlot): readonly Stored[] {
  const { id, server, writing, fault } = slot
  const onDisk = storedOn(slot, diskOf(slot), 'disk')
  if (server === null) {
    const landed = writing === null || fault === null ? writing : applyDiskFault(writing, fault)
    return landed === null ? [onDisk] : [onDisk, storedOn(slot, landed, 'write')]
  }
  const { currentTerm: term, votedFor: vote, log, commitIndex } = server.raft
  const configuration = placedOf(slot)
  const inMemory = { server: id, place: 'memory', term, vote, log, commitIndex } as const
  return [{ ...inMemory, configuration }, ...(writing === null ? [] : [onDisk])]
}

function storedOn(slot: ServerSlot, disk: Disk, place: Version['place']): Stored {
  const { currentTerm: term, votedFor: vote, log, snapshot } = disk
  const configuration = placedOf({ ...slot, server: null, fault: null, disk })
  const commitIndex = snapshot?.lastIncludedIndex ?? log.baseIndex
  return { server: slot.id, place, term, vote, log, commitIndex, configuration }
}
