import { readFileSync } from 'node:fs'

import type { SharedRun } from '../../runtime/recording/shared-run'
import { openLink } from '../sharing/read-run-link'

/** Links in this folder that were recorded in a browser, with batches, slow writes and crashes. */
export const liveRuns = [
  'batches',
  'command-with-heartbeat',
  'commit-before-promotion',
  'copy-with-commit',
  'cut-after-heal',
  'forgotten-client',
  'heal-and-violation',
  'late-give-up',
  'late-replies',
  'late-vote-request',
  'lossy',
  'lost-entry',
  'mixed-faults',
  'overtaken-election',
  'partition-demo',
  'refusal-after-win',
  'removed-candidate',
  'replies-out-of-order',
  'retry-at-new-leader',
  'retry-crosses-refusal',
  'returning-leader',
  'slow-start',
  'snapshot-and-full-disk',
  'snapshot-and-loss',
  'stale-read',
  'thawed-leader',
  'two-replies',
  'two-waiting-writes',
  'vote-across-cut',
  'waiting-read',
] as const

export function storedLink(name: string): string {
  return readFileSync(`src/playground/testing/${name}.link.txt`, 'utf8').trim()
}

/** Throws if the link opens with a complaint. */
export async function openWhole(link: string | null): Promise<SharedRun> {
  const opened = await openLink(link ?? '')
  if (opened?.type !== 'opened') throw new Error(opened?.refusal ?? 'this is no link')
  if (opened.complaints.length > 0) throw new Error(opened.complaints.join(' '))
  return opened.run
}
