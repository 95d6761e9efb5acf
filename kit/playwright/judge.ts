import type { TestInfo } from '@playwright/test'

import type { Recorded } from '../../src/debug/debugger'
import { encodeRunFile } from '../../src/debug/recording/run-file'
import type { SharedRun } from '../../src/debug/recording/shared-run'
import { shareAsLink } from '../../src/debug/sharing/share-run'
import { sentenceText, sentencesOf } from '../../src/explain/sentences'
import { worldHash } from '../../src/world/hash'
import { newWorld } from '../../src/world/new-world'
import { recordedStep, standing } from '../../src/world/recorded-step'
import { findingsOf, historyPicture } from './verdicts'
import type { Watched } from './watched'

/**
 * Checks a cluster at the end of a test. In every branch and page, the recording must reproduce the servers' states, and
 * no invariant may be broken that the test didn't expect. Acknowledged commands of loads must have taken effect exactly
 * once. Returns the problem, or null.
 */
export async function judge(watched: Watched): Promise<Error | null> {
  const { ledger, mayBreak, problems } = watched
  const unexpected = () =>
    findingsOf(ledger.sessions).find(({ invariant }) => invariant === null || !mayBreak)
  if (unexpected() === undefined) await watched.checkLoads()
  await ledger.update('findings').catch((error: Error) => problems.push(error))
  const finding = unexpected()
  return finding === undefined ? (problems[0] ?? null) : new Error(finding.sentence)
}

/**
 * Attaches a run to the report: as a file, as a page with a link to its end, and in sentences. It is the first branch in
 * which something broke, or else the one that ran last.
 */
export async function keepRun({ ledger }: Watched, testInfo: TestInfo): Promise<void> {
  const attach = (name: string, contentType: string, body: string) =>
    testInfo.attach(name, { contentType, body })
  const annotate = (description: string) =>
    void testInfo.annotations.push({ type: 'run', description })
  await ledger.update('recordings').catch((error: Error) => annotate(error.message))
  const branches = ledger.sessions.flatMap((session) => [...session.branches.values()])
  const branch =
    branches.find(({ findings }) => findings.length > 0) ??
    branches.findLast(({ isVerified }) => isVerified)
  if (branch === undefined) return
  if (typeof branch.recording === 'string')
    return annotate(`The run is not kept: ${branch.recording}`)
  const { run, story } = replay(branch.recording)
  await attach('what-happened.txt', 'text/plain', story.join('\n'))
  await attach('run.raftrun.json', 'application/json', encodeRunFile(run))
  const picture = historyPicture(ledger.sessions, branch)
  if (picture !== null) await attach('history.svg', 'image/svg+xml', picture)
  const link = await shareAsLink(run)
  // Links are too long for an annotation.
  if (link === null) annotate('This run is too long for a link: open run.raftrun.json.')
  else await attach('run.html', 'text/html', pageWith(link))
}

const storyEvents = 200

function replay(recording: Recorded): {
  readonly run: SharedRun
  readonly story: readonly string[]
} {
  const { header, records, stood } = recording
  const story: string[] = []
  let world = newWorld(header)
  for (const [i, record] of records.entries()) {
    const step = recordedStep(standing(world, stood), record)
    ;({ world } = step.applied)
    const sentences = i < records.length - storyEvents ? [] : sentencesOf(step)
    if (sentences.length > 0) story.push(`${step.event} ${sentences.map(sentenceText).join(' ')}`)
  }
  const view = {
    name: null,
    beside: null,
    selection: null,
    stage: 'ring',
    breakpoints: [],
  } as const
  return { run: { ...recording, ...view, moment: world.count, hash: worldHash(world) }, story }
}

function pageWith(hash: string): string {
  return `<!doctype html><meta charset="utf-8"><title>The run of a failed test</title>
<p>Start <code>npx raft-playground</code>, then <a href="http://localhost:4173/${hash}">open the moment at which the test failed</a>.`
}
