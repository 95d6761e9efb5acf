import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, createReadStream, rmSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

import { hasRoomToSearch, isHeapFull } from '../../kit/cli/memory'
import { decodeStream } from '../../src/runtime/adapters/decode-text'
import { explainHistory } from '../../src/linearizability/explain-history'
import { TraceClients } from '../../src/lab/judge/trace-run/trace-clients'
import { TraceJudge } from '../../src/lab/judge/traces/judge'
import { verdictLines } from '../../src/lab/judge/traces/report'
import { traceLimits } from '../../src/lab/judge/traces/trace'
import {
  fuzzerTraces,
  raftMessagesIn,
  recorders,
  verdictOf,
} from '../../src/lab/judge/own-runs/testing/run-trace'
import { temporaryFolder } from '../install.mjs'
import {
  atLeast,
  atMost,
  cpuSeconds,
  exactly,
  peakMegabytes,
  required,
  rounded,
  runParts,
  type Result,
} from './runner'

/**
 * `npm run bench:judge` judges long traces, each in a process of its own, beside bare JSON.parse of their lines.
 * `npm run bench:judge -- limits` judges traces until a heap of 1 GB is full, and must not crash.
 * `npm run bench:judge -- seeds [FIRST LAST]` judges correct runs of both fuzzers, and must find nothing.
 */
const [mode = 'speed', ...args] = process.argv.slice(2)

/** What a process of its own has measured. */
interface Cost {
  readonly seconds: number
  readonly megabytes: number
}

interface Filled extends Cost {
  readonly messages: number
  readonly verdicts: string
}

type Send = (src: string, dest: string, body: object, isReply?: boolean) => void

const servers = Array.from({ length: traceLimits.servers }, (_, i) => `n${i}`)

/** Every shape must fit into the heap up to this many messages. */
const minMessages = 750_000

/** Each writes the two messages of a round, in the way that makes the judge keep the most of one sort. */
const shapes: Readonly<Record<string, (round: number, send: Send) => void>> = {
  heartbeats(round, send) {
    const follower = servers[1 + (round % 99)] ?? ''
    send('n0', follower, { term: 1, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0, entries: [] })
    send(follower, 'n0', { term: 1, success: true }, true)
  },
  entries(round, send) {
    const term = 1 + Math.floor(round / 4)
    const [leader = '', follower = ''] = [term, term + 1 + (round % 4)].map(
      (at) => servers[at % 100],
    )
    const entries = Array.from({ length: 5 }, (_, at) => ({
      term,
      command: `${term}.${at}`.padEnd(80, 'é€'),
    }))
    send(leader, follower, { term, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0, entries })
    send(follower, leader, { term, success: true }, true)
  },
  votes(round, send) {
    const term = 1 + Math.floor(round / 3)
    const [candidate = '', voter = ''] = [round, round + 50].map((at) => servers[at % 100])
    send(candidate, voter, { term, lastLogIndex: 0, lastLogTerm: 0 })
    send(voter, candidate, { term, voteGranted: true }, true)
  },
  clients(round, send) {
    if (round % 4 > 0) return shapes.entries?.(round, send)
    const client = `c${round}`
    send(client, 'n0', { type: 'write', key: round, value: 'é€'.repeat(80) })
    send('n0', client, { type: 'write_ok' }, true)
  },
}

if (mode === 'fill') console.log(JSON.stringify(fill(args[0] ?? '')))
else if (mode === 'judge' || mode === 'parse')
  console.log(JSON.stringify(await read(mode, args[0] ?? '')))
else await runParts({ speed, limits, seeds }, [mode])

/** Runs this file in one of its first three modes, so that the peak of memory is that of one trace. */
function inChild<T>(words: readonly string[], flags: readonly string[] = []): T {
  const command = [...flags, import.meta.filename, ...words]
  return JSON.parse(execFileSync(process.execPath, command, { encoding: 'utf8' })) as T
}

function* speed(): Generator<Result> {
  const file = join(temporaryFolder(), 'trace.jsonl')
  for (const ids of ['re', 'in_reply_to', 'none'])
    for (const size of [250_000, 1_000_000]) {
      rmSync(file, { force: true })
      writeTrace(file, size, ids)
      const { seconds, megabytes } = inChild<Cost>(['judge', file])
      const ratio = rounded(seconds / inChild<Cost>(['parse', file]).seconds)
      const what = `${size} lines, reply ids: ${ids}`
      yield required(atMost(what, seconds, 10, `s of processor time, ${ratio} × JSON.parse`))
      yield required(atMost(what, megabytes, 500, 'MB at the peak'))
    }
}

async function read(what: 'judge' | 'parse', file: string): Promise<Cost> {
  const before = cpuSeconds()
  if (what === 'parse') {
    const lines = createInterface(createReadStream(file))
    lines.on('line', (line) => void JSON.parse(line))
    await once(lines, 'close')
  } else {
    const judge = new TraceJudge()
    for await (const text of decodeStream(createReadStream(file))) judge.write(text)
    const verdict = judge.end()
    if (verdict.result !== 'nothing forbidden') throw new Error(verdictLines(verdict).join('\n'))
  }
  return { seconds: cpuSeconds() - before, megabytes: peakMegabytes() }
}

