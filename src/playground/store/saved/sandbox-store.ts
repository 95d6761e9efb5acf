import { newWorld } from '../../../core/world/new-world'
import { replayFrom, type Recorded } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import type { KeptBranch } from '../../../runtime/adapters/branch-record'
import {
  openIndexedDbBranches,
  withName,
  type BranchStore,
  type LastRunsStore,
} from '../../../runtime/adapters/branches-indexeddb'
import type { BranchDisks } from '../../../runtime/cluster/reload/branch-disks'
import { ignoreStorageError } from '../../../runtime/cluster/reload/live-disks'
import type { FormerDisks } from '../../../runtime/cluster/reload/settings'
import { maxNameLength } from '../../../runtime/recording/shared-run'
import { freeName } from '../../debug/branches/branch-names'
import { hasNewerWrite } from '../../sharing/newer-write'
import { openRunText } from '../../sharing/share-run'
import type { SavedContent } from './open-saved'

/**
 * The sandbox's stored branches. A former own branch is among them from the moment that it is left, because it keeps its
 * disks. They are deleted once a recording is stored that was taken after that moment.
 */
export interface SandboxStore extends BranchStore, LastRunsStore {
  /** The newest that is kept of a branch, or null. */
  readContent(id: string): Promise<SavedContent | null>
}

/** Rejects if the browser provides no database. */
export async function openSandboxStore(
  name: string,
  disks: BranchDisks | undefined,
): Promise<SandboxStore> {
  const store = await openIndexedDbBranches(name)
  const formerOf = (id: string) => disks?.formers().find(({ branch }) => branch === id)

  async function listed({ branch: id, leftAt }: FormerDisks): Promise<KeptBranch> {
    return withName({ id, length: 0, at: leftAt }, await store.readName(id))
  }

  return {
    ...store,
    async list() {
      const formers = disks?.formers() ?? []
      const recorded = await store.list()
      const others = formers.filter(({ branch }) => recorded.every(({ id }) => id !== branch))
      const all = [...recorded, ...(await Promise.all(others.map(listed)))]
      return all.toSorted((a, b) => b.at - a.at)
    },
    async put(record, text, deleted) {
      await store.put(record, text, deleted)
      const isWhole = record.at >= (formerOf(record.id)?.leftAt ?? Infinity)
      for (const id of isWhole ? [record.id, ...deleted] : deleted)
        disks?.deleteFormer(id).catch(ignoreStorageError)
    },
    async readContent(id) {
      const former = formerOf(id)
      const stored = await store.list()
      const recorded = stored.find((each) => each.id === id)
      const text = await store.read(id)
      if (former === undefined || (recorded?.at ?? 0) >= former.leftAt) return text
      const { runFromDisks } = await import('../../../runtime/cluster/reload/former-run')
      const fromDisks = await runFromDisks(former)
      if (recorded === undefined || text === null) return fromDisks
      if (await hasAllWrites(text, fromDisks)) return text
      const earlier = earlierStory(recorded, (name) => freeName({ branches: () => stored }, name))
      await store.put(earlier, text, [id])
      return fromDisks
    },
  }
}

/** The new branch that a story becomes if its servers go on from newer disks. The old branch's name stays with these. */
export function earlierStory(
  { id, name, isNamed, length, at, summary }: KeptBranch,
  freeName: (name: string) => string,
): KeptBranch {
  const suffix = ', earlier'
  const earlier = freeName(name.slice(0, maxNameLength - suffix.length) + suffix)
  return { id: `${id}.${at}`, name: earlier, isNamed, length, at, summary }
}

async function hasAllWrites(text: string, fromDisks: Recorded): Promise<boolean> {
  const opened = await openRunText(text)
  return opened.type === 'opened' && !hasNewerWrite(lastWorldOf(fromDisks), lastWorldOf(opened.run))
}

function lastWorldOf(run: Recorded): World {
  let last = newWorld(run.header)
  for (const { applied } of replayFrom(last, run)) last = applied.world
  return last
}
