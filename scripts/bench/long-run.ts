import type { SpillStore } from '../../src/runtime/adapters/spill-indexeddb'
import { defaultClientOptions } from '../../src/core/client/client'
import type { RecordedStep } from '../../src/runtime/cluster/cluster'
import { createTape } from '../../src/runtime/cluster/recorder/tape'
import { allRules, defaultRaftOptions, serverId } from '../../src/core/raft/index'
import { defaultLinks } from '../../src/core/server/links'
import { clientId } from '../../src/core/server/messages'
import {
  createSimulation,
  headerOf,
  type SimulationOptions,
} from '../../src/runtime/sim/simulation'
import type { RunHeader, WorldRecord } from '../../src/core/world/record'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const client = clientId('C1.bench')

/** A long simulated run, stored as the recorder stores it: older records are spilled. */
export interface LongRun {
  readonly header: RunHeader
  /** Continues for one second of world time, and returns its events. */
  second(): readonly RecordedStep[]
  read(first: number, count: number): Promise<readonly WorldRecord[]>
}

/** Simulates five servers at 1× with this many puts per second. */
export function openLongRun(run: string, perSecond: number, spill: SpillStore): LongRun {
  const options = optionsOf(perSecond)
  const tape = createTape(0, {
    write: (first, records) => spill.write(run, first, records),
    // Records come back unchanged.
    read: async (first, count) => (await spill.read(run, first, count)) as readonly WorldRecord[],
    earliest: () => spill.earliest(run),
  })
  let heard: RecordedStep[] = []
  const simulation = createSimulation({
    ...options,
    watch({ record, applied }) {
      tape.push(record)
      heard.push({ record, applied, event: applied.world.count })
    },
  })
  let asked = 0

  function put(): void {
    const operation = { type: 'put', key: `key-${asked % 500}`, value: `value-${asked}` } as const
    asked++
    simulation.submit(client, operation, null, () => {})
  }

  return {
    header: { ...headerOf(options), run },
    second() {
      heard = []
      for (let i = 0; i < perSecond; i++) simulation.later((i * 1000) / perSecond, put)
      simulation.run(1000)
      tape.trim(tape.last())
      return heard
    },
    read: tape.read,
  }
}

function optionsOf(perSecond: number): Omit<SimulationOptions, 'watch'> {
  return {
    seed: 1,
    servers,
    clients: perSecond === 0 ? [] : [client],
    options: defaultRaftOptions,
    rules: allRules,
    links: defaultLinks,
    clientOptions: defaultClientOptions,
    diskMinMs: 1,
    diskMaxMs: 5,
    isJudged: false,
  }
}
