import { readFileSync } from 'node:fs'

import { RequestError } from '../../core/lib/request-error'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { drawRequest } from '../../runtime/cluster/testing/random-requests'
import { randomFrom } from '../../core/lib/random'
import { micros } from '../../core/raft/index'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import type { Request } from '../../core/world/request'
import type { Branch, Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import type { SharedRun } from '../../runtime/recording/shared-run'
import { rolesOf, sharedPair } from '../sharing/shared-pair'
import { drawnRun, sharedRun } from './shared-runs'

/** A debugger with Figure 8 up to (d) as `run 1`, and up to (e) as `fork 1`. */
export async function figure8(): Promise<Debugger> {
  const debug = openDebugger(openSimulatedCluster({ ...scenarioHeader, run: 'empty' }))
  const parsed = parseScenario(
    readFileSync('src/runtime/scenario/testing/stories/figure-8.raft', 'utf8'),
  )
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  await runScenario(parsed.scenario, debug)
  return debug
}

/**
 * Opens a run with faults, and forks it in the middle with random actions. Its last event is random too. Time
 * was running when it was recorded.
 */
export async function drawnFork(seed: number, acts: number): Promise<Debugger> {
  const { header, records } = drawnRun(seed, 250)
  const debug = openDebugger(openSimulatedCluster({ ...scenarioHeader, run: 'empty' }))
  const ran = { type: 'speed', perMille: 1000, at: micros(0) } as const
  const run = sharedRun(header, [ran, ...records])
  await debug.open({ ...run, moment: Math.floor(run.moment / 2) })
  await debug.fork()
  let random = randomFrom(seed)
  for (let i = 0; i < acts; i++) {
    const last = branchCalled(debug, 'fork 1').length
    const [step] = await debug.events(last, last)
    if (step === undefined) throw new Error('it has a last event')
    const drawn = drawRequest(step.applied.world, random)
    random = drawn.random
    await ask(debug, drawn.request)
  }
  return debug
}

async function ask(debug: Debugger, request: Request): Promise<void> {
  // A client may wait for its answer forever.
  if ('as' in request) return void debug.request(request).catch(unlessRefused)
  await debug.request(request).catch(unlessRefused)
}

function unlessRefused(error: unknown): void {
  if (!(error instanceof RequestError)) throw error
}

export function branchCalled(debug: Debugger, name: string): Branch {
  const found = debug.state().branches.find((branch) => branch.name === name)
  if (found === undefined) throw new Error(`no branch ${name}`)
  return found
}

/** Two branches as Compare shares them. The shown event belongs to one of them. */
export async function pairOf(
  debug: Debugger,
  names: readonly string[],
  shown: string,
  event = branchCalled(debug, shown).length,
): Promise<SharedRun> {
  const [a, b] = names.map((name) => branchCalled(debug, name).id)
  const pair = { a: a ?? '', b: b ?? '', shown: branchCalled(debug, shown).id, event }
  const roles = rolesOf(debug.state().branches, pair)
  if (roles === null) throw new Error('they have nothing in common')
  const view = { selection: null, stage: 'compare', breakpoints: [] } as const
  return { ...(await sharedPair(debug, roles)), ...view }
}
