import { RequestError } from '../../../core/lib/request-error'
import type { KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import type { SharedRun } from '../../../runtime/recording/shared-run'
import { isNamed, keptSummary } from '../../debug/branches/earlier-releases'
import type { BranchLabel, Debugger } from '../../debug/debugger'
import { openRunText } from '../../sharing/share-run'

type Saved = Omit<KeptBranch, 'length'>

/**
 * Adds a stored run to the branches, and shows its end. Resolves with the branch's id. Only a page's last run knows the
 * breakpoints, so it replaces them even if it has none.
 */
export async function openSaved(
  cluster: Debugger,
  kept: Saved,
  text: string,
  isLastRun = false,
): Promise<string> {
  const run = await runOf(kept, text)
  if (isLastRun) cluster.setBreakpoints(run.breakpoints)
  return (await cluster.open(run, labelOf(kept))).branch
}

/** Adds a stored run to the branches, and leaves the view as it is. */
export async function addSaved(cluster: Debugger, kept: Saved, text: string): Promise<void> {
  await cluster.add(await runOf(kept, text), labelOf(kept))
}

async function runOf(kept: Saved, text: string): Promise<SharedRun> {
  const opened = await openRunText(text)
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  // Earlier releases moved a branch to another id without changing its text.
  return { ...opened.run, header: { ...opened.run.header, run: kept.id } }
}

function labelOf(kept: Saved): BranchLabel {
  const { beginning } = keptSummary(kept)
  return { origin: 'stored', beginning, name: kept.name, isNamed: isNamed(kept) }
}
