import { defaultRaftOptions, type ServerId } from '../../core/raft/index'
import { defaultLinks } from '../../core/server/links'
import type { Peer } from '../../core/server/messages'
import type { Action, Plan, TimedAction } from './plan'
import { newCoverage } from './coverage'
import { runPlan, type PlanRun } from './run-plan'

/** A smaller plan that fails in the same way. */
export interface Shrunk {
  readonly plan: Plan
  readonly run: PlanRun
}

/**
 * Makes a failing plan smaller while it still fails in the same way: fewer actions (delta debugging, Zeller
 * 2002), fewer clients and servers, simpler link rules and options, less time. The result is deterministic.
 */
export function shrink(failing: Plan, maxRuns = 300): Shrunk {
  let plan = failing
  let run = runPlan(plan, newCoverage())
  const what = run.finding?.what
  let runs = 1

  /** Accepts a smaller plan if it fails in the same way. */
  function take(smaller: Plan): boolean {
    if (runs >= maxRuns || what === undefined) return false
    runs++
    const tried = runPlan(smaller, newCoverage())
    if (tried.finding?.what !== what) return false
    plan = smaller
    run = tried
    return true
  }

  for (let isSmaller = true; isSmaller && runs < maxRuns;) {
    const before = planSize(plan)
    take(withoutAfter(plan, run))
    for (const id of [...plan.spares, ...plan.servers].toReversed()) take(withoutServer(plan, id))
    for (const client of plan.clients.toReversed()) take(withoutPeers(plan, [client]))
    dropActions(() => plan, take)
    for (const plainer of simplerSettings(plan)) take({ ...plan, ...plainer })
    isSmaller = planSize(plan) < before
  }
  return { plan, run }
}

function planSize({ actions, servers, spares, clients, faultsMs }: Plan): number {
  return (
    actions.length * 10 + (servers.length + spares.length + clients.length) * 10 + faultsMs / 1000
  )
}

/** Leaves out parts of the actions, in smaller and smaller pieces. */
function dropActions(plan: () => Plan, take: (smaller: Plan) => boolean): void {
  for (let size = Math.ceil(plan().actions.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let from = 0; from < plan().actions.length;) {
      const { actions } = plan()
      const kept = [...actions.slice(0, from), ...actions.slice(from + size)]
      if (!take({ ...plan(), actions: kept })) from += size
    }
  }
}

/** Removes all actions after the failure, and time without actions. Neither affects the failure. */
function withoutAfter(plan: Plan, { at }: PlanRun): Plan {
  const faultsMs = Math.min(plan.faultsMs, Math.ceil(at / 1000))
  return { ...plan, faultsMs, actions: plan.actions.filter(({ atMs }) => atMs <= faultsMs) }
}

function withoutServer(plan: Plan, id: ServerId): Plan {
  const without = (list: readonly ServerId[]) => list.filter((other) => other !== id)
  const isLast = plan.servers.length === 1 && plan.servers.includes(id)
  if (isLast) return plan
  const smaller = { ...plan, servers: without(plan.servers), spares: without(plan.spares) }
  return withoutPeers(smaller, [id])
}

/** Removes these peers, with all their actions. */
function withoutPeers(plan: Plan, gone: readonly Peer[]): Plan {
  const isGone = (peer: Peer | null) => peer !== null && gone.includes(peer)
  const kept = plan.actions.flatMap(({ atMs, action }): TimedAction[] => {
    const left = actionWithout(action, isGone)
    return left === null ? [] : [{ atMs, action: left }]
  })
  return { ...plan, clients: plan.clients.filter((client) => !isGone(client)), actions: kept }
}

function actionWithout(action: Action, isGone: (peer: Peer | null) => boolean): Action | null {
  if (action.type === 'changeVoters') {
    return { ...action, voters: action.voters.filter((id) => !isGone(id)) }
  }
  const named: readonly (Peer | 'leader' | null)[] = [
    'server' in action ? action.server : null,
    'client' in action ? action.client : null,
    'to' in action ? action.to : null,
  ]
  return named.some((peer) => peer !== 'leader' && isGone(peer)) ? null : action
}

function simplerSettings(plan: Plan): readonly Partial<Plan>[] {
  const { version } = plan.links
  return [
    { links: { ...defaultLinks, version } },
    { options: defaultRaftOptions },
    { diskMinMs: 1, diskMaxMs: 1 },
  ]
}
