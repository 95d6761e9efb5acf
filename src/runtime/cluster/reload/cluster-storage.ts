import { reasonOf } from '../../../core/lib/reason-of'
import type { ServerId } from '../../../core/raft/index'
import { nextAfter } from '../../../core/world/new-world'
import type { ServerSlot, World } from '../../../core/world/world'
import type { StorageKind } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { startOnExistingDisk, startFrom, isToStart, type HostStart } from '../host-start'
import { newLiveDisks, type LiveDisks } from './live-disks'
import {
  disksOf,
  clusterFromSettings,
  clusterFromImage,
  settingsOf,
  type StoredCluster,
  type ClusterSettings,
} from './settings'

/**
 * Manages the databases of the user's own cluster, which a reload brings back, and those of what
 * runs on the page: the own cluster, or a fork or a scenario in its place. The databases of the
 * latter are deleted once it is left.
 */
export interface ClusterStorage {
  living(): StoredCluster
  /** Whether the own cluster runs, and nothing in its place. */
  isOwn(): boolean
  /**
   * Stores changed options or rules. Rejects with one sentence if a reload would not bring them
   * back.
   */
  change(changed: Pick<StoredCluster, 'options' | 'rules'>): Promise<void>
  /** Adds one more server to what runs, and resolves with its name. */
  addServer(): Promise<ServerId>
  /** Replaces the own cluster by a run from an image, on databases of its own. */
  leaveFor(image: World, run: string): void
  /** Makes what runs the own cluster, and deletes the former one. All servers must have their disks by then. */
  makeOwn(): Promise<void>
  /** Returns to the own cluster, on the databases that it left. */
  returnToOwn(): void
  /** How a server of an image starts. A server of the own cluster finds its disk as it left it. */
  startOf(slot: ServerSlot): HostStart
  /** Resolves once the image's servers have started. */
  settle(run: StartingRun, image: World): Promise<void>
  /**
   * Replaces the own cluster by a new one on databases of its own, so that at no moment some
   * servers have forgotten what others remember. If that fails, the old one stays the own cluster.
   */
  beginNew(servers: number, run: string): Promise<void>
  /** Deletes what earlier pages left behind. */
  sweep(): Promise<void>
  close(): void
}

export interface ClusterStorageOptions {
  /** The prefix of the database names. */
  readonly cluster: string
  /** For a new cluster, and for this one if no note of it exists. */
  readonly settings: ClusterSettings
  readonly storage: StorageKind
  /** The stored note of this cluster; null or missing for a new one. */
  readonly disks?: LiveDisks | null
  readonly saveSettings: (settings: ClusterSettings) => void
}

interface StartingRun {
  /** Resolves once the server has started. */
  ready(server: ServerId): Promise<void>
}

export function createClusterStorage(opened: ClusterStorageOptions): ClusterStorage {
  const { cluster, storage, settings } = opened
  const disks = storage === 'memory' ? null : (opened.disks ?? newLiveDisks(cluster))
  const own = disks?.own() ?? clusterFromSettings(cluster, settings)
  const state: State = { opened, disks, own, living: own, left: [], isClosed: false }
  return {
    living: () => state.living,
    isOwn: () => isOwn(state),
    change: (changed) => keep(state, { ...state.living, ...changed }),
    async addServer() {
      const { living } = state
      // `living` may already contain a server that the world does not show yet.
      const next = nextAfter([...living.servers, ...living.spares])
      if (next.type === 'none') throw new RequestError(next.why)
      await keep(state, { ...living, spares: [...living.spares, next.server] })
      return next.server
    },
    leaveFor(image, run) {
      const next = clusterFromImage(disksOf(cluster, run), image)
      leaveFor(state, next)
      disks?.announce(next.disks)
    },
    async makeOwn() {
      if (isOwn(state)) return
      const former = state.own.disks
      state.own = state.living
      await keep(state, state.living)
      disks?.remove([former]).catch(ignoreStorageError)
    },
    returnToOwn: () => leaveFor(state, state.own),
    startOf: (slot) =>
      isOwn(state) && disks !== null ? startOnExistingDisk(slot) : startFrom(slot),
    async settle(run, image) {
      const mine = state.living
      await settleImage(run, image, disks === null || isOwn(state) ? null : mine.disks)
      if (state.living === mine && !state.isClosed) removeLeft(state)
    },
    beginNew: (servers, run) => beginNew(state, servers, run),
    sweep: async () => disks?.sweep(),
    close() {
      state.isClosed = true
      disks?.close()
    },
  }
}

interface State {
  readonly opened: ClusterStorageOptions
  /** null if the disks are in memory. */
  readonly disks: LiveDisks | null
  own: StoredCluster
  /** What runs on the page: `own`, or a fork or a scenario in its place. */
  living: StoredCluster
  /**
   * The databases of runs that were left. They are deleted once the next run no longer needs their
   * threads.
   */
  left: readonly string[]
  isClosed: boolean
}

function isOwn({ living, own }: State): boolean {
  return living === own
}

/**
 * Stores a change for reloads, unless a fork or a scenario runs: their settings end with them.
 */
async function keep(state: State, changed: StoredCluster): Promise<void> {
  const before = state.living
  const wasOwn = isOwn(state)
  state.living = changed
  if (!wasOwn) return
  state.own = changed
  state.opened.saveSettings(settingsOf(changed))
  try {
    await state.disks?.keep(changed)
  } catch (error) {
    if (state.own === changed) state.own = before
    if (state.living === changed) state.living = before
    throw new RequestError(reasonOf(error))
  }
}

async function beginNew(state: State, servers: number, run: string): Promise<void> {
  const { opened, disks, own } = state
  const name = disks === null ? opened.cluster : disksOf(opened.cluster, run)
  const next = clusterFromSettings(name, { ...settingsOf(own), servers, spares: 0 })
  leaveFor(state, own)
  disks?.announce(name)
  // The disk may be full, so that even the note does not fit.
  await disks?.keep(next).catch(async () => {
    await disks.makeRoomFor(name)
    await disks.keep(next)
  })
  state.left = [...state.left, state.own.disks]
  state.own = next
  state.living = next
  opened.saveSettings(settingsOf(next))
  removeLeft(state)
}

function leaveFor(state: State, next: StoredCluster): void {
  if (!isOwn(state)) state.left = [...state.left, state.living.disks]
  state.living = next
}

function removeLeft(state: State): void {
  const old = state.left
  state.left = []
  state.disks?.remove(old).catch(ignoreStorageError)
}

/** If deleting fails, the next page that opens the cluster tries again. */
function ignoreStorageError(): void {}

/**
 * Resolves once the servers of an image have started in a run. If `databases` is given, the disks
 * of servers that are down are written there too, so that the user can look at them.
 */
async function settleImage(
  run: StartingRun,
  image: World,
  databases: string | null,
): Promise<void> {
  const slots = Object.values(image.servers)
  await Promise.all(slots.filter(isToStart).map(({ id }) => run.ready(id)))
  const down = databases === null ? [] : slots.filter((slot) => !isToStart(slot))
  if (databases === null || down.length === 0) return
  const { writeDisk } = await import('../../adapters/disk/disk-indexeddb')
  const written = down.flatMap((slot) => {
    const { firstDisk } = startFrom(slot)
    return firstDisk === null ? [] : [writeDisk(databases, slot.id, firstDisk)]
  })
  await Promise.all(written)
}
