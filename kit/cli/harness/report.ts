import { join } from 'node:path'

import {
  explainKeys,
  countCalls,
  type ExplainedHistory,
  type KeyResults,
} from '../../../src/linearizability/explain-history'
import type { History } from '../../../src/linearizability/history'
import { passIfCompacted, verdictJson, verdictLines } from '../../../src/lab/judge/traces/report'
import type { Verdict } from '../../../src/lab/judge/traces/verdict'
import type { Report } from '../input'
import type { Problem } from './cluster'
import { outages } from './nemesis'
import { faultNames, type Fault } from './network'
import { historyFile, traceFile } from './recorder'
import type { Coverage } from './traffic-monitor'

/** Everything that is known when a run has ended. */
export interface EndedRun {
  readonly seed: number
  readonly folder: string
  readonly problem: Problem | null
  readonly traffic: Verdict
  readonly history: History
  readonly search: KeyResults
  readonly requests: number
  readonly acknowledged: number
  readonly requestedFaults: readonly Fault[]
  readonly faults: Readonly<Record<Fault, number>>
  readonly coverage: Coverage
  readonly warnings: readonly string[]
}

const results = {
  passed: { exitCode: 0, label: 'Passed' },
  failed: { exitCode: 1, label: 'Failed' },
  'no verdict': { exitCode: 2, label: 'No verdict' },
} as const

const faultWords: Record<Fault, string> = {
  partition: 'partitions',
  pause: 'pauses',
  loss: 'lost messages',
  reorder: 'delayed messages',
  duplicate: 'duplicated messages',
  restart: 'restarts',
}

/** Their counts follow the amount of traffic, so only `--json` has them. */
const messageFaults: readonly Fault[] = ['loss', 'reorder', 'duplicate']

const excusedLoss =
  'A node refused an entry that it once had. Unless it takes snapshots, that is a bug: run again with --no-snapshots.'

export function reportOf(run: EndedRun): Report {
  const { history, traffic, search, ...facts } = run
  const clients = explainKeys(history, search)
  const [result, reason] = conclude(run, clients)
  const { exitCode, label } = results[result]
  const isLossExcused =
    traffic.finding === null && traffic.remarks.some(({ name }) => name === 'maybe-compacted')
  const warnings = [
    ...run.warnings,
    ...(result === 'passed' ? coverageWarnings(run) : []),
    ...(isLossExcused ? [excusedLoss] : []),
  ]
  const isWrongAnswer = clients.verdict === 'illegal'
  const needsMapping =
    traffic.result === 'cannot be judged' && !isWrongAnswer && run.problem === null
  const [cause, ...details] = causeLines(run, clients, reason, needsMapping)
  const isSentenceSaid = isWrongAnswer && traffic.finding === null
  const checks = [
    ...details,
    '',
    `Clients: ${countCalls(history).succeeded} of ${run.requests} requests succeeded.${isSentenceSaid ? '' : ` ${clients.sentence}`}`,
    ...coverageLines(run),
  ]
  return {
    exitCode,
    lines: [
      `${label}: ${cause}`,
      ...(run.problem?.kind === 'start' && traffic.finding === null ? [] : checks),
      `Saved in ${run.folder}: ${traceFile}, ${historyFile} and each node's standard error.`,
      ...(needsMapping ? [reuseHint(run)] : []),
      '',
      ...warnings.map((text) => `Warning: ${text}`),
      ...(run.problem === null || run.problem.text === reason ? [] : [run.problem.text]),
      `${label}: ${reason}`,
    ],
    json: {
      result,
      reason,
      ...facts,
      coverage: { leaders: traffic.read.leaders, ...run.coverage, restarts: run.faults.restart },
      warnings,
      traffic: verdictJson(traffic),
      linearizability: {
        type: clients.verdict === 'empty' ? 'unchecked' : clients.verdict,
        ...search.wrong[0],
        ...(clients.verdict === 'unknown' && { keys: search.undecided }),
        sentence: clients.sentence,
        operations: history.operations.length,
      },
    },
  }
}

