import { weakMemoize } from '../lib/memoize'
import { logIndex, obeysAll, type Position } from '../raft/index'
import { isDiskDamaged } from '../world/disk-of'
import { logOf } from '../world/queries'
import type { World } from '../world/world'
import { electLoser } from './elect-loser'
import { electorateOf, haveBegunAlike, type Electorate } from './electorate'
import { isPlayable, keptBy, losingOpenings, type Opening } from './openings'
import {
  compareTips,
  hasFallingTerms,
  holds,
  meetAgain,
  sharedBy,
  termEndsOf,
  tipOf,
  type Path,
} from './path'
import type { PlanStep } from './plan-step'
import { isInGap, presentOf, type Present } from './present'
import { prospectsOf } from './prospects'
import { safePrefix } from './safe-prefix'

export type Fate = 'safe' | 'canBeLost' | 'unknown'

export type WhyUnknown =
  | 'ruleOff'
  | 'membersChanging'
  /** A crashed server's disk has damaged bytes, or an earlier fault has left logs that Raft can't produce. */
  | 'damaged'
  /** The other servers have compacted this index, and a snapshot doesn't say which entry was there. */
  | 'compacted'
  | 'gaveUp'

export interface EntryFate {
  readonly index: number
  readonly term: number
  readonly fate: Fate
  readonly whyUnknown?: WhyUnknown
}

/**
 * The fate of each distinct entry of any log, by index and then by term.
 *
 * An entry is lost once a leader without it has committed an entry of its own term. That leader removes it from every
 * log that it reaches, and no later leader can have it. An entry is safe if every future leader has it. A future may
 * use today's leaders, candidates and messages, crash and restart any server, and put any number of entries into an
 * AppendEntries. It damages no disk.
 *
 * A server's term only grows, so any future can be sorted by terms. `prospectsOf` covers the terms that have begun,
 * and `safePrefix` all later ones. An entry that is not safe by their argument can be lost only if there is a plan.
 */
export const whatIsSafe: (world: World) => readonly EntryFate[] = weakMemoize((world: World) => {
  const { present, safe, losses, whyUnknown } = analysisOf(world)
  const kept = losses && sharedBy(losses.openings.map((each) => keptBy(each, losses.needed)))
  return entriesIn(world).map((entry): EntryFate => {
    const { index, term } = entry
    if (holds(safe, entry)) return { index, term, fate: 'safe' }
    if (kept === null || holds(kept, entry)) return { index, term, fate: 'unknown', whyUnknown }
    if (isInGap(present, entry)) return { index, term, fate: 'unknown', whyUnknown: 'compacted' }
    return { index, term, fate: 'canBeLost' }
  })
})

/** A future whose last step elects a leader without the entry. Null unless the entry can be lost. */
export function planLoss(world: World, entry: Position): readonly PlanStep[] | null {
  const { present, losses } = analysisOf(world)
  if (losses === null || isInGap(present, entry)) return null
  const { openings, needed } = losses
  const loses = (opening: Opening) => isPlayable(opening) && !holds(keptBy(opening, needed), entry)
  const [today = []] = openings
  let opening = openings.find(loses)
  if (opening === undefined) return null
  // The story is shorter if a voter keeps its log of today.
  for (const [place, unchanged] of today.entries()) {
    const simpler: Opening = opening.with(place, unchanged)
    if (loses(simpler)) opening = simpler
  }
  const first = opening.flatMap(({ steps }) => steps ?? []).sort((a, b) => a.term - b.term)
  return [...first, ...electLoser(opening, needed, world.options.noop, entry)]
}

interface Analysis {
  readonly present: Present
  readonly safe: Path
  /** Null if no loss was searched for. */
  readonly losses: (Electorate & { readonly openings: readonly Opening[] }) | null
  /** Why the entries that are neither safe nor lost are unknown. */
  readonly whyUnknown: WhyUnknown
}

const analysisOf = weakMemoize((world: World): Analysis => {
  const present = presentOf(world)
  const unknown = (whyUnknown: WhyUnknown, safe: Path = []) => ({
    present,
    safe,
    losses: null,
    whyUnknown,
  })
  if (isRuleOff(world)) return unknown('ruleOff')
  if (isDamaged(world, present)) return unknown('damaged')
  if (!haveBegunAlike(present)) return unknown('membersChanging')
  const electorate = electorateOf(world, present)
  if (electorate === null) return unknown('membersChanging', present.committed)
  const { voters, needed, mayStand } = electorate
  const prospects = prospectsOf(world, present, electorate)
  const pathsOf = (id: string) => prospects.filter(({ server }) => server === id).map((p) => p.path)
  const lowest = voters.map((id) => pathsOf(id).sort(compareTips)[0] ?? [])
  const safe = safePrefix(lowest, mayStand.flatMap(pathsOf), needed)
  // No leader can take an entry out of a snapshot, so there is no plan for it.
  if (!holds(safe, tipOf(present.compacted))) return unknown('damaged')
  const openings = losingOpenings(prospects, electorate, safe)
  return { present, safe, losses: { ...electorate, openings }, whyUnknown: 'gaveUp' }
})

/** A server keeps the old rules until it is told of the new ones. */
function isRuleOff({ rules, servers }: World): boolean {
  const own = Object.values(servers).map(({ server }) => server?.raft.rules ?? rules)
  return ![rules, ...own].every(obeysAll)
}

function isDamaged({ servers }: World, { versions }: Present): boolean {
  if (Object.values(servers).some(isDiskDamaged)) return true
  if (versions.some(({ path }) => hasFallingTerms(path))) return true
  return versions.some((one, place) =>
    versions.slice(place + 1).some((other) => meetAgain(one.path, other.path)),
  )
}

function entriesIn({ servers }: World): readonly Position[] {
  const stretches = Object.values(servers)
    .map(logOf)
    .flatMap((log) =>
      termEndsOf(log).map((end, place, ends) => ({
        end,
        after: ends[place - 1]?.index ?? log.baseIndex,
      })),
    )
    .sort((a, b) => a.end.term - b.end.term || a.after - b.after)
  const entries: Position[] = []
  for (const { end, after } of stretches) {
    const last = entries.at(-1)
    const listed = last?.term === end.term ? last.index : 0
    for (let index = Math.max(after, listed) + 1; index <= end.index; index++)
      entries.push({ index: logIndex(index), term: end.term })
  }
  return entries.sort((a, b) => a.index - b.index || a.term - b.term)
}
