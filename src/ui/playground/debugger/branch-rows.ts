import { listedBranches } from '../../../playground/debug/branches/branch-list'
import { summaryOf } from '../../../playground/debug/branches/summarize-branch'
import type { Branch, DebugState } from '../../../playground/debug/debugger'
import type { KeptBranch } from '../../../runtime/adapters/branch-record'
import type { Beginning, BranchSummary } from '../../../runtime/adapters/branch-summary'

/** A row of Branches. It is the same whether the page has loaded the branch, or the browser only stores it. */
export interface BranchRow extends Pick<Branch, 'id' | 'name' | 'divergence'>, BranchSummary {}

/** Newest first. */
export function branchRows(state: DebugState, kept: readonly KeptBranch[]): readonly BranchRow[] {
  const loaded = listedBranches(state).map((branch) => {
    const { id, name, divergence } = branch
    return { id, name, divergence, ...summaryOf(branch, state.branches) }
  })
  const stored = notLoaded(state, kept).map(({ id, name, summary }) => ({
    id,
    name,
    divergence: null,
    ...summary,
  }))
  return [...loaded.toReversed(), ...stored].toSorted((a, b) => b.beginning.at - a.beginning.at)
}

/** The stored branches that the page has not loaded. */
export function notLoaded(
  { branches }: DebugState,
  kept: readonly KeptBranch[],
): readonly KeptBranch[] {
  return kept.filter((each) => !branches.some(({ id }) => id === each.id))
}

const beginningSentences: Readonly<Record<Beginning['type'], string>> = {
  blank: 'Has no servers.',
  disks: 'Began when the sandbox started its servers.',
  fork: 'Split off from another branch.',
  replay: 'A replay of another branch.',
  declared: 'The run of a scenario.',
  opened: 'A recorded run, which never changes.',
  stored: 'Stored at an earlier visit.',
  chaos: 'A run of chaos, with random faults.',
  lesson: 'Began with the lesson’s servers.',
  board: 'Began with edited logs.',
  copy: 'A copy of a “what if”.',
}

/** The parent has the name of its row. It may have none, as a demo after a reload. */
export function beginningWords({ type, parent }: Beginning, rows: readonly BranchRow[]): string {
  if (parent === undefined) return beginningSentences[type]
  const row = rows.find(({ id }) => id === parent.id)
  const name = row === undefined ? 'an earlier run' : `“${row.name}”`
  if (type === 'replay') return `A replay of ${name}, with one event left out or mended.`
  if (type === 'declared') return `A scenario went back in ${name}, and tried another way.`
  const place = parent.after === null ? 'before its first step' : `after the step “${parent.after}”`
  return `Split off from ${name} ${place}.`
}

export function actWords({ acts, hasEarlierActs }: BranchSummary): string {
  return [...(hasEarlierActs ? ['…'] : []), ...acts].join(' · ')
}

/** The time for today, and the date for any other day. */
export function timeWords(at: number): string {
  const date = new Date(at)
  return date.toDateString() === new Date().toDateString()
    ? date.toLocaleTimeString('en-GB', { timeStyle: 'short' })
    : date.toLocaleDateString('en-GB', { dateStyle: 'medium' })
}
