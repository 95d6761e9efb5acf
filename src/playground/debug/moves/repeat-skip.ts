import { digest } from '../../../core/lib/digest'
import type { Server } from '../../../core/server/server'
import { applySkip } from '../../../core/world/apply-server'
import type { SkippedServer, SkipRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'

/**
 * A quiet stretch of one run in another. A server that differs only in its timers and counters ends the stretch as it did
 * in the first run. Any other stays as it is, and then so does a leader, because it would count copies that aren't there.
 */
export function repeatSkip(
  record: SkipRecord,
  before: World,
  world: World,
): { readonly record: SkipRecord; readonly isWhole: boolean } {
  const isAlike = (id: SkippedServer['id']): boolean =>
    substanceOf(before.servers[id]?.server) === substanceOf(world.servers[id]?.server)
  const isWhole = Object.values(world.servers).every(({ id }) => isAlike(id))
  const servers = record.servers.flatMap(({ hardState, ...skipped }): SkippedServer | [] => {
    const [was, is] = [before, world].map((each) => each.servers[skipped.id]?.server)
    const isRepeated = skipped.role.type === 'leader' ? isWhole : isAlike(skipped.id)
    if (was == null || is == null || !isRepeated) return []
    const moved = { ...skipped, n: skipped.n + is.n - was.n }
    if (hardState === undefined) return moved
    const serial = hardState.serial + is.lastSerial - was.lastSerial
    return { ...moved, hardState: { ...hardState, serial } }
  })
  const repeated = { ...record, servers, placed: record.placed + world.placed - before.placed }
  const hash = digest(applySkip(world, repeated).world.servers)
  return { record: { ...repeated, hash }, isWhole }
}

/** The hash of a server without its timers and counters. */
function substanceOf(server: Server | null | undefined): number | null {
  if (server == null) return null
  const raft = { ...server.raft, role: server.raft.role.type, random: null }
  return digest({ ...server, raft, n: null, lastSerial: null })
}
