import { digest } from '../../../core/lib/digest'
import { defaultLinks } from '../../../core/server/links'
import type { World } from '../../../core/world/world'
import type { Fact } from '../../story/facts/fact'
import { changeOf, isIntervention } from '../../story/facts/faults'
import { between } from '../../story/timeline/event-list'
import type { Branch, Debugger } from '../debugger'

/** The run in which causes are proved. `onSlice` is called now and then, and may throw to end the search. */
export interface Trial {
  readonly cluster: Pick<Debugger, 'events' | 'worldAt'>
  readonly branch: Pick<Branch, 'id' | 'timeline'>
  /** No earlier event is left out. */
  readonly start: number
  readonly onSlice: (() => void) | undefined
}

/** What one replay leaves out: a fault or an act, or a row of them, such as three crashes. A chain names `event`. */
export interface Suspect {
  readonly event: number
  readonly omitted: readonly number[]
  readonly row: RowKind | null
}

type RowKind = 'crashes' | 'restarts' | 'cuts'

/** A search tries this many of the latest faults. A row counts as one. */
const maxFaults = 12
/** A fault that is over, a repair and an act stay suspects for this many election timeouts. */
const recentTimeouts = 2

/** The interventions before an event, the latest first. */
function interventionsBefore({ branch, start }: Trial, event: number): readonly Fact[] {
  const all = between(branch.timeline.plot, start, event - 1).flatMap(
    ({ plot }) => plot.facts.find(isIntervention) ?? [],
  )
  // Without a handover, all that follows has another leader. So it is a suspect only where the story names it.
  const others = all.filter(({ type }) => type !== 'handOver')
  return rowsOf(others.toReversed()).slice(0, maxFaults).flat()
}

/**
 * The interventions before an event that came or were in force shortly before `since`, or later. A replay without an
 * older one would differ in so much that it may lack any effect by chance.
 */
export async function recentInterventions(
  trial: Trial,
  event: number,
  since = event,
): Promise<readonly Fact[]> {
  const worldAt = (at: number) => trial.cluster.worldAt(at, trial.branch.id)
  const now = await worldAt(since)
  const recent: Fact[] = []
  let inForce = faultsIn(now)
  for (const fact of interventionsBefore(trial, event)) {
    const world = await worldAt(fact.event - 1)
    const before = faultsIn(world)
    const isRecent = now.at - world.at <= recentTimeouts * now.options.electionTimeoutMax
    const older = inForce.filter((fault) => before.includes(fault))
    if (isRecent || older.length < inForce.length) recent.push(fact)
    inForce = isRecent ? before : older
  }
  return recent
}

/** The order of the replays: each fact alone, and after the last of a row the whole row. The `likely` one goes first, with its row. */
export function suspectsAmong(facts: readonly Fact[], likely?: number): readonly Suspect[] {
  const isLikely = ({ event }: Fact) => event === likely
  return withFirst(rowsOf(facts), (row) => row.some(isLikely)).flatMap(
    (row): readonly Suspect[] => {
      const events = withFirst(row, isLikely).map(({ event }) => event)
      const singles = events.map((event) => ({ event, omitted: [event], row: null }))
      if (row.length < 2) return singles
      const event = row.find(isLikely)?.event ?? Math.min(...events)
      return [...singles, { event, omitted: events, row: rowKindOf(row[0]) }]
    },
  )
}

/** A fault explains more than its end does, although the effect needs both. */
export function repairsLast(facts: readonly Fact[]): readonly Fact[] {
  return withFirst(facts, (fact) => !isRepair(fact))
}

function withFirst<T>(items: readonly T[], isFirst: (item: T) => boolean): readonly T[] {
  return [...items.filter(isFirst), ...items.filter((item) => !isFirst(item))]
}

function rowsOf(facts: readonly Fact[]): readonly (readonly Fact[])[] {
  const rows: Fact[][] = []
  for (const fact of facts) {
    const [last, kind] = [rows.at(-1), rowKindOf(fact)]
    if (last !== undefined && kind !== null && kind === rowKindOf(last[0])) last.push(fact)
    else rows.push([fact])
  }
  return rows
}

function rowKindOf(fact: Fact | undefined): RowKind | null {
  if (fact?.type === 'crash') return 'crashes'
  if (fact?.type === 'restart') return 'restarts'
  return fact?.type === 'links' && changeOf(fact.before, fact.after) === 'cut' ? 'cuts' : null
}

export function changesPace(fact: Fact): boolean {
  if (fact.type === 'links') return changeOf(fact.before, fact.after) === 'rule'
  return fact.type === 'disk'
    ? !fact.isFull
    : fact.type === 'record' && fact.record.type === 'clock'
}

function isRepair(fact: Fact): boolean {
  if (fact.type === 'links') return changeOf(fact.before, fact.after) === 'heal'
  return fact.type === 'restart' || (fact.type === 'record' && fact.record.type === 'thaw')
}

/** A name for each fault and each option that is in force. */
function faultsIn({ servers, links, disk, options, rules }: World): readonly string[] {
  const ofServers = Object.values(servers).flatMap(({ id, status, clock, diskSetting }) => [
    status !== 'up' && `${id} ${status}`,
    clock.ratePerMille !== 1000 && `${id} clock ${clock.ratePerMille}`,
    diskSetting?.isFull === true && `${id} disk full`,
    (diskSetting?.delayMs ?? 0) > 0 && `${id} disk ${diskSetting?.delayMs}`,
  ])
  const linkRules = { servers: links.servers, clients: links.clients, ...links.single }
  const ofLinks = Object.entries(linkRules).map(([which, rule]) => {
    const usual = which === 'clients' ? defaultLinks.clients : defaultLinks.servers
    return digest(rule) !== digest(usual) && `${which} ${digest(rule)}`
  })
  const settings = Object.entries({ ...options, ...rules }).map((each) => each.join(' '))
  const all = [...ofServers, ...ofLinks, ...links.cuts, disk === 'hand' && disk, ...settings]
  return all.filter((each) => each !== false)
}
