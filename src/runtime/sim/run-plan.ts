import type { FoldedRecord } from '../../core/invariants/checker'
import { foldClients, newClientHistory } from '../../linearizability/client-history'
import { digest } from '../../core/lib/digest'
import { emptyMap } from '../../core/lib/persistent-map'
import type { Micros, ServerId } from '../../core/raft/index'
import { defaultLinks } from '../../core/server/links'
import type { ClientId } from '../../core/server/messages'
import type { Server } from '../../core/server/server'
import type { WorldRecord } from '../../core/world/record'
import { newWorld } from '../../core/world/new-world'
import { whyNotRefolded } from '../../core/world/refold'
import { count, type Coverage } from './coverage'
import {
  disruptiveServers,
  isCatchingUp,
  membersBehind,
  whyBehind,
  whyNoProgress,
  whyNotAgreed,
} from './liveness'
import { checkHistory, checkLocalInvariants, type Found } from './oracles'
import { perform } from './perform'
import type { Plan } from './plan'
import { createSimulation, type RunFailure, type Simulation } from './simulation'
import { runningServers } from './target'
import { watchInto } from './watch'
import { watchWorkload, type Workload } from './workload'

/** The result of a plan. */
export interface PlanRun {
  /** The first failure, or null. */
  readonly finding: RunFailure | null
  /** The digest of the last world. The same plan always gives the same digest. */
  readonly digest: number
  /** How long the run was, in world time. */
  readonly at: Micros
  readonly records: readonly WorldRecord[]
}

/** After healing, the cluster must commit something within this many of its longest election timeouts. */
const timeoutsToCommit = 20
/**
 * Within this many, it must also answer all clients and settle. Time in which a follower is catching up counts
 * for neither limit: a narrow window or naive backtracking takes a round trip for each entry.
 */
const timeoutsToSettle = 120
/** Before that, while clients keep writing, every member must catch up within this many. */
const timeoutsToCatchUp = 40
/**
 * The recording of one seed in this many is folded again. That takes a quarter of a run, and what a recording
 * lacks, most of them lack.
 */
const seedsPerRecording = 4

/**
 * Runs a plan: a cluster under load and faults, with every record checked. At the end everything is healed.
 * Then the cluster must catch up under steady writes, answer and settle, and must hold every acknowledged write exactly once. The clients'
 * history must be linearizable, and folding some of the recordings again must end in the same world.
 */
export function runPlan(plan: Plan, coverage: Coverage): PlanRun {
  const records: WorldRecord[] = []
  const sees = watchInto(coverage)
  let history = newClientHistory(emptyMap(), 'leftOut')
  /** Reported last, since a failure that clients can see tells more. */
  let latent: Found | null = null
  const simulation = createSimulation({
    ...plan,
    watch: (folded) => {
      records.push(folded.record)
      sees(folded)
      history = foldClients(history, folded)
      latent ??= checkLocalInvariants(folded) ?? falseLossReportIn(folded, plan)
    },
    onDeath: (point) => count(coverage, `crash: ${point}`),
  })
  const retired = new Set<ServerId>()
  const workload = watchWorkload()
  let isOver = false
  const stage = { simulation, retired, isOver: () => isOver, onSettled: workload.onSettled }
  let nowMs = 0
  for (const { atMs, action } of plan.actions) {
    simulation.run(atMs - nowMs)
    nowMs = atMs
    if (simulation.finding() !== null) break
    perform(stage, action)
  }
  simulation.run(plan.faultsMs - nowMs)
  isOver = true
  for (let each = retired.size; each > 0; each--) count(coverage, 'serverRetired')

  const checks: readonly (() => Found | null)[] = [
    () => checkLiveness(simulation, plan, retired, workload),
    () => checkAppendedWords(simulation, workload),
    () => checkHistory(history),
    () => (plan.seed % seedsPerRecording === 0 ? checkRecording(simulation, records) : null),
    () => latent,
  ]
  let finding = simulation.finding()
  for (const verify of checks) {
    const found = finding === null ? verify() : null
    // If the simulation stopped because of a failure of its own, that one counts.
    finding ??=
      simulation.finding() ?? (found === null ? null : { ...found, event: records.length })
  }
  return { finding, digest: digest(simulation.world()), at: simulation.world().at, records }
}

/** Heals everything and requires that the cluster catches up, commits, answers and settles in time. */
function checkLiveness(
  simulation: Simulation,
  plan: Plan,
  retired: ReadonlySet<ServerId>,
  workload: Workload,
): Found | null {
  heal(simulation, plan, retired)
  const healed = simulation.world()
  const awaitRecovery = () =>
    awaitCatchUp(simulation, plan, workload) ?? awaitAgreement(simulation, plan, workload)
  const failure = awaitRecovery()
  if (failure === null) return null
  // An operator would stop these servers. Without them, the cluster must settle like any other.
  const disruptive = disruptiveServers(healed, simulation.world())
  for (const id of disruptive) simulation.crash(id, 'idle')
  return disruptive.length === 0 ? failure : awaitRecovery()
}

/**
 * While all clients keep writing, every member must apply what was committed before. An idle cluster would not show
 * this: its leader stops compacting, so any snapshot arrives in the end.
 */
