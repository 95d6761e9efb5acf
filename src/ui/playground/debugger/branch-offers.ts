import { RequestError } from '../../../core/lib/request-error'
import type { Debugger, DebugState } from '../../../playground/debug/debugger'
import { keptBranchesStore } from '../../../playground/store/kept-branches-store'
import type { KeptBranch } from '../../../runtime/adapters/branch-record'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import { offerOf, type Offer } from '../../actions/action'
import { branchActions, branchSubjectOf, type BranchSubject } from '../../actions/debugger-actions'
import { notLoaded, type BranchRow } from './branch-rows'

/** Like `branchSubjectOf`, but the branch or the one to compare it with may be only stored. */
export function rowSubject(
  state: DebugState,
  row: BranchRow,
  rows: readonly BranchRow[],
): BranchSubject {
  const subject = { ...branchSubjectOf(state, row.id), name: row.name }
  const isLinked = state.branches.some(({ id, parent }) => id === row.id && parent !== null)
  if (row.id !== state.shown || isLinked) return subject
  const other =
    rows.find(({ id }) => id === row.beginning.parent?.id) ??
    rows.find(({ id }) => id === subject.otherId) ??
    rows.find(({ id }) => id !== row.id)
  return other === undefined ? subject : { ...subject, otherId: other.id, otherName: other.name }
}

/** An action of a row. It first loads the stored branches that it needs. */
export function rowOffer(action: keyof typeof branchActions, subject: BranchSubject): Offer {
  const offer = offerOf(branchActions[action], subject)
  const needed = action === 'compare' ? [subject.id, subject.otherId] : [subject.id]
  return {
    ...offer,
    async run(page) {
      if (missing(page.cluster, needed).length > 0)
        await loading.run(() => load(page.cluster, needed))
      await offer.run?.(page)
    },
  }
}

/** A second click must not load a branch again. */
const loading = createTaskQueue()

function missing(cluster: Debugger, ids: readonly (string | null)[]): readonly KeptBranch[] {
  const kept = keptBranchesStore.getState().branches ?? []
  return notLoaded(cluster.state(), kept).filter(({ id }) => ids.includes(id))
}

async function load(cluster: Debugger, ids: readonly (string | null)[]): Promise<void> {
  const { addSaved } = await import('../../../playground/store/saved/open-saved')
  for (const kept of missing(cluster, ids)) {
    const content = await keptBranchesStore.getState().read(kept.id)
    if (content === null) throw new RequestError(`${kept.name} is no longer stored.`)
    await addSaved(cluster, kept, content)
  }
}
