import { pageClientOptions } from '../../core/client/client'
import {
  allRules,
  defaultRaftOptions,
  micros,
  serverId,
  type RaftOptions,
} from '../../core/raft/index'
import { defaultLinks, linkKey } from '../../core/server/links'
import { clientId } from '../../core/server/messages'
import { currentLeaderOf } from '../../core/world/queries'
import type { WorldRecord } from '../../core/world/record'
import type { SharedRun } from '../../runtime/recording/shared-run'
import { createSimulation, headerOf } from '../../runtime/sim/simulation'
import { sharedRun } from './shared-runs'

/** World time runs at a twentieth of real time, as it does in the sandbox. */
const worldMsPerMinute = 3000

interface Setting {
  /** How many followers are cut off together. */
  readonly minority?: number
  readonly options?: RaftOptions
  /** How long a server is frozen at the end. */
  readonly frozenMinutes?: number
}

/** Writes, a crash, a restart, a partition and a heal, spread over so many minutes of talking. */
export function lecture(minutes: number, setting: Setting = {}): SharedRun {
  const { minority = 1, options = defaultRaftOptions, frozenMinutes = 0 } = setting
  const records: WorldRecord[] = [{ type: 'speed', perMille: 50, at: micros(0) }]
  const client = clientId('C1.k3f9')
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
  const made = {
    seed: 7,
    servers,
    options,
    rules: allRules,
    links: defaultLinks,
  }
  const simulation = createSimulation({
    ...made,
    clients: [client],
    clientOptions: pageClientOptions,
    diskMinMs: 0.2,
    diskMaxMs: 5,
    watch: ({ record }) => records.push(record),
  })
  simulation.runUntil(() => currentLeaderOf(simulation.world()) !== null, 2000)
  const [crashed, ...others] = servers.filter((id) => id !== currentLeaderOf(simulation.world()))
  if (crashed === undefined) throw new Error('there are followers')
  const isolated = others.slice(0, minority)
  const cuts = servers
    .filter((id) => !isolated.includes(id))
    .flatMap((a) => isolated.flatMap((b) => [linkKey(a, b), linkKey(b, a)]))
  const put = (value: string) => () =>
    simulation.submit(client, { type: 'put', key: 'x', value }, null, () => {})
  const acts = [
    put('1'),
    put('2'),
    () => simulation.crash(crashed, 'idle'),
    put('3'),
    () => simulation.restart(crashed),
    () => simulation.setLinks({ cuts }),
    put('4'),
    () => simulation.setLinks({ cuts: [] }),
    put('5'),
  ]
  for (const act of acts) {
    act()
    simulation.run((minutes * worldMsPerMinute) / acts.length)
  }
  if (frozenMinutes > 0) simulation.order(crashed, (host) => host.freeze())
  simulation.run(frozenMinutes * worldMsPerMinute)
  simulation.hashAll()
  records.push({ type: 'speed', perMille: 0, at: simulation.world().at })
  return sharedRun(headerOf(made), records)
}
