import type { SpillStore } from '../runtime/adapters/spill-indexeddb'
import { createBranchTree, type BranchTree } from '../playground/debug/branches/branch-tree'
import { createDice } from '../core/lib/dice'
import { newWorld } from '../core/world/new-world'
import { quantile } from './closed-loop'
import { openLongRun } from './long-run'
import { inMs, table, type Report } from './report'

/** Where to store a long recording, and how to measure memory. */
export interface SeekPorts {
  readonly spill: SpillStore
  /** The used bytes of the heap, without garbage if possible; null if unknown. */
  readonly usedBytes: () => number | null
  /** Lets other tasks run, so that chunks can be written. */
  readonly breathe: () => Promise<void>
}

const lengthsMin = [1, 10, 60]
const seeks = 60
const mostMs = 100
/** The number of earlier events that are read together with a moment. */
const recent = 400

/**
 * Measures how long it takes to show any moment of a long run, and how much memory that needs. The run has five
 * servers, lasts an hour at 1×, and is stored as on the page, with older records spilled.
 */
export async function measureSeek(ports: SeekPorts): Promise<Report> {
  const kinds = [
    { name: 'idle', perSecond: 0 },
    { name: '10 operations/s', perSecond: 10 },
  ]
  const rows = [['', 'events', 'checkpoints', 'seek: median', 'p95', 'heap']]
  const findings: Report['findings'][number][] = []
  for (const { name, perSecond } of kinds) {
    const measured = await measureRun(`bench-${perSecond}`, perSecond, ports)
    for (const { minutes, events, checkpoints, times, bytes } of measured) {
      rows.push([
        `${name}, ${minutes} min`,
        events.toLocaleString('en'),
        String(checkpoints),
        inMs(quantile(times, 0.5)),
        inMs(quantile(times, 0.95)),
        bytes === null ? '–' : `${(bytes / 1e6).toFixed(0)} MB`,
      ])
    }
    const times = measured.at(-1)?.times ?? []
    findings.push({
      what: `seeking in an hour, ${name}, median`,
      measured: inMs(quantile(times, 0.5)),
      aim: `less than ${mostMs} ms`,
      isMet: quantile(times, 0.5) < mostMs,
    })
  }
  return { lines: table(rows), findings }
}

interface Measured {
  readonly minutes: number
  readonly events: number
  readonly checkpoints: number
  readonly times: readonly number[]
  readonly bytes: number | null
}

async function measureRun(run: string, perSecond: number, ports: SeekPorts) {
  const { header, second, read } = openLongRun(run, perSecond, ports.spill)
  const tree = createBranchTree()
  tree.add({ id: run, name: run, header, first: newWorld(header), parent: null, read })
  const measured: Measured[] = []
  for (let seconds = 1; seconds <= (lengthsMin.at(-1) ?? 0) * 60; seconds++) {
    tree.addSteps(run, second())
    await ports.breathe()
    const minutes = lengthsMin.find((length) => length * 60 === seconds)
    if (minutes === undefined) continue
    measured.push({ minutes, ...(await seekAround(tree, run)), bytes: ports.usedBytes() })
  }
  return measured
}

/** Shows moments all over the run, in a random order. */
async function seekAround(tree: BranchTree, run: string) {
  const { length } = tree.branch(run)
  const dice = createDice(length, 'seek')
  const times: number[] = []
  for (let i = 0; i < seeks; i++) {
    const event = dice.integer(1, length)
    const from = performance.now()
    await tree.worldAt(run, event)
    await tree.events(run, event - recent + 1, event)
    times.push(performance.now() - from)
  }
  return { events: length, checkpoints: tree.checkpoints(run), times }
}
