import { worldHash } from '../../../core/world/hash'
import type { Branch, Debugger } from '../../../playground/debug/debugger'

/**
 * Finds where two branches part by their states, for those that don't know each other: a fork that was stored or
 * shared by itself has no parent. Returns the last event after which both have the same state, or null.
 */
export async function findParting(
  cluster: Pick<Debugger, 'worldAt'>,
  a: Branch,
  b: Branch,
): Promise<{ readonly branch: string; readonly event: number } | null> {
  const first = Math.max(a.earliest, b.earliest)
  let same = first
  let differing = Math.min(a.length, b.length) + 1
  while (differing - same > 1) {
    const event = Math.floor((same + differing) / 2)
    const hashOf = async ({ id }: Branch) => worldHash(await cluster.worldAt(event, id))
    if ((await hashOf(a)) === (await hashOf(b))) same = event
    else differing = event
  }
  if (same === first) return null
  // All runs look alike until their servers have read their disks.
  const { servers } = await cluster.worldAt(same, a.id)
  const isStarting = Object.values(servers).some(({ status }) => status === 'starting')
  return isStarting ? null : { branch: a.id, event: same }
}
