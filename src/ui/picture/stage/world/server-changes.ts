import type { ServerSlot, World } from '../../../../core/world/world'

type Change = 'restarted' | 'stepped down'

/** What has happened to the running servers between two worlds that their discs alone don't show. */
export function serverChanges(before: World | null, world: World | null): Record<string, Change> {
  const changes: Record<string, Change> = {}
  for (const slot of Object.values(world?.servers ?? {})) {
    const was = before?.servers[slot.id]
    if (was === undefined || slot.server === null) continue
    if (was.incarnation > 0 && slot.incarnation > was.incarnation) changes[slot.id] = 'restarted'
    else if (isLeader(was) && !isLeader(slot)) changes[slot.id] = 'stepped down'
  }
  return changes
}

function isLeader({ server }: ServerSlot): boolean {
  return server?.raft.role.type === 'leader'
}
