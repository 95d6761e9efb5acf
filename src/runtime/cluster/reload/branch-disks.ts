import type { NoteWriter } from './note-writer'
import type { FormerDisks, LiveNote, StoredCluster } from './settings'

/** Which branches have disks that outlast the page. It stands in the cluster's note, so it changes together with the disks. */
export interface BranchDisks {
  /** The id of the branch that has the own cluster's disks; null if no page has noted it. */
  ownBranch(): string | null
  setOwnBranch(branch: string): Promise<void>
  formers(): readonly FormerDisks[]
  /** Does nothing if the branch has no former disks. */
  deleteFormer(branch: string): Promise<void>
}

/** `remove` deletes databases. */
export function branchDisksIn(
  note: NoteWriter,
  remove: (disks: readonly string[]) => Promise<void>,
): BranchDisks {
  return {
    ownBranch: () => note.read().branch,
    setOwnBranch: (branch) => note.change({ branch }),
    formers: () => note.read().formers,
    async deleteFormer(branch) {
      const { formers } = note.read()
      const former = formers.find((each) => each.branch === branch)
      if (former === undefined) return
      await note.change({ formers: formers.filter((each) => each !== former) })
      await remove([former.cluster.disks])
    },
  }
}

/** The former disks once a branch has taken the place of the own cluster, `left`. A branch that goes on has new disks. */
export function formersAfter(
  note: LiveNote,
  left: StoredCluster,
  branch: string | null,
): readonly FormerDisks[] {
  const others = note.formers.filter((each) => each.branch !== branch)
  if (branch === null || note.branch === null || note.branch === branch) return others
  return [...others, { branch: note.branch, leftAt: Date.now(), cluster: left }]
}
