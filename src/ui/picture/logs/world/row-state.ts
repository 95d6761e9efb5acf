import { diskOf } from '../../../../core/world/disk-of'
import { currentTermOf } from '../../../../core/world/queries'
import type { ServerSlot } from '../../../../core/world/world'
import { drawnRole, roleWord } from '../../../parts/server/server-view'
import type { RowState } from '../logs-model'

const fields = ['role', 'term', 'vote', 'commit'] as const

/** The columns before a server's log. Without `before`, nothing counts as changed. */
export function rowState(slot: ServerSlot, before: ServerSlot | undefined): RowState {
  const [now, was] = [valuesOf(slot), valuesOf(before ?? slot)]
  return { ...now, changed: fields.filter((name) => now[name] !== was[name]) }
}

/** A crashed server has what its disk holds, and a commit index is not stored there. */
function valuesOf(slot: ServerSlot): Omit<RowState, 'changed'> {
  const raft = slot.server?.raft
  return {
    role: roleWord({ status: slot.status, role: drawnRole(slot) }),
    term: currentTermOf(slot),
    vote: (raft ?? diskOf(slot)).votedFor,
    commit: raft?.commitIndex ?? null,
  }
}