/** One line for what decided the result, and then what is known of the traffic. */
function causeLines(
  { traffic }: EndedRun,
  clients: ExplainedHistory,
  reason: string,
  needsMapping: boolean,
): readonly string[] {
  const lines = verdictLines(traffic)
  if (traffic.finding !== null || needsMapping) return lines
  const cause =
    clients.verdict === 'illegal'
      ? `Not linearizable: ${clients.sentence}`
      : reason.replace(/\n.*/s, '')
  if (traffic.result === 'cannot be judged')
    return [cause, '', 'Between the nodes: The traffic could not be judged.']
  return [cause, '', `Between the nodes: ${lines[0]}`, ...lines.slice(1)]
}

function coverageLines({ faults, coverage, traffic, seed }: EndedRun): readonly string[] {
  const { partition, pause, restart } = faults
  const ofMessages = messageFaults.filter((fault) => faults[fault] > 0)
  const happened = [
    `partitions ${partition}`,
    `pauses ${pause}`,
    ...ofMessages.map((fault) => `some ${faultWords[fault]}`),
  ]
  const { contestedElections, lateVotes, repairedLogs, electionTimeoutMs } = coverage
  const timeout =
    electionTimeoutMs === null ? '' : ` Followers stood after about ${electionTimeoutMs} ms.`
  const untested = faultNames.filter((fault) => faults[fault] === 0).map((each) => faultWords[each])
  return [
    `Faults: ${happened.join(', ')}. Seed ${seed}.`,
    `Covered: leaders ${traffic.read.leaders}, contested elections ${contestedElections}, late votes ${lateVotes}, repaired logs ${repairedLogs}, restarts ${restart}.${timeout}`,
    `Not tested: ${[...untested, 'power cuts', 'changes of members'].join(', ')}.`,
  ]
}

function coverageWarnings({ requestedFaults, faults, traffic }: EndedRun): readonly string[] {
  const missing = requestedFaults.filter((fault) => faults[fault] === 0)
  const outageCount = outages.reduce((sum, kind) => sum + faults[kind], 0)
  const { leaders } = traffic.read
  return [
    ...(missing.length > 0
      ? [`The run had no ${missing.map((each) => faultWords[each]).join(' or ')}. Raise --time.`]
      : []),
    ...(outageCount > 0 && leaders < 2
      ? ['The first leader was never replaced, so this run says little about elections.']
      : []),
    ...(leaders > 10 + 2 * outageCount
      ? [
          `The faults don't explain ${leaders} leaders. Does a heartbeat reset the election timer, and is the timeout long enough for this machine?`,
        ]
      : []),
  ]
}

function reuseHint({ folder }: EndedRun): string {
  const trace = join(folder, traceFile)
  const path = /^[\w./\\:-]+$/.test(trace) ? trace : `"${trace}"`
  return `Try a mapping on this trace, without a new run: raft-playground judge --mapping FILE ${path}\nThen give test the same --mapping.`
}

/** The faults that were asked for, if none of them happened. Lost and delayed messages don't stand in for an outage. */
function missedFaults({ requestedFaults, faults }: EndedRun): readonly Fault[] {
  const requestedOutages = outages.filter((kind) => requestedFaults.includes(kind))
  const needed = requestedOutages.length > 0 ? requestedOutages : requestedFaults
  return needed.some((fault) => faults[fault] > 0) ? [] : needed
}

/** A proven violation counts however the run ended. A pass needs a whole run, and both checks decided. */
function conclude(
  run: EndedRun,
  clients: ExplainedHistory,
): readonly [keyof typeof results, string] {
  const { traffic, history, problem } = run
  const { finding } = traffic
  if (finding !== null)
    return ['failed', `Line ${finding.line} of the trace is forbidden (${finding.rule}).`]
  if (clients.verdict === 'illegal') return ['failed', "The clients' history is not linearizable."]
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
  const unread = history.unread ?? history.unreadAnswer
  if (unread !== undefined) return ['no verdict', `In the trace, ${unread}`]
  if (clients.verdict === 'unknown')
    return ['no verdict', 'The search for a linearizable order was not decided.']
  const missed = missedFaults(run).map((fault) => faultWords[fault])
  if (missed.length > 0)
    return [
      'no verdict',
      `The run ended before any ${missed.join(' or ')}. Raise --time, or choose --faults none.`,
    ]
  if (traffic.lostEntry !== null)
    return ['passed', `${passIfCompacted(traffic.lostEntry.node)}. The history is linearizable.`]
  return ['passed', 'Nothing forbidden was sent in this run, and its history is linearizable.']
}