function awaitCatchUp(simulation: Simulation, plan: Plan, workload: Workload): Found | null {
  const timeoutMs = plan.options.electionTimeoutMax / 1000
  const committed = maxOverServers(simulation, ({ raft }) => raft.commitIndex)
  const behind = () => membersBehind(simulation.world(), committed)
  const isReached = () => behind()?.length === 0
  if (isReached()) return null
  let isWriting = true
  let writes = 0
  const write = (client: ClientId) => {
    if (!isWriting) return
    // Each value is new, so that a check can tell the writes apart.
    const operation = { ...lastWrite, value: String(++writes) }
    simulation.submit(client, operation, null, (result) => {
      workload.onSettled(operation, result)
      simulation.later(result.type === 'done' ? 0 : timeoutMs, () => write(client))
    })
  }
  plan.clients.forEach(write)
  let waited = 0
  for (let asks = 0; asks < maxAsks && waited < timeoutsToCatchUp && isWriting; asks++) {
    const [worldBefore, writtenBefore] = [simulation.world(), workload.written()]
    const isCaughtUp = simulation.runUntil(isReached, askEvery * timeoutMs)
    // A cluster that commits nothing is left to `awaitAgreement`, which says why.
    isWriting = !isCaughtUp && workload.written() > writtenBefore
    if (!isCatchingUp(worldBefore, simulation.world(), behind() ?? [])) waited += askEvery
  }
  const [id] = isWriting ? (behind() ?? []) : []
  isWriting = false
  return id === undefined ? null : { what: 'Agreement', detail: whyBehind(simulation.world(), id) }
}

const lastWrite = { type: 'put', key: 'end', value: 'end' } as const

function awaitAgreement(simulation: Simulation, plan: Plan, workload: Workload): Found | null {
  const timeoutMs = plan.options.electionTimeoutMax / 1000
  const [client] = plan.clients
  const before = workload.written()
  const committed = () => maxOverServers(simulation, ({ raft }) => raft.commitIndex)
  const committedBefore = committed()
  const isAnswered = () => workload.written() > before
  let isAgreed = false
  let isAsking = false
  /** Repeated, so that a leader elected late also has an entry of its own term to commit. */
  const ask = () => {
    if (client === undefined || isAgreed || isAsking) return
    isAsking = true
    simulation.submit(client, lastWrite, null, (result) => {
      isAsking = false
      workload.onSettled(lastWrite, result)
      if (result.type !== 'done') simulation.later(timeoutMs, ask)
    })
  }
  for (let asks = 0, waited = 0; asks < maxAsks && waited < timeoutsToSettle && !isAgreed; asks++) {
    const worldBefore = simulation.world()
    ask()
    const isReached = () => isAnswered() && whyNotAgreed(simulation.world()) === null
    isAgreed = simulation.runUntil(isReached, askEvery * timeoutMs)
    if (!isCatchingUp(worldBefore, simulation.world())) waited += askEvery
    const isTooLate = committed() === committedBefore && waited >= timeoutsToCommit
    if (simulation.finding() !== null) return null
    if (isTooLate) return { what: 'Liveness', detail: whyNoProgress(simulation.world()) }
  }
  simulation.hashAll()
  if (isAgreed) return null
  const detail = isAnswered() ? whyNotAgreed(simulation.world()) : 'No client is answered any more.'
  return { what: 'Agreement', detail: detail ?? '' }
}

/** The time between two of these requests, in longest election timeouts. */
const askEvery = 10
/** Ends a run that would catch up for ever. */
const maxAsks = 200

/** Repairs all faults, and repeats that soon for servers that were still about to crash. */
function heal(simulation: Simulation, plan: Plan, retired: ReadonlySet<ServerId>): void {
  const { version: _, ...calm } = defaultLinks
  simulation.setLinks(calm)
  const all = [...plan.servers, ...plan.spares].filter((id) => !retired.has(id))
  const repair = (id: ServerId) => {
    simulation.setDisk(id, 0, false)
    if (simulation.world().servers[id]?.server?.failure != null) simulation.crash(id, 'idle')
    simulation.restart(id)
    simulation.order(id, (host) => {
      if (simulation.world().servers[id]?.clock.ratePerMille !== 1000) host.setRate(1000)
      host.thaw()
    })
  }
  for (const afterMs of repairsAfterMs) simulation.later(afterMs, () => all.forEach(repair))
}

/**
 * When to repair again, in milliseconds: servers that are about to crash, or write to a full disk, stop a
 * little later.
 */
const repairsAfterMs = [0, 100, 600]

function checkAppendedWords(simulation: Simulation, workload: Workload): Found | null {
  for (const server of runningServers(simulation.world())) {
    // Servers that wait to be added, or were removed, are behind.
    const isBehind =
      server.lastApplied < maxOverServers(simulation, ({ lastApplied }) => lastApplied)
    const detail = isBehind ? null : workload.verify(server)
    if (detail !== null) return { what: 'Lost or Doubled Write', detail }
  }
  return null
}

function maxOverServers(simulation: Simulation, what: (server: Server) => number): number {
  return Math.max(0, ...runningServers(simulation.world()).map(what))
}

/** A leader reports that a follower lost acknowledged entries, although no disk in this run loses any. */
function falseLossReportIn({ applied }: FoldedRecord, { actions }: Plan): Found | null {
  const said = applied.decisions.find(({ type }) => type === 'promiseBroken')
  if (said === undefined || actions.some(({ action }) => action.type === 'corrupt')) return null
  return { what: 'False Alarm', detail: JSON.stringify(said) }
}

function checkRecording(simulation: Simulation, records: readonly WorldRecord[]): Found | null {
  const world = simulation.world()
  const detail = whyNotRefolded(newWorld(world.header), records, world)
  return detail === null ? null : { what: 'Recording', detail }
}