/** One run of three servers, with a new leader every 100 entries. One follower leaves every tenth request unanswered. */
function writeTrace(file: string, size: number, ids: string): void {
  const nodes = ['n1', 'n2', 'n3']
  const lines: object[] = [{ ev: 'start', nodes }]
  let id = 0
  const send = (src: string, dest: string, fields: object, re?: number): number => {
    id++
    const body = ids === 'in_reply_to' ? { ...fields, msg_id: id, in_reply_to: re } : fields
    lines.push(
      { ev: 'send', t: id, id, ...(ids === 're' && { re }), src, dest, body },
      { ev: 'recv', t: id, id },
    )
    return id
  }
  for (let term = 1, index = 0, lastTerm = 0; id * 2 < size; term++) {
    const leader = nodes[term % 3] ?? ''
    const followers = nodes.filter((node) => node !== leader)
    for (const node of followers) {
      const request = { type: 'request_vote', term, last_log_index: index, last_log_term: lastTerm }
      send(
        node,
        leader,
        { type: 'request_vote_res', term, vote_granted: true },
        send(leader, node, request),
      )
    }
    for (let round = 0; round < 100; round++, index++, lastTerm = term)
      for (const node of followers) {
        const re = send(leader, node, {
          type: 'append_entries',
          term,
          prev_log_index: index,
          prev_log_term: lastTerm,
          entries: [{ term, op: { type: 'write', key: index % 10, value: index } }],
          leader_commit: round === 0 ? Math.max(0, index - 1) : index,
        })
        if (node === followers[0] || round % 10 > 0)
          send(node, leader, { type: 'append_entries_res', term, success: true }, re)
      }
    const texts = lines.splice(0).map((line) => `${JSON.stringify(line)}\n`)
    appendFileSync(file, texts.join(''))
  }
}

function* limits(): Generator<Result> {
  for (const shape of args.length > 0 ? args : Object.keys(shapes)) {
    const filled = inChild<Filled>(['fill', shape], ['--max-old-space-size=1024'])
    const { messages, seconds, megabytes, verdicts } = filled
    yield `${shape}: ${rounded(seconds)} s of processor time, ${rounded(megabytes)} MB at the peak. ${verdicts}.`
    yield required(atLeast(`${shape} fill the heap`, messages, minMessages, 'messages'))
  }
}

function fill(shape: string): Filled {
  const writeRound = shapes[shape]
  if (writeRound === undefined) throw new Error(`The shapes are ${Object.keys(shapes).join(', ')}.`)
  const clients = new TraceClients()
  const judge = new TraceJudge({
    onEvent: (event, knowledge) => clients.take(event, knowledge, event.line),
  })
  const write = (event: object): void => judge.write(`${JSON.stringify(event)}\n`)
  let count = 0
  const send: Send = (src, dest, fields, isReply) => {
    const id = String(++count).padStart(30, 'm')
    const body = { ...fields, msg_id: count, ...(isReply && { in_reply_to: count - 1 }) }
    write({ ev: 'send', id, src, dest, body })
    write({ ev: 'recv', id })
  }
  write({ ev: 'start', nodes: servers, membersChange: true })
  for (let round = 0; !isHeapFull(); round++) writeRound(round, send)
  const verdict = judge.end()
  const history = clients.history(verdict)
  const answers = hasRoomToSearch(history) ? explainHistory(history).verdict : 'not searched'
  const verdicts = `${verdict.result}, ${answers}`
  return { messages: count, seconds: cpuSeconds(), megabytes: peakMegabytes(), verdicts }
}

function* seeds(): Generator<Result> {
  const [first = 1, last = 1000] = args.map(Number)
  for (const [fuzzer, traceOf] of Object.entries(fuzzerTraces)) {
    const total = { lines: 0, messages: 0, silent: 0, fixedMembers: 0, failures: 0 }
    for (let seed = first; seed <= last; seed++) {
      const trace = traceOf(seed)
      total.lines += trace.length
      total.messages += raftMessagesIn(trace)
      if (raftMessagesIn(trace) === 0) total.silent++
      else if (trace[0]?.membersChange === false) total.fixedMembers++
      for (const [recorder, rewrite] of Object.entries(recorders)) {
        const written = rewrite(trace, seed)
        const messages = raftMessagesIn(written)
        const verdict = verdictOf(written)
        const expected = messages > 0 ? 'nothing forbidden' : 'cannot be judged'
        if (verdict.result === expected && verdict.read.messages === messages) continue
        total.failures++
        yield `${fuzzer} seed ${seed}, ${recorder}, ${messages} messages:`
        yield* verdictLines(verdict)
      }
    }
    yield `${fuzzer}, seeds ${first} to ${last}: ${total.lines} lines, each written in ${Object.keys(recorders).length} ways.`
    yield `${total.fixedMembers} runs have fixed members, ${total.silent} no traffic.`
    yield required(atLeast(fuzzer, total.messages, 1, 'messages'))
    yield required(exactly(`${fuzzer}, wrong verdicts`, total.failures, 0))
  }
}
