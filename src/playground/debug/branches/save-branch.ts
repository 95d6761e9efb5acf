import type {
  BranchName,
  BranchRecord,
  BranchStore,
  KeptBranch,
} from '../../../runtime/adapters/branches-indexeddb'
import { saveWork } from '../../../runtime/storage/work-writer'
import { putBranch } from './put-branch'

/** Called after a branch is written, with the branches that it has displaced. */
export type OnWritten = (deleted: readonly KeptBranch[]) => Promise<void> | void

/** A recording that is ready to be stored. The `name` is only for the user, if that fails. */
interface Recording {
  readonly record: BranchRecord
  readonly text: string
  readonly name: string
}

/** Resolves with whether the store has the branch. If not, the page says so, and offers its file. */
export function saveBranch(
  store: BranchStore,
  { record, text, name }: Recording,
  onWritten: OnWritten,
): Promise<boolean> {
  return saveWork({
    id: workIdOf(record.id),
    what: `the branch “${name}”`,
    write: async () => onWritten(await putBranch(store, record, text)),
    file: () => runFileOf(name, text),
  })
}

/** `text` gives the branch's recording, because a name alone is not worth a file. */
export function saveName(
  store: BranchStore,
  { id, name, isNamed }: BranchName,
  text: () => Promise<string>,
): Promise<boolean> {
  return saveWork({
    id: `name of ${workIdOf(id)}`,
    what: `the name “${name}”`,
    write: () => store.putName({ id, name, isNamed }),
    file: async () => runFileOf(name, await text()),
  })
}

export function workIdOf(branch: string): string {
  return `branch ${branch}`
}

export function runFileOf(name: string, text: string): File {
  return new File([text], `${name}.raftrun.json`, { type: 'application/json' })
}
