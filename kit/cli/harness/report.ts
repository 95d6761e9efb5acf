import type { History } from '../../../src/check/linearizability/history'
import type { Verdict as Linearizability } from '../../../src/check/linearizability/linearizability'
import { describeVerdict } from '../../../src/check/linearizability/linearizability-words'
import { verdictJson, verdictLines } from '../../../src/judge/report'
import type { Verdict } from '../../../src/judge/verdict'
import type { Report } from '../input'
import type { Problem } from './cluster'
import type { Fault } from './network'
import { historyFile, traceFile } from './recorder'

/** Everything that is known when a run has ended. */
export interface Run {
  readonly seed: number
  readonly folder: string
  readonly problem: Problem | null
  readonly traffic: Verdict
  readonly history: History
  readonly linearizability: Linearizability
  readonly requests: number
  readonly acknowledged: number
  readonly faults: Readonly<Record<Fault, number>>
  readonly warnings: readonly string[]
}

const results = {
  passed: { exitCode: 0, label: 'Passed' },
  failed: { exitCode: 1, label: 'Failed' },
  'no verdict': { exitCode: 2, label: 'No verdict' },
} as const

const excusedLoss =
  'A node refused an entry that it once had. Unless it takes snapshots, that is a bug: run again with --no-snapshots.'

export function reportOf(run: Run): Report {
  const { history, traffic, linearizability, ...facts } = run
  const [result, reason] = conclude(run)
  const { exitCode, label } = results[result]
  const clients = describeClients(run)
  const { partition, pause, loss, reorder } = run.faults
  const isLossExcused =
    traffic.finding === null && traffic.remarks.some(({ name }) => name === 'maybe-compacted')
  const warnings = isLossExcused ? [...run.warnings, excusedLoss] : run.warnings
  const checks = [
    ...verdictLines(traffic),
    '',
    `Clients: ${run.acknowledged} of ${run.requests} requests succeeded. ${clients.sentence}`,
    `Faults: partitions ${partition}, pauses ${pause}, lost messages ${loss}, delayed messages ${reorder}. Seed ${run.seed}.`,
    'Not tested: restarts, disks, duplicated messages, changes of members.',
  ]
  return {
    exitCode,
    lines: [
      ...(run.problem?.kind === 'start' && traffic.finding === null ? [] : checks),
      `Saved in ${run.folder}: ${traceFile}, ${historyFile} and each node's standard error.`,
      '',
      ...warnings.map((text) => `Warning: ${text}`),
      ...(run.problem === null || run.problem.text === reason ? [] : [run.problem.text]),
      `${label}: ${reason}`,
    ],
    json: {
      result,
      reason,
      ...facts,
      warnings,
      traffic: verdictJson(traffic),
      linearizability: { ...linearizability, ...clients, operations: history.operations.length },
    },
  }
}

/** A proven violation counts however the run ended. A pass needs a whole run, and both checks decided. */
function conclude({
  traffic,
  linearizability,
  problem,
}: Run): readonly [keyof typeof results, string] {
  const { finding } = traffic
  if (finding !== null)
    return ['failed', `Line ${finding.line} of the trace is forbidden (${finding.rule}).`]
  if (linearizability.type === 'illegal')
    return ['failed', "The clients' history is not linearizable."]
  if (problem !== null)
    return [
      problem.kind === 'node' || problem.kind === 'progress' ? 'failed' : 'no verdict',
      problem.text,
    ]
  if (traffic.result !== 'nothing forbidden')
    return ['no verdict', "The nodes' traffic cannot be judged."]
  if (traffic.read.leaders === 0)
    return [
      'no verdict',
      'Writes were acknowledged, but no AppendEntries was recognised. See --mapping.',
    ]
  if (linearizability.type === 'unknown')
    return ['no verdict', 'The search for a linearizable order was not decided.']
  return ['passed', 'Nothing forbidden was sent in this run, and its history is linearizable.']
}

function describeClients({ linearizability, history }: Run): {
  readonly type: string
  readonly sentence: string
} {
  if (history.operations.every(({ response }) => response === null))
    return { type: 'unchecked', sentence: 'There is nothing to check for linearizability.' }
  const line =
    linearizability.type === 'illegal' ? linearizability.longest.stuck?.response?.at : undefined
  const place = line === undefined ? '' : ` That answer is line ${line} of the trace.`
  return { type: linearizability.type, sentence: describeVerdict(linearizability, history) + place }
}
