import { randomInt } from 'node:crypto'
import { constants } from 'node:os'
import { join } from 'node:path'

import { Option } from 'commander'

import { searchKeys } from '../../../src/linearizability/explain-history'
import { wholeNumber, type Command } from '../command'
import { readMapping } from '../judge'
import { openTrace } from '../open-trace'
import { print, printJson, startProgress } from '../output'
import { Cluster } from './cluster'
import type { Plan } from './nemesis'
import { defaultFaults, faultNames, type Fault } from './network'
import { runPhases } from './phases'
import { createRecorder, createRunFolder, traceFile } from './recorder'
import { reportOf, type EndedRun } from './report'

interface Flags extends Readonly<Record<'nodes' | 'timeout' | 'faults' | 'out', string>> {
  readonly time?: string
  readonly seed?: string
  readonly maelstrom?: boolean
  readonly mapping?: string
  readonly snapshots: boolean
  readonly open?: boolean
}

const defaultTime = { seconds: 30, maxSeconds: 120 }

export const test: Command<Flags> = {
  name: 'test',
  about: 'runs your Raft under faults, and judges it',
  program: 'a node for Maelstrom’s lin-kv protocol, and its arguments',
  options: [
    new Option('--nodes <number>', 'how many nodes run').default('5'),
    new Option(
      '--time <seconds>',
      `how long the faults go on (default: ${defaultTime.seconds}, or up to ${defaultTime.maxSeconds} for slow nodes)`,
    ),
    new Option('--faults <list>', 'which faults happen, or none; also duplicate, restart').default(
      defaultFaults.join(','),
    ),
    new Option('--seed <number>', 'for faults and requests; random if not given'),
    new Option(
      '--timeout <seconds>',
      'how long to wait for init_ok, the first write, and recovery',
    ).default('30'),
    new Option('--no-snapshots', 'the node never compacts its log, so more can be proved'),
    new Option('--maelstrom', 'name the nodes from n0, and fail on what Maelstrom rejects'),
    new Option('--mapping <file>', 'the names of the node’s fields, as for judge'),
    new Option('--out <folder>', 'each run gets a new folder in this one').default('raft-runs'),
    new Option('--open', 'show the run in the page'),
  ],
  async run(flags, command) {
    const plan = planOf(flags)
    const { seed } = plan
    const timeoutSeconds = wholeNumber('--timeout', flags.timeout, 1, 600)
    const isStrict = flags.maelstrom === true
    const nodes = Array.from(
      { length: wholeNumber('--nodes', flags.nodes, 2, 9) },
      (_, i) => `n${isStrict ? i : i + 1}`,
    )
    if (!command[0]) throw new Error('Name the program to test: raft-playground test -- ./my-node')
    const mapping =
      flags.mapping === undefined ? undefined : (await readMapping(flags.mapping)).json
    const folder = createRunFolder(flags.out)
    const recorder = createRecorder(folder, nodes)
    const vouches = ['fixed-voters', 'disks-survive']
    recorder.record('start', {
      nodes,
      compacts: flags.snapshots,
      complete: true,
      vouches,
      mapping,
      seed,
    })
    const options = { nodes, seed, command, folder, timeoutSeconds, isStrict }
    const cluster = new Cluster(options, recorder)
    const signal = await runCluster(cluster, plan)

    const report = reportOf(endRun(cluster, plan))
    if (flags.json) printJson(report.json)
    else print(report.lines.join('\n'))
    if (signal !== null) return 128 + constants.signals[signal]
    if (flags.open && cluster.problem?.kind !== 'start') await openTrace(join(folder, traceFile))
    return report.exitCode
  },
}

function planOf({ seed, faults, time }: Flags): Plan {
  const seconds = time === undefined ? null : wholeNumber('--time', time, 1, 600)
  return {
    seed: seed === undefined ? randomInt(1_000_000) : wholeNumber('--seed', seed, 0, 2 ** 32 - 1),
    faults: parseFaults(faults),
    ...(seconds === null ? defaultTime : { seconds, maxSeconds: seconds }),
  }
}

function parseFaults(list: string): readonly Fault[] {
  const names = list.toLowerCase().match(/[^,\s]+/g) ?? ['']
  if (names.join() === 'none') return []
  return names.map((name) => {
    const fault = faultNames.find((each) => each === name)
    if (fault !== undefined) return fault
    throw new Error(`--faults takes none, or a list of ${faultNames.join(', ')}, not "${name}".`)
  })
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Runs the plan with progress, and kills all nodes. Returns the signal that interrupted it, if any. */
async function runCluster(cluster: Cluster, plan: Plan): Promise<NodeJS.Signals | null> {
  let received: NodeJS.Signals | null = null
  const interrupt = (signal: NodeJS.Signals) => {
    received = signal
    cluster.stop({ kind: 'interrupted', text: `The run was interrupted by ${signal}.` })
  }
  let phase = { name: 'starting', since: performance.now() }
  const showProgress = startProgress()
  const ticker = setInterval(() => {
    const seconds = Math.floor((performance.now() - phase.since) / 1000)
    const { acknowledged, requests } = cluster.clients
    showProgress(`${phase.name}: ${seconds} s, ${acknowledged} of ${requests} requests succeeded`)
  }, 250)
  for (const signal of signals) process.on(signal, interrupt)
  try {
    await runPhases(cluster, plan, (name) => (phase = { name, since: performance.now() }))
  } finally {
    clearInterval(ticker)
    await cluster.close()
    for (const signal of signals) process.off(signal, interrupt)
  }
  return received
}

function endRun(cluster: Cluster, plan: Plan): EndedRun {
  const { problem, processes, clients, network, monitor, warnings, recorder } = cluster
  const { traffic, history } = recorder.finish()
  const showProgress = startProgress()
  const output = processes.get(problem?.node ?? '')?.lastOutput() ?? []
  return {
    seed: plan.seed,
    folder: cluster.options.folder,
    requestedFaults: plan.faults,
    traffic,
    history,
    search: searchKeys(history, () => showProgress('checking linearizability')),
    problem: problem && { ...problem, text: [problem.text, ...output].join('\n') },
    requests: clients.requests,
    acknowledged: clients.acknowledged,
    faults: network.counts,
    coverage: monitor.coverage(),
    warnings: [
      ...[...processes].flatMap(([node, each]) => each.warnings().map((text) => `${node} ${text}`)),
      ...warnings,
    ],
  }
}
