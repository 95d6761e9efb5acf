import { judgeTrace } from '../../traces/judge'
import type { Verdict } from '../../traces/verdict'
import { createDice } from '../../../../core/lib/dice'
import {
  entryAt,
  lastIndex,
  logIndex,
  type Rules,
  type ServerId,
} from '../../../../core/raft/index'
import { isServer } from '../../../../core/server/links'
import type { Message } from '../../../../core/server/messages'
import { apply } from '../../../../core/world/apply'
import { newWorld } from '../../../../core/world/new-world'
import type { WorldRecord } from '../../../../core/world/record'
import type { World } from '../../../../core/world/world'
import { drawWorld } from '../../../../runtime/sim/clockless/draw-world'
import { recordingOf } from '../../../../runtime/sim/clockless/recording'
import { runClockless } from '../../../../runtime/sim/clockless/run'
import { newCoverage } from '../../../../runtime/sim/coverage'
import { drawPlan } from '../../../../runtime/sim/draw-plan'
import { runPlan } from '../../../../runtime/sim/run-plan'
import { headerOf } from '../../../../runtime/sim/simulation'

interface TraceLine {
  readonly ev: string
  readonly id?: number
  readonly node?: string
  readonly src?: string
  readonly dest?: string
  readonly body?: object
  readonly [key: string]: unknown
}
type Trace = readonly TraceLine[]

/** The traffic between the servers of one of our runs, as an observer would record it. */
export function traceOfRun(first: World, records: readonly WorldRecord[]): Trace {
  const lines: TraceLine[] = []
  const ids = new Map<string, number>()
  let open: { id: number; message: Message }[] = []
  let membersChange = false
  let world = first
  for (const record of records) {
    const applied = apply(world, record)
    if (applied.divergence !== null) throw new Error(applied.divergence)
    const before = world
    world = applied.world
    const t = world.at / 1000
    if (record.type === 'duplicate') ids.set(record.copy, ids.get(record.message) ?? 0)
    if (record.type === 'crash' || record.type === 'boot') {
      lines.push({ ev: record.type, t, node: record.server })
      open = open.filter(({ message }) => message.to !== record.server)
    }
    if (record.type !== 'step') continue
    for (const { id: name, message } of applied.taken) {
      const id = ids.get(name)
      if (!id) continue
      lines.push({ ev: 'recv', t, id })
      if (/^(RequestVote|AppendEntries|InstallSnapshot)$/.test(message.type))
        open.push({ id, message })
    }
    const sent = [...applied.sent, ...applied.lost].sort((a, b) => inOrder(a.id, b.id))
    for (const { id: name, from: src, to: dest, message: body } of sent) {
      if (!isServer(dest)) continue
      const original = name.replace(/\+\d+$/, '')
      const isCopy = ids.has(original)
      const id = ids.get(original) ?? lines.length + 1
      ids.set(name, id).set(original, id)
      if (isCopy) continue
      const at = open.findIndex(({ message }) => answers(body, message, world.rules))
      const [request] = at < 0 ? [] : open.splice(at, 1)
      lines.push({ ev: 'send', t, id, re: request?.id, src, dest, body })
      membersChange ||=
        body.type === 'AppendEntries' && body.entries.some(({ type }) => type === 'configuration')
    }
    lines.push(...applyLines(before, world, record.server, t))
  }
  const slots = Object.values(first.servers)
  const nodes = slots.map(({ id }) => id)
  membersChange ||= slots.some(({ voters }) => voters.length !== nodes.length)
  const late = slots.some(({ disk }) => lastIndex(disk.log) > 0 || disk.currentTerm > 0)
  const compacts = Object.values(world.servers).some(
    ({ disk, server }) => (server?.raft ?? disk).snapshot !== null,
  )
  return [{ ev: 'start', nodes, membersChange, late, compacts }, ...lines]
}

/** What a server has applied in one step. Entries that it has compacted at once count as a snapshot. */
function applyLines(before: World, after: World, node: ServerId, t: number): Trace {
  const [old, server] = [before, after].map(({ servers }) => servers[node]?.server)
  if (!old || !server || server.lastApplied === old.lastApplied) return []
  const { log } = server.raft
  const lines: TraceLine[] = []
  if (log.baseIndex > old.lastApplied)
    lines.push({ ev: 'apply', t, node, index: log.baseIndex, snapshot: true })
  for (
    let index = Math.max(old.lastApplied, log.baseIndex) + 1;
    index <= server.lastApplied;
    index++
  ) {
    const entry = entryAt(log, logIndex(index))
    lines.push({
      ev: 'apply',
      t,
      node,
      index,
      command: entry?.type === 'command' ? entry.command : null,
    })
  }
  return lines
}

