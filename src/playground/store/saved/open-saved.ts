import { RequestError } from '../../../core/lib/request-error'
import type { KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { isNamed } from '../../debug/branches/earlier-releases'
import type { Debugger } from '../../debug/debugger'
import { openRunText } from '../../sharing/share-run'

/**
 * Adds a stored run to the branches, and shows its end. Resolves with the branch's id. Only a page's last run knows the
 * breakpoints, so it replaces them even if it has none.
 */
export async function openSaved(
  cluster: Debugger,
  kept: Pick<KeptBranch, 'id' | 'name' | 'isNamed'>,
  text: string,
  isLastRun = false,
): Promise<string> {
  const opened = await openRunText(text)
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  if (isLastRun) cluster.setBreakpoints(opened.run.breakpoints)
  // Earlier releases moved a branch to another id without changing its text.
  const run = { ...opened.run, header: { ...opened.run.header, run: kept.id } }
  const label = { origin: 'stored', name: kept.name, isNamed: isNamed(kept) } as const
  return (await cluster.open(run, label)).branch
}
