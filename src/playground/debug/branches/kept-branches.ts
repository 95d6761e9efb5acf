import type { BranchRecord } from '../../../runtime/adapters/branch-record'
import type { BranchStore } from '../../../runtime/adapters/branches-indexeddb'
import { ignoreStorageError } from '../../../runtime/cluster/reload/live-disks'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import { maxFileSize } from '../../../runtime/recording/run-file'
import { sizeText } from '../../../runtime/recording/size-text'
import { saveWork } from '../../../runtime/storage/work-writer'
import type { Branch, Debugger } from '../debugger'
import { fileOf, textOf } from './branch-file'
import { createNameWriter } from './name-writer'
import { putBranch, runFileOf, saveBranch, workIdOf, type OnWritten } from './save-branch'
import { summaryOf } from './summarize-branch'

/**
 * The least time between two writes of a growing branch, in milliseconds, and as a multiple of the
 * time that the last write took.
 */
export const usualRestMs = 5000
export const restPerWork = 20

interface KeepOptions {
  /** Whether a branch is stored whenever it has changed. */
  readonly isKept: (branch: Branch) => boolean
  /** Whether a branch has disks that outlast the page. Then its name is stored, and its recording may be too large. */
  readonly hasDisks?: (branch: Branch) => boolean
  readonly onWritten?: OnWritten
}

export interface BranchKeeper {
  /** Writes all changes at once. */
  flush(): Promise<void>
  /** Writes one branch, whether or not it is kept or has changed. */
  save(id: string): Promise<void>
  /** Writes only its name, which is quick enough for a page that ends. */
  writeName(branch: Branch): Promise<void>
}

/**
 * Stores branches, so that a later page can open them. A name is written at once. So is a branch when it is left or
 * named, and every few seconds while its story grows.
 */
export function keepBranches(
  cluster: Debugger,
  store: BranchStore,
  { isKept, hasDisks = () => false, onWritten = () => {} }: KeepOptions,
): BranchKeeper {
  /** Each branch as it was when it was last written. */
  const written = new Map<string, Branch>()
  const queue = createTaskQueue()
  let timer: ReturnType<typeof setTimeout> | null = null
  let restMs = usualRestMs
  let urgent = ''
  const writeName = createNameWriter(cluster, store)

  cluster.beforeNewCluster(flush)
  cluster.watch(({ live, own, branches }) => {
    for (const branch of branches) if (isKept(branch) || hasDisks(branch)) void writeName(branch)
    const before = urgent
    urgent = [live, own, ...branches.map(({ name, origin }) => `${origin} ${name}`)].join('\n')
    // A new live branch can wait: it may be about to become the own one, which is saved with the last runs.
    if (urgent !== before && changed().length > 0)
      void writeChanged(({ id, isNamed }) => id !== live || isNamed)
    // Heartbeats leave the plot as it is, so an idle branch is not written again and again.
    if (changed().some(({ id, timeline }) => timeline.plot !== written.get(id)?.timeline.plot))
      timer ??= setTimeout(() => void flush(), restMs)
  })

  function changed(): readonly Branch[] {
    return cluster
      .state()
      .branches.filter((branch) => isKept(branch) && differs(branch, written.get(branch.id)))
  }

  function flush(): Promise<void> {
    if (timer !== null) clearTimeout(timer)
    timer = null
    return writeChanged(() => true)
  }

  function writeChanged(isDue: (branch: Branch) => boolean): Promise<void> {
    return queue.run(async () => {
      const began = performance.now()
      for (const { id } of changed().filter(isDue)) await write(id)
      restMs = Math.max(usualRestMs, restPerWork * (performance.now() - began))
    })
  }

  async function write(branchId: string): Promise<void> {
    const { branches } = cluster.state()
    const branch = branches.find(({ id }) => id === branchId)
    if (branch === undefined) return
    const { id, name } = branch
    const [at, summary] = [Date.now(), summaryOf(branch, branches)]
    await writeName(branch)
    // A new cluster may remove the branch meanwhile. Then what was written last stays.
    const file = await fileOf(cluster, branch).catch(() => undefined)
    const isJustOpened = branch.origin === 'stored' && !written.has(id)
    written.set(id, branch)
    if (file === undefined) return
    if (file === null) return hasDisks(branch) ? undefined : reportTooLarge(cluster, branch)
    const record = { id, length: file.length, at, summary }
    const isSame = isJustOpened && (await hasLength(store, record))
    // Then the write only marks the branch as recent, so nothing is lost if it fails.
    if (isSame) await putBranch(store, record, file.text).then(onWritten).catch(ignoreStorageError)
    else await saveBranch(store, { ...record, text: file.text }, name, onWritten)
  }

  return { flush, writeName, save: (id) => queue.run(() => write(id)) }
}

function differs({ length, revision }: Branch, written: Branch | undefined): boolean {
  return written?.length !== length || written.revision !== revision
}

async function hasLength(store: BranchStore, { id, length }: BranchRecord): Promise<boolean> {
  const stored = await store.list().catch(() => [])
  return stored.some((each) => each.id === id && each.length === length)
}

async function reportTooLarge(cluster: Debugger, { id, name }: Branch): Promise<void> {
  await saveWork({
    id: workIdOf(id),
    what: `the branch “${name}”`,
    why: `It is larger than ${sizeText(maxFileSize)}.`,
    write() {
      throw new RangeError('The branch is too large.')
    },
    file: async () => runFileOf(name, await textOf(cluster, id)),
  })
}
