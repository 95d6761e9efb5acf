import type { NoteStore } from '../../adapters/note-indexeddb'
import type { LiveNote } from './settings'

/** A cluster's note as the page has it. Each change is stored, and resolves once it is durable. */
export interface NoteWriter {
  read(): LiveNote
  /** If this write fails, the next one stores the list. */
  list(disks: LiveNote['disks']): Promise<void>
  /** If this write fails, the note stays as it was. */
  change(changed: Partial<Omit<LiveNote, 'disks'>>): Promise<void>
}

export function createNoteWriter(store: NoteStore, first: LiveNote): NoteWriter {
  let note = first
  return {
    read: () => note,
    list(disks) {
      note = { ...note, disks }
      return store.save(note)
    },
    async change(changed) {
      const before = note
      const tried = { ...note, ...changed }
      note = tried
      try {
        await store.save(tried)
      } catch (error) {
        if (note.living === tried.living) note = { ...before, disks: note.disks }
        throw error
      }
    },
  }
}
