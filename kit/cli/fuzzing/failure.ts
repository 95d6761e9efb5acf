import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'

import { createCheckedFold } from '../../../src/core/invariants/checked-fold'
import { encodeRunFile } from '../../../src/runtime/recording/run-file'
import { defaultView } from '../../../src/runtime/recording/shared-run'
import { ellipsize } from '../../../src/core/lib/printable'
import type { Rules } from '../../../src/core/raft/index'
import { scenarioOf } from '../../../src/runtime/scenario/from-run/run-from'
import type { Found } from '../../../src/runtime/sim/oracles'
import { printRecording } from '../../../src/runtime/sim/print-run'
import { worldHash } from '../../../src/core/world/hash'
import { newWorld } from '../../../src/core/world/new-world'
import { fuzzers } from './fuzzers'
import { failureOfLastLine } from './scenario-failures'
import type { FailedSeed } from './search'

interface SavedFailure extends FailedSeed {
  readonly shrunk: Found & {
    readonly events: number
    readonly plan: readonly string[]
    readonly lastEvents: readonly string[]
  }
  /** The command that finds the failure again. */
  readonly command: string
  readonly runFile: string
  /** null if no scenario shows the failure. */
  readonly scenarioFile: string | null
}

/** Shrinks a failure, and writes it to `path.raftrun.json`, and to `path.raft` if that scenario fails too. */
export async function saveFailure(
  failed: FailedSeed,
  change: Partial<Rules>,
  path: string,
): Promise<SavedFailure> {
  mkdirSync(dirname(path), { recursive: true })
  const { finding, header, records, plan } = fuzzers[failed.fuzzer].shrink(failed.seed, change)
  const { what, detail } = finding ?? failed
  const first = newWorld(header)
  const fold = createCheckedFold(first, { checkers: [] })
  for (const record of records) fold.add(record)
  const [runFile, scenarioFile] = [`${path}.raftrun.json`, `${path}.raft`]
  const rules = Object.keys(change).join(' ')
  const command = `raft-playground fuzz --fuzzer ${failed.fuzzer} --seeds ${failed.seed}${rules && ` --rule ${rules}`}`
  const summary = ellipsize(detail, 500)
  const failure = `This run failed in the fuzzer. ${what}: ${summary} To repeat it in version ${header.build}: ${command}`
  const view = { name: what, failure, ...defaultView }
  const end = { moment: records.length, hash: worldHash(fold.world()) }
  writeFileSync(
    runFile,
    encodeRunFile({ header, records, stood: [], beside: null, ...view, ...end }),
  )

  const { text } = await scenarioOf({ header, records, stood: [] })
  const scenario = `# ${what}, found by the ${failed.fuzzer} fuzzer with seed ${failed.seed}.\n${text.trimEnd()}\nexpect violation=none broken=none lin=true\n`
  const isReproduced = (await failureOfLastLine(scenario)) !== null
  if (isReproduced) writeFileSync(scenarioFile, scenario)
  else rmSync(scenarioFile, { force: true })

  const shrunk = {
    what,
    detail,
    events: records.length,
    plan,
    lastEvents: printRecording(header, records, 40),
  }
  return { ...failed, shrunk, command, runFile, scenarioFile: isReproduced ? scenarioFile : null }
}

export function failureLines({
  shrunk,
  command,
  runFile,
  scenarioFile,
}: SavedFailure): readonly string[] {
  return [
    `\nShrunk to ${shrunk.events} events: ${shrunk.what}: ${shrunk.detail}\n`,
    ...shrunk.plan,
    '\nWhat happened last:',
    ...shrunk.lastEvents,
    `\nTo repeat it: ${command}`,
    `The run: ${runFile}`,
    scenarioFile === null
      ? 'As a scenario it does not fail, so none was saved.'
      : `As a scenario: ${scenarioFile}`,
  ]
}
