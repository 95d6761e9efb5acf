import type { KeptBranch } from '../../../runtime/adapters/branch-record'
import {
  openIndexedDbBranches,
  type BranchStore,
} from '../../../runtime/adapters/branches-indexeddb'
import { upgradeLastRun } from '../../../runtime/adapters/earlier-branches'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { keepBranches, type BranchKeeper } from '../../debug/branches/kept-branches'
import { maxBranches, putBranch, saveBranch } from '../../debug/branches/save-branch'
import type { Branch, Debugger } from '../../debug/debugger'
import { recordForReload, type LeftRun } from '../../sharing/before-reload'
import { addNotice, type NoticeStore } from '../cluster-store'
import { onHidden } from './on-hidden'

/** What an address can't hold: the user's “what ifs” and opened files. They never displace the sandbox's branches. */
export interface SavedPages {
  /**
   * Saves the branches of a page that `isWhatIf` names, from now on. Call `signal`'s abort before the cluster is closed:
   * that saves the live one a last time. Resolves once a reload would find it, with a function that saves it at once.
   */
  keepWhatIfs(
    cluster: Debugger,
    isWhatIf: (id: string) => boolean,
    signal: AbortSignal,
  ): Promise<() => Promise<void>>
  /** Null if it is not stored. */
  readWhatIf(id: string): Promise<SavedRun | null>
  /** The other stored “what ifs” that forks connect with this one, oldest first. */
  readRelatives(whatIf: SavedRun): Promise<readonly SavedRun[]>
  putFile(file: Omit<SavedRun, 'summary'>): void
  readFile(id: string): Promise<SavedRun | null>
}

export type SavedRun = Pick<LeftRun, 'id' | 'name' | 'isNamed' | 'at' | 'summary' | 'text'>

/** `name` is the cluster's, with its site. Without a database, only the latest “what if” is kept, and only in this tab. */
export function openSavedPages(name: string, notices: NoticeStore): SavedPages {
  const whatIfs = openIndexedDbBranches(name, 'what-ifs').catch(() => null)
  const files = openIndexedDbBranches(name, 'files').catch(() => null)
  const session = openStored(storageKeys.runsBeforeReload)
  const sessionName = `${name} what if`
  /** A run may be asked for again while it is still being written. */
  const queue = createTaskQueue()

  function onWritten(deleted: readonly KeptBranch[]): void {
    for (const { at } of deleted) addNotice(notices, deletedWords(at), 'info')
  }

  return {
    keepWhatIfs(cluster, isWhatIf, signal) {
      let onRead = (): void => {}
      const isRead = new Promise<void>((resolve) => (onRead = resolve))
      const current = recordForReload(cluster, onRead)
      const isKept = ({ id, origin, isNamed }: Branch) =>
        (isWhatIf(id) || (origin === 'stored' && isNamed)) && !signal.aborted
      const keeper: Promise<BranchKeeper | null> = whatIfs.then(
        (store) => store && keepBranches(cluster, store, { isKept, onWritten }),
      )
      function saveLive(): void {
        const run = current()?.findLast(({ id }) => isWhatIf(id))
        const branch = cluster.state().branches.find(({ id }) => id === run?.id)
        if (run === undefined || branch === undefined) return
        void keeper.then((opened) => opened?.writeName(branch))
        session.write(sessionName, [run])
        // Only this write is quick enough for a tab that is being closed.
        whatIfs.then((store) => store?.putLastRuns(JSON.stringify([run]))).catch(() => undefined)
        void queue.run(async () => {
          // A write that is under way is older.
          await (await keeper)?.flush()
          const store = await whatIfs
          if (store !== null) await saveBranch(store, run, branch.name, onWritten)
        })
      }
      addEventListener('pagehide', saveLive, { signal })
      onHidden(saveLive, signal)
      signal.addEventListener('abort', saveLive)
      return isRead.then(() => async () => (await keeper)?.flush())
    },
    readWhatIf: (id) =>
      queue.run(async () => {
        const store = await whatIfs
        const last = JSON.parse((await store?.readLastRuns()) ?? '[]') as readonly SavedRun[]
        const found = [
          ...(session.read(sessionName) ?? []).map((run, place) => upgradeLastRun(run, place)),
          ...last,
          await read(store, id),
        ]
        const copies = found.flatMap((run) => (run?.id === id ? [run] : []))
        const newest = copies.toSorted((a, b) => b.at - a.at)[0]
        return newest === undefined ? null : { ...newest, ...(await store?.readName(id)) }
      }),
    readRelatives: (whatIf) => queue.run(async () => readRelatives(await whatIfs, whatIf)),
    putFile: (file) => void queue.run(async () => putFile(await files, file)),
    readFile: (id) => queue.run(async () => read(await files, id)),
  }
}

/** For a tab whose address was copied from another one. It reads that tab's runs too, but changes only its own copies. */
export function withFallback(own: SavedPages, other: SavedPages): SavedPages {
  return {
    ...own,
    readWhatIf: async (id) => (await own.readWhatIf(id)) ?? other.readWhatIf(id),
    async readFile(id) {
      const ownFile = await own.readFile(id)
      if (ownFile !== null) return ownFile
      const file = await other.readFile(id)
      if (file !== null) own.putFile(file)
      return file
    },
  }
}

/** If the disk is full, the user still has the file. */
async function putFile(
  store: BranchStore | null,
  { text, ...file }: Omit<SavedRun, 'summary'>,
): Promise<void> {
  if (store !== null) await putBranch(store, { ...file, length: 0 }, text).catch(() => undefined)
}

function deletedWords(savedAt: number): string {
  const time = new Date(savedAt).toLocaleString('en-GB', {
    dateStyle: 'medium',
    timeStyle: 'short',
  })
  return `The browser keeps ${maxBranches} “what ifs” that you have not named, so it no longer stores the one of ${time}.`
}

async function readRelatives(
  store: BranchStore | null,
  whatIf: SavedRun,
): Promise<readonly SavedRun[]> {
  const others = ((await store?.list()) ?? []).filter(({ id }) => id !== whatIf.id)
  const rootOf = ({ id, summary }: Pick<KeptBranch, 'id' | 'summary'>): string => {
    const parentId = summary.beginning.parent?.id
    const parent = [whatIf, ...others].find((each) => each.id === parentId)
    return parent === undefined ? (parentId ?? id) : rootOf(parent)
  }
  const relatives = others.filter((other) => rootOf(other) === rootOf(whatIf)).toReversed()
  const runs = await Promise.all(relatives.map(({ id }) => read(store, id)))
  return runs.filter((run) => run !== null)
}

async function read(store: BranchStore | null, id: string): Promise<SavedRun | null> {
  const kept = (await store?.list())?.find((each) => each.id === id)
  const text = (await store?.read(id)) ?? null
  return kept === undefined || text === null ? null : { ...kept, text }
}
