import {
  databaseName,
  databaseNames,
  deleteDatabases,
  deleteNamed,
  spillName,
} from '../../adapters/disk/database-indexeddb'
import { createIndexedDbNote, type NoteStore } from '../../adapters/note-indexeddb'
import { serverNames } from '../../../core/world/bounds'
import { branchDisksIn, formersAfter, type BranchDisks } from './branch-disks'
import { createNoteWriter } from './note-writer'
import { readNote, type StoredCluster, type LiveNote } from './settings'

/**
 * Keeps track of which databases of a cluster must stay: those of the user's own cluster, which a
 * reload brings back, those of former own branches that are not stored yet, and those of a run
 * that has replaced the own cluster on the page, as long as that runs.
 * The page must hold the cluster's lock.
 *
 * A page may be killed at any moment, so the order of writes matters. A run's databases are listed
 * before they are created, so that they can be deleted. A new cluster is noted before the databases
 * of the old one are deleted, so that the note always names databases that exist. Only the own
 * cluster's servers write to its databases.
 */
export interface LiveDisks extends BranchDisks {
  /** What a reload brings back; null if it is what the settings say. */
  own(): StoredCluster | null
  /** Lists databases that are about to be created under this name. */
  announce(disks: string): void
  /** Resolves once a reload would bring this cluster back. It stays in its branch, unless another is given. */
  keep(own: StoredCluster, branch?: string): Promise<void>
  /** Like `keep`, for a run that takes the place of `former`. If that was another branch, its disks stay. */
  handOver(former: StoredCluster, own: StoredCluster, branch: string | null): Promise<void>
  /** Deletes the databases of runs that were left. */
  remove(left: readonly string[]): Promise<void>
  /** Deletes the databases of runs that earlier pages left behind. */
  sweep(): Promise<void>
  /**
   * Deletes the recorder's spilled records and all other databases but those of former branches,
   * because the own cluster is being replaced.
   */
  makeRoomFor(disks: string): Promise<void>
  close(): void
}

/** Reads the note of a cluster whose lock the page holds. Rejects with one sentence. */
export async function openLiveDisks(cluster: string): Promise<LiveDisks> {
  const store = createIndexedDbNote(cluster)
  const found = await store.load()
  const note = readNote(found, cluster)
  // A note that cannot be read may name databases that are still needed.
  const maySweep = note !== null || found === null
  return createLiveDisks(cluster, store, note, maySweep)
}

/** Starts without a note. */
export function newLiveDisks(cluster: string): LiveDisks {
  return createLiveDisks(cluster, createIndexedDbNote(cluster), null, false)
}

function createLiveDisks(
  cluster: string,
  store: NoteStore,
  found: LiveNote | null,
  maySweep: boolean,
): LiveDisks {
  const first = found ?? { living: null, branch: null, formers: [], disks: [cluster] }
  const note = createNoteWriter(store, first)
  /** The databases that this page has created. */
  const announced = new Set<string>()
  const formerNames = () => note.read().formers.map((former) => former.cluster.disks)
  /** The names of the databases that a sweep leaves alone. */
  const neededNames = () => [note.read().living?.disks ?? cluster, ...formerNames(), ...announced]

  async function remove(old: readonly string[]): Promise<void> {
    if (old.length === 0) return
    await Promise.all(old.map((disks) => deleteDatabases(disks, serverNames)))
    await note.list(note.read().disks.filter((disks) => !old.includes(disks)))
  }

  /** Whether a database belongs to a run of this cluster that an earlier page left behind. */
  function isLeft(name: string): boolean {
    const isServer = name.startsWith(databaseName(cluster, '')) && /\/S[1-9]$/.test(name)
    if (!isServer) return false
    const isOf = (disks: string) => serverNames.some((id) => databaseName(disks, id) === name)
    return !neededNames().some(isOf)
  }

  return {
    ...branchDisksIn(note, remove),
    own: () => note.read().living,
    announce(disks) {
      announced.add(disks)
      note.list([...note.read().disks, disks]).catch(ignoreStorageError)
    },
    keep: (own, branch) => note.change({ living: own, branch: branch ?? note.read().branch }),
    async handOver(former, own, branch) {
      const before = [former.disks, ...formerNames()]
      await note.change({ living: own, branch, formers: formersAfter(note.read(), former, branch) })
      remove(before.filter((disks) => !formerNames().includes(disks))).catch(ignoreStorageError)
    },
    remove,
    async sweep() {
      if (!maySweep) return
      const names = await databaseNames()
      if (names !== null) await deleteNamed(names.filter(isLeft))
      await remove(note.read().disks.filter((disks) => !neededNames().includes(disks)))
    },
    async makeRoomFor(disks) {
      const spared = [disks, ...formerNames()]
      const old = note.read().disks.filter((each) => !spared.includes(each))
      await Promise.all(old.map((each) => deleteDatabases(each, serverNames)))
      await deleteNamed([spillName(cluster)])
    },
    close: () => store.close(),
  }
}

/** If deleting fails, the next page that opens the cluster tries again. */
export function ignoreStorageError(): void {}

/**
 * The databases of a cluster beside the user's own. They are listed with the own cluster's, so that a later page deletes
 * them, but a reload never brings them back. `close` deletes them.
 */
export function temporaryDisks(own: LiveDisks, first: StoredCluster): LiveDisks {
  const announced = new Set<string>()
  function remove(left: readonly string[]): Promise<void> {
    return own.remove(left.filter((disks) => announced.delete(disks)))
  }
  return {
    own: () => first,
    announce(disks) {
      announced.add(disks)
      own.announce(disks)
    },
    keep: () => Promise.resolve(),
    handOver: async (former) => void remove([former.disks]).catch(ignoreStorageError),
    ownBranch: () => null,
    setOwnBranch: () => Promise.resolve(),
    formers: () => [],
    deleteFormer: () => Promise.resolve(),
    remove,
    // A visitor may reload such a page many times, and never start the own cluster.
    sweep: own.sweep,
    makeRoomFor: () => Promise.resolve(),
    close: () => void remove([...announced]).catch(ignoreStorageError),
  }
}
