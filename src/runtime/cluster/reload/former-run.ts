import { seedOf } from '../../../core/lib/seed-of'
import { version } from '../../../core/lib/version'
import { micros, type ServerId } from '../../../core/raft/index'
import type { RunHeader, WorldRecord } from '../../../core/world/record'
import type { Recorded } from '../../../core/world/replay'
import { databaseName } from '../../adapters/disk/database-indexeddb'
import { readExisting } from '../../adapters/disk/records-indexeddb'
import { recover } from '../../adapters/disk/recover'
import { newHeader, type FormerDisks } from './settings'

/** A run in which the servers start from these disks, and nothing else has happened yet. */
export async function runFromDisks({ branch, cluster }: FormerDisks): Promise<Recorded> {
  const header = newHeader(version, branch, cluster)
  const servers = [...cluster.servers, ...cluster.spares]
  const records = await Promise.all(servers.map((id) => boot(header, cluster.disks, id)))
  return { header, records, stood: [] }
}

async function boot(header: RunHeader, disks: string, server: ServerId): Promise<WorldRecord> {
  const found = await readExisting(databaseName(disks, server))
  const loaded = recover(found ?? { hardState: null, snapshots: [], segments: [] })
  const start = { server, incarnation: 1, at: micros(0) }
  if (loaded.type === 'refused') return { type: 'refused', ...start, reason: loaded.reason }
  return {
    type: 'boot',
    ...start,
    now: micros(0),
    ratePerMille: 1000,
    voters: header.servers.includes(server) ? header.servers : [],
    serial: loaded.disk.serial,
    disk: loaded.disk,
    seed: seedOf(header.seed, `${server}.1`),
    links: header.links.version,
    options: header.options,
    rules: header.rules,
  }
}
