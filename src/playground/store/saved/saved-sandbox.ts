import { reasonOf } from '../../../core/lib/reason-of'
import { parseRoute } from '../../../route'
import {
  openIndexedDbBranches,
  type BranchStore,
  type KeptBranch,
  type LastRunsStore,
} from '../../../runtime/adapters/branches-indexeddb'
import { readName } from '../../../runtime/recording/shared-run'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { keepBranches, maxBranches, putBranch } from '../../debug/branches/kept-branches'
import type { Branch, Debugger } from '../../debug/debugger'
import type { LeftRun } from '../../sharing/before-reload'
import { saveInEntry, savedInEntry } from '../address'
import { addNotice } from '../cluster-store'
import { keptBranchesStore } from '../kept-branches-store'
import type { Stores } from '../new-branch'
import { openLastRuns, saveLastRuns } from './last-runs'
import { onHidden } from './on-hidden'
import { asEarlierRun, isOwn, restoreSandbox, showStored } from './restore-sandbox'

type Store = BranchStore & LastRunsStore

export interface SavedSandbox {
  /** Makes the live branch the own cluster, once the former own branch is stored. */
  followUser(): Promise<void>
}

export interface SavingOptions {
  /** The cluster's name, with its site. */
  readonly name: string
  /** Whether a reload reopens the run. A script's cluster starts from its disks instead. */
  readonly isReopened: boolean
  /** Whether the browser has never had this cluster, or has deleted it. Then a run that the tab still holds is not its run. */
  readonly isNew?: boolean
  /** Whether the speed and the pause that the address asks for count more than the saved ones. */
  readonly keepsSpeed?: boolean
  /** Removes the page's listeners. */
  readonly signal: AbortSignal
}

/** Reopens what the sandbox last showed, and saves its run and its branches from now on. It also works without a database. */
export async function openSavedSandbox(
  stores: Stores,
  options: SavingOptions,
): Promise<SavedSandbox> {
  const { cluster, clusterStore } = stores
  const { name, isReopened, isNew = false, keepsSpeed = false } = options
  keepOwnName(cluster, name)
  const store = await openIndexedDbBranches(name).catch(() => null)
  const lastRuns = openLastRuns(name, store)
  const left = isNew ? [] : await lastRuns.read()
  /** The branch in which the user last acted. It becomes the own one a moment later. */
  let actedIn = ''

  async function onWritten(deleted: readonly KeptBranch[]): Promise<void> {
    if (store !== null) await listBranches(store, options.signal)
    if (deleted.length > 0) addNotice(clusterStore, deletedWords(deleted), 'info')
  }

  /** Keeps the last runs as branches, because the cluster doesn't go on from them. */
  async function setAside(): Promise<void> {
    if (store === null) return
    for (const run of left) {
      const { id, name, isNamed, length, at, summary } = isOwn(run)
        ? asEarlierRun(run, ownName(cluster))
        : run
      const kept = { id, name, isNamed, length, at, summary }
      await onWritten(await putBranch(store, kept, run.text))
    }
    lastRuns.clear()
  }

  if (!isReopened) await setAside().catch(ignoreStorageError)
  else
    await restoreSandbox(cluster, left, store, keepsSpeed).catch(async (error: unknown) => {
      addNotice(clusterStore, `Your last run could not be reopened. ${reasonOf(error)}`)
      await cluster.backToOwn()
      await setAside().catch(ignoreStorageError)
    })
  await onWritten([]).catch(ignoreStorageError)
  const keeper =
    store &&
    keepBranches(cluster, store, {
      isKept: (branch) => isKept(branch, cluster.state().own),
      onWritten,
    })
  onHidden(() => void keeper?.flush(), options.signal)
  if (isReopened) {
    cluster.reserve(keptBranchesStore.getState().branches?.map((each) => each.name) ?? [])
    saveLastRuns(cluster, lastRuns, () => actedIn, options.signal)
    await showEarlierEntry(cluster, store, left)
    addEventListener('popstate', () => void showEarlierEntry(cluster, store), options)
  }

  async function followUser(): Promise<void> {
    const { own, live, branches } = cluster.state()
    // What a visitor tries on the first page stays in its copy.
    if (branches.some(({ id, isWatched }) => id === live && isWatched === true)) return
    actedIn = live
    if (live === own) return
    const isStored = (await keeper?.save(own)) ?? true
    if (!isStored) addNotice(clusterStore, notStoredWords(ownName(cluster)))
    // The user may have gone on meanwhile.
    else if (cluster.state().live === live) await cluster.makeOwn()
  }

  if (isReopened && left.at(-1)?.isActedIn === true) await followUser()
  return { followUser }
}

/** The list belongs to the module, so a page that has ended must leave it alone. */
async function listBranches(store: Store, signal: AbortSignal): Promise<void> {
  const branches = await store.list()
  if (!signal.aborted) keptBranchesStore.setState({ branches, read: store.read })
}

/** The own branch is saved with the last runs. If it is also among the stored ones, it is kept up to date there, because those outlast a new cluster. */
function isKept({ id, origin, isNamed, isWatched }: Branch, own: string): boolean {
  if (isNamed) return true
  if (id === own)
    return keptBranchesStore.getState().branches?.some((kept) => kept.id === id) === true
  return isWatched !== true && origin !== 'opened'
}

function deletedWords(deleted: readonly KeptBranch[]): string {
  const names = deleted.map(({ name }) => `“${name}”`).join(', ')
  return `The browser keeps ${maxBranches} branches, so it no longer stores ${names}.`
}

function notStoredWords(name: string): string {
  return `The browser could not store “${name}”, so that branch keeps the disks, and this one may be lost in a crash.`
}

/** The history entries of releases up to 0.4.0 name the branch that the sandbox showed. */
async function showEarlierEntry(
  cluster: Debugger,
  store: Store | null,
  reopened: readonly LeftRun[] = [],
): Promise<void> {
  const { branch, place } = savedInEntry()
  const { page } = parseRoute(place) ?? {}
  if (branch === null || (page !== 'sandbox' && page !== 'debug')) return
  saveInEntry({ branch: null })
  // A last run knows its own moment, and may number its events otherwise than the entry.
  if (reopened.some(({ id }) => id === branch.id)) return
  await showStored(cluster, store, branch.id, { event: branch.event ?? Infinity }).catch(
    ignoreStorageError,
  )
}

function ownName(cluster: Debugger): string {
  const { branches, own } = cluster.state()
  return branches.find(({ id }) => id === own)?.name ?? 'main'
}

/** Gives the own cluster's branch the name that it had on an earlier page, and stores each new one. */
function keepOwnName(cluster: Debugger, name: string): void {
  const stored = openStored(storageKeys.branchName)
  let last = readName(stored.read(name))
  if (last !== null) cluster.label(cluster.state().own, { name: last })
  cluster.watch(() => {
    if (ownName(cluster) === last) return
    last = ownName(cluster)
    stored.write(name, last)
  })
}

/** The disk may be full. The page then saves less. */
function ignoreStorageError(): void {}
