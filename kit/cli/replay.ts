import { Option } from 'commander'

import { createCheckedFold, type ViolationAt } from '../../src/core/invariants/checked-fold'
import {
  clientHistoryFrom,
  foldClients,
  requestsOf,
} from '../../src/linearizability/client-history'
import { flatHistory } from '../../src/linearizability/history'
import { findWrongAnswers } from '../../src/linearizability/wrong-answers'
import { firstEventOf, type SharedRun } from '../../src/runtime/recording/shared-run'
import { describeStep } from '../../src/core/explain/sentences'
import { printable } from '../../src/core/lib/printable'
import { checkLocalInvariants, createReadIndexCheck } from '../../src/runtime/sim/oracles'
import { newWorld } from '../../src/core/world/new-world'
import { type RecordedStep } from '../../src/core/world/recorded-step'
import { replay as replayRun, type Recorded } from '../../src/core/world/replay'
import type { Command } from './command'
import { missingHash, openRun, reportEach, type Input, type Report } from './input'

export const replay: Command<{ events?: true }> = {
  name: 'replay',
  about: 'computes a run again, and checks states and invariants',
  files: 'runs',
  options: [new Option('--events', 'print a sentence for each event')],
  run: ({ events, json }, files) =>
    reportEach(files, { json, indent: 0, reads: ['run'] }, (input) => replayReport(input, events)),
}

export async function replayReport(input: Input, events = false): Promise<Report> {
  const { run, complaints: damage, lacksHash } = await openRun(input)
  const main = checkRun(run, input)
  const otherBranch = otherBranchOf(run)
  const other = otherBranch && checkRun(otherBranch, input)
  const onlyThere = (other?.violations ?? [])
    .filter(({ event }) => event > (run.beside?.parting ?? 0))
    .map((each) => ({ ...each, detail: `In the other branch: ${each.detail}` }))
  const { failure } = run
  const violations = [...main.violations, ...onlyThere, ...oracleViolations(run, input)]
  const unknown = main.unknown ?? other?.unknown ?? []
  const complaints = damage.concat(unknown)
  const causes = damage.concat(
    violations.map((each) => `At event ${each.event}, ${each.invariant} is broken: ${each.detail}`),
    failure ?? [],
    unknown,
  )
  const sentences = events
    ? stepsOf(run, input).map((step) => `${step.event} ${describeStep(step)}`)
    : undefined
  const hasFailed = causes.length > 0
  if (lacksHash && !hasFailed) throw missingHash()
  return {
    exitCode: hasFailed ? 1 : 0,
    lines: [
      ...(hasFailed
        ? causes
        : ['Passed: the run replays as it was recorded, and breaks no invariant.']),
      ...(sentences ?? []),
      `${run.records.length} events were computed again.`,
      // The events push the first lines off the screen.
      ...(events ? causes : []),
    ].map((line) => printable(line, Infinity)),
    json: { events: run.records.length, complaints, violations, failure, sentences },
  }
}

/**
 * The first broken local invariant and read index in a fuzzer's run. Other runs are not checked, since they may have
 * what these oracles rule out: damaged disks, states made by hand, or reads that share a serial number.
 */
function oracleViolations(run: SharedRun, input: Input): readonly OracleViolation[] {
  if (!/^seed-\d+$/.test(run.header.run)) return []
  const steps = stepsOf(run, input)
  return [checkLocalInvariants, createReadIndexCheck()].flatMap((oracle) => {
    for (const step of steps) {
      const found = oracle(step)
      if (found !== null) return { invariant: found.what, detail: found.detail, event: step.event }
    }
    return []
  })
}

interface OracleViolation extends Omit<ViolationAt, 'invariant'> {
  readonly invariant: string
}

/** The second branch of a shared comparison, from the beginning of the run; null if there is none. */
export function otherBranchOf({ header, records, stood, beside }: SharedRun): Recorded | null {
  if (beside === null) return null
  return {
    header,
    records: [...records.slice(0, beside.parting - firstEventOf(header)), ...beside.records],
    stood: [...stood.filter((event) => event < beside.parting), ...beside.stood],
  }
}

export function stepsOf(run: SharedRun, { progress }: Input): readonly RecordedStep[] {
  return Array.from(replayRun(run), (step, i) => {
    progress('replaying', i / run.records.length)
    return step
  })
}

/** Each broken invariant once, and why the answers to clients could not be judged, if so. */
export function checkRun(
  { header, records, stood }: Recorded,
  { progress }: Input,
): { readonly violations: readonly ViolationAt[]; readonly unknown: string | null } {
  const fold = createCheckedFold(newWorld(header), { stood })
  let history = clientHistoryFrom(fold.world())
  for (const [i, record] of records.entries()) {
    progress('checking', i / records.length)
    history = foldClients(history, fold.add(record))
  }
  const { initial, requests: operations } = requestsOf(history)
  const { wrong, unknown } = findWrongAnswers(flatHistory({ initial, operations }))
  const ofClients = wrong.slice(0, 1).map(({ event, sentence }): ViolationAt => ({
    invariant: 'Linearizability',
    detail: sentence,
    event,
  }))
  return { violations: [...fold.violations(), ...ofClients], unknown }
}
