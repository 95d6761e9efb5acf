import { mkdir, writeFile } from 'node:fs/promises'
import { basename, dirname, relative } from 'node:path'

import type { TestInfo } from '@playwright/test'

import { escapeControls } from '../../src/core/lib/printable'
import { encodeRunFile } from '../../src/runtime/recording/run-file'
import {
  defaultView,
  finish,
  maxTestSteps,
  type TestStepLine,
} from '../../src/runtime/recording/shared-run'
import { verifyRun } from '../../src/runtime/recording/verify-run'
import { storyOfRun } from '../../src/playground/sharing/lesson/run-lesson'
import { shareAsLink } from '../../src/playground/sharing/share-run'
import { tellCauses } from './causes'
import { momentOfError, type TestStep } from './steps'
import { storyText } from './story-text'
import { firstViolation, historyPicture } from './verdicts'
import type { Watched } from './watched'

/**
 * Writes a run into `folder` of the test's output and attaches it to the report: as a file, as a page with a link, and
 * as a story. Prints the command that opens it. The run opens at the first violation, or else where the test failed, or
 * else at its end.
 */
export async function keepRun(
  { ledger, steps }: Watched,
  testInfo: TestInfo,
  folder: string,
): Promise<void> {
  // Most reporters keep no attachment that has only a body.
  const attach = async (name: string, contentType: string, body: string) => {
    const path = testInfo.outputPath(folder, name)
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, body)
    testInfo.attachments.push({ name, contentType, path })
    return path
  }
  const annotate = (description: string) => {
    testInfo.annotations.push({ type: 'run', description })
    process.stderr.write(`${description}\n`)
  }
  await ledger.update('recordings').catch((error: Error) => annotate(error.message))
  const branches = new Map(ledger.sessions.flatMap((session) => [...session.branches]))
  const [error] = testInfo.errors
  const failure = error === undefined ? null : momentOfError(steps, error)
  const copies = [...branches.values()]
  const diverged = copies.find(({ findings }) => findings.length > 0)
  const place = firstViolation(ledger.sessions) ?? (diverged === undefined ? failure : null)
  const branch =
    (place && branches.get(place.branch)) ??
    diverged ??
    copies.findLast(({ isVerified }) => isVerified)
  if (branch === undefined) return
  if (typeof branch.recording === 'string')
    return annotate(`The run is not kept: ${branch.recording}`)
  const { timeline, story, last } = finish(storyOfRun(branch.recording))
  const moment = Math.min(place?.event ?? Infinity, last.count)
  const lines = linesOf(steps, branch.recording.header.run)
  const first = Math.max(0, lines.filter(({ event }) => event <= moment).length - maxTestSteps)
  const testSteps = lines
    .slice(first, first + maxTestSteps)
    .map(({ event, text }) => ({ event: Math.floor(event), text }))
  const view = { ...defaultView, name: null, beside: null, testSteps }
  const { run } = finish(verifyRun({ ...branch.recording, ...view, moment, hash: NaN }))
  const broken = branch.findings.find(({ event }) => event === moment)
  const causes = broken === undefined ? '' : await tellCauses(run, timeline, broken)
  await attach(
    'what-happened.txt',
    'text/plain',
    escapeControls(causes, '\n') + storyText(story, lines, moment),
  )
  const file = await attach('run.raftrun.json', 'application/json', encodeRunFile(run))
  annotate(`To see the run: npx raft-playground open ${shellWord(relative(userFolder, file))}`)
  const picture = historyPicture(ledger.sessions, branch)
  if (picture !== null) await attach('history.svg', 'image/svg+xml', picture)
  const link = await shareAsLink(run)
  if (link !== null) await attach('run.html', 'text/html', pageWith(link))
}

/** Where the user typed the command: npm runs scripts in the folder of the package. */
export const userFolder = process.env['INIT_CWD'] ?? process.cwd()

/** Playwright keeps only letters, digits and dashes of a title, but the project's folders may have spaces. */
export function shellWord(path: string): string {
  return /^[\w.:/\\-]+$/.test(path) ? path : `"${path}"`
}

/** The test's steps in one run, each with its place in the source. One that leads to further events is half an event later. */
function linesOf(steps: readonly TestStep[], run: string): readonly TestStepLine[] {
  let event = 0
  return steps.flatMap(({ title, source = 'test', callers: [at], before, after }) => {
    if (before?.run !== run) return []
    const place = at === undefined ? source : `${basename(at.file)}:${at.line}`
    const own = before.event + (after?.event === before.event ? 0 : 0.5)
    // A fork goes back to earlier events, but the steps keep their order.
    event = Math.max(event, own)
    return { event, text: `${place}  ${title}` }
  })
}

function pageWith(hash: string): string {
  return `<!doctype html><meta charset="utf-8"><title>The run of a failed test</title>
<p>Start <code>npx raft-playground</code>, then <a href="http://localhost:4173/${hash}">open the moment at which the test failed</a>.`
}
