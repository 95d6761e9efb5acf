import { RequestError } from '../../../core/lib/request-error'
import type { KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { isNamed } from '../../debug/branches/earlier-releases'
import type { Debugger } from '../../debug/debugger'
import { openRunText } from '../../sharing/share-run'

/** Adds a stored run to the branches, with its breakpoints, and shows its end. Resolves with the branch's id. */
export async function openSaved(
  cluster: Debugger,
  kept: Pick<KeptBranch, 'id' | 'name' | 'isNamed'>,
  text: string,
): Promise<string> {
  const opened = await openRunText(text)
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  // Earlier releases moved a branch to another id without changing its text.
  const run = { ...opened.run, header: { ...opened.run.header, run: kept.id } }
  const label = { origin: 'stored', name: kept.name, isNamed: isNamed(kept) } as const
  return (await cluster.open(run, label)).branch
}
