import type { Electorate } from './electorate'
import { compareTips, sharedBy, tipOf, type Path } from './path'
import type { Prospect } from './prospects'
import { safePrefix } from './safe-prefix'

/** One prospect for each voter: the logs with which new elections begin. */
export type Opening = readonly Prospect[]

/** The search is bounded by work and not by time, so that a world always gets the same answer. */
const maxOpenings = 1000

/**
 * Openings that together lose as many entries as the search can find. It ends as soon as only `safe` is left. Today's
 * logs come first, and nearly always suffice. Then each voter gets its least up-to-date log, except for one, two or
 * more that may stand for election.
 */
export function losingOpenings(
  prospects: readonly Prospect[],
  { voters, needed }: Electorate,
  safe: Path,
): readonly Opening[] {
  const choices = voters.map((id) =>
    prospects.filter(({ server, steps }) => server === id && steps !== null),
  )
  const today = choices.flatMap((each) => each.slice(0, 1))
  const found = [today]
  let kept = keptBy(today, needed)
  let tried = 0
  for (const opening of openingsOf(choices)) {
    if (tipOf(kept).index <= tipOf(safe).index || ++tried > maxOpenings) break
    if (!isPlayable(opening)) continue
    const less = sharedBy([kept, keptBy(opening, needed)])
    if (tipOf(less).index < tipOf(kept).index) found.push([...opening])
    kept = less
  }
  return found
}

/** The entries that no future after an opening can lose. */
export function keptBy(opening: Opening, needed: number): Path {
  const paths = opening.map(({ path }) => path)
  return safePrefix(paths, paths, needed)
}

/** A leader takes no step before its write is complete, so it can't both send more entries and lose that write. */
export function isPlayable(opening: Opening): boolean {
  const steps = opening.flatMap((prospect) => prospect.steps ?? [])
  const crashed = steps.filter(({ type }) => type === 'loseWrite').map(({ server }) => server)
  return !steps.some((step) => step.type === 'replicate' && crashed.includes(step.leader))
}

function* openingsOf(choices: readonly (readonly Prospect[])[]): Generator<Opening> {
  const lowestFirst = choices.map((each) => each.toSorted((a, b) => compareTips(a.path, b.path)))
  for (let raised = 0; raised <= choices.length; raised++) yield* withRaised(lowestFirst, raised)
}

/** All openings in which exactly this many voters don't take their first choice. */
function* withRaised(
  [own, ...others]: readonly (readonly Prospect[])[],
  raised: number,
): Generator<Opening> {
  if (raised < 0 || raised > others.length + (own === undefined ? 0 : 1)) return
  if (own === undefined) return yield []
  for (const [place, prospect] of own.entries())
    for (const rest of withRaised(others, place === 0 ? raised : raised - 1))
      yield [prospect, ...rest]
}
