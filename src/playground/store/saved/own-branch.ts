import type { BranchName, KeptBranch } from '../../../runtime/adapters/branch-record'
import { wasOwnNamed } from '../../../runtime/adapters/earlier-branches'
import { readName } from '../../../runtime/recording/shared-run'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { saveWork } from '../../../runtime/storage/work-writer'
import { textOf } from '../../debug/branches/branch-file'
import { mainName } from '../../debug/branches/branch-names'
import { putBranch, runFileOf, type OnWritten } from '../../debug/branches/save-branch'
import type { Branch, Debugger } from '../../debug/debugger'
import type { LeftRun } from '../../sharing/before-reload'
import { earlierStory, type SandboxStore } from './sandbox-store'

/** What earlier pages have stored of the branch that has the disks. */
export interface StoredOwn extends Pick<Branch, 'name' | 'isNamed'> {
  /** Null if no page has noted it. */
  readonly id: string | null
  /** Its story, which may be older than the disks. */
  readonly run: LeftRun | undefined
}

/** `left` are the last page's runs. `cluster` is the name under which the sandbox is stored. */
export async function readOwn(
  { branchDisks }: Debugger,
  store: SandboxStore | null,
  left: readonly LeftRun[],
  cluster: string,
): Promise<StoredOwn> {
  // Releases up to 0.5.0 did not note the branch.
  const id = branchDisks?.ownBranch() ?? left.find(({ isOwn }) => isOwn)?.id ?? null
  const stored = (await store?.list()) ?? []
  const kept = stored.find((each) => each.id === id)
  const lastRun = left.find((each) => each.id === id)
  const run = await storyOf(store, kept, lastRun)
  const found = (id === null ? null : await store?.readName(id)) ?? kept
  const naming = found ?? earlierName(cluster, lastRun)
  if (naming === null)
    return { id, run, name: mainName({ branches: () => stored }), isNamed: false }
  return { id, run, name: naming.name, isNamed: naming.isNamed === true }
}

/** The last run is newer than the stored branch, but has less room. */
async function storyOf(
  store: SandboxStore | null,
  kept: KeptBranch | undefined,
  lastRun: LeftRun | undefined,
): Promise<LeftRun | undefined> {
  if (kept === undefined || (lastRun !== undefined && lastRun.isCut !== true)) return lastRun
  const text = (await store?.read(kept.id)) ?? ''
  return text.length > (lastRun?.text.length ?? 0) ? { ...kept, text } : lastRun
}

/** Releases up to 0.5.0 had the name in local storage, and 0.5.0 also in the last run. */
function earlierName(cluster: string, run: LeftRun | undefined): Omit<BranchName, 'id'> | null {
  const name = readName(openStored(storageKeys.branchName).read(cluster)) ?? run?.name
  return name === undefined ? null : { name, isNamed: run?.isNamed ?? wasOwnNamed(name) }
}

/**
 * Notes that the page's own branch has the disks. If it does not continue the stored one, it takes over that one's name, and
 * the old story becomes a new branch. The page may be killed after any step, so the old branch is deleted last.
 */
export async function noteOwn(
  cluster: Debugger,
  store: SandboxStore,
  stored: StoredOwn,
  onWritten: OnWritten,
): Promise<boolean> {
  const { own } = cluster.state()
  const { run } = stored
  const isReplaced = run !== undefined && own !== stored.id
  const earlier = isReplaced
    ? earlierStory({ ...run, name: stored.name, isNamed: stored.isNamed }, cluster.freeName)
    : null
  return saveWork({
    id: `own branch ${own}`,
    what: `the branch “${earlier?.name ?? stored.name}”`,
    async write() {
      if (earlier !== null) await onWritten(await putBranch(store, earlier, run?.text ?? ''))
      const branch = cluster.state().branches.find(({ id }) => id === own)
      if (branch !== undefined)
        await store.putName({ id: own, name: branch.name, isNamed: branch.isNamed })
      // Another branch may have become the own one meanwhile, and has noted that itself.
      if (own === cluster.state().own) await cluster.branchDisks?.setOwnBranch(own)
      if (stored.id !== null && stored.id !== own) await store.delete(stored.id)
      await onWritten([])
    },
    file: async () => runFileOf(stored.name, isReplaced ? run.text : await textOf(cluster, own)),
  })
}
