// Releases up to 0.4.0 stored neither where a branch came from nor who named it. For their data, only the id and the name
// can tell. Never change these patterns: they describe old data.
import type { BranchSummary } from './branch-summary'
import type { BranchRecord, KeptBranch } from './branch-record'

/** A stored branch in today's shape. */
export function upgradeBranch(record: BranchRecord & Pick<KeptBranch, 'name'>): KeptBranch {
  const { name, isNamed } = record
  const summary = summaryOf(record)
  if (isNamed !== undefined) return { ...record, isNamed, summary }
  if (isPrepared(record)) return { ...record, isNamed: false, isPrepared: true, summary }
  return { ...record, isNamed: !generatedName.test(name), summary }
}

/** The name under which they stored the own cluster's run. It came first among the last runs. */
const formerOwnName = 'before reload'

/** A last run in today's shape. To the id of a long run they added `-short`. */
export function upgradeLastRun<Run extends BranchRecord & { readonly isOwn?: boolean | undefined }>(
  run: Run,
  place: number,
): Run & Pick<KeptBranch, 'summary'> {
  const summary = summaryOf(run)
  if (run.isOwn !== undefined) return { ...run, summary }
  const [id, name = ''] = [run.id.replace(/-short$/u, ''), run.name]
  const isOwn = place === 0 && name === formerOwnName
  const naming = isOwn ? { name: undefined } : upgradeBranch({ ...run, id, name })
  return { ...run, ...naming, id, isOwn, summary }
}

function summaryOf({ summary, at }: BranchRecord): BranchSummary {
  return summary ?? { beginning: { type: 'stored', at }, acts: [], hasEarlierActs: false }
}

/** Whether the user gave the own branch the name that releases up to 0.5.0 had in local storage. */
export function wasOwnNamed(name: string): boolean {
  return !/^(main|(fork|run|opened) \d+)( \(\d+\))?$/u.test(name)
}

const generatedName =
  /^(main|continued|(before|after) reload|(fork|run|opened|chaos) \d+|entry \d+ lost)( \(\d+\))?$/u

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
 * Whether a branch is a demo or a rule's run (`rules/rule-deck.ts`) that the user has not renamed. An act in either one
 * begins a branch with another id.
 */
function isPrepared({ id, name }: Pick<KeptBranch, 'id' | 'name'>): boolean {
  // A run that is opened again gets a number after its id, and another after its name.
  const isDemo = storedTitles[id.replace(/(\.\d+)+$/u, '')] === name.replace(/( \(\d+\))+$/u, '')
  return isDemo || (id.startsWith('rule-') && /^rule (on|off)\b/u.test(name))
}
