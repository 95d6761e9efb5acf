import { digest } from '../../../core/lib/digest'
import { defaultLinks } from '../../../core/server/links'
import type { World } from '../../../core/world/world'
import type { Fact } from '../../story/facts/fact'
import { changeOf, isIntervention } from '../../story/facts/faults'
import { between } from '../../story/timeline/event-list'
import { factsAt } from '../../story/timeline/plot-versions'
import type { Branch, Debugger } from '../debugger'
import { wholeActAt } from '../moves/whole-act'

/** The run in which causes are proved. `onSlice` is called now and then, and may throw to end the search. */
export interface Trial {
  readonly cluster: Pick<Debugger, 'events' | 'worldAt'>
  readonly branch: Pick<Branch, 'id' | 'timeline'>
  /** No earlier event is left out. */
  readonly start: number
  readonly onSlice: (() => void) | undefined
}

/** A fault, its end, or another act of the user, which a replay can leave out. */
export interface Suspect {
  /** The fact of its last event, which a chain names. */
  readonly fact: Fact
  readonly events: readonly number[]
}

/** A search tries this many of the latest faults. */
export const maxFaults = 12
/** A fault that is over, a repair and an act stay suspects for this many election timeouts. */
const recentTimeouts = 2

/** The whole act that a fact belongs to, as far as it lies between the trial's start and an effect. */
export async function suspectOf(trial: Trial, fact: Fact, effect: number): Promise<Suspect> {
  const { id, timeline } = trial.branch
  const act = await wholeActAt(timeline.plot, fact.event, (at) => trial.cluster.worldAt(at, id))
  const events = act.events.filter((event) => trial.start <= event && event < effect)
  const last = factsAt(timeline.plot, Math.max(...events)).find(isIntervention)
  return { fact: last ?? fact, events }
}

/** The latest first. */
async function suspectsBefore(trial: Trial, event: number): Promise<readonly Suspect[]> {
  const facts = between(trial.branch.timeline.plot, trial.start, event - 1).flatMap(
    ({ plot }) => plot.facts.find(isIntervention) ?? [],
  )
  const suspects: Suspect[] = []
  for (const fact of facts.toReversed()) {
    if (suspects.length === maxFaults) break
    // Without a handover, all that follows has another leader. So it is a suspect only where the story names it.
    if (fact.type === 'handOver' || suspects.at(-1)?.events.includes(fact.event)) continue
    suspects.push(await suspectOf(trial, fact, event))
  }
  return suspects
}

/**
 * The suspects before an event that came or were in force shortly before `since`, or later, the latest first. A replay
 * without an older one would differ in so much that it may lack any effect by chance.
 */
export async function recentSuspects(
  trial: Trial,
  event: number,
  since = event,
): Promise<readonly Suspect[]> {
  const worldAt = (at: number) => trial.cluster.worldAt(at, trial.branch.id)
  const now = await worldAt(since)
  const recent: Suspect[] = []
  let inForce = faultsIn(now)
  for (const suspect of await suspectsBefore(trial, event)) {
    const world = await worldAt(Math.min(...suspect.events) - 1)
    const before = faultsIn(world)
    const isRecent = now.at - world.at <= recentTimeouts * now.options.electionTimeoutMax
    const older = inForce.filter((fault) => before.includes(fault))
    if (isRecent || older.length < inForce.length) recent.push(suspect)
    inForce = isRecent ? before : older
  }
  return recent
}

/** A fault explains more than its end does, although the effect needs both. */
export function repairsLast(suspects: readonly Suspect[]): readonly Suspect[] {
  return suspects.toSorted((a, b) => Number(isRepair(a.fact)) - Number(isRepair(b.fact)))
}

export function changesPace(fact: Fact): boolean {
  if (fact.type === 'links') return changeOf(fact.before, fact.after) === 'rule'
  return fact.type === 'disk'
    ? !fact.isFull
    : fact.type === 'record' && fact.record.type === 'clock'
}

export function isRepair(fact: Fact): boolean {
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
