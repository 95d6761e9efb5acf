import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, relative } from 'node:path'

import type { TestInfo } from '@playwright/test'

import { encodeRunFile } from '../../src/runtime/recording/run-file'
import type { SharedRun } from '../../src/runtime/recording/shared-run'
import { shareAsLink } from '../../src/playground/sharing/share-run'
import { sentenceText, sentencesOf } from '../../src/core/explain/sentences'
import { worldHash } from '../../src/core/world/hash'
import { newWorld } from '../../src/core/world/new-world'
import { replay, type Recorded } from '../../src/core/world/replay'
import { historyPicture } from './verdicts'
import type { Watched } from './watched'

/**
 * Writes a run into `folder` of the test's output and attaches it to the report: as a file, as a page with a link to its
 * end, and in sentences. Prints the command that opens it. The run is the first branch in which something broke, or else
 * the one that ran last.
 */
export async function keepRun(
  { ledger }: Watched,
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
  const branches = ledger.sessions.flatMap((session) => [...session.branches.values()])
  const branch =
    branches.find(({ findings }) => findings.length > 0) ??
    branches.findLast(({ isVerified }) => isVerified)
  if (branch === undefined) return
  if (typeof branch.recording === 'string')
    return annotate(`The run is not kept: ${branch.recording}`)
  const { run, story } = tell(branch.recording)
  await attach('what-happened.txt', 'text/plain', story.join('\n'))
  const file = await attach('run.raftrun.json', 'application/json', encodeRunFile(run))
  annotate(`To see the run: npx raft-playground open ${shellWord(relative(userFolder, file))}`)
  const picture = historyPicture(ledger.sessions, branch)
  if (picture !== null) await attach('history.svg', 'image/svg+xml', picture)
  const link = await shareAsLink(run)
  if (link !== null) await attach('run.html', 'text/html', pageWith(link))
}

/** Where the user typed the command: npm runs scripts in the folder of the package. */
const userFolder = process.env['INIT_CWD'] ?? process.cwd()

/** Playwright keeps only letters, digits and dashes of a title, but the project's folders may have spaces. */
function shellWord(path: string): string {
  return /^[\w./\\-]+$/.test(path) ? path : `"${path}"`
}

const storyEvents = 200

function tell(recording: Recorded): {
  readonly run: SharedRun
  readonly story: readonly string[]
} {
  const { header, records } = recording
  const story: string[] = []
  let world = newWorld(header)
  const firstTold = world.count + records.length - storyEvents + 1
  for (const step of replay(recording)) {
    world = step.applied.world
    const sentences = step.event < firstTold ? [] : sentencesOf({ ...step, isTranscript: true })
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
