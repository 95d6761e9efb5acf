import { countThrough } from '../../../playground/debug/timeline/event-list'
import type { TimelineMark } from '../../../playground/debug/timeline/mark'
import type { Timeline } from '../../../playground/debug/timeline/timeline-data'
import { slice, type List } from '../../../core/lib/persistent-list'

/** A row of the list of events. Rows come from a branch's timeline, so they don't depend on the shown moment. */
export type RunRow = MarkRow | ElectionRow | FoldRow

interface MarkRow {
  readonly type: 'mark'
  readonly event: number
  readonly mark: TimelineMark
}

/** All candidacies from event `from` on, until a server won or a fault came between. */
export interface ElectionRow {
  readonly type: 'election'
  readonly from: number
  readonly event: number
  readonly candidates: readonly string[]
  readonly winner: { readonly server: string; readonly term: number } | null
}

/** The older commands and commits of a long stretch that begins at event `from`. */
interface FoldRow {
  readonly type: 'fold'
  readonly from: number
  readonly event: number
  readonly commands: number
  readonly commits: number
}

export type RowSource = Pick<Timeline, 'marks' | 'commits' | 'asked' | 'violations'>

/** The part of a run that is listed. */
export interface RowWindow {
  /** The last event of the run, and the one that is shown. */
  readonly last: number
  readonly cursor: number
  /** The most rows after the cursor, and the most before it. */
  readonly later: number
  readonly older: number
  /** For each fold by its `from`, how many more rows the user asked for. */
  readonly unfolded: ReadonlyMap<number, number>
}

export interface RunRows {
  /** Newest first. */
  readonly rows: readonly RunRow[]
  readonly hasLater: boolean
  readonly hasOlder: boolean
}

/** A stretch with more commands and commits than this is folded, so that a load doesn't bury faults and elections. */
const longestStretch = 24
/** How many rows of a folded stretch stay. */
const keptOfStretch = 8

/**
 * The rows around the cursor: commands, commits, faults, elections, replaced entries and violations. The cost
 * doesn't depend on the number of commands.
 */
export function runRows(source: RowSource, window: RowWindow): RunRows {
  const { last, cursor, later, older, unfolded } = window
  const turns = [...turnsOf(source.marks), ...source.violations.map(markRow)]
    .filter(({ event }) => event <= last)
    .sort((a, b) => a.event - b.event)
  const newest = Math.min(turns.length - 1, turns.findLastIndex(isReached) + later)
  const rows: RunRow[] = []
  let reached = 0
  for (let i = newest; i >= -1 && reached <= older; i--) {
    const turn = turns[i]
    const from = turn?.event ?? 0
    const until = (turns[i + 1]?.event ?? last + 1) - 1
    const added = [...stretchRows(source, from, until, unfolded.get(from)), ...(turn ? [turn] : [])]
    rows.push(...added)
    reached += added.filter(isReached).length
  }
  const current = rows.length - reached
  return {
    rows: rows.slice(Math.max(0, current - later), current + older),
    hasLater: current > later || newest < turns.length - 1,
    hasOlder: reached > older,
  }

  function isReached({ event }: RunRow): boolean {
    return event <= cursor
  }
}

const turnsCache = new WeakMap<List<TimelineMark>, readonly RunRow[]>()

/** The rows of the marks, with one for each election. */
function turnsOf(marks: List<TimelineMark>): readonly RunRow[] {
  const cached = turnsCache.get(marks)
  if (cached !== undefined) return cached
  const rows: RunRow[] = []
  let election: ElectionRow | null = null
  for (const mark of slice(marks, 0, marks.size)) {
    const isRole = mark.type === 'role' && mark.role !== 'down' && mark.was !== 'down'
    if (isRole && mark.role !== 'follower') election = withCandidacy(election, mark)
    // A candidate that gives up belongs to its election.
    else if (!isRole || mark.was === 'leader') rows.push(markRow(mark))
    if (election === null || (isRole && election.winner === null)) continue
    rows.push(election)
    election = null
  }
  if (election !== null) rows.push(election)
  turnsCache.set(marks, rows)
  return rows
}

function withCandidacy(
  before: ElectionRow | null,
  { event, server, role, term }: Extract<TimelineMark, { readonly type: 'role' }>,
): ElectionRow {
  return {
    type: 'election',
    from: before?.from ?? event,
    event,
    candidates: [...new Set([...(before?.candidates ?? []), server])],
    winner: role === 'leader' ? { server, term } : null,
  }
}

function markRow(mark: TimelineMark): MarkRow {
  return { type: 'mark', event: mark.event, mark }
}

/** The commands and commits from one event to another, both included, newest first. */
function stretchRows(source: RowSource, from: number, until: number, more = 0): readonly RunRow[] {
  const countOf = (list: List<number>, to: number) =>
    countThrough(list, to) - countThrough(list, from - 1)
  const all = countOf(source.asked, until) + countOf(source.commits, until)
  const most = all > longestStretch + more ? keptOfStretch + more : all
  const newestOf = (list: List<number>, type: 'asked' | 'commit') => {
    const end = countThrough(list, until)
    const start = end - Math.min(most, countOf(list, until))
    return slice(list, start, end).map((event) => markRow({ type, event }))
  }
  const rows = [...newestOf(source.commits, 'commit'), ...newestOf(source.asked, 'asked')]
    .sort((a, b) => b.event - a.event)
    .slice(0, most)
  if (most === all) return rows
  const event = (rows.at(-1)?.event ?? until) - 1
  const [commands, commits] = [countOf(source.asked, event), countOf(source.commits, event)]
  return [...rows, { type: 'fold', from, event, commands, commits }]
}
