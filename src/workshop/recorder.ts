import { createMaelstromHistory } from '../judge/history-formats/maelstrom-history'
import { checkLinearizability } from '../judge/linearizability/linearizability'
import { TraceJudge } from '../judge/traces/judge'
import type { JsonObject } from '../judge/traces/trace'
import { firstDifference, type Saved, type State } from './learner-values'

/** Writes the trace of one run, and judges it as it grows. */
export class Recorder {
  readonly lines: JsonObject[] = []
  /** Simulated milliseconds. */
  now = 0
  private readonly judge = new TraceJudge()
  private readonly history = createMaelstromHistory((name) => name.startsWith('S'))

  constructor(nodes: readonly string[]) {
    this.write({ ev: 'start', nodes, compacts: false, states: true, complete: true })
  }

  /** The name of the first rule that the trace violates, or null. */
  get violatedRule(): string | null {
    return this.judge.finding?.rule ?? null
  }

  isLinearizable(): boolean {
    return checkLinearizability(this.history.history()).type !== 'illegal'
  }

  write(line: Record<string, unknown>): void {
    line.t = Math.round(this.now)
    this.lines.push(line)
    this.judge.writeEvent(line)
  }

  /** A message from or to a client, which arrives at once. */
  writeClient(src: string, dest: string, body: JsonObject, codeLine?: number): void {
    const id = `k${this.lines.length}`
    this.history.add({ src, dest, body }, this.lines.length)
    this.write({ ev: 'send', id, src, dest, body, codeLine })
    this.write({ ev: 'recv', id })
  }

  /** Writes what has changed, or everything if `old` is null. */
  writeState(node: string, old: Saved | State | null, now: Saved | State): void {
    const changes: Record<string, unknown> = {}
    for (const key in now) {
      const name = key as keyof Saved
      if (old?.[name] !== now[name]) changes[name] = now[name]
    }
    if ('log' in changes) {
      // Index 0 is the placeholder, which a trace leaves out.
      const logFrom = old === null ? 1 : firstDifference(old.log, now.log)
      Object.assign(changes, { logFrom, log: now.log.slice(logFrom) })
    }
    if (Object.keys(changes).length === 0) return
    const isOnDisk = !('role' in now)
    this.write({ ev: 'state', node, ...(isOnDisk && { saved: true }), ...changes })
  }
}
