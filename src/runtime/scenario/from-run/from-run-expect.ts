import type { ServerFieldName } from '../../../core/world/predicate/state-fields'
import type { ServerSlot, World } from '../../../core/world/world'
import { fieldText, leadersText } from '../run/observe'

/**
 * The state of a world as `expect` lines see it: for `S1.term=2`, the part before the `=` is the
 * key.
 */
export type Look = ReadonlyMap<string, string>

/** The longest list of terms on a line. */
const longest = 1200

/**
 * The leaders first; then for each server its role, term, vote, log and commit index, as in
 * `expect` lines.
 */
export function looksOf(world: World): readonly Look[] {
  const servers = Object.values(world.servers).map((slot) => ofServer(world, slot))
  return [new Map([['leader', leadersText(world)]]), ...servers]
}

/** The `expect` words of one world that don't hold in another, such as `S1.term=2`. */
export function differences(wanted: World, world: World): readonly string[] {
  const wordsOf = (of: World) => looksOf(of).flatMap(expectWords)
  const words = new Set(wordsOf(world))
  return wordsOf(wanted).filter((word) => !words.has(word))
}

export function expectWords(look: Look): readonly string[] {
  return [...look].map(([key, value]) => `${key}=${value}`)
}

function ofServer(world: World, slot: ServerSlot): Look {
  const text = (field: ServerFieldName) => fieldText(world, slot, field)
  const [log, si] = [text('logTerms'), text('snapshot')]
  const values = {
    role: text('role'),
    term: text('term'),
    vote: text('vote'),
    ...((log?.length ?? 0) > longest ? { last: text('last') } : { log }),
    si: si === '0' ? undefined : si,
    commit: text('commit'),
  }
  return new Map(
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined ? [] : [[`${slot.id}.${name}`, value] as const],
    ),
  )
}
