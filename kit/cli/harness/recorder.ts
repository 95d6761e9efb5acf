import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { MaelstromHistory } from '../../../src/linearizability/history-formats/maelstrom-history'
import type { History } from '../../../src/linearizability/history'
import { judgeTrace, TraceJudge } from '../../../src/lab/judge/traces/judge'
import type { Message } from '../../../src/lab/judge/traces/trace'
import type { Verdict } from '../../../src/lab/judge/traces/verdict'
import { reasonOf } from '../../../src/core/lib/reason-of'
import type { Body } from './protocol'
import { TrafficMonitor } from './traffic-monitor'

/** Writes a run's trace. The judge reads the same text, so `judge` says the same about the file later. */
export interface Recorder {
  readonly monitor: TrafficMonitor
  /** Returns what the judge read, if the event is a message. Throws if the trace is full or can't be written. */
  record(ev: string, fields: Body): Message | null
  hasFinding(): boolean
  /** Whether the trace so far can be judged, and shows a leader. This reads all of it again. */
  isReadable(): boolean
  /** Closes the trace and writes the history, whose positions are lines of the trace. */
  finish(): { readonly traffic: Verdict; readonly history: History }
}

export const traceFile = 'trace.jsonl'
export const historyFile = 'history.json'
const maxMegabytes = 200

export function createRecorder(folder: string, nodes: readonly string[]): Recorder {
  const file = openSync(join(folder, traceFile), 'wx')
  const clients = new MaelstromHistory((name) => nodes.includes(name))
  const monitor = new TrafficMonitor()
  let lastMessage: Message | null = null
  const judge = new TraceJudge({
    onEvent(event) {
      monitor.observe(event)
      lastMessage = event.ev === 'send' ? event.sent.message : null
    },
  })
  const began = performance.now()
  let [lines, bytes] = [0, 0]
  return {
    monitor,
    record(ev, fields) {
      const line = `${JSON.stringify({ ev, t: Math.round(performance.now() - began), ...fields, seq: lines + 1 })}\n`
      bytes += Buffer.byteLength(line)
      if (bytes > maxMegabytes * 1e6)
        throw new Error(
          `It has reached its limit of ${maxMegabytes} MB. Send less, or lower --time.`,
        )
      writeFileSync(file, line)
      lastMessage = null
      judge.write(line)
      lines++
      const { src, dest, body } = fields
      if (ev === 'send') clients.add({ src: String(src), dest: String(dest), body }, lines, lines)
      return lastMessage
    },
    hasFinding: () => judge.hasFinding,
    isReadable: () =>
      monitor.leader !== null &&
      judgeTrace(readFileSync(join(folder, traceFile), 'utf8')).result !== 'cannot be judged',
    finish() {
      closeSync(file)
      const history = clients.history()
      const rows = history.operations.map((each) =>
        JSON.stringify({ ...each, callLine: undefined }),
      )
      writeFileSync(join(folder, historyFile), `[\n${rows.join(',\n')}\n]\n`)
      return { traffic: judge.end(), history }
    },
  }
}

/** Makes the next of `parent/001`, `parent/002` and so on. Runs that start at the same time get one each. */
export function createRunFolder(parent: string): string {
  try {
    mkdirSync(parent, { recursive: true })
    const taken = readdirSync(parent).filter((name) => /^\d{1,9}$/.test(name))
    for (let number = Math.max(0, ...taken.map(Number)) + 1; ; number++) {
      const folder = join(parent, String(number).padStart(3, '0'))
      // Undefined if the folder was there.
      if (mkdirSync(folder, { recursive: true }) !== undefined) return folder
    }
  } catch (error) {
    throw new Error(
      `The run can't be saved in ${parent}. Choose another folder with --out. ${reasonOf(error)}`,
    )
  }
}
