// Releases up to 0.4.0 stored neither where a branch came from nor who named it. For their data, only the id and the name
// can tell. Never change these patterns: they describe old data.
import type { BranchRecord, KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { isGiven } from '../../../runtime/recording/shared-run'
import type { BranchSummary } from '../../../runtime/adapters/branch-summary'

/** The name under which they stored the own cluster's run. It came first among the last runs. */
const formerOwnName = 'before reload'

/** Gives a last run its branch's id, to which they added `-short` for a long run, and says whether it is the own one. */
export function upgradeLastRun<Run extends BranchRecord & { readonly isOwn?: boolean | undefined }>(
  run: Run,
  place: number,
): Run {
  if (run.isOwn !== undefined) return run
  const isOwn = place === 0 && run.name === formerOwnName
  return { ...run, id: run.id.replace(/-short$/u, ''), isOwn, ...(isOwn && { name: undefined }) }
}

export function keptSummary({ summary, at }: Pick<KeptBranch, 'summary' | 'at'>): BranchSummary {
  return summary ?? { beginning: { type: 'stored', at }, acts: [], hasEarlierActs: false }
}

const generatedName = /^(continued|(before|after) reload|chaos \d+|entry \d+ lost)( \(\d+\))?$/u

export function isNamed(kept: Pick<KeptBranch, 'id' | 'name' | 'isNamed'>): boolean {
  return kept.isNamed ?? (isGiven(kept.name) && !generatedName.test(kept.name) && !isPrepared(kept))
}

/** The demos' titles in the release that stored a demo when it was only watched. */
const storedTitles: Readonly<Record<string, string>> = {
  'demo-election': 'An election',
  'demo-split-vote': 'A split vote',
  'demo-write': 'A write',
  'demo-lost-message': 'A lost message',
  'demo-leader-crash': 'The leader crashes during a write',
  'demo-partition': 'A partition',
  'demo-retry': 'A retry that runs once',
  'demo-stale-read': 'A stale read',
  'demo-figure-8': 'Figure 8',
  'demo-snapshot': 'A snapshot',
  'demo-new-member': 'A new member',
}

/**
 * Whether a branch is a demo or a rule's run (`rules/rule-run.ts`) that the user has not renamed. An act in either one
 * begins a branch with another id.
 */
export function isPrepared({
  id,
  name,
  isNamed: known,
}: Pick<KeptBranch, 'id' | 'name' | 'isNamed'>): boolean {
  if (known !== undefined) return false
  // A run that is opened again gets a number after its id, and another after its name.
  const isDemo = storedTitles[id.replace(/(\.\d+)+$/u, '')] === name.replace(/( \(\d+\))+$/u, '')
  return isDemo || (id.startsWith('rule-') && /^rule (on|off)\b/u.test(name))
}