const inOrder = new Intl.Collator('en', { numeric: true }).compare

/** Our replies have no ids, but they keep the order of the requests and repeat some of their fields. */
function answers(reply: Message, request: Message, rules: Rules): boolean {
  if (
    reply.type !== `${request.type}Response` ||
    reply.to !== request.from ||
    reply.from !== request.to
  )
    return false
  if (!('term' in reply && 'term' in request)) return false
  if (request.term < reply.term)
    return (
      !rules.refuseOlderTerms ||
      ('round' in reply
        ? reply.round === 0 && !('success' in reply && reply.success)
        : 'voteGranted' in reply && !reply.voteGranted)
    )
  return request.term === reply.term || !rules.stepDownOnHigherTerm
}

export const fuzzerTraces = {
  timed(seed: number, change: Partial<Rules> = {}): Trace {
    const plan = drawPlan(seed, change)
    return traceOfRun(newWorld(headerOf(plan)), runPlan(plan, newCoverage()).records)
  },
  clockless(seed: number, change: Partial<Rules> = {}): Trace {
    const run = runClockless(drawWorld(seed, change), { seed })
    return traceOfRun(run.first, recordingOf(run))
  },
}

const withoutIds = (trace: Trace): Trace => trace.map((line) => ({ ...line, re: undefined }))
const withoutRecv = (trace: Trace): Trace => trace.filter(({ ev }) => ev !== 'recv')
const withoutMatchIndex = (trace: Trace): Trace =>
  trace.map((line) =>
    line.body ? { ...line, body: { ...line.body, matchIndex: undefined } } : line,
  )

/** The same run as other recorders would write it. */
export const recorders: Readonly<Record<string, (trace: Trace, seed: number) => Trace>> = {
  'as recorded': (trace) => trace,
  'written late': writtenLate,
  'without reply ids': withoutIds,
  'without recv': withoutRecv,
  'without matchIndex': withoutMatchIndex,
  'written late, without ids and matchIndex': (trace, seed) =>
    withoutMatchIndex(withoutIds(writtenLate(trace, seed))),
  'written late, without all three': (trace, seed) =>
    withoutRecv(withoutMatchIndex(withoutIds(writtenLate(trace, seed)))),
  'written late, without the beginning': (trace, seed) => [
    { ...trace[0], ev: 'start', late: true },
    ...writtenLate(trace, seed).slice(1 + trace.length / 3),
  ],
}

/**
 * As threads do: a send is written some time after its decision, and a recv some time before the message is handled.
 * A send stays before its recv, and neither passes a crash or boot of its server.
 */
function writtenLate(trace: Trace, seed: number): Trace {
  const dice = createDice(seed, 'late')
  const receivers = new Map(
    trace.filter(({ ev }) => ev === 'send').map(({ id, dest }) => [id, dest]),
  )
  const delay = (lines: Trace, ev: string): Trace => {
    const written: TraceLine[] = []
    let waiting: { line: TraceLine; due: number }[] = []
    for (const [at, next] of lines.entries()) {
      waiting = waiting.filter(({ line, due }) => {
        const node = line.src ?? receivers.get(line.id)
        const isDue =
          due <= at || next.id === line.id || (next.node === node && next.ev !== 'apply')
        if (isDue) written.push(line)
        return !isDue
      })
      if (next.ev === ev) waiting.push({ line: next, due: at + dice.pick([0, 0, 3, 20, 300]) })
      else written.push(next)
    }
    return [...written, ...waiting.map(({ line }) => line)]
  }
  return delay(delay(trace, 'send').toReversed(), 'recv').toReversed()
}

export const verdictOf = (trace: Trace): Verdict =>
  judgeTrace(trace.map((line) => JSON.stringify(line)).join('\n'))

/** Counted without the judge, to show that it has read them all. */
export const raftMessagesIn = (trace: Trace): number =>
  trace.filter(
    ({ body }) =>
      body &&
      'type' in body &&
      /^(RequestVote|AppendEntries|InstallSnapshot)/.test(String(body.type)),
  ).length
