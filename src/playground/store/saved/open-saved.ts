import { RequestError } from '../../../core/lib/request-error'
import type { Recorded } from '../../../core/world/replay'
import type { SharedRun } from '../../../runtime/recording/shared-run'
import { keptRun } from '../../debug/branches/branch-file'
import type { BranchLabel, Debugger } from '../../debug/debugger'
import type { LeftRun } from '../../sharing/before-reload'
import { openRunText } from '../../sharing/share-run'

type Saved = Pick<LeftRun, 'id' | 'name' | 'isNamed' | 'summary'>

/** The text of a branch's file, or its servers' start from the disks if only those are kept. */
export type SavedContent = string | Recorded

const onlyDisks =
  'The servers start from the disks that the browser has kept of this branch. It has not stored the story up to that point.'

/**
 * Adds a stored run to the branches, and shows its end. Resolves with the branch's id. Only a page's last run knows the
 * breakpoints, so it replaces them even if it has none.
 */
export async function openSaved(
  cluster: Debugger,
  kept: Saved,
  content: SavedContent,
  isLastRun = false,
): Promise<string> {
  const run = await runOf(kept, content)
  if (isLastRun) cluster.setBreakpoints(run.breakpoints)
  return (await cluster.open(run, labelOf(kept, content))).branch
}

/** Adds a stored run to the branches, and leaves the view as it is. */
export async function addSaved(
  cluster: Debugger,
  kept: Saved,
  content: SavedContent,
): Promise<void> {
  await cluster.add(await runOf(kept, content), labelOf(kept, content))
}

async function runOf({ id }: Saved, content: SavedContent): Promise<SharedRun> {
  if (typeof content !== 'string') return keptRun(content, { id, name: null })
  const opened = await openRunText(content)
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  // A branch may have been moved to another id without a change to its text.
  return { ...opened.run, header: { ...opened.run.header, run: id } }
}

function labelOf({ name, isNamed = false, summary }: Saved, content: SavedContent): BranchLabel {
  return {
    origin: 'stored',
    beginning: summary.beginning,
    ...(name !== undefined && { name, isNamed }),
    ...(typeof content !== 'string' && { preface: onlyDisks }),
  }
}
