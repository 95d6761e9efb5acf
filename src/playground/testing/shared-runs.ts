import { readFileSync } from 'node:fs'

import { defaultClientOptions } from '../../core/client/client'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { allRules, serverId } from '../../core/raft/index'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { defaultLinks } from '../../core/server/links'
import { clientId } from '../../core/server/messages'
import { drawPlan } from '../../runtime/sim/draw-plan'
import { createSimulation, headerOf } from '../../runtime/sim/simulation'
import { simulatedSteps } from '../../runtime/sim/testing/simulated-steps'
import { apply } from '../../core/world/apply'
import { formatDefaults } from '../../core/world/format-defaults'
import { worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import type { RunHeader, WorldRecord } from '../../core/world/record'
import type { SharedRun } from '../../runtime/recording/shared-run'

/** The first records of a random simulated run, with membership changes, snapshots, disk faults and crashes. */
export function drawnRun(seed: number, most: number): SharedRun {
  const records = simulatedSteps(seed, most).map(({ record }) => record)
  return sharedRun(headerOf(drawPlan(seed)), records)
}

/** The second half of such a run. It begins with an image. */
export function halfRun(seed: number, most: number): SharedRun {
  const { header, records } = drawnRun(seed, 2 * most)
  const middle = Math.floor(records.length / 2)
  let image = newWorld(header)
  for (const record of records.slice(0, middle)) image = apply(image, record).world
  return sharedRun({ ...image.header, image }, records.slice(middle))
}

/** Runs a scenario file, which begins with an image. */
export async function scenarioRun(path: string): Promise<SharedRun> {
  const parsed = parseScenario(readFileSync(path, 'utf8'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openSimulatedCluster(scenarioHeader)
  let header: RunHeader = scenarioHeader
  let records: WorldRecord[] = []
  cluster.subscribe((event) => {
    if (event.type === 'world') {
      header = { ...event.world.header, image: event.world }
      records = []
    } else if (event.type === 'records') records.push(...event.steps.map(({ record }) => record))
  })
  await runScenario(parsed.scenario, cluster)
  return sharedRun(header, records)
}

/** Five servers with the paper's timing that store three values, and then have nothing to do for a while. */
export function firstCommits(quietMs = 0): SharedRun {
  const records: WorldRecord[] = []
  const client = clientId('C1.k3f9')
  const made = {
    seed: 7,
    servers: ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId),
    options: formatDefaults.options,
    rules: allRules,
    links: defaultLinks,
  }
  const simulation = createSimulation({
    ...made,
    clients: [client],
    clientOptions: defaultClientOptions,
    diskMinMs: 0.2,
    diskMaxMs: 5,
    watch: ({ record }) => records.push(record),
  })
  for (const value of ['1', '2', '3']) {
    let isDone = false
    const onDone = () => (isDone = true)
    simulation.submit(client, { type: 'put', key: 'x', value }, null, onDone)
    simulation.runUntil(() => isDone, 2000)
  }
  simulation.runUntil(() => false, quietMs)
  simulation.hashAll()
  return sharedRun(headerOf(made), records)
}

/** A run that is shown at its end. */
export function sharedRun(header: RunHeader, records: readonly WorldRecord[]): SharedRun {
  let world = newWorld(header)
  for (const record of records) world = apply(world, record).world
  const view = { name: null, selection: null, stage: 'ring', breakpoints: [] } as const
  const alone = { header, records, stood: [], beside: null }
  return { ...alone, moment: world.count, hash: worldHash(world), ...view }
}
