import {
  databaseName,
  databaseNames,
  deleteDatabases,
  deleteNamed,
  spillName,
} from '../../adapters/disk/database-indexeddb'
import { createIndexedDbNote, type NoteStore } from '../../adapters/note-indexeddb'
import { serverNames } from '../../../core/world/bounds'
import { readNote, type StoredCluster, type LiveNote } from './settings'

/**
 * Keeps track of which databases of a cluster must stay: those of the user's own cluster, which a
 * reload brings back, and those of a run that has replaced it on the page, as long as that runs.
 * The page must hold the cluster's lock.
 *
 * A page may be killed at any moment, so the order of writes matters. A run's databases are listed
 * before they are created, so that they can be deleted. A new cluster is noted before the databases
 * of the old one are deleted, so that the note always names databases that exist. Only the own
 * cluster's servers write to its databases.
 */
export interface LiveDisks {
  /** What a reload brings back; null if it is what the settings say. */
  own(): StoredCluster | null
  /** Lists databases that are about to be created under this name. */
  announce(disks: string): void
  /** Resolves once a reload would bring this cluster back. */
  keep(own: StoredCluster): Promise<void>
  /** Deletes the databases of runs that were left. */
  remove(left: readonly string[]): Promise<void>
  /** Deletes the databases of runs that earlier pages left behind. */
  sweep(): Promise<void>
  /**
   * Deletes all other databases and the recorder's spilled records, because the own cluster is
   * being replaced.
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
  let note: LiveNote = found ?? { living: null, disks: [cluster] }
  /** The databases that this page has created. */
  const announced = new Set<string>()

  function change(changed: Partial<LiveNote>): Promise<void> {
    note = { ...note, ...changed }
    return store.save(note)
  }

  function ownName(): string {
    return note.living?.disks ?? cluster
  }

  async function remove(old: readonly string[]): Promise<void> {
    if (old.length === 0) return
    await Promise.all(old.map((disks) => deleteDatabases(disks, serverNames)))
    await change({ disks: note.disks.filter((disks) => !old.includes(disks)) })
  }

  /** Whether a database belongs to a run of this cluster that an earlier page left behind. */
  function isLeft(name: string): boolean {
    const isServer = name.startsWith(databaseName(cluster, '')) && /\/S[1-9]$/.test(name)
    if (!isServer) return false
    const isOf = (disks: string) => serverNames.some((id) => databaseName(disks, id) === name)
    return !isOf(ownName()) && ![...announced].some(isOf)
  }

  return {
    own: () => note.living,
    announce(disks) {
      announced.add(disks)
      change({ disks: [...note.disks, disks] }).catch(ignoreStorageError)
    },
    async keep(own) {
      const before = note.living
      try {
        await change({ living: own })
      } catch (error) {
        if (note.living === own) note = { ...note, living: before }
        throw error
      }
    },
    remove,
    async sweep() {
      if (!maySweep) return
      const names = await databaseNames()
      if (names !== null) await deleteNamed(names.filter(isLeft))
      await remove(note.disks.filter((disks) => disks !== ownName() && !announced.has(disks)))
    },
    async makeRoomFor(disks) {
      const old = note.disks.filter((each) => each !== disks)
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
    remove,
    sweep: () => Promise.resolve(),
    makeRoomFor: () => Promise.resolve(),
    close: () => void remove([...announced]).catch(ignoreStorageError),
  }
}
