import type { BranchStore, KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import type { Branch, Debugger } from '../debugger'
import { fileOf } from './branch-file'
import { summaryOf } from './summarize-branch'
import { isNamed, isPrepared } from './earlier-releases'

/** The most branches in one store. */
export const maxBranches = 20
/**
 * The least time between two writes of a growing branch, in milliseconds, and as a multiple of the
 * time that the last write took.
 */
export const usualRestMs = 5000
export const restPerWork = 20

interface KeepOptions {
  /** Whether a branch is stored whenever it has changed. */
  readonly isKept: (branch: Branch) => boolean
  /** Called after each write, with the branches that it has displaced. */
  readonly onWritten?: (deleted: readonly KeptBranch[]) => Promise<void> | void
}

export interface BranchKeeper {
  /** Writes all changes at once. */
  flush(): Promise<void>
  /** Writes one branch, whether or not it is kept. Resolves with whether the store has it. */
  save(id: string): Promise<boolean>
}

/**
 * Stores branches, so that a later page can open them. A branch is written at once when it is left or renamed, and every
 * few seconds while it grows.
 */
export function keepBranches(
  cluster: Debugger,
  store: BranchStore,
  { isKept, onWritten }: KeepOptions,
): BranchKeeper {
  /** For each branch, its state when it was last written, and whether that has worked. */
  const written = new Map<string, { readonly stamp: string; readonly isStored: boolean }>()
  const queue = createTaskQueue()
  let timer: ReturnType<typeof setTimeout> | null = null
  let restMs = usualRestMs
  let urgent = ''

  cluster.watch(({ live, own, branches }) => {
    const before = urgent
    urgent = [live, own, ...branches.map(({ name, origin }) => `${origin} ${name}`)].join('\n')
    if (changed().length === 0) return
    // A new live branch can wait: it may be about to become the own one, which needs the former one stored first.
    if (urgent !== before) void writeChanged(({ id, isNamed: isGiven }) => id !== live || isGiven)
    timer ??= setTimeout(() => void flush(), restMs)
  })

  function hasChanged(branch: Branch): boolean {
    return written.get(branch.id)?.stamp !== stampOf(branch)
  }

  function changed(): readonly Branch[] {
    return cluster.state().branches.filter((branch) => isKept(branch) && hasChanged(branch))
  }

  function flush(): Promise<void> {
    if (timer !== null) clearTimeout(timer)
    timer = null
    return writeChanged(() => true)
  }

  function writeChanged(isDue: (branch: Branch) => boolean): Promise<void> {
    return queue.run(async () => {
      const began = performance.now()
      for (const branch of changed().filter(isDue)) await write(branch)
      restMs = Math.max(usualRestMs, restPerWork * (performance.now() - began))
    })
  }

  /** If the disk is full, or a new cluster has removed the branch, what was written last stays. */
  async function write(branch: Branch): Promise<boolean> {
    const isStored = await put(branch).catch(() => false)
    written.set(branch.id, { stamp: stampOf(branch), isStored })
    return isStored
  }

  async function put(branch: Branch): Promise<boolean> {
    const { id, origin } = branch
    const file = await fileOf(cluster, branch)
    if (file === null) return false
    if (origin === 'opened' && !written.has(id)) await moveAside(store, id)
    const deleted = await putBranch(store, keptOf(cluster, branch, file.length), file.text)
    await onWritten?.(deleted)
    return true
  }

  const save = (id: string) =>
    queue.run(async () => {
      const branch = cluster.state().branches.find((each) => each.id === id)
      if (branch === undefined) return false
      return (!hasChanged(branch) && written.get(id)?.isStored === true) || write(branch)
    })

  return { flush, save }
}

function keptOf(cluster: Debugger, branch: Branch, length: number): KeptBranch {
  const summary = summaryOf(branch, cluster.state().branches)
  const { id, name } = branch
  return { id, name, isNamed: branch.isNamed, length, at: Date.now(), summary }
}

/** Frees an id for another run, as when the user names the same link's run on two visits. */
async function moveAside(store: BranchStore, id: string): Promise<void> {
  const kept = (await store.list()).find((each) => each.id === id)
  const text = kept === undefined ? null : await store.read(id)
  if (kept !== undefined && text !== null)
    await store.put({ ...kept, id: `${id}.${kept.at}` }, text, [id])
}

/**
 * Stores a branch, and resolves with the user's branches that had to go for it. The demos that an earlier release has
 * stored go first, then those without a given name, and the oldest of each kind first. An unnamed branch never displaces
 * a named one, so the store may hold one more than `maxBranches`.
 */
export async function putBranch(
  store: BranchStore,
  kept: KeptBranch,
  text: string,
): Promise<readonly KeptBranch[]> {
  const stored = await store.list()
  // A branch that is written again takes no more room.
  const others = stored.some(({ id }) => id === kept.id) ? [] : stored
  const own = others.filter((other) => !isPrepared(other))
  const ranked = [...new Set([...own.filter(isNamed), ...own, ...others])]
  const deleted = ranked.slice(maxBranches - 1).filter((other) => isNamed(kept) || !isNamed(other))
  const ids = deleted.map(({ id }) => id)
  await store.put(kept, text, ids)
  return deleted.filter((other) => !isPrepared(other))
}

function stampOf({ name, isNamed: isGiven, length, revision }: Branch): string {
  return `${length} ${revision} ${isGiven} ${name}`
}
